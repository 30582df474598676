/** Explains a violation by the SQL statements of the few transactions that matter. Each connection has a column. */
import type { Chain } from '../../../analysis/results/chain.js';
import { greatest, groupedBy } from '../../../kernel/collect.js';
import type { Subject } from '../../run/job.js';
import type { Nodes } from '../../run/node-names.js';
import { loggedLines, type ScoredLine } from './logged.js';
import type { Line } from './model-log.js';
import { chooseWork, type SqlLine, type Unit, writeOf } from './sql-work.js';
import { linesOf, repeatsIn } from './suspects.js';

const COLUMNS_MAX = 3;
const STEPS_MAX = 50;
/** Two transactions need about this many steps, which a short screen keeps longest. */
const DECISIVE_MAX = 8;
const SCORES = {
  witness: 2,
  decisive: 1.5,
  write: 1.15,
  notable: 1.05,
  statement: 1,
  other: 0.85,
  aside: 0.6,
  fault: 0.5,
  begin: 0.3,
};
/** The score falls by this much from each unit to the next, so that a short screen shows whole units. */
const PER_UNIT = 0.1;

/** Returns `undefined` if the violation involves no SQL statement. */
export function statementChain(
  subject: Subject,
  all: readonly Line[],
  nodes: Nodes,
  faults: readonly ScoredLine[],
): Chain | undefined {
  const past = all.filter(({ at }) => at <= subject.to);
  const statements = past.filter((line): line is SqlLine => line.sql !== undefined);
  const culprit = culpritOf(subject, statements, nodes);
  const groups = subject.operations.map(({ operation }) => linesOf(operation, past));
  const thrown = subject.violation && past.findLast(({ level }) => level === 'exception');
  const origins = new Set([...groups.flat(), thrown].flatMap((line) => line?.origin ?? []));
  const operations = subject.operations.map(({ operation }) => operation);
  const writesOf = (some: typeof operations) => some.flatMap((each) => writeOf(each, statements) ?? []);
  const writes = new Set(writesOf(operations));
  const acknowledged = writesOf(operations.filter(({ outcome }) => outcome === 'ok'));
  const row = subject.transaction?.row;
  const named = { culprit, row, hasOperations: groups.length > 0, writes, acknowledged, origins };
  const { units: chosen, decisive, uncommitted, tables } = chooseWork(statements, named);
  const isAside = ({ sql }: SqlLine) =>
    tables !== undefined && sql.tables.length > 0 && !sql.tables.some((table) => tables.has(table));
  if (chosen.length === 0) return undefined;
  const shown = new Set(chosen.flatMap(({ lines }) => lines));
  const titles = columnsOf(chosen, nodes);
  const others = loggedLines(subject, contextOf(shown, groups, past), nodes, faults, STEPS_MAX);
  // What the program did between `BEGIN` and such a write shows why the transaction was still open.
  const isBeforeUncommitted = (at: number) =>
    uncommitted !== undefined && at > decisive[0]!.at && at < uncommitted.at;
  const scored = [
    ...statements
      .filter((line) => shown.has(line))
      .map((line) => {
        const { score, ...rest } = scoredLine(line, culprit, line === uncommitted, titles, nodes);
        if (decisive.includes(line)) return { ...rest, score: SCORES.decisive };
        if (line !== culprit && isAside(line)) return { ...rest, score: SCORES.aside };
        const unit = chosen.findIndex(({ lines }) => lines.includes(line));
        return { ...rest, score: (writes.has(line) ? SCORES.write : score) - PER_UNIT * unit };
      }),
    ...others.map(({ at, step }, i) => ({
      at,
      score:
        step.isWitness && i === others.length - 1
          ? SCORES.witness
          : SCORES[step.isFault ? 'fault' : isBeforeUncommitted(at) ? 'notable' : 'other'],
      step: { ...step, messages: [] },
    })),
  ];
  const ranked = scored.toSorted((a, b) => b.score - a.score || b.at - a.at).slice(0, STEPS_MAX);
  return scored
    .filter((line) => ranked.includes(line))
    .sort((a, b) => a.at - b.at)
    .map((line) => {
      const rank = ranked.indexOf(line);
      return { ...line.step, rank, ...(rank < DECISIVE_MAX && { isDecisive: true }) };
    });
}

