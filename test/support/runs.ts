/** Builders of scenarios and run records for tests. Fields that a test omits get simple defaults. */

import type { LinearizabilityCheck } from '../../src/analysis/check/evaluation.js';
import type { FaultRecord, RunRecord, ViolationRecord } from '../../src/analysis/run-record.js';
import { type Aggregate, createAggregate } from '../../src/experiment/explain/aggregate.js';
import { summarise } from '../../src/experiment/run/summary.js';
import type { Expectation } from '../../src/scenario/expectations/index.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { CLIENT_DEFAULTS } from '../../src/sim/calls/defaults.js';
import type { ClientGroup } from '../../src/sim/workload/client-group.js';
import { type Brief, MS, operation } from '../analysis/operations.js';
import { recordOperations } from './record.js';
import { scenario as neutralScenario } from './scenario.js';

export const clientGroup = (name: string, target = 'db'): ClientGroup => ({
  name,
  count: 1,
  target,
  arrivals: { kind: 'constant', rate: 10 },
  operations: [
    { f: 'read', weight: 0.5 },
    { f: 'write', weight: 0.5 },
  ],
  keys: { kind: 'uniform', count: 1 },
  object: 'register',
  ...CLIENT_DEFAULTS,
  priority: undefined,
  from: 0,
  until: 1000 * MS,
  maxInFlight: 1000,
  maxOperations: Infinity,
  history: true,
});

/** Builds a scenario of one second with one client group, `app`, and no warm-up. */
export const scenario = (expect: readonly Expectation[] = [], parts: Partial<Scenario> = {}): Scenario =>
  neutralScenario({
    name: 'Reads and writes',
    question: 'Does it hold?',
    duration: 1000 * MS,
    clients: [clientGroup('app')],
    expect,
    ...parts,
  });

export const record = (
  seed: string,
  briefs: readonly Brief[],
  {
    clients = [{ name: 'app', operations: briefs.map(operation) }],
    faults = [],
    endedAt = 1000 * MS,
    ...parts
  }: Partial<RunRecord> = {},
): RunRecord => ({
  observed: new Map(),
  meters: [],
  seed,
  engine: { name: 'general', reason: 'it was asked for' },
  digest: /^\d+$/.test(seed) ? seed.padStart(16, '0') : 'f'.repeat(16),
  events: 100,
  endedAt,
  stopped: undefined,
  clients,
  faults,
  series: [],
  orders: [],
  counters: [],
  measures: [],
  violations: [],
  rules: [],
  conditions: [],
  contents: [],
  stations: [],
  ...recordOperations(clients, { warmUp: 0, duration: 1000 * MS, faults, endedAt }, faults),
  ...parts,
});

/** `count` operations, spread evenly over the second. */
export const many = (count: number, brief: (i: number) => Partial<Brief> = () => ({})): Brief[] =>
  Array.from({ length: count }, (_, i) => ({ at: (i * 900) / count, took: 1, ...brief(i) }));

export const fault = (affected: number, parts: Partial<FaultRecord> = {}): FaultRecord => ({
  text: 'crash db/1 at 400ms for 200ms',
  kind: 'crash',
  from: 400 * MS,
  to: 600 * MS,
  nodes: ['db/1'],
  affected,
  unit: 'nodes crashed',
  ...parts,
});

export const violation = (parts: Partial<ViolationRecord> = {}): ViolationRecord => ({
  group: 'db',
  rule: 'log matching',
  at: 250 * MS,
  node: 'db/2',
  explanation: 'entry 3 differs from that of db/1',
  ...parts,
});

/** A linearizability checker that accepts every history. */
export const content: LinearizabilityCheck = (operations) => ({
  verdict: 'pass',
  checked: operations.length,
  explanation: '',
  window: [],
});

export function aggregated(
  of: Scenario,
  records: readonly RunRecord[],
  linearizable: LinearizabilityCheck = content,
): Aggregate {
  const aggregate = createAggregate(of, '0.1.0');
  for (const each of records) aggregate.add(summarise(of, each, linearizable));
  return aggregate;
}

export const bound = (
  text: string,
  metric: Extract<Expectation, { kind: 'bound' }>['metric'],
  comparison: '<' | '<=' | '>' | '>=',
  value: number,
  parts: Partial<Extract<Expectation, { kind: 'bound' }>> = {},
): Extract<Expectation, { kind: 'bound' }> => ({
  kind: 'bound',
  text,
  metric,
  of: 'app',
  operation: undefined,
  station: undefined,
  comparison,
  bound: value,
  during: 'always',
  ...parts,
});
export const linearizable: Expectation = { kind: 'linearizable', text: 'linearizable(app)', client: 'app' };
export const invariantOf = (rule: string | undefined): Expectation => ({
  kind: 'invariant',
  text: rule === undefined ? 'invariant(db)' : `invariant(db.${rule})`,
  group: 'db',
  rule,
});
