/** Tests joint quorums (Raft §6). The conformance campaign also runs etcd's test cases. */
import { expect, test } from 'vitest';
import { quorumReached, voteResult } from '../../../models/kit/raft/quorum.js';
import type { NodeId } from '../../../src/model/index.js';

// Raft §6: agreement needs separate majorities from both the old and the new configuration.
test('a joint configuration requires both majorities', () => {
  const config = { voters: [1, 2, 3], outgoing: [4, 5, 6] };
  const stored = new Map([1, 2, 3, 4].map((id) => [id, 7]));
  const reached = (source: ReadonlyMap<NodeId, number>, voter: NodeId) => source.get(voter) ?? 0;
  expect(quorumReached(config, stored, reached)).toBe(0);
  expect(quorumReached({ ...config, outgoing: [] }, stored, reached)).toBe(7);
  const votes = new Map([1, 2, 3, 4].map((id) => [id, true]));
  expect(voteResult(config, votes)).toBe('pending');
  expect(voteResult(config, new Map([...votes, [5, true]]))).toBe('won');
  expect(voteResult(config, new Map([...votes, [5, false], [6, false]]))).toBe('lost');
});
