/** Runs a scenario on both engines, and finds the first difference. */

import { isDeepStrictEqual } from 'node:util';
import { histogramOf } from '../../../src/analysis/record/durations.js';
import type { Durations } from '../../../src/analysis/record/time-series.js';
import type { RunRecord } from '../../../src/analysis/run-record.js';
import { Run } from '../../../src/experiment/run/simulate.js';
import { simulateAndFollow } from '../../../src/experiment/run/span-tracing.js';
import { invariant } from '../../../src/kernel/invariant.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models } from '../../support/small-scenario.js';

interface Compared {
  /** The engine that ran without being asked for. If it is the general one, nothing is compared. */
  readonly engine: RunRecord['engine'];
  readonly operations: number;
  readonly difference: string | undefined;
}

/** @param isTraced also compares the critical paths and the times of messages, as a report has them */
export function compareEngines(scenario: Scenario, seed: string, isTraced = false): Compared {
  const window = { from: Math.round(scenario.duration / 3), to: Math.round(scenario.duration / 2) };
  const run = (engine: 'auto' | 'general') => {
    const options = { seed, engine, ...(isTraced && { trace: window }) };
    const { record, traced, trace } = simulateAndFollow(
      scenario,
      models,
      options,
      isTraced ? 'system' : undefined,
    );
    const messages = trace?.messages.map((each) => ({ ...each, message: each.message.kind }));
    const operations = record.clients.flatMap((each) => each.operations);
    return {
      engine: record.engine,
      operations,
      rest: { ...comparable(record), violations: record.violations, traced, messages },
    };
  };
  const compiled = run('auto');
  const result = { engine: compiled.engine, operations: compiled.operations.length };
  if (compiled.engine.name === 'general') return { ...result, difference: undefined };
  const general = run('general');
  const [first] = general.operations
    .map((each, i) => [each, compiled.operations[i]] as const)
    .filter(([a, b]) => !isDeepStrictEqual(a, b))
    .sort(([a], [b]) => (a.completedAt ?? Infinity) - (b.completedAt ?? Infinity));
  return {
    ...result,
    // An exception explains all other differences.
    difference:
      differenceOf(general.rest.violations, compiled.rest.violations, 'violations') ??
      (first
        ? sides('The first differing operation', ...first)
        : differenceOf(general.rest, compiled.rest, 'record')),
  };
}

/** Reads one run of each engine for each of the scenarios, which differ only in their rising durations. */
export function differenceAfterReadings(scenarios: readonly Scenario[], seed: string): string | undefined {
  const [general, compiled] = (['general', 'auto'] as const).map((engine) => {
    const run = new Run(scenarios[0]!, models, { seed, engine });
    return scenarios.map((each) => {
      invariant(run.canReach(each, { seed, engine }), 'the run can go on to the next duration');
      return run.read(each, { seed, engine }).record;
    });
  });
  invariant(compiled![0]!.engine.name === 'compiled', 'the scenario compiles');
  return differenceOf(general!.map(comparable), compiled!.map(comparable), 'readings');
}

/** The digest comes last, because it says least. */
function comparable({ engine, rules, duringOutages, digest, ...record }: RunRecord): object {
  return { ...record, duringOutages: duringOutages?.map(comparable), digest };
}

function differenceOf(a: unknown, b: unknown, path: string): string | undefined {
  if (a === b || Object.is(a, b) || (typeof a === 'function' && typeof b === 'function')) return undefined;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return sides(path, a, b);
  if (ArrayBuffer.isView(a) && isDeepStrictEqual(a, b)) return undefined;
  const [left, right] = [a, b].map(inOrder);
  for (const key of Object.keys({ ...left, ...right })) {
    const found = differenceOf(Reflect.get(left!, key), Reflect.get(right!, key), `${path}.${key}`);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The order of the durations in a cell has no meaning. */
function inOrder(data: object): object {
  if (data instanceof Map || data instanceof Set) return [...data];
  if (!('batch' in data)) return data;
  const { histogram, batch, size } = data as Durations;
  return histogram
    ? { ...data, batch: undefined, size: 0, histogram: histogramOf([data as Durations]) }
    : { ...data, batch: Float64Array.from(batch.slice(0, size)).sort() };
}

const sides = (what: string, general: unknown, compiled: unknown): string =>
  `${what}:\n  general:  ${JSON.stringify(general)?.slice(0, 500)}\n  compiled: ${JSON.stringify(compiled)?.slice(0, 500)}`;
