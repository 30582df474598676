/** The size of Raft's snapshots, and the default of its lease. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { problemsOf, run } from '../../sim/places/support.js';

const LOOP = readFileSync('scenarios/consensus/raft-snapshot-loop.yaml', 'utf8').replace(
  /^sweep:[\s\S]*/m,
  '',
);

function counted(counter: string, every: number, preVote = true): number {
  const set = { 'nodes.db.params.snapshotEvery': `${every}`, 'nodes.db.params.preVote': `${preVote}` };
  return run(LOOP, set).record.counters.find(({ name }) => name === counter)?.value ?? 0;
}

// The follower returns 40 s before the end, and a snapshot takes a little more than 10 s.
test.each([
  [20, 3],
  [120, 1],
  [1000, 0],
])('with a snapshot every %i entries, a restarted follower installs %i', (every, installed) => {
  expect(counted('snapshots-installed', every)).toBe(installed);
});

test('a snapshot does not hold up heartbeats', () => {
  expect(counted('elections-started', 20, false)).toBe(0);
});

test('the default lease follows a long heartbeat, and a stated lease that is too short causes one error', () => {
  const text = `duration: 5s
nodes: { db: { model: consensus/raft, count: 3, params: { heartbeat: 500ms, electionTimeout: 'uniform(5s, 10s)' } } }
clients: { app: { target: db, arrivals: constant(20/s) } }`;
  expect(problemsOf(text)).toEqual([]);
  expect(problemsOf(text, { 'nodes.db.params.lease': '150ms' })).toEqual([
    expect.stringContaining('heartbeat'),
  ]);
});
