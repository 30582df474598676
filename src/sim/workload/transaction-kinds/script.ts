/**
 * Scripts: SQL statements of several connections in a fixed order, on one table of `id` and `value`.
 *
 * The notation is that of Martin Kleppmann's Hermitage: `select * from test where id = 1; -- T1. Shows 1 => 10`.
 */
import { fail, ok } from '../../../language/expression.js';
import type { Read } from '../../../language/problem.js';
import { parseStatement, type Statement } from './script/sql.js';

export interface Line {
  readonly text: string;
  /** The name of the connection, such as `T1`. Lines that name no connection share the connection `''`. */
  readonly connection: string;
  readonly statement: Statement;
}

/** What a statement did, or is expected to do. */
export interface Effect {
  readonly blocks: boolean;
  readonly fails: boolean;
  /** The returned rows, in the format of {@link printRows}. */
  readonly rows: string | undefined;
}

/** The result recorded for statements that follow an error in the same transaction. */
export const SKIPPED = 'skipped';
/** A final read that is added to every script. It reveals the order of all writes to the checkers. */
export const LAST_LINE: Line = {
  text: 'select * from test; -- at the end',
  connection: '',
  statement: { verb: 'select', where: undefined, forUpdate: false },
};

export function parseScript(script: string): Read<readonly Line[]> {
  const lines: Line[] = [];
  const open = new Map<string, number>();
  for (const { 0: text, index: offset } of script.matchAll(/\S.*/g)) {
    const [sql = '', comment = ''] = text.split('--');
    if (sql === '') continue;
    const read = parseStatement(sql, offset);
    if (!read.ok) return read;
    const connection = /^\s*(T\d+)\b/i.exec(comment)?.[1]?.toUpperCase() ?? '';
    const { verb } = read.value;
    if (verb === 'begin' && open.has(connection))
      return fail({ offset }, 'commit or rollback before another begin', text);
    if (verb === 'begin') open.set(connection, offset);
    if ((verb === 'commit' || verb === 'rollback') && !open.delete(connection))
      return fail(
        { offset },
        `begin before ${verb}`,
        text,
        'name the connection in a comment on each line, as in begin; -- T1',
      );
    if (verb !== 'select' && expectedOf(text).rows !== undefined)
      return fail({ offset }, 'expected rows only in the comment of a select statement', text);
    lines.push({ text: text.trimEnd(), connection, statement: read.value });
  }
  for (const [connection, offset] of open)
    return fail({ offset }, `a commit or rollback of ${connection || 'this transaction'}`, 'none');
  return idsOf(lines).length > 0
    ? ok(lines)
    : fail(
        { offset: 0 },
        'an insert statement',
        'none',
        'insert some rows first, because the table starts empty',
      );
}

export const printScript = (lines: readonly Line[]): string => lines.map(({ text }) => `${text}\n`).join('');

/** The ids of all rows that can exist, ascending. */
export const idsOf = (lines: readonly Line[]): readonly number[] =>
  [
    ...new Set(
      lines.flatMap(({ statement }) => (statement.verb === 'insert' ? statement.rows.map(([id]) => id) : [])),
    ),
  ].sort((a, b) => a - b);

export const printRows = (rows: readonly (readonly [number, number])[]): string =>
  rows
    .toSorted(([a], [b]) => a - b)
    .map((row) => row.join(' => '))
    .join(', ') || 'nothing';

export const rowsIn = (text: string): readonly (readonly [id: number, value: number])[] =>
  [...text.matchAll(/(\d+)\s*=>\s*(-?\d+)/g)].map(([, id, value]) => [Number(id), Number(value)]);

/** Reads a comment such as `BLOCKS, shows 1 => 10`, `returns nothing` or `ERROR`. Other words are ignored. */
export function effectOf(comment: string): Effect {
  const rows = rowsIn(comment);
  return {
    blocks: /\bblocks\b/i.test(comment),
    fails: /\berror\b/i.test(comment),
    rows: rows.length > 0 || /\b(shows|returns) nothing/i.test(comment) ? printRows(rows) : undefined,
  };
}

/** The effect that the comment of a line states. */
export const expectedOf = (text: string): Effect => effectOf(text.split('--')[1] ?? '');
