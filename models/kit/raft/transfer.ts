/**
 * Leadership transfer (dissertation §3.10), requested with `transfer` and the target node.
 *
 * The leader stops accepting requests, brings the target up to date, and instructs it to start an election immediately.
 */
import type { Json, NodeId, Request } from '../../../src/model/index.js';
import { lastIndex } from './log.js';
import type { TimeoutNow } from './messages.js';
import { sendAppend } from './replication.js';
import { configOf, type State, type Transfer } from './state.js';
import { sendAsLeader } from './storage.js';
import type { Ctx } from './types.js';

/** Handles the admin request `transfer`. Without a target node, the most up-to-date voter becomes the target. */
export function onTransfer(state: State, request: Request, ctx: Ctx): void {
  const target = targetOf(state, request.value ?? null, ctx);
  if (target === state.id) {
    ctx.ok(request, target);
    return;
  }
  if (state.transfer !== undefined) {
    if (state.transfer.target === target)
      state.transfer.request = request; // a retry
    else ctx.fail(request, 'another transfer is under way');
    return;
  }
  if (target === undefined) {
    ctx.fail(request, 'the target of a leadership transfer must be a voting member');
    return;
  }
  beginTransfer(state, target, request, ctx);
}

/** Makes a leader transfer its leadership, if there is another voter. Returns false until it knows its successor. */
export function handOver(state: State, ctx: Ctx): boolean {
  if (state.role !== 'leader') return state.leader !== undefined || !state.leaseForfeited;
  const target = targetOf(state, null, ctx);
  if (target !== undefined && state.transfer === undefined) beginTransfer(state, target, undefined, ctx);
  return target === undefined;
}

function beginTransfer(state: State, target: NodeId, request: Request | undefined, ctx: Ctx): void {
  const deadline = ctx.monotonicClock() + state.quorumTimeout;
  state.transfer = { request, target, deadline, held: [], sent: false };
  ctx.count('transfers');
  const peer = state.peers.get(target);
  if (peer !== undefined && !peer.probing) sendAppend(state, peer, ctx);
  advanceTransfer(state, ctx);
}

/** Sends `timeoutNow` to the target once it has the whole log. Called whenever a follower has made progress. */
export function advanceTransfer(state: State, ctx: Ctx): void {
  const { transfer } = state;
  if (transfer === undefined || transfer.sent) return;
  const peer = state.peers.get(transfer.target);
  if (peer === undefined || peer.match < lastIndex(state.log)) return;
  transfer.sent = true;
  state.leaseForfeited = true; // the target can now win an election before the lease expires
  const message: TimeoutNow = { kind: 'timeoutNow', term: state.term };
  sendAsLeader(state, transfer.target, message, ctx);
}

/** Aborts the transfer if the target has not become leader within an election timeout. The leader then resumes. */
export function expireTransfer(state: State, ctx: Ctx): void {
  const { transfer } = state;
  if (transfer === undefined || ctx.monotonicClock() <= transfer.deadline) return;
  state.transfer = undefined;
  if (transfer.request)
    ctx.unknown(transfer.request, 'the target of the transfer did not become leader in time');
  for (const request of transfer.held) ctx.redirect(request, state.id);
}

/** Holds a request that arrives during a transfer, to redirect its client afterwards. */
export function holdBack(transfer: Transfer, request: Request, ctx: Ctx): void {
  transfer.held.push(request);
  ctx.guard(transfer.held.length, 'requests held during a transfer');
}

/** Resolves the target from a node id or name, which may be wrapped in a list. Defaults to the most up-to-date voter. */
function targetOf(state: State, value: Json, ctx: Ctx): NodeId | undefined {
  let best: NodeId | undefined;
  let match = -1;
  const named = Array.isArray(value) ? (value[0] ?? null) : value;
  if (named === state.id || named === ctx.name(state.id)) return state.id;
  for (const id of configOf(state).voters) {
    const peer = state.peers.get(id);
    if (peer === undefined) continue;
    if (named !== null && named !== id && named !== ctx.name(id)) continue;
    if (peer.match <= match) continue;
    best = id;
    match = peer.match;
  }
  return best;
}
