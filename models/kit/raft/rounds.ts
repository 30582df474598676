/**
 * Heartbeat rounds, with which a leader confirms that it is still the leader.
 *
 * Every message to a follower carries the latest round number, and the reply echoes it. A round acknowledged by a quorum
 * proves that no other leader was elected before the round began. ReadIndex (§8, dissertation §6.4), leases (§6.4.1)
 * and check-quorum (§6.2) depend on this.
 */
import { sendHeartbeats } from './replication.js';
import { quorumRound, type State } from './state.js';
import type { Ctx } from './types.js';

/** Starts a round with a message to each follower. */
export function beginRound(state: State, ctx: Ctx): void {
  state.round += 1;
  state.roundBegan.push(ctx.monotonicClock());
  sendHeartbeats(state, ctx);
  confirmRounds(state);
}

/** Finds the latest round that a quorum acknowledged. Returns whether it has changed. */
export function confirmRounds(state: State): boolean {
  const acknowledged = Math.min(state.round, quorumRound(state));
  const newer = acknowledged - state.confirmedRound;
  if (newer <= 0) return false;
  state.quorumAt = state.roundBegan[newer - 1]!; // the lease starts when the round is sent
  for (let i = 0; i < newer; i++) state.roundBegan.shift();
  state.confirmedRound = acknowledged;
  return true;
}

/** Dissertation §6.2: a leader without a response from a quorum for an election timeout steps down. */
export const hasLostQuorum = (state: State, ctx: Ctx): boolean =>
  state.checkQuorum && ctx.monotonicClock() - state.quorumAt > state.quorumTimeout;

/**
 * Whether the leader's lease is still valid (dissertation §6.4.1). Each follower that acknowledged the last confirmed
 * round refuses to vote for the duration `lease`. The leader measures this duration from the start of that round. It
 * shortens the duration, because its own clock may run slow by `driftBound` while a follower's clock runs fast.
 */
export function leaseHolds(state: State, ctx: Ctx): boolean {
  const { lease, driftBound } = ctx.params;
  const safe = (lease * (1 - driftBound)) / (1 + driftBound);
  if (state.confirmedRound === 0 || state.leaseForfeited) return false;
  return ctx.monotonicClock() - state.quorumAt < safe;
}
