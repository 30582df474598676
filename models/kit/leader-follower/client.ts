/**
 * Handles client reads and writes, including session tokens.
 *
 * A token identifies the last log entry that the session has seen (Terry et al., PDIS 1994, use a vector instead).
 * Any node that has applied that entry can serve the session's reads. If a leader of the same or a later epoch lacks
 * the entry, the entry was lost. The client then receives an error and begins a new session.
 */

import type { Json, Request } from '../../../src/model/index.js';
import { epochAt } from '../durable-log.js';
import { isFenced } from '../fencing.js';
import { lookUp, newOperationOf } from '../key-value.js';
import { tokenOf } from './apply.js';
import { append } from './leader.js';
import { waitForRead } from './reads.js';
import type { Ctx, State } from './types.js';

export function onRequest(state: State, request: Request, ctx: Ctx): void {
  const isLeader = state.role === 'leader';
  const status = tokenStatus(state, ctx.token(request));
  if (isLeader && status === 'lost') {
    ctx.sometimes('a session learns that a write it had seen is lost');
    ctx.unknown(request, 'a write that this session had seen was lost in a failover');
  } else if (isPlainRead(request, ctx)) read(state, request, status, ctx);
  else if (!isLeader || status === 'later') ctx.redirect(request, isLeader ? undefined : state.leader);
  else write(state, request, ctx);
}

/** Whether this node serves the request, rather than redirecting it. */
export function executes(state: State, request: Request, ctx: Ctx): boolean {
  if (state.role === 'leader') return true;
  const { reads } = ctx.params;
  if (!isPlainRead(request, ctx) || reads === 'leader' || state.leader === undefined) return false;
  return reads === 'any' || tokenStatus(state, ctx.token(request)) === 'applied';
}

/** A read whose fencing token is checked goes through the log, as a write does. */
const isPlainRead = (request: Request, ctx: Ctx): boolean =>
  request.f === 'read' && !isFenced(request, ctx.params.fencingTokens);

type TokenStatus = 'applied' | 'not yet' | 'later' | 'lost';

/**
 * Whether this node has the entry that a session token names. The result is `later` if the node does not know the
 * token's epoch yet.
 */
function tokenStatus(state: State, token: Json | undefined): TokenStatus {
  if (!Array.isArray(token)) return 'applied';
  const [epoch, index] = token as readonly number[] as readonly [number, number];
  const held = epochAt(state, index);
  if (held === epoch) return index <= state.lastApplied ? 'applied' : 'not yet';
  return epoch > state.epoch ? 'later' : 'lost';
}

function read(state: State, request: Request, status: TokenStatus, ctx: Ctx): void {
  const { reads } = ctx.params;
  const isLeader = state.role === 'leader';
  // Do not serve reads until a leader is known, because a node that has just started has applied no entries yet.
  const mayRespond = reads !== 'leader' && state.leader !== undefined;
  if (mayRespond && (reads === 'any' || status === 'applied'))
    ctx.ok(request, lookUp(state.machine, request.key ?? null), tokenOf(state, ctx));
  else if (isLeader && status !== 'later') waitForRead(state, request, ctx);
  else {
    if (mayRespond) ctx.sometimes('a node is behind the session token');
    ctx.redirect(request, isLeader ? undefined : state.leader);
  }
}

function write(state: State, request: Request, ctx: Ctx): void {
  const operation = newOperationOf(
    request,
    state.machine,
    ctx.params.fencingTokens,
    ctx,
    tokenOf(state, ctx),
  );
  if (operation === undefined) return;
  state.pending.set(append(state, operation, ctx).index, request);
  ctx.guard(state.pending.size, 'unacknowledged writes');
}
