/** Writes the statements of each connection, their waits and their results to the node's log. */

import type { LoggedSql } from '../../../src/model/index.js';
import { type Frame, fieldOf, int16At, int32At } from '../../kit/postgres-server.js';
import type { Statement } from './sql.js';
import type { Command, Running, Session, SqlError } from './types.js';

const SQL_LENGTH_MAX = 600;
const RESULT_LENGTH_MAX = 200;
const ROWS_MAX = 8;
const LITERAL = /'([^']*)'|(?<![\w$."])(-?\d[\d.]*)/g;
/** An ORM lists all columns of a table, which would bury the conditions of the statement. */
const COLUMNS = /\b(SELECT|RETURNING) ((?:[\w."]+(?: AS [\w"]+)?, ){3})(?:[\w."]+(?: AS [\w"]+)?, ){3,}/gi;
const WRITE = /(?<!\bFOR\s+(?:NO KEY\s+)?)\b(?:INSERT|UPDATE|DELETE|MERGE|CREATE|ALTER|DROP|TRUNCATE)\b/i;

const waited = new WeakSet<Command>();

export function logWait(running: Running, session: Session, command: Command): void {
  if (!running.host.isLogging) return;
  const { blockers } = command.wait!;
  const result = `waits for ${blockers.map((id) => `connection ${id}`).join(' and ')}`;
  log(running, session, { ...described(command), transaction: session.transactions, result, blockers });
  waited.add(command);
}

/** Call it before the response is written. */
export function logResult(running: Running, session: Session, command: Command): void {
  if (!running.host.isLogging) return;
  const { output, statements, interruption } = command;
  const error = output.find(({ type }) => type === 'E');
  if (statements.length === 0 && error === undefined) return;
  const failure = error && `error: ${interruption?.message ?? fieldOf(error, 'M')}`;
  const sql = described(command);
  const tags = output.flatMap(({ type, body }) => (type === 'C' ? body.slice(0, -1) : []));
  const hasEnded = session.status === 'I' && !session.isUnsynced;
  const hasFailed = error !== undefined || tags.at(-1) === 'ROLLBACK';
  const hasCommitted = hasEnded && !hasFailed && (sql.isWrite || tags.includes('COMMIT'));
  log(running, session, {
    ...sql,
    transaction: session.transactions - Number(hasEnded),
    result: failure ?? shortened(resultOf(output), RESULT_LENGTH_MAX),
    hasRows: tags.some((tag) => / [1-9]\d*$/.test(tag)),
    values: [...sql.values, ...output.filter(({ type }) => type === 'D').flatMap(valuesOf)],
    hasEnded,
    ...(hasCommitted && { isReplyLost: session.socket.watchNextWrite() }),
  });
}

export function logEnd(running: Running, session: Session, error: SqlError | undefined): void {
  const isOpen = session.status !== 'I' || session.isUnsynced || session.current?.wait !== undefined;
  const { failure } = session.socket;
  if (!running.host.isLogging || (!isOpen && (error ?? failure) === undefined)) return;
  log(running, session, {
    transaction: session.transactions - Number(!isOpen),
    statement: failure === undefined ? '(closed)' : failure === 'ETIMEDOUT' ? '(timed out)' : '(reset)',
    result: [error?.message, isOpen && 'rolled back'].filter(Boolean).join('; '),
    hasEnded: true,
  });
}

function log({ host }: Running, { id, socket }: Session, sql: Omit<LoggedSql, 'connection'>): void {
  const action = `connection ${id}: ${sql.statement}`;
  const text = sql.result ? `${action} → ${sql.result}` : action;
  host.log({ text, action, level: 'effect', from: socket.peer, sql: { ...sql, connection: id } });
}

/** A write is guessed from the words. That decides only which statements a counterexample folds. */
function described(command: Command) {
  const text = command.statements.map(({ sql }) => sql).join('; ');
  return {
    statement: sqlOf(command),
    values: [
      ...command.statements.flatMap(({ values }) => values),
      ...[...text.matchAll(LITERAL)].map(([, quoted, number]) => quoted ?? number),
    ],
    isWrite: WRITE.test(text),
    hasWaited: waited.has(command),
  };
}

const sqlOf = ({ statements }: Command): string =>
  shortened(statements.map(withValues).join('; ').replace(COLUMNS, '$1 $2…, '), SQL_LENGTH_MAX);

const withValues = ({ sql, values }: Statement): string =>
  sql.replace(/\$(\d+)/g, (name, number) => {
    const value = values[number - 1];
    if (value === undefined) return name;
    return value === null ? 'NULL' : /^-?\d+(\.\d+)?$/.test(value) ? value : `'${value}'`;
  });

/** The first rows, or else the number of rows that were affected. */
function resultOf(output: readonly Frame[]): string {
  const rows = output.filter(({ type }) => type === 'D');
  const shown = rows
    .slice(0, ROWS_MAX)
    .map((row) => `(${valuesOf(row).join(', ')})`)
    .join(', ');
  if (rows.length > 0) return rows.length > ROWS_MAX ? `${rows.length} rows: ${shown}, …` : shown;
  const tag = output.findLast(({ type }) => type === 'C')?.body.slice(0, -1) ?? '';
  const count = / (\d+)$/.exec(tag)?.[1];
  if (count !== undefined) return count === '0' ? 'no row' : `${count} row${count === '1' ? '' : 's'}`;
  return tag === 'ROLLBACK' ? 'rolled back' : '';
}

function valuesOf({ body }: Frame): string[] {
  const values: string[] = [];
  for (let at = 2; values.length < int16At(body, 0);) {
    const length = int32At(body, at);
    values.push(length < 0 ? 'NULL' : body.slice(at + 4, at + 4 + length));
    at += 4 + Math.max(0, length);
  }
  return values;
}

export function shortened(text: string, max: number): string {
  const line = text.replace(/[^!-~…]+/g, ' ').trim();
  return line.length > max ? `${line.slice(0, max)}…` : line;
}
