/**
 * Runs an SQL query as a sequence of reads and writes (micro-operations).
 *
 * A row is stored as the list of its versions, such as `["10@1", "11@4", "deleted@7"]`. Each version holds a value and
 * the number of the statement that wrote it. The list-append checker can therefore determine which write each read saw,
 * even if values repeat.
 */
import type { Json } from '../../../../kernel/json.js';
import type { Access, ScanPurpose } from '../../../../model/transaction.js';
import { printRows } from '../script.js';
import { matches, type Query, type WhereClause } from './sql.js';

/** A micro-operation for the history. A `scan` is a read of a row that did not match `where`. */
export interface Step {
  readonly op: Access;
  readonly where?: WhereClause | undefined;
}

export const DUPLICATE = 'duplicate key';

const versionsOf = (row: Json | undefined) => (row ?? []) as readonly string[];

const valueIn = (version: string | undefined): number | undefined =>
  version === undefined || version.startsWith('deleted') ? undefined : Number.parseInt(version, 10);

const exists = (row: Json): boolean => valueIn(versionsOf(row).at(-1)) !== undefined;

/**
 * Runs a query and returns its effect. Yields each micro-operation, receives its result, and appends it to `steps`.
 * `ids` lists all rows that can exist. As in PostgreSQL, a write finds its rows, then locks each row and checks the
 * condition again. Rows that do not exist are not locked.
 */
export function* runQuery(
  query: Query,
  number: number,
  ids: readonly number[],
  steps: Step[],
): Generator<Access, string, Json> {
  function* write(id: number, value: number | 'deleted'): Generator<Access> {
    const op: Access = ['append', id, `${value}@${number}`];
    steps.push({ op });
    yield op;
  }
  if (query.verb === 'insert') {
    for (const [id, value] of query.rows) {
      if (exists(yield ['scan', id, 'insert' satisfies ScanPurpose])) return DUPLICATE;
      if (exists(yield ['r-for-update', id, null])) return DUPLICATE;
      yield* write(id, value);
    }
    return 'done';
  }
  const { where } = query;
  const rows = new Map<number, number>();
  /** The number of versions that each row had when it was found. */
  const found = new Map<number, number>();
  function* read(
    f: Access[0],
    id: number,
    isShown: boolean,
    purpose: ScanPurpose | null = null,
  ): Generator<Access, void, Json> {
    const all = versionsOf(yield [f, id, purpose]);
    // A row that was deleted during the wait for its lock is gone, even if its id has been inserted again.
    const deleted = all.findIndex(
      (each, i) => i >= (found.get(id) ?? Infinity) && valueIn(each) === undefined,
    );
    const row = deleted < 0 ? all : all.slice(0, deleted + 1);
    found.set(id, row.length);
    const value = valueIn(row.at(-1));
    if (matches(where, id, value)) rows.set(id, value!);
    else rows.delete(id);
    if (isShown || !rows.has(id)) steps.push({ op: [rows.has(id) ? 'r' : 'scan', id, row], where });
  }
  const locks = query.verb !== 'select' || query.forUpdate;
  const range = where?.column === 'id' ? ids.filter((id) => matches(where, id, 0)) : ids;
  // If no row can match, scan an unused id, because the statement must still take its snapshot.
  if (range.length === 0) yield ['scan', ids.at(-1)! + 1, null];
  for (const id of range) yield* read('scan', id, !locks, locks && where?.column === 'id' ? 'update' : null);
  if (locks)
    for (const id of [...rows.keys()]) {
      yield* read('r-for-update', id, query.verb === 'select');
      if (!rows.has(id) || query.verb === 'select') continue;
      yield* write(id, query.verb === 'delete' ? 'deleted' : query.value + (query.adds ? rows.get(id)! : 0));
    }
  return query.verb === 'select' ? `shows ${printRows([...rows])}` : 'done';
}

/**
 * Whether the step can create a dependency, and so must be passed to the checkers. A scan of a row that did not match
 * the predicate can do so only if the row's previous version or a later version matches (Adya 1999). `last` is the
 * final state of the row.
 */
export function isDependency({ op: [f, id, row], where }: Step, last: Json | undefined): boolean {
  if (f !== 'scan' || where === undefined) return true;
  const seen = versionsOf(row);
  return [seen.at(-2), ...versionsOf(last).slice(seen.length)].some((each) =>
    matches(where, id, valueIn(each)),
  );
}
