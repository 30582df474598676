/** Routes requests. Reads see the latest commit and take no locks; everything else goes to the primary's transaction engine. */

import {
  isCondition,
  isReadOnlyTransaction,
  isWrite,
  type Json,
  type MicroOp,
  type Request,
  runBuffered,
} from '../../../src/model/index.js';
import {
  type Admitted,
  type Served,
  serviceTime,
  spendServiceTime,
  takeConnection,
} from '../../kit/capacity.js';
import { itemsIn, readsFromDisk } from '../../kit/engine/store.js';
import { isFenced, rejectStale } from '../../kit/fencing.js';
import { keyInData } from '../../kit/key-value.js';
import { latestVersion } from '../../kit/transactions/data.js';
import { onRequest as execute } from '../../kit/transactions/requests.js';
import { isStale, waitsForToken } from './fence.js';
import { StreamingLog } from './streaming.js';
import type { Ctx, State } from './types.js';

export function onRequest(state: State, request: Request, ctx: Ctx): void {
  if (!accepts(state, request, ctx)) redirect(state, request, ctx);
  else if (takeConnection(request, ctx)) begin(state, request, ctx);
}

export function onAdmitted(state: State, { request }: Admitted, ctx: Ctx): void {
  if (accepts(state, request, ctx)) begin(state, request, ctx);
  else redirect(state, request, ctx);
}

function accepts({ leader, log, contents }: State, request: Request, ctx: Ctx): boolean {
  if (leader !== undefined) return true;
  if (ctx.params.failover === 'restore' || isFenced(request, ctx.params.fencing)) return false;
  if (!isReadOnly(request) || !(log instanceof StreamingLog && log.hasRecovered)) return false;
  if (ctx.params.reads === 'any' || Number(ctx.token(request) ?? 0) <= contents.version) return true;
  ctx.sometimes('a replica is behind the session token');
  return false;
}

const redirect = ({ log }: State, request: Request, ctx: Ctx): void => ctx.redirect(request, log.leader);

function begin(state: State, request: Request, ctx: Ctx): void {
  if (state.fence !== undefined && waitsForToken(state, state.fence, request)) return;
  // A write is checked at its commit, because it may be the retry of a request that has already committed.
  if (state.fence !== undefined && isReadOnly(request) && isStale(state, request)) rejectStale(request, ctx);
  else if (request.f === 'read') {
    if (spendServiceTime(request, ctx)) onServed(state, { kind: 'served', request }, ctx);
  } else if (state.leader !== undefined) execute(state.leader, request, ctx);
  else {
    const reads = (request.value as readonly MicroOp[]).filter((op) => !isCondition(op));
    const time = reads.reduce((sum) => sum + serviceTime(ctx.params, 'read', request.items), 0);
    const served = { kind: 'served', request } as const;
    if (!readsFromDisk(ctx, reads.length * itemsIn(request), time, served)) ctx.serve('cores', time, served);
  }
}

/** Responds to a read, or to a read-only transaction on a replica, which sees one snapshot. */
export function onServed(state: State, { request }: Served, ctx: Ctx): void {
  const read = (key: Json) => latestVersion(state.contents.data, key).value;
  const result =
    request.f === 'read' ? read(keyInData(request.key ?? null)) : runBuffered(request, read)?.results;
  if (result === undefined) ctx.no(request, 'a condition does not hold');
  else ctx.ok(request, result, tokenOf(state, ctx));
}

const isReadOnly = (request: Request): boolean => request.f === 'read' || isReadOnlyTransaction(request);

/** Whether the request stores a message in the outbox if it succeeds. */
export const publishes = ({ f, value }: Request): boolean =>
  f === 'txn' ? Array.isArray(value) && value.some(isWrite) : f === 'write' || f === 'cas' || f === 'append';

/** The session token, which replicas and read models compare with their own version. */
export const tokenOf = ({ contents }: State, { params }: Ctx): Json | undefined =>
  params.reads === 'token' || params.outbox !== 'none' ? contents.version : undefined;
