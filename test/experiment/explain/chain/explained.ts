/** Runs a scenario as `foretell run` does, for tests of its explanation. */
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import type { Runnable } from '../../../../src/host/testing/run.js';
import type { AnyModel } from '../../../../src/model/index.js';
import { parsed } from '../../../support/evaluated.js';
import { models as builtin } from '../../../support/small-scenario.js';
import { hasty } from './hasty.js';
import { paxos } from './paxos.js';

export const models = new Map<string, AnyModel>([...builtin, ['paxos', paxos], ['hasty', hasty]]);

export function scenarioOf(text: string) {
  const read = parsed(text, {}, models);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

export const explained = (text: string) => explainedRun({ scenario: scenarioOf(text), models });

export async function explainedRun({ scenario, models }: Runnable) {
  const experiment = createExperiment(scenario, models, {
    seeds: [scenario.seed],
    version: '0',
    file: 'a.yaml',
  });
  experiment.add(runOne(scenario, models, scenario.seed));
  const { report, result } = await experiment.concludeWithCause();
  const chain = report.detail.failure?.chain ?? [];
  return { scenario, report, result, chain, texts: chain.map((step) => step.text) };
}

/** The leader acknowledges a write while it is cut off, and its successor answers a read. */
export const LOST_WRITE = `
name: Lost write
duration: 1500ms
nodes:
  db: { model: database, count: 2, params: { failoverAfter: 1s } }
clients:
  writer: { target: db, arrivals: 'trace([500ms])', operations: { write: 100% }, keys: uniform(1) }
  reader: { target: db, arrivals: 'trace([1400ms])', operations: { read: 100% }, keys: uniform(1) }
faults:
  - { at: 100ms, partition: isolate(db/1) }
expect:
  - linearizable(reader)
`;
