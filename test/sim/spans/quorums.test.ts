/** The timeline says when a replicated group had too few connected nodes for its quorum. */
import { expect, test } from 'vitest';
import { followed } from './followed.js';

const RAFT = { model: 'consensus/raft', count: 3 };
const during = (fault: object) => ({ at: '1s', for: '500ms', ...fault });
const lossesOf = (a: object, ...faults: object[]) =>
  followed({ a }, {}, { duration: '2s', faults }).timeline.filter(({ kind }) => kind === 'no quorum');

test('a crash and a pause together cost the majority, for as long as both last', () => {
  expect(lossesOf(RAFT, { at: '500ms', crash: 'a/1' }, during({ pause: 'a/2' }))).toEqual([
    {
      time_s: 1,
      until_s: 1.5,
      kind: 'no quorum',
      at: 'a',
      text: 'A quorum of a needs 2 of its 3 nodes, but only 1 is up and connected.',
    },
  ]);
});

test('a partition costs the majority only if neither side has one', () => {
  const isolated = during({ partition: 'isolate(a/1)' });
  expect(lossesOf(RAFT, isolated)).toEqual([]);
  expect(lossesOf(RAFT, isolated, during({ crash: 'a/2' }))).toHaveLength(1);
});

test('a quorum store needs the larger of its quorums', () => {
  const store = (w: number) => ({ model: 'replication/leaderless', count: 3, params: { r: 1, w } });
  expect(lossesOf(store(3), during({ crash: 'a/1' }))[0]!.text).toContain(
    'needs 3 of its 3 nodes, but only 2',
  );
  expect(lossesOf(store(2), during({ crash: 'a/1' }))).toEqual([]);
});
