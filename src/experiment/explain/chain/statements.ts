/** The SQL statements of a counterexample: the transactions on the violating rows, and the text of a statement. */

import type { Operation } from '../../../analysis/history/history.js';
import type { ChainStep } from '../../../analysis/results/chain.js';
import type { Subject } from '../../run/job.js';
import type { Nodes } from '../../run/node-names.js';
import type { Line } from './model-log.js';
import { withinLength } from './value-text.js';

export type SqlLine = Line & Required<Pick<Line, 'sql'>>;
type Transaction = readonly SqlLine[];

export const isSql = (line: Line): line is SqlLine => line.sql !== undefined;

export const transactionsIn = (lines: readonly Line[]): Transaction[] => [
  ...Map.groupBy(
    lines.filter(isSql),
    ({ node, sql }) => `${node} ${sql.connection} ${sql.transaction}`,
  ).values(),
];

/** The last statement of the transaction that the violated expectation names. */
export const culpritOf = ({ transaction }: Subject, lines: readonly Line[], nodes: Nodes) =>
  transaction &&
  lines.findLast(
    ({ node, at, sql }) =>
      nodes[node]!.name === transaction.node &&
      sql?.connection === transaction.connection &&
      at <= transaction.endedAt,
  );

/**
 * The transactions that have one of the `named` lines or the identifying value of the row, and the other sides of their
 * waits. That is the value of the row that the fewest other transactions send or receive, such as a UUID.
 *
 * @param row the violating row, as a JSON object
 */
export function ownStatements(all: readonly Transaction[], named: ReadonlySet<Line>, row = '{}'): SqlLine[] {
  const having = (value: string) =>
    all.filter((lines) => lines.some(({ sql }) => sql.values?.includes(value)));
  const byValue = Object.values(JSON.parse(row) as object).map((value) => having(String(value)));
  const own = all.filter((lines) => lines.some((line) => named.has(line)));
  const [onRow = []] = byValue
    .filter((found) => found.some((lines) => !own.includes(lines)))
    .sort((a, b) => a.length - b.length);
  const direct = [...new Set([...own, ...onRow])];
  const isOpposed = (other: Transaction) =>
    direct.some((each) => waitsFor(each, other) || waitsFor(other, each));
  return [...direct, ...all.filter(isOpposed)].flat();
}

/**
 * Finds the writes of an operation by its value. Their origin may be wrong: an operation that has waited for a connection of a
 * pool continues in the event of the operation that released the connection, and so takes over that origin.
 */
export const writesOf = ({ input, invokedAt, completedAt = Infinity }: Operation, lines: readonly Line[]) =>
  lines.filter(
    ({ at, sql }) =>
      at >= invokedAt && at <= completedAt && sql?.isWrite && sql.values?.includes(JSON.stringify(input)),
  );

function waitsFor(waiter: Transaction, holder: Transaction): boolean {
  const first = holder[0]!;
  const last = holder.at(-1)!;
  return waiter.some(
    ({ node, at, sql }) =>
      node === first.node &&
      sql.blockers?.includes(first.sql.connection) &&
      first.at <= at &&
      (at <= last.at || !last.sql.hasEnded),
  );
}

/** @param note follows the result */
export function statementStep(
  { at, node, from, sql }: SqlLine,
  nodes: Nodes,
  note: string,
): Omit<ChainStep, 'isWitness'> {
  const effect = [sql.result, sql.isReplyLost?.() && 'committed, but the reply is lost']
    .filter(Boolean)
    .join('; ');
  const title = `${nodes[from ?? node]!.name}, connection ${sql.connection}`;
  const name = nodes[node]!.name;
  const ending = (effect && ` → ${effect}`) + note;
  return {
    time_s: at / 1e9,
    nodes: [name],
    text: `${title}: ${sql.statement}${ending}`,
    line: withinLength(`${nodes[from ?? node]!.name} #${sql.connection}: ${sql.statement}${ending}`),
    event: `connection ${sql.connection}: ${sql.statement}`,
    effect: (effect + note).trim(),
    column: { title, text: `${sql.hasWaited ? '(continues)' : sql.statement}${ending}` },
    isFault: false,
    messages: from === undefined ? [] : [{ from: nodes[from]!.name, to: name, sentIn: 0, fate: 'delivered' }],
  };
}
