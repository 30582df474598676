/**
 * Checks the invariants about heartbeat rounds, on which reads and leases depend (dissertation §6.2, §6.4).
 */
import type { Instant } from '../../../../src/model/index.js';
import type { Peer, State } from '../state.js';
import { type Found, isQuorum, type KnownPeer, lastOf, type Seen, type Tracker } from './tracker.js';

/** Resets the records for a new leader, which numbers its rounds from 1 and knows nothing about its followers. */
export function beginLeading(tracker: Tracker, seen: Seen): void {
  seen.rounds.length = 0;
  seen.round = 0;
  seen.confirmedRound = 0;
  seen.lastRead = undefined;
  seen.followers.clear();
  for (const id of tracker.members) seen.followers.add({ id, match: 0, round: 0 });
}

/** Records when the leader's new rounds began. */
export function noteRounds({ rounds }: Seen, state: State, now: Instant): void {
  for (let round = (lastOf(rounds)?.round ?? 0) + 1; round <= state.round; round++)
    rounds.push({ round, at: now });
  while (rounds.length > 1 && now - rounds[0]!.at > state.lease) rounds.shift();
}

/**
 * Records that a follower has acknowledged a heartbeat round, which shows that it heard from the leader after that round
 * began. The monitor does not rely on the follower's own `heardAt`, because a bug could make it wrong.
 */
export function noteResponse(
  tracker: Tracker,
  { rounds }: Seen,
  { id, round }: Peer,
  known: KnownPeer,
): void {
  known.round = round;
  const first = rounds[0]?.round ?? Infinity;
  const began = round < first ? undefined : rounds[round - first];
  const follower = tracker.nodes.get(id)!;
  if (began !== undefined && began.at > follower.heardAt) follower.heardAt = began.at;
}

/** Reports that a leader has counted an acknowledgement for a heartbeat round that it has not started. */
export const roundNotBegun = (tracker: Tracker, state: State, { id, round }: Peer): Found => ({
  rule: 'check-quorum',
  explanation: `${tracker.name(state.id)}, leader of term ${state.term}, has begun ${state.round} heartbeat rounds, but treats round ${round} as acknowledged by ${tracker.name(id)}.`,
});

/**
 * Dissertation §3.10, §6.4.1: a leader that has started a leadership transfer has no lease, because it may be
 * replaced at any time. Also records the target of the transfer.
 */
export function checkForfeited(tracker: Tracker, seen: Seen, state: State): Found {
  if (!state.transfer?.sent) return undefined;
  const requested = tracker.handovers.get(state.term) ?? new Set();
  tracker.handovers.set(state.term, requested.add(state.transfer.target));
  tracker.checked['undisturbed-leader'] += 1;
  if (state.leaseForfeited) return undefined;
  return {
    rule: 'undisturbed-leader',
    explanation: `${tracker.name(seen.id)}, leader of term ${state.term}, began to transfer leadership to ${tracker.name(state.transfer.target)}, but still relies on its lease.`,
  };
}

/** Checks that a leader stops sending heartbeats once a quorum has been silent for an election timeout (dissertation §6.2). */
export function checkQuorumHeard(tracker: Tracker, seen: Seen, state: State): Found {
  const { roundBegan, quorumTimeout } = state;
  if (roundBegan.length < 2) return undefined;
  tracker.checked['check-quorum'] += 1;
  const silent = roundBegan[roundBegan.length - 1]! - roundBegan[0]!;
  if (silent <= quorumTimeout) return undefined;
  return {
    rule: 'check-quorum',
    explanation: `${tracker.name(seen.id)} still leads term ${state.term} although no quorum has responded for ${Math.round(silent / 1e6)} ms.`,
  };
}

/** Dissertation §6.4: a round is complete when a quorum of voters has acknowledged it. */
export function checkRoundAcknowledged(tracker: Tracker, seen: Seen, state: State): Found {
  const round = state.confirmedRound;
  tracker.checked['check-quorum'] += 1;
  const hasResponded = (voter: number) => voter === seen.id || (state.peers.get(voter)?.round ?? 0) >= round;
  const { config } = state.configs[state.configs.length - 1]!;
  // Membership may have changed in the same step, after the round was complete.
  if (isQuorum(config, hasResponded) || (seen.config !== undefined && isQuorum(seen.config, hasResponded))) {
    return undefined;
  }
  const who = state.peers.keys().filter(hasResponded).map(tracker.name);
  return {
    rule: 'check-quorum',
    explanation: `${tracker.name(seen.id)}, leader of term ${state.term}, treated heartbeat round ${round} as complete without a quorum. Nodes that acknowledged it: ${who.join(', ') || 'none'}. The voters are ${JSON.stringify(config)}.`,
  };
}

/** Checks that each read waits for a heartbeat round that begins after the read arrived (dissertation §6.4). */
export function checkReadRounds(tracker: Tracker, seen: Seen, state: State): Found {
  const { reads } = state;
  for (let i = reads.length - 1; i >= 0 && reads[i] !== seen.lastRead; i--) {
    tracker.checked['read-round'] += 1;
    if (reads[i]!.round > seen.round) continue;
    return {
      rule: 'read-round',
      explanation: `${tracker.name(seen.id)}, leader of term ${state.term}, lets a read wait for heartbeat round ${reads[i]!.round}, which began before the read arrived. That round does not prove that there is no other leader.`,
    };
  }
  return undefined;
}
