/**
 * A node of the chain: client requests, its lease, and its position in a new configuration.
 *
 * Reads at nodes other than the tail follow CRAQ (Terrace and Freedman, USENIX ATC 2009, §2.3): a key without
 * uncommitted writes is clean and is read locally; otherwise the node queries the tail for the committed version.
 */

import type { NodeId, Received, Request } from '../../../src/model/index.js';
import { hasNoLimits, spendServiceTime, takeConnection } from '../../kit/capacity.js';
import { store } from '../../kit/durable-log.js';
import { isFenced } from '../../kit/fencing.js';
import { lookUp, operationOf } from '../../kit/key-value.js';
import { acknowledge, advance, settle } from './links.js';
import { headOf, isHead, isMember, isTail, tailOf } from './state.js';
import type { Ctx, Renewed, State, Version, VersionQuery } from './types.js';

/** Handles an arriving request. Only the node that executes it takes a connection and spends the service time. */
export function onArrival(state: State, request: Request, from: NodeId, ctx: Ctx): void {
  const isFree = hasNoLimits(ctx) || !executes(state, request, ctx);
  if (isFree || (takeConnection(request, ctx, from !== request.from) && spendServiceTime(request, ctx)))
    onRequest(state, request, from, ctx);
}

/** Whether the request is a read that needs no fencing check. A fenced read goes down the chain, as a write does. */
const isPlainRead = (request: Request, ctx: Ctx): boolean =>
  request.f === 'read' && !isFenced(request, ctx.params.fencing);

const executes = (state: State, request: Request, ctx: Ctx): boolean =>
  isPlainRead(request, ctx)
    ? hasLease(state, ctx) && isMember(state) && (isTail(state) || ctx.params.reads === 'any')
    : isHead(state);

/** Handles a client's request. `from` is the client, or the node that forwarded the request. */
export function onRequest(state: State, request: Request, from: NodeId, ctx: Ctx): void {
  if (isPlainRead(request, ctx)) onRead(state, request, from, ctx);
  else if (!isHead(state)) passOn(state, request, from, headOf(state.config), ctx);
  else onWrite(state, request, ctx);
}

/** Forwards a client's request to the right node, at most once; after that the client is redirected. */
function passOn(state: State, request: Request, from: NodeId, to: NodeId | undefined, ctx: Ctx): void {
  const isKnown = to !== undefined && to !== state.id;
  ctx.endHold(request);
  if (isKnown && from === request.from) ctx.send(to, { kind: 'passedOn', request });
  else ctx.redirect(request, isKnown ? to : undefined);
}

function onWrite(state: State, request: Request, ctx: Ctx): void {
  const operation = operationOf(request, ctx.params.fencing);
  if (typeof operation === 'string') ctx.fail(request, operation);
  // A retried operation goes down the chain again; it is applied once, and the tail repeats its response.
  else {
    ctx.guard(state.log.length - state.committed, 'uncommitted entries');
    const epoch = state.config!.epoch;
    store(state, { index: state.log.length + 1, epoch, operation, request }, ctx);
  }
}

function onRead(state: State, request: Request, from: NodeId, ctx: Ctx): void {
  const tail = tailOf(state.config);
  const mayRespond = hasLease(state, ctx) && isMember(state);
  if (mayRespond && isTail(state)) respondToRead(state, request, ctx);
  else if (!mayRespond || ctx.params.reads === 'tail' || tail === undefined)
    passOn(state, request, from, tail, ctx);
  else if (isClean(state, request)) {
    ctx.sometimes('a node other than the tail serves a read of a clean key');
    respondToRead(state, request, ctx);
  } else {
    ctx.guard(state.tailQueries.size, 'waiting reads');
    state.lastQueryId += 1;
    state.tailQueries.set(state.lastQueryId, request);
    ctx.send(tail, { kind: 'ask', epoch: state.config!.epoch, life: state.life, id: state.lastQueryId });
  }
}

const respondToRead = (state: State, request: Request, ctx: Ctx): void =>
  ctx.ok(request, lookUp(state.machine, request.key ?? null));

/** Whether the node has no uncommitted write of the key. If so, the node has the same value as the tail. */
function isClean({ log, committed }: State, { key = null }: Request): boolean {
  const text = JSON.stringify(key);
  for (let at = committed; at < log.length; at++)
    if (JSON.stringify(log[at]!.operation.key) === text) return false;
  return true;
}

/** Handles a CRAQ version query, to which the tail responds with the index of its last committed entry. */
export function onVersionQuery(
  state: State,
  { from, epoch, life, id }: Received<VersionQuery>,
  ctx: Ctx,
): void {
  if (epoch !== state.config?.epoch || !isTail(state) || !hasLease(state, ctx)) return;
  ctx.send(from, { kind: 'version', epoch, life, id, committed: state.committed });
}

export function onVersion(state: State, { epoch, life, id, committed }: Version, ctx: Ctx): void {
  const request = state.tailQueries.get(id);
  if (request === undefined || life !== state.life || epoch !== state.config?.epoch) return;
  state.tailQueries.delete(id);
  ctx.sometimes('a read of a dirty key waits for the tail');
  advance(state, Math.min(committed, state.durableIndex), false, ctx);
  respondToRead(state, request, ctx);
}

/** Repeats the version queries that have no response yet, because a lost query would occupy a connection for ever. */
export function askAgain({ config, life, tailQueries }: State, ctx: Ctx): void {
  const tail = tailOf(config);
  if (tail === undefined || hasNoLimits(ctx)) return;
  for (const id of tailQueries.keys()) ctx.send(tail, { kind: 'ask', epoch: config!.epoch, life, id });
}

const hasLease = (state: State, ctx: Ctx): boolean => ctx.monotonicClock() < state.leaseUntil;

export function renew(state: State, ctx: Ctx): void {
  const { life, joined } = state;
  ctx.send(ctx.members[0]!, { kind: 'renew', life, sentAt: ctx.monotonicClock(), joined });
}

/** Handles a lease renewal. The master will not remove this node until one lease duration after `sentAt`. */
export function onRenewed(state: State, { life, sentAt, config }: Renewed, ctx: Ctx): void {
  if (life !== state.life || config.epoch < (state.config?.epoch ?? 0)) return;
  const isNew = config.epoch > (state.config?.epoch ?? 0);
  const hasJoined = !isNew && state.config?.joining !== undefined && config.joining === undefined;
  if (!isNew && config.joining !== undefined && state.config?.joining === undefined) return; // this response predates the end of the join
  state.leaseUntil = Math.max(state.leaseUntil, sentAt + ctx.params.lease);
  if (!isNew && !hasJoined) return;
  state.config = config;
  if (isNew) enter(state, ctx);
  settle(state, ctx);
}

/** Resets the replication progress after the chain has changed, because the node may have new neighbours. */
function enter(state: State, ctx: Ctx): void {
  for (const request of state.tailQueries.values()) ctx.redirect(request, tailOf(state.config));
  state.tailQueries.clear();
  // Members already have a prefix of their predecessor's log. A joining node must first compare the two logs.
  state.matched = isMember(state) ? state.log.length : 0;
  state.sent = -1;
  state.had = -1;
  state.complete = isMember(state) ? state.durableIndex : -1;
  state.joined = 0;
  ctx.track('epoch', state.config!.epoch);
  acknowledge(state, true, ctx);
}
