/** Assumptions of Raft, requests of administrators, and the conditions that tests should reach. */
import type { AdminRequest, Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

type Settings = SettingsOf<typeof params>;

/**
 * Dissertation §6.4.1: a lease is `lease * (1 - driftBound) / (1 + driftBound)` on the leader's clock, and followers do
 * not vote for `lease` on theirs. With a drift of `d` in either direction, the lease takes at most its length / (1 - d)
 * of true time, and the followers' promise at least `lease / (1 + d)`, so leases are safe as long as d <= driftBound.
 * Nothing else depends on clocks. A record lost from disk may be a vote or an acknowledged entry, which Raft does not
 * tolerate.
 */
export const assumes = ({ reads, driftBound, initialMembers }: Settings): Assumptions => ({
  never: ['message-altered', 'record-lost'],
  // Spare nodes do not vote.
  ...(initialMembers > 0 && { goneMax: Math.ceil(initialMembers / 2) - 1 }),
  ...(reads === 'lease' && { clockDriftMax: driftBound }),
});

/** A single member is a valid cluster, which commits alone until others join. */
export const admin: readonly AdminRequest[] = [
  { f: 'transfer', of: 'leader' },
  { f: 'change-membership', of: 'leader', nodesMin: 1 },
];

/** The conditions that are possible with these parameters. */
export const sometimes = ({ preVote, snapshotEvery, reads }: Settings) =>
  [
    'a leader is elected',
    'an election has no winner',
    'a candidate with an older log is refused',
    'a leader finds out that it was replaced',
    'a leader steps down for lack of a quorum',
    'an entry of an earlier term is not committed by counting',
    'entries of an earlier term are committed by a later leader',
    'conflicting entries are removed from a log',
    'a membership change is joint',
    'a membership change is completed',
    'a leader completes a change that another began',
    'a leader that is no member any more steps down',
    'a configuration is removed from a log',
    'leadership is transferred',
    'a retried request is answered from its session',
    preVote && 'a pre-vote is refused',
    snapshotEvery > 0 && 'a snapshot is taken',
    snapshotEvery > 0 && 'a snapshot is installed',
    snapshotEvery > 0 && 'a node starts from a snapshot',
    (reads === 'read-index' || reads === 'lease') && 'a read waits for a round of heartbeats',
    reads === 'lease' && 'a read is answered under a lease',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;
