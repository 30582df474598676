/**
 * Measures how long the cluster has no leader after a leader crashes, and how often the first vote is split.
 *
 * These are the two metrics in §9.3 of the paper (figure 16).
 */
import type { Instant, NodeId, RecordMeasure } from '../../../../src/model/index.js';
import type { Raft } from '../types.js';

/**
 * The first election after a crash. It is split if there are several candidates, and none wins before a later term
 * begins.
 */
interface FirstVote {
  term: number | undefined;
  candidates: number;
}

export function measureElections(measure: RecordMeasure<Raft['measures']>) {
  /**
   * When the last leader crashed. It is `undefined` while there is a leader, and before the first leader is elected.
   */
  let leaderlessSince: Instant | undefined;
  let leader: NodeId | undefined;
  let firstVote: FirstVote | undefined;
  const stands = (term: number) => {
    if (firstVote === undefined) return;
    firstVote.term ??= term;
    if (term === firstVote.term) firstVote.candidates++;
    else decided(firstVote.candidates > 1);
  };
  const decided = (isSplit: boolean) => {
    if (firstVote !== undefined) measure('split', isSplit);
    firstVote = undefined;
  };
  return {
    /** Records the role and term of a node. */
    saw(node: NodeId, role: string, term: number, now: Instant): void {
      if (role === 'candidate') stands(term);
      if (role !== 'leader') return;
      decided(false);
      leader = node;
      if (leaderlessSince !== undefined) measure('failover', now - leaderlessSince);
      leaderlessSince = undefined;
    },
    crashed(node: NodeId, now: Instant): void {
      if (node !== leader) return;
      leader = undefined;
      leaderlessSince = now;
      firstVote = { term: undefined, candidates: 0 };
    },
  };
}
