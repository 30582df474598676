/**
 * Rules about heartbeat rounds, which reads and leases depend on: check-quorum (dissertation §6.2), rounds acknowledged by
 * a quorum of voters, reads that wait for a round (§6.4).
 */
import type { Instant } from '../../../../src/model/index.js';
import type { Peer, State } from '../state.js';
import { type Found, isQuorum, type KnownPeer, lastOf, type Seen, type Watch } from './watch.js';

/** Resets the records for a new leader, which numbers its rounds from 1 and knows nothing about its followers. */
export function beginLeading(watch: Watch, seen: Seen): void {
  seen.rounds.length = 0;
  seen.round = 0;
  seen.confirmedRound = 0;
  seen.lastRead = undefined;
  seen.followers.clear();
  for (const id of watch.members) seen.followers.add({ id, match: 0, round: 0 });
}

/** Records when the leader's new rounds began. */
export function noteRounds({ rounds }: Seen, state: State, now: Instant): void {
  for (let round = (lastOf(rounds)?.round ?? 0) + 1; round <= state.round; round++)
    rounds.push({ round, at: now });
  while (rounds.length > 1 && now - rounds[0]!.at > state.lease) rounds.shift();
}

/**
 * Records that a follower heard from its leader no earlier than the start of the round that it acknowledged. The
 * follower's own record is not used, because it may be wrong.
 */
export function noteResponse(watch: Watch, { rounds }: Seen, { id, round }: Peer, known: KnownPeer): void {
  known.round = round;
  const first = rounds[0]?.round ?? Infinity;
  const began = round < first ? undefined : rounds[round - first];
  const follower = watch.nodes.get(id)!;
  if (began !== undefined && began.at > follower.heardAt) follower.heardAt = began.at;
}

/** A follower can acknowledge only rounds that this leader has begun in this term. */
export const roundNotBegun = (watch: Watch, state: State, { id, round }: Peer): Found => ({
  rule: 'check-quorum',
  explanation: `${watch.name(state.id)}, leader of term ${state.term}, has begun ${state.round} rounds, but treats round ${round} as acknowledged by ${watch.name(id)}.`,
});

/**
 * Dissertation §3.10, §6.4.1: a leader that has started a leadership transfer has no lease, because it may be
 * replaced at any time. Also records the target of the transfer.
 */
export function checkForfeited(watch: Watch, seen: Seen, state: State): Found {
  if (!state.transfer?.sent) return undefined;
  const requested = watch.handovers.get(state.term) ?? new Set();
  watch.handovers.set(state.term, requested.add(state.transfer.target));
  watch.checked['undisturbed-leader'] += 1;
  if (state.leaseForfeited) return undefined;
  return {
    rule: 'undisturbed-leader',
    explanation: `${watch.name(seen.id)}, leader of term ${state.term}, began to transfer leadership to ${watch.name(state.transfer.target)}, but still relies on its lease.`,
  };
}

/** Dissertation §6.2: a leader starts no round if a quorum has not responded for an election timeout. */
export function checkQuorumHeard(watch: Watch, seen: Seen, state: State): Found {
  const { roundBegan, quorumTimeout } = state;
  if (roundBegan.length < 2) return undefined;
  watch.checked['check-quorum'] += 1;
  const silent = roundBegan[roundBegan.length - 1]! - roundBegan[0]!;
  if (silent <= quorumTimeout) return undefined;
  return {
    rule: 'check-quorum',
    explanation: `${watch.name(seen.id)} still leads term ${state.term} although no quorum has responded for ${Math.round(silent / 1e6)} ms.`,
  };
}

/** Dissertation §6.4: a round is complete when a quorum of voters has acknowledged it. */
export function checkRoundAcknowledged(watch: Watch, seen: Seen, state: State): Found {
  const round = state.confirmedRound;
  watch.checked['check-quorum'] += 1;
  const hasResponded = (voter: number) => voter === seen.id || (state.peers.get(voter)?.round ?? 0) >= round;
  const { config } = state.configs[state.configs.length - 1]!;
  // Membership may have changed in the same step, after the round was complete.
  if (isQuorum(config, hasResponded) || (seen.config !== undefined && isQuorum(seen.config, hasResponded))) {
    return undefined;
  }
  const who = state.peers.keys().filter(hasResponded).map(watch.name);
  return {
    rule: 'check-quorum',
    explanation: `${watch.name(seen.id)}, leader of term ${state.term}, treated round ${round} as complete without a quorum. Nodes that acknowledged it: ${who.join(', ') || 'none'}. The voters are ${JSON.stringify(config)}.`,
  };
}

/** Dissertation §6.4: only a round that began after a read arrived proves that the node was still leader then. */
export function checkReadRounds(watch: Watch, seen: Seen, state: State): Found {
  const { reads } = state;
  for (let i = reads.length - 1; i >= 0 && reads[i] !== seen.lastRead; i--) {
    watch.checked['read-round'] += 1;
    if (reads[i]!.round > seen.round) continue;
    return {
      rule: 'read-round',
      explanation: `${watch.name(seen.id)}, leader of term ${state.term}, lets a read wait for round ${reads[i]!.round}, which began before the read arrived. That round does not prove that there is no other leader.`,
    };
  }
  return undefined;
}
