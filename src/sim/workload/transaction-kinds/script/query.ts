/**
 * Runs a query as micro-operations.
 *
 * A row is stored as the list of its versions, such as `["10@1", "11@4", "deleted@7"]`: a value, and the number of the
 * statement that wrote it. So the checker for lists knows which write each read saw, even if values repeat.
 */
import type { Json } from '../../../../kernel/json.js';
import type { Access } from '../../../../model/transaction.js';
import { printRows } from '../script.js';
import { matches, type Query, type Where } from './sql.js';

/** A micro-operation for the history. A `scan` is a read of a row that did not match `where`. */
export interface Step {
  readonly op: Access;
  readonly where?: Where | undefined;
}

export const DUPLICATE = 'duplicate key';

const versionsOf = (row: Json | undefined) => (row ?? []) as readonly string[];

const valueIn = (version: string | undefined): number | undefined =>
  version === undefined || version.startsWith('deleted') ? undefined : Number.parseInt(version, 10);

/**
 * Yields each micro-operation and gets its result; adds to `steps`; returns the effect. `ids`: all rows that can exist.
 * As in PostgreSQL, a write finds its rows, then locks each and checks the condition again.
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
      if (valueIn(versionsOf(yield ['r-for-update', id, null]).at(-1)) !== undefined) return DUPLICATE;
      yield* write(id, value);
    }
    return 'done';
  }
  const { where } = query;
  const rows = new Map<number, number>();
  function* read(f: Access[0], id: number, isShown: boolean): Generator<Access, void, Json> {
    const row = yield [f, id, null];
    const value = valueIn(versionsOf(row).at(-1));
    if (matches(where, id, value)) rows.set(id, value!);
    else rows.delete(id);
    if (isShown || !rows.has(id)) steps.push({ op: [rows.has(id) ? 'r' : 'scan', id, row], where });
  }
  const locks = query.verb !== 'select' || query.forUpdate;
  const range = where?.column === 'id' ? ids.filter((id) => matches(where, id, 0)) : ids;
  const scans = !locks || where?.column !== 'id';
  if (scans) for (const id of range) yield* read('scan', id, !locks);
  if (locks)
    for (const id of scans ? [...rows.keys()] : range) {
      yield* read('r-for-update', id, query.verb === 'select');
      if (!rows.has(id) || query.verb === 'select') continue;
      yield* write(id, query.verb === 'delete' ? 'deleted' : query.value + (query.adds ? rows.get(id)! : 0));
    }
  return query.verb === 'select' ? `shows ${printRows([...rows])}` : 'done';
}

/**
 * Whether the checkers see the step. A row that did not match counts only if the previous or a later version does:
 * other writes do not change the predicate's result (Adya 1999). `last`: the row at the end.
 */
export function isDependency({ op: [f, id, row], where }: Step, last: Json | undefined): boolean {
  if (f !== 'scan' || where === undefined) return true;
  const seen = versionsOf(row);
  return [seen.at(-2), ...versionsOf(last).slice(seen.length)].some((each) =>
    matches(where, id, valueIn(each)),
  );
}
