/** Reads that bypass the log: ReadIndex (§8, dissertation §6.4), leases (§6.4.1), and reads that may be stale. */
import type { Request } from '../../../src/model/index.js';
import { lookUp } from '../key-value.js';
import { beginRound, leaseHolds } from './rounds.js';
import type { State } from './state.js';
import type { Ctx } from './types.js';

/** Serves a read from this node's own state, in any role. The result may be stale. */
export function readStale(state: State, request: Request, ctx: Ctx): void {
  ctx.ok(request, lookUp(state.machine, request.key ?? null));
}

/** The leader serves a read under its lease, or after a heartbeat round. */
export function readAsLeader(state: State, request: Request, ctx: Ctx): void {
  if (ctx.params.reads === 'lease' && knowsCommits(state) && leaseHolds(state, ctx)) {
    ctx.count('reads-under-lease');
    ctx.sometimes('a read is served under a lease');
    readStale(state, request, ctx);
    return;
  }
  ctx.guard(state.reads.length, 'waiting reads');
  ctx.sometimes('a read waits for a round of heartbeats');
  // §8: reads wait until an entry of this term is committed, because only then is the commit index up to date.
  const index = Math.max(state.commitIndex, state.noopIndex);
  state.reads.push({ request, index, round: state.round + 1 });
  // The read needs a round that begins after its arrival. If a round is in progress, all new reads share the next round.
  if (state.confirmedRound === state.round) beginRound(state, ctx);
  respondToReads(state, ctx);
}

/** Whether an entry of this leader's term is committed and applied (§8). */
const knowsCommits = (state: State): boolean => state.lastApplied >= state.noopIndex;

/** Responds to each pending read whose heartbeat round is confirmed and whose read index has been applied. */
export function respondToReads(state: State, ctx: Ctx): void {
  const { reads } = state;
  if (reads.length === 0) return;
  let done = 0;
  while (done < reads.length) {
    const read = reads[done]!;
    if (read.round > state.confirmedRound) break; // dissertation §6.4: leadership is not confirmed yet
    if (read.index > state.lastApplied) break; // dissertation §6.4: the state must include all entries committed before the read
    readStale(state, read.request, ctx);
    done += 1;
  }
  if (done > 0) reads.splice(0, done);
  const waitsForNext = reads.length > 0 && reads[0]!.round > state.round;
  if (waitsForNext && state.confirmedRound === state.round) beginRound(state, ctx);
}
