/** Scenario texts with one station, for tests that compare simulations with theory. */
import { builtinModels } from '../../models/index.js';
import type { ReportData, Result, Row } from '../../src/analysis/results/result.js';
import { createExperiment } from '../../src/experiment/experiment.js';
import { createAggregate } from '../../src/experiment/explain/aggregate.js';
import { theoryOf } from '../../src/experiment/predict/theory.js';
import { seedsOf } from '../../src/experiment/run/simulate.js';
import { runOne } from '../../src/experiment/run-one.js';
import { CURVE_QUANTILES } from '../../src/experiment/verdict/statistics/statistics.js';
import { parseScenario } from '../../src/host/builtin.js';
import type { Scenario } from '../../src/scenario/scenario.js';

export const models = new Map(builtinModels.map((model) => [model.name, model]));

export interface QueueText {
  /** Parameters of the station. */
  readonly station?: string;
  readonly count?: number;
  readonly arrivals?: string;
  readonly operations?: string;
  /** Additional keys of the client group, each preceded by a comma. */
  readonly clients?: string;
  /** Additional top-level lines of the scenario file. */
  readonly more?: string;
  readonly duration?: string;
  readonly warmUp?: string;
  readonly latency?: string;
}

export function queueText(of: QueueText): string {
  const { station = 'service: exponential(1ms)', arrivals = 'poisson(700/s)', clients = '', more = '' } = of;
  return `
name: A queue
question: How long is it?
duration: ${of.duration ?? '20s'}
warmUp: ${of.warmUp ?? '4s'}
network: { latency: ${of.latency ?? '0ms'} }
nodes:
  server: { model: queueing/station, count: ${of.count ?? 1}, params: { ${station} } }
clients:
  users: { target: server, arrivals: "${arrivals}", operations: { ${of.operations ?? 'request: 100%'} }, timeout: 1000s, history: false${clients} }
${more}`;
}

export function parsed(text: string): Scenario {
  const result = parseScenario(text, { file: 'queue.yaml', models });
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.scenario;
}

export function results(scenario: Scenario, runs: number, first = '1'): ReportData {
  const seeds = seedsOf(first, runs);
  const experiment = createExperiment(scenario, models, { seeds, version: '0', file: 'queue.yaml' });
  for (const seed of seeds) experiment.add(runOne(scenario, models, seed));
  return experiment.conclude().report;
}

/** Returns only the result. This avoids the extra run that a report needs. */
export function resultOf(scenario: Scenario, runs: number, first = '1'): Result {
  const aggregate = createAggregate(scenario, '0', theoryOf(scenario, models, CURVE_QUANTILES));
  for (const seed of seedsOf(first, runs)) aggregate.add(runOne(scenario, models, seed).summary);
  return aggregate.result();
}

export const rowIn = (
  rows: readonly Row[],
  metric: string,
  of: string,
  parts: Partial<Row> = {},
): Row | undefined =>
  rows.find(
    (row) =>
      row.metric === metric &&
      row.of === of &&
      row.operation === (parts.operation ?? 'all') &&
      row.quantile === parts.quantile,
  );
