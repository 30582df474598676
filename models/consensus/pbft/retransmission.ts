/**
 * Recovery from lost messages, which the paper of 1999 leaves out. A node that makes no progress reports its status, and the
 * others repeat what it lacks (Castro and Liskov 2002, §5.2).
 */
import type { NodeId, Received } from '../../../src/model/index.js';
import { digestAfter, execute, stabilise } from './execution.js';
import { executeCommitted, propose } from './normal.js';
import { type Ctx, primaryOf, type State, type Status, type Transfer } from './types.js';

/** A backup relays at most this many requests at each tick, the oldest first. */
const RELAYED_MAX = 16;

export function onTick(state: State, ctx: Ctx): void {
  const { view, role, stable, log } = state;
  ctx.setTimer({ kind: 'tick' }, ctx.params.heartbeat);
  // §4.1: a backup relays requests, because the primary may not have received them.
  let room = RELAYED_MAX;
  for (const waiting of role === 'follower' ? state.waiting.values() : []) {
    if (room-- === 0) break;
    if (waiting.isOverdue) ctx.send(primaryOf(view, ctx), { kind: 'relay', operation: waiting.operation });
    waiting.isOverdue = true;
  }
  const executed = state.decided.length;
  if (executed === state.executedAtTick) {
    let committed = stable.slot;
    while (log.get(committed + 1)?.phase === 'committed') committed++;
    ctx.broadcast({ kind: 'status', view, isChanging: role === 'view-change', stable, committed, executed });
  }
  state.executedAtTick = executed;
}

export function onStatus(state: State, status: Received<Status>, ctx: Ctx): void {
  const { from, view, isChanging } = status;
  if (status.stable.slot <= state.decided.length) stabilise(state, status.stable);
  repeatCheckpoints(state, status, ctx);
  const firstAwaited = isChanging ? view : view + 1;
  for (const message of [state.newView, state.viewChanges.get(ctx.self)])
    if (message !== undefined && message.view >= firstAwaited) ctx.send(from, message);
  if (view === state.view && !isChanging) repeatLog(state, from, status.committed, ctx);
  propose(state, ctx);
}

function repeatCheckpoints(
  { stable, decided, checkpoints }: State,
  status: Received<Status>,
  ctx: Ctx,
): void {
  const { from, executed: after } = status;
  if (stable.slot > Math.min(after, status.stable.slot) && stable.slot <= decided.length)
    ctx.send(from, { kind: 'state', stable, after, commands: decided.slice(after, stable.slot) });
  for (const [slot, digests] of checkpoints) {
    const digest = digests.get(ctx.self);
    if (digest !== undefined) ctx.send(from, { kind: 'checkpoint', slot, digest });
  }
}

function repeatLog({ log, view, role }: State, to: NodeId, after: number, ctx: Ctx): void {
  for (const [slot, { command, phase }] of log) {
    if (slot <= after || command === undefined) continue;
    ctx.send(to, { kind: role === 'leader' ? 'prePrepare' : 'prepare', view, slot, command });
    if (phase !== 'open') ctx.send(to, { kind: 'commit', view, slot, command });
  }
}

/** §4.3: a node takes the state from any one node, and verifies it with the digest of the stable checkpoint. */
export function onState(state: State, { stable, after, commands }: Transfer, ctx: Ctx): void {
  const executed = state.decided.length;
  if (after > executed) return;
  const missing = commands.slice(executed - after);
  if (missing.length > 0) {
    if (missing.reduce(digestAfter, state.digest) !== stable.digest) return;
    ctx.sometimes('a node fetches the state of a checkpoint');
  }
  stabilise(state, stable);
  for (const command of missing) execute(state, command, ctx);
  executeCommitted(state, ctx);
  propose(state, ctx);
}
