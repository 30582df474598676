/** Group commit: which syncs are started, and which writes count as durable. */
import { expect, test } from 'vitest';
import { finishSync, noWrites, startSync } from '../../../models/kit/group-commit.js';
import { SECOND } from '../../../src/model/index.js';

function node() {
  const commit = noWrites();
  /** For each sync that was started, the last write that it covers. */
  const syncs: number[] = [];
  const writeAt = (seconds: number) => {
    commit.writes += 1;
    startSync(commit, {
      self: 0,
      disk: { sync: ({ writes }) => void syncs.push(writes) },
      monotonicClock: () => seconds * SECOND,
    });
  };
  return { commit, syncs, writeAt };
}

test('writes issued during a sync share the next one', () => {
  const { commit, syncs, writeAt } = node();
  for (const at of [0, 0.1, 0.2]) writeAt(at);
  expect([finishSync(commit, 1), commit.durableWrites]).toEqual([true, 1]);
  writeAt(0.3);
  expect(syncs).toEqual([1, 4]);
});

test('a sync that never completes is replaced every second', () => {
  const { syncs, writeAt } = node();
  for (const at of [0, 0.9, 1, 1.9, 2]) writeAt(at);
  expect(syncs).toEqual([1, 3, 5]);
});

test('a replaced sync that completes doubles the timeout until the latest sync is complete', () => {
  const { commit, syncs, writeAt } = node();
  for (const at of [0, 1]) writeAt(at);
  expect([finishSync(commit, 1), commit.durableWrites]).toEqual([false, 0]);
  writeAt(2.5);
  expect([finishSync(commit, 2), commit.durableWrites]).toEqual([true, 2]);
  for (const at of [3, 4]) writeAt(at);
  expect(syncs).toEqual([1, 2, 4, 5]);
});
