/** `rpo` of multi-leader replication and of Raft, when the region of the writers is lost. */
import { expect, test } from 'vitest';
import { run } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';

const FILE = `
name: A region is lost
duration: 8s
regions:
  east: { rtt: { west: 60ms } }
  west: {}
network: { latency: 0.25ms }
nodes:
  db: { model: replication/multi-leader, count: 3, placement: [east, east, west] }
clients:
  app:
    target: db
    placement: east
    prefer: region
    arrivals: poisson(20/s)
    operations: { write: 100% }
    attempts: 5
    timeout: 300ms
expect:
  - rpo(db) < 1s
`;
const CUT = "{ at: 3s, for: 4s, partition: 'split(region(east), region(west))' }";
const RAFT = { 'nodes.db.model': 'consensus/raft' };

function lossOf(faults: string, set: Settings = {}) {
  const { record } = run(FILE, { faults: `[${faults}]`, ...set });
  const [span, lost] = ['data-loss', 'lost-writes'].map(
    (name) => record.measures.find(({ key }) => key === name)?.values[0],
  );
  const acknowledged = record.clients[0]!.operations.flatMap(({ outcome, completedAt = 0 }) =>
    outcome === 'ok' && completedAt > 2.9e9 && completedAt < 5.001e9 ? completedAt : [],
  );
  return { span, lost, acknowledged };
}

test.each<[string, string, Settings]>([
  ['multi-leader', '', {}],
  ['multi-leader, although the region returns', 'for: 1s,', {}],
  ['Raft with its majority in that region', '', RAFT],
])('writes that never left the lost region count: %s', (_, length, set) => {
  const { span, lost, acknowledged } = lossOf(`${CUT}, { at: 5s, ${length} outage: region(east) }`, set);
  // Within a round trip of the partition, a write or its acknowledgement may have been on its way.
  const certain = acknowledged.filter((at) => at > 3.1e9);
  expect(certain.length).toBeGreaterThan(10);
  expect(lost).toBeGreaterThanOrEqual(certain.length);
  expect(lost).toBeLessThanOrEqual(acknowledged.length);
  expect(span).toBeGreaterThanOrEqual(5e9 - Math.min(...certain));
  expect(span).toBeLessThan(2.1e9);
});

test.each<[string, string, Settings]>([
  ['a replica in the same region survives', `${CUT}, { at: 5s, outage: db/1 }`, {}],
  ['all members restart', `${CUT}, { at: 5s, for: 1s, crash: db }`, {}],
  ['Raft loses a minority', `${CUT}, { at: 5s, outage: region(west) }`, RAFT],
  ['the majority of Raft returns', `${CUT}, { at: 5s, for: 1s, outage: region(east) }`, RAFT],
])('nothing is lost if %s', (_, faults, set) => {
  expect(lossOf(faults, set)).toMatchObject({ span: 0, lost: 0 });
});

test('the loss is unknown if no member survives', () => {
  expect(lossOf('{ at: 5s, outage: db }').span).toBeUndefined();
});
