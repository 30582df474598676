/** A primary with one synchronous standby, by the rules of synchronous_mode (Patroni manual, "Replication modes"). */
import { expect, test } from 'vitest';
import { problemsOf, run } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';

const FILE = `
duration: 12s
warmUp: 0s
network: { latency: 1ms }
nodes:
  api: { model: service, params: { operations: [call db] }, calls: { db: { balance: primary, timeout: 50ms } } }
  db: { model: database, count: 2, params: { replication: sync, failoverAfter: 1500ms } }
clients:
  app: { target: api, arrivals: constant(10/s), operations: { write: 100% }, keys: uniform(100k), timeout: 90ms }
expect: [rpo(db) < 1s, rto(app) < 1s, invariant(db)]
`;
const P = 'nodes.db.params';

/** For each second, the number of copies that its last write waited for, or a dash if that write failed. */
function copiesBySecond(faults: string, set: Settings = {}): string {
  const { record } = run(FILE, { faults: `[${faults}]`, ...set });
  expect(record.violations).toEqual([]);
  const lost = record.measures.find(({ key }) => key === 'lost-writes')?.values ?? [];
  expect(Math.max(0, ...lost)).toBe(0);
  // A write takes 6 ms, and 9 ms with the round trip to the standby and its disk.
  return record.clients[0]!.operations.filter((_, i) => i % 10 === 8)
    .map(({ outcome, invokedAt, completedAt }) =>
      outcome !== 'ok' ? '-' : completedAt! - invokedAt > 8e6 ? 2 : 1,
    )
    .join('');
}

test.each([
  ['the standby takes over', '{ at: 2s, crash: db/1 }', '22-111111111'],
  ['the primary continues without its standby', '{ at: 2s, crash: db/2 }', '221111111111'],
  [
    'the former primary rejoins, and can take over again',
    '{ at: 2s, for: 3s, crash: db/1 }, { at: 8s, crash: db/2 }',
    '22-11222-111',
  ],
  [
    'a standby that is out of sync is not promoted',
    '{ at: 2s, for: 3s, crash: db/2 }, { at: 4s, for: 5s, crash: db/1 }',
    '2211-----222',
  ],
  ['an isolated primary is replaced', '{ at: 2s, for: 4s, partition: isolate(db/1) }', '22-111222222'],
  ['an isolated standby is not promoted', '{ at: 2s, for: 4s, partition: isolate(db/2) }', '221111222222'],
  ['a paused primary is replaced', '{ at: 2s, for: 4s, pause: db/1 }', '22-111222222'],
])('%s', (_, faults, expected) => {
  expect(copiesBySecond(faults)).toBe(expected);
});

test.each([
  ['replication', 'semi-sync', '22-111222222'],
  ['failover', 'manual', '22-111222222'],
  ['failback', '1s', '22-111222222'],
  ['promotable', '1', '22----222222'],
  ['strictSync', 'true', '22----222222'],
])('the primary is down for 4 s with %s: %s', (param, value, expected) => {
  expect(copiesBySecond('{ at: 2s, for: 4s, crash: db/1 }', { [`${P}.${param}`]: value })).toBe(expected);
});

test('strictSync is refused for a larger group', () => {
  expect(problemsOf(FILE.replace('2, params: {', '3, params: { strictSync: true,'))).toHaveLength(1);
});
