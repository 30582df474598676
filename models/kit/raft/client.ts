/** Handles client requests (§8). The leader executes each request exactly once, in log order. */

import type { Request } from '../../../src/model/index.js';
import { isFenced } from '../fencing.js';
import { newOperationOf } from '../key-value.js';
import { serveAsMember } from './etcd.js';
import { lastIndex } from './log.js';
import { isMembershipRequest, onChangeMembership } from './membership.js';
import { readAsLeader, readStale } from './reads.js';
import { appendCommand, replicate } from './replication.js';
import { configOf, type State } from './state.js';
import { holdBack, onTransfer } from './transfer.js';
import type { Ctx } from './types.js';

export function onRequest(state: State, request: Request, ctx: Ctx): void {
  if (readsOf(request, ctx) === 'stale') {
    readStale(state, request, ctx);
    return;
  }
  if (servesAsMember(state, request)) {
    serveAsMember(state, request, readsOf(request, ctx) === 'log', ctx);
    return;
  }
  if (state.role !== 'leader') {
    ctx.redirect(request, state.leader);
    return;
  }
  if (isMembershipRequest(request)) onChangeMembership(state, request, ctx);
  else if (request.f === 'transfer') onTransfer(state, request, ctx);
  else if (state.transfer !== undefined) holdBack(state.transfer, request, ctx);
  else if (readsOf(request, ctx) !== 'log') readAsLeader(state, request, ctx);
  else propose(state, request, ctx);
}

/** Whether this node executes the request as a read or write. Redirects and administrative requests cost nothing. */
export const executes = (state: State, request: Request, ctx: Ctx): boolean =>
  state.role === 'leader'
    ? !isAdministrative(request)
    : readsOf(request, ctx) === 'stale' ||
      (servesAsMember(state, request) && readsOf(request, ctx) !== 'log');

const isAdministrative = (request: Request): boolean =>
  request.f === 'transfer' || isMembershipRequest(request);

/** Every voter of etcd serves clients. */
const servesAsMember = (state: State, request: Request): boolean =>
  state.etcd !== undefined &&
  !isAdministrative(request) &&
  (state.role === 'leader' || configOf(state).voters.includes(state.id));

/** How the request is served. Writes, and reads whose fencing token is checked, always go through the log. */
const readsOf = (request: Request, { params }: Ctx) =>
  request.f === 'read' && !isFenced(request, params.fencing) ? params.reads : 'log';

/** Appends the operation to the log; the response is sent when the entry is applied. */
function propose(state: State, request: Request, ctx: Ctx): void {
  const operation = newOperationOf(request, state.machine, ctx.params.fencing, ctx);
  if (operation === undefined) return;
  ctx.guard(lastIndex(state.log) - state.commitIndex, 'uncommitted entries');
  const entry = appendCommand(state, operation, ctx);
  state.pending.push({ index: entry.index, request });
  replicate(state, ctx);
}
