/** The size of Raft's snapshots, and the default of its lease. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { problemsOf, run } from '../../sim/places/support.js';

const LOOP = readFileSync('scenarios/consensus/raft-snapshot-loop.yaml', 'utf8').replace(
  /^sweep:[\s\S]*/m,
  '',
);

// The follower returns 40 s before the end, and a snapshot takes a little more than 10 s.
test.each([
  [20, 3],
  [120, 1],
  [1000, 0],
])(
  'with a snapshot every %i entries, a follower installs %i, and still hears its leader',
  (every, installed) => {
    const { counters } = run(LOOP, {
      'nodes.db.params.snapshotEvery': `${every}`,
      'nodes.db.params.preVote': 'false',
    }).record;
    const counts = (counter: string) =>
      counters.flatMap(({ name, value }) => (name === counter ? value : []));
    expect(counts('snapshots-installed')[0] ?? 0).toBe(installed);
    expect(counts('elections-won')).toEqual([1]);
  },
);

test('the default lease follows a long heartbeat, and a stated lease that is too short causes one error', () => {
  const text = `duration: 5s
nodes: { db: { model: consensus/raft, count: 3, params: { heartbeat: 500ms, electionTimeout: 'uniform(5s, 10s)' } } }
clients: { app: { target: db, arrivals: constant(20/s) } }`;
  expect(problemsOf(text)).toEqual([]);
  expect(problemsOf(text, { 'nodes.db.params.lease': '150ms' })).toEqual([
    expect.stringContaining('heartbeat'),
  ]);
});