/** The last statement of the transaction that the violated expectation names. */
const culpritOf = ({ transaction }: Subject, statements: readonly SqlLine[], nodes: Nodes) =>
  transaction &&
  statements.findLast(
    ({ node, at, sql }) =>
      nodes[node]!.name === transaction.node &&
      sql.connection === transaction.connection &&
      at <= transaction.endedAt,
  );

const titleOf = ({ from, node, sql }: SqlLine, nodes: Nodes): string =>
  `${nodes[from ?? node]!.name}, connection ${sql.connection}`;

/** The titles of the connections that get a column. Those that write or wait come first. */
function columnsOf(units: readonly Unit[], nodes: Nodes): ReadonlySet<string> {
  const lines = units.flatMap((unit) => unit.lines);
  const active = lines.filter(({ sql }) => sql.isWrite || sql.blockers !== undefined);
  return new Set(
    [...new Set([...active, ...lines].map((line) => titleOf(line, nodes)))].slice(0, COLUMNS_MAX),
  );
}

/** The other lines to show: the ends of the operations, crashes and restarts, and the trouble of the shown work. */
function contextOf(shown: ReadonlySet<SqlLine>, groups: readonly Line[][], past: readonly Line[]): Line[] {
  const since = greatest([...shown], ({ at }) => -at)!.at;
  const origins = new Set([...shown].flatMap(({ origin }) => origin ?? []));
  const others = past.filter(({ sql }) => sql === undefined);
  const ofWork = others.filter(({ origin }) => origin !== undefined && origins.has(origin));
  const kept = new Set([
    ...groups.map((group) => group.findLast(({ node }) => node === group[0]!.node)),
    ...ofWork.filter(({ level }) => level === 'failure' || level === 'effect'),
    ...[...groupedBy(ofWork, ({ origin }) => origin).values()]
      .flatMap((lines) => repeatsIn(lines).flat())
      .filter(({ isMessage }) => isMessage),
  ]);
  return others.filter(
    (line) => kept.has(line) || (line.at >= since && ['lifecycle', 'exception'].includes(line.level)),
  );
}

function scoredLine(
  line: SqlLine,
  culprit: SqlLine | undefined,
  isUncommitted: boolean,
  titles: ReadonlySet<string>,
  nodes: Nodes,
): ScoredLine {
  const { at, node, from, sql } = line;
  const isLost = sql.isReplyLost?.() === true;
  const effect = [
    sql.result,
    isLost && 'committed, but the reply is lost',
    isUncommitted && 'acknowledged, but not committed',
  ]
    .filter(Boolean)
    .join('; ');
  const title = titleOf(line, nodes);
  const name = nodes[node]!.name;
  const arrow = effect === '' ? '' : ` → ${effect}`;
  const cell = `${sql.hasWaited ? '(continues)' : sql.statement}${arrow}`;
  const isNotable = isLost || sql.blockers !== undefined || sql.hasFailed;
  const isBegin = /^(BEGIN|START TRANSACTION);?$/i.test(sql.statement);
  return {
    at,
    score: SCORES[line === culprit ? 'witness' : isNotable ? 'notable' : isBegin ? 'begin' : 'statement'],
    step: {
      time_s: at / 1e9,
      nodes: [name],
      text: `${title}: ${sql.statement}${arrow}`,
      event: `connection ${sql.connection}: ${sql.statement}`,
      effect,
      ...(titles.has(title) && { column: { title, text: cell } }),
      isWitness: line === culprit,
      isFault: false,
      messages:
        from === undefined ? [] : [{ from: nodes[from]!.name, to: name, sentIn: 0, fate: 'delivered' }],
    },
  };
}
