/**
 * Heartbeat rounds: how a leader confirms that it still leads.
 *
 * Every message to a follower has the number of the latest round, which the reply repeats. A round acknowledged by a quorum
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
  const answered = Math.min(state.round, quorumRound(state));
  const newer = answered - state.confirmedRound;
  if (newer <= 0) return false;
  state.quorumAt = state.roundBegan[newer - 1]!; // counts from when it was sent, not from when it was acknowledged
  for (let i = 0; i < newer; i++) state.roundBegan.shift();
  state.confirmedRound = answered;
  return true;
}

/** Dissertation §6.2: a leader without a response from a quorum for an election timeout steps down. */
export const hasLostQuorum = (state: State, ctx: Ctx): boolean =>
  ctx.monotonicClock() - state.quorumAt > state.quorumTimeout;

/**
 * Dissertation §6.4.1: whether no other leader can have been elected yet. A quorum promised not to vote for `lease`
 * after receiving the round, which was not before the round began. Their clocks may run fast by `driftBound`, and this
 * one slow by as much; with more drift, the lease is not safe.
 */
export function leaseHolds(state: State, ctx: Ctx): boolean {
  const { lease, driftBound } = ctx.params;
  const safe = (lease * (1 - driftBound)) / (1 + driftBound);
  if (state.confirmedRound === 0 || state.leaseForfeited) return false;
  return ctx.monotonicClock() - state.quorumAt < safe;
}
