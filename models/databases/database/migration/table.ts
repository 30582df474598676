/**
 * The locks of the table that a migration changes, and the queries that wait for them (PostgreSQL 17 manual, §13.3).
 *
 * Every query holds a shared lock on its table until its transaction ends. ALTER TABLE needs an exclusive lock, and
 * locks are granted in order of arrival. All later queries therefore wait as soon as the ALTER does. A backfill locks
 * a range of keys, which only writers wait for.
 */
import {
  isWrite,
  type MicroOp,
  OWN_QUEUE,
  type Request,
  type Resource,
} from '../../../../src/model/index.js';
import { operationName } from '../../../kit/capacity.js';
import { passQueue } from '../../../kit/own-queue.js';
import { opsOf } from '../../../kit/transactions/requests.js';
import type { Leader } from '../../../kit/transactions/types.js';
import type { Ctx, State } from '../types.js';
import type { MigrationSettings } from './settings.js';
import { NO_ROWS, type Rows, type Table, type Waiter } from './types.js';

/** The queries that wait for a migration, and those that hold the table outside the transaction engine. */
export const migrationResources = ({ alter, backfill }: MigrationSettings): Record<string, Resource> => ({
  readers: { servers: Infinity, queueLimit: 0, hasMetrics: false, isHeld: true },
  ...(alter && { 'table lock': OWN_QUEUE }),
  ...(backfill && { 'backfill locks': OWN_QUEUE }),
});

export const newTable = ({ table }: MigrationSettings): Table => ({
  operations: table,
  isClosed: false,
  locked: NO_ROWS,
  waiters: new Map(),
  readers: new Set(),
  hasOpened: false,
});

export function setLocks(table: Table, isClosed: boolean, locked: Rows): void {
  table.hasOpened ||= table.isClosed !== isClosed || table.locked !== locked;
  table.isClosed = isClosed;
  table.locked = locked;
}

/** The statements of an open transaction count as the operation `txn`. */
export function uses({ operations }: Table, request: Request): boolean {
  const { f } = request;
  if (f === 'begin') return false;
  if (operations === undefined || operations.includes(operationName(request))) return true;
  return (f === 'execute' || f === 'commit' || f === 'rollback') && operations.includes('txn');
}

const isIn = ({ from, to }: Rows, key: unknown): boolean =>
  typeof key === 'number' && key >= from && key < to;

const locksRowIn = (rows: Rows, ops: readonly MicroOp[]): boolean =>
  ops.some((op) => Array.isArray(op) && (isWrite(op) || op[0] === 'r-for-update') && isIn(rows, op[1]));

/** A transaction that holds the table must be able to finish, because the migration may be waiting for it. */
function holdsTable(leader: Leader | undefined, { f, value }: Request): boolean {
  if (f === 'commit' || f === 'rollback') return true;
  const id = f === 'execute' ? (value as { id: number } | null)?.id : undefined;
  return id !== undefined && (leader?.transactions.get(id)?.step ?? 0) > 0;
}

function lockNeeded({ leader }: State, table: Table, request: Request): Waiter['resource'] | undefined {
  if (holdsTable(leader, request)) return undefined;
  if (table.isClosed) return 'table lock';
  const ops = table.locked === NO_ROWS ? undefined : opsOf(request);
  return Array.isArray(ops) && locksRowIn(table.locked, ops) ? 'backfill locks' : undefined;
}

/** Records that a new request of the table does not wait for the locks that it does not need. */
export function passFreeLocks(state: State, table: Table, request: Request, ctx: Ctx): void {
  const { alter, backfill } = ctx.params.migration!;
  const needed = lockNeeded(state, table, request);
  if (alter && needed !== 'table lock') passQueue('table lock', ctx);
  if (backfill && needed !== 'backfill locks') passQueue('backfill locks', ctx);
}

/** Queues a request of the table behind the migration, if it needs one of its locks. Returns whether it did. */
export function waitsForMigration(state: State, table: Table, request: Request, ctx: Ctx): boolean {
  const resource = lockNeeded(state, table, request);
  if (resource === undefined) return false;
  const ticket = ctx.serve(resource, ctx.params.waitTimeout, { kind: 'lockTimeout', request })!;
  table.waiters.set(request.id, { request, resource, ticket });
  return true;
}

/** Removes a request from the queue. Returns false if it is not there, or if its sender has cancelled it. */
export function endWait({ waiters }: Table, id: number, how: 'finished' | 'cancelled', ctx: Ctx): boolean {
  const waiter = waiters.get(id);
  return waiter !== undefined && waiters.delete(id) && ctx.release(waiter.resource, waiter.ticket, how);
}

/** Removes and returns the requests whose lock has been released. */
export function takeUnblocked(state: State, table: Table, ctx: Ctx): readonly Request[] {
  if (!table.hasOpened) return [];
  table.hasOpened = false;
  return [...table.waiters.values()]
    .filter(({ request, resource }) => lockNeeded(state, table, request) !== resource)
    .flatMap(({ request }) => (endWait(table, request.id, 'finished', ctx) ? request : []));
}

/** Whether a query or an open transaction holds the table. Queries outside transactions hold the resource `readers`. */
export function isInUse({ leader }: State, table: Table, ctx: Ctx): boolean {
  if (ctx.occupancy('readers').inService > 0) return true;
  for (const { request } of leader?.transactions.values() ?? []) if (uses(table, request)) return true;
  return false;
}

/** Whether a transaction holds one of these rows, or waits for one. */
export function hasWriter({ transactions, branches }: Leader, table: Table, rows: Rows): boolean {
  for (const { id, request, ops } of transactions.values()) {
    if (!uses(table, request)) continue;
    if (locksRowIn(rows, ops) || branches.get(id)?.locks.some(({ key }) => isIn(rows, key))) return true;
  }
  return false;
}
