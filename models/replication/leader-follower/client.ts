/**
 * Client requests: writes and reads at the leader, reads at followers if allowed, and tokens.
 *
 * A token names the last entry whose effect the session has seen (Terry et al., PDIS 1994, use a vector). A node that
 * has applied that entry can serve the session's reads. If the leader of that epoch or a later one does not have the
 * entry, it is lost; the session gets an error, and a new one begins.
 */
import type { Json, Request } from '../../../src/model/index.js';
import { answer, answered, lookUp, operationOf } from '../../kit/key-value.js';
import { epochAt } from '../durable-log.js';
import { tokenOf } from './apply.js';
import { append } from './leader.js';
import { waitForRead } from './reads.js';
import type { Ctx, State } from './types.js';

/** The maximum number of writes that wait for acknowledgement. Beyond this limit, clients must retry. */
const PENDING_MAX = 10_000;

export function onRequest(state: State, request: Request, ctx: Ctx): void {
  const isLeader = state.role === 'leader';
  const knows = knowledge(state, ctx.token(request));
  if (isLeader && knows === 'lost') {
    ctx.sometimes('a session learns that a write it had seen is lost');
    ctx.unknown(request, 'a write that this session had seen was lost in a failover');
  } else if (request.f === 'read') read(state, request, knows, ctx);
  else if (!isLeader || knows === 'later') ctx.redirect(request, isLeader ? undefined : state.leader);
  else write(state, request, ctx);
}

type Knowledge = 'applied' | 'not yet' | 'later' | 'lost';

/**
 * Whether this node has the entry that a session token names. The result is `later` if the node does not know the
 * token's epoch yet.
 */
function knowledge(state: State, token: Json | undefined): Knowledge {
  if (!Array.isArray(token)) return 'applied';
  const [epoch, index] = token as readonly number[] as readonly [number, number];
  const held = epochAt(state.log, index);
  if (held === epoch) return index <= state.lastApplied ? 'applied' : 'not yet';
  return epoch > state.epoch ? 'later' : 'lost';
}

function read(state: State, request: Request, knows: Knowledge, ctx: Ctx): void {
  const { reads } = ctx.params;
  const isLeader = state.role === 'leader';
  // A node that has just started has applied nothing until it hears from a leader.
  const mayRespond = reads !== 'leader' && state.leader !== undefined;
  if (mayRespond && (reads === 'any' || knows === 'applied'))
    ctx.ok(request, lookUp(state.machine, request.key ?? null), tokenOf(state, ctx));
  else if (isLeader && knows !== 'later') waitForRead(state, request, ctx);
  else {
    if (mayRespond) ctx.sometimes('a node is behind the session token');
    ctx.redirect(request, isLeader ? undefined : state.leader);
  }
}

function write(state: State, request: Request, ctx: Ctx): void {
  const operation = operationOf(request);
  if (typeof operation === 'string') {
    ctx.fail(request, operation);
    return;
  }
  const known = answered(state.machine, operation);
  if (known !== undefined) {
    ctx.sometimes('a retried request is answered from its session');
    answer(request, known, ctx, tokenOf(state, ctx));
  } else if (state.pending.size >= PENDING_MAX) ctx.redirect(request, state.id);
  else state.pending.set(append(state, operation, ctx).index, request);
}
