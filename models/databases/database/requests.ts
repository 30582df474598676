/** Routes requests. Reads see the latest commit and take no locks; everything else goes to the primary's transaction engine. */

import {
  type Duration,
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
  operationName,
  type Served,
  serviceTime,
  takeConnection,
} from '../../kit/capacity.js';
import { itemsIn, readsFromDisk } from '../../kit/engine/store.js';
import { isFenced, rejectStale } from '../../kit/fencing.js';
import { keyInData } from '../../kit/key-value.js';
import { latestVersion } from '../../kit/transactions/data.js';
import { onRequest as execute } from '../../kit/transactions/requests.js';
import { arbiterOf } from './arbiter.js';
import { watch } from './cancel.js';
import { isStale, waitsForToken } from './fence.js';
import { advance } from './migration/job.js';
import { passFreeLocks, takeUnblocked, uses, waitsForMigration } from './migration/table.js';
import type { Migration } from './migration/types.js';
import { StreamingLog } from './streaming.js';
import type { Ctx, State } from './types.js';

export function onRequest(state: State, request: Request, ctx: Ctx): void {
  arbiterOf(ctx.members, ctx.params)?.callers.add(request.from);
  if (!accepts(state, request, ctx)) redirect(state, request, ctx);
  else if (takeConnection(request, ctx)) enter(state, request, ctx);
}

export function onAdmitted(state: State, { request }: Admitted, ctx: Ctx): void {
  if (accepts(state, request, ctx)) enter(state, request, ctx);
  else redirect(state, request, ctx);
}

/** Continues the migration, and the requests that it no longer blocks. */
export function continueMigration(state: State, migration: Migration, ctx: Ctx): void {
  // Waiters get a released lock before the migration asks for its next one.
  const resume = () => {
    for (const request of takeUnblocked(state, migration.table, ctx))
      if (accepts(state, request, ctx)) lockTable(state, request, ctx);
      else redirect(state, request, ctx);
  };
  resume();
  advance(state, migration, ctx);
  resume();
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

function enter(state: State, request: Request, ctx: Ctx): void {
  const { reads, migration } = state;
  if (reads !== undefined) watch(request, ctx);
  if (migration !== undefined && uses(migration.table, request)) {
    if (migration.tool !== undefined) migration.tool.queries++;
    passFreeLocks(state, migration.table, request, ctx);
  }
  lockTable(state, request, ctx);
}

function lockTable(state: State, request: Request, ctx: Ctx): void {
  const table = state.migration?.table;
  if (table === undefined || !uses(table, request) || !waitsForMigration(state, table, request, ctx))
    begin(state, request, ctx);
}

function begin(state: State, request: Request, ctx: Ctx): void {
  if (state.fence !== undefined && waitsForToken(state, state.fence, request)) return;
  // A write is checked at its commit, because it may be the retry of a request that has already committed.
  if (state.fence !== undefined && isReadOnly(request) && isStale(state, request)) rejectStale(request, ctx);
  else if (request.f === 'read') {
    read(state, request, 1, serviceTime(ctx.params, operationName(request), request.items), ctx);
  } else if (state.leader !== undefined) execute(state.leader, request, ctx);
  else {
    const reads = (request.value as readonly MicroOp[]).filter((op) => !isCondition(op));
    const time = reads.reduce((sum) => sum + serviceTime(ctx.params, 'read', request.items), 0);
    read(state, request, reads.length, time, ctx);
  }
}

/** Looks up rows, and occupies a core for `time`. */
function read(state: State, request: Request, rows: number, time: Duration, ctx: Ctx): void {
  if (state.migration !== undefined && uses(state.migration.table, request)) {
    ctx.holdUntilResponse('readers', request);
    state.migration.table.readers.add(request.id);
  }
  const served = { kind: 'served', request, from: ctx.self } as const;
  const waitsForDisk = readsFromDisk(ctx, rows * itemsIn(request), time, served);
  const job = waitsForDisk || time === 0 ? undefined : ctx.serve('cores', time, served);
  state.reads?.set(request.id, job);
  if (!waitsForDisk && time === 0) onServed(state, served, ctx);
}

/** Responds to a read, or to a read-only transaction on a replica, which sees one snapshot. */
export function onServed(state: State, { request }: Served, ctx: Ctx): void {
  state.migration?.table.readers.delete(request.id);
  if (state.reads?.delete(request.id) === false) return;
  const lookUp = (key: Json) => latestVersion(state.contents.data, key).value;
  const result =
    request.f === 'read' ? lookUp(keyInData(request.key ?? null)) : runBuffered(request, lookUp)?.results;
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
