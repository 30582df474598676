/**
 * Reads at the leader. A read waits until the leader has applied the first entry of its own epoch. With fencing, the
 * read also waits until a majority confirms that there is no later epoch.
 *
 * This confirmation is Raft's ReadIndex (Ongaro 2014, §6.4). `async` replication skips it, because writes can be lost
 * anyway.
 */
import type { Json, Request } from '../../../src/model/index.js';
import { lookUp } from '../key-value.js';
import { tokenOf } from './apply.js';
import { beginRound } from './sending.js';
import type { Ctx, State } from './types.js';

export function waitForRead(state: State, request: Request, ctx: Ctx): void {
  ctx.guard(state.reads.length, 'waiting reads');
  const { fencing, replication, reads } = ctx.params;
  const isChecked = fencing && replication !== 'async' && reads === 'leader';
  const index = Math.max(state.startIndex, state.commitIndex, indexOf(ctx.token(request)));
  // Only a round that begins after the read can confirm leadership for it.
  state.reads.push({ request, index, round: isChecked ? state.round + 1 : 0 });
  if (isChecked && state.confirmedRound === state.round) beginRound(state, false, ctx);
  respondToReads(state, ctx);
}

export function respondToReads(state: State, ctx: Ctx): void {
  if (state.reads.length === 0) return;
  const waiting = state.reads.filter(({ request, round, index }) => {
    if (round > state.confirmedRound || index > state.lastApplied) return true;
    ctx.ok(request, lookUp(state.machine, request.key ?? null), tokenOf(state, ctx));
    return false;
  });
  state.reads = waiting;
  const wantsRound = waiting.some(({ round }) => round > state.round);
  if (wantsRound && state.confirmedRound === state.round) beginRound(state, false, ctx);
}

/** Index of the entry in the session's token. */
const indexOf = (token: Json | undefined): number => (Array.isArray(token) ? (token[1] as number) : 0);
