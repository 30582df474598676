/** Declares for fault testing which faults Raft tolerates, its admin requests, and the conditions that tests should reach. */
import type { AdminRequest, Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

type Settings = SettingsOf<typeof params>;

/**
 * Returns the assumptions under which Raft is safe. Raft does not tolerate the loss of a disk record, because the record
 * may be a vote or an acknowledged entry.
 *
 * Only lease reads depend on clocks (dissertation §6.4.1). The leader's lease lasts
 * `lease * (1 - driftBound) / (1 + driftBound)` on its own clock, and followers refuse to vote for `lease` on theirs.
 * As long as no clock drifts by more than `driftBound`, the lease therefore ends before a follower votes.
 */
export const assumes = ({ reads, driftBound, initialMembers }: Settings): Assumptions => ({
  never: ['message-altered', 'record-lost'],
  // Spare nodes do not vote.
  ...(initialMembers > 0 && { goneMax: Math.ceil(initialMembers / 2) - 1 }),
  ...(reads === 'lease' && { clockDriftMax: driftBound }),
});

/** The admin requests that a hunt may send. A membership change may shrink the cluster to a single node. */
export const admin: readonly AdminRequest[] = [
  { f: 'transfer', of: 'leader' },
  { f: 'change-membership', of: 'leader', nodesMin: 1 },
  { f: 'add-learner', of: 'leader', nodesMin: 1 },
];

/** The conditions that are possible with these parameters. */
export const sometimes = ({ preVote, checkQuorum, snapshotEvery, reads }: Settings) =>
  [
    'a leader is elected',
    'an election has no winner',
    'a candidate with an older log is refused',
    'a leader finds out that it was replaced',
    checkQuorum && 'a leader steps down for lack of a quorum',
    'an entry of an earlier term is not committed by counting',
    'entries of an earlier term are committed by a later leader',
    'conflicting entries are removed from a log',
    'a membership change is joint',
    'a membership change is completed',
    'a leader completes a change that another began',
    'a leader that was removed from the cluster steps down',
    'a configuration is removed from a log',
    'leadership is transferred',
    'a retried request gets the response stored in its session',
    preVote && 'a pre-vote is refused',
    snapshotEvery > 0 && 'a snapshot is taken',
    snapshotEvery > 0 && 'a snapshot is installed',
    snapshotEvery > 0 && 'a node starts from a snapshot',
    (reads === 'read-index' || reads === 'lease') && 'a read waits for a round of heartbeats',
    reads === 'lease' && 'a read is served under a lease',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;
