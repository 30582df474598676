/** The entries of a counterexample in a scenario with programs: HTTP exchanges, commands, console output and exceptions. */

import { formatDuration } from '../../../analysis/format.js';
import type { Operation } from '../../../analysis/history/history.js';
import type { ChainStep } from '../../../analysis/results/chain.js';
import { put } from '../../../kernel/collect.js';
import { withoutOuterFrames } from '../../../kernel/thrown.js';
import { MILLISECOND } from '../../../kernel/time.js';
import type { NodeId } from '../../../model/message.js';
import type { Origin } from '../../../model/program.js';
import type { Subject } from '../../run/job.js';
import { type Nodes, processOn } from '../../run/node-names.js';
import { wordsIn } from './disputed-values.js';
import { type Action, comparable, type Entry, repetitionText, type Scope } from './entry.js';
import { leavesOf } from './leaves.js';
import type { Line } from './model-log.js';
import type { SqlLine } from './statements.js';
import { culpritOf, isSql, ownStatements, statementStep, transactionsIn, writesOf } from './statements.js';

/** @param all the lines up to the violation, in time order */
export function loggedEntries(subject: Subject, all: readonly Line[], nodes: Nodes): Entry[] {
  const { involved, witnesses } = witnessesOf(subject, all, nodes);
  // Other nodes may act at the instant at which the last operation ends.
  const last = subject.operations.length > 0 ? all.findLastIndex((line) => witnesses.has(line)) : -1;
  const past = last < 0 ? all : all.slice(0, last + 1);
  const sources = sourcesOf(past);
  const delayOf = (line: Line) => line.at - (sources.get(line) ?? line).at;
  const delays = past.flatMap((line) => delayOf(line) || []).sort((a, b) => a - b);
  // Use the lower quartile as the usual delay. With random latencies, the minimum would be too short.
  const usual = delays[Math.floor(delays.length / 4)] ?? Infinity;
  // A request takes three times the latency, because of the handshake.
  const isLate = (line: Line) => delayOf(line) > 4 * usual + 2 * MILLISECOND;
  // The server's lines show the same exchanges as those of the driver.
  const isImplied = (line: Line) =>
    line.level === 'detail' && nodes[line.node]!.group.model === undefined && !isLate(line);
  const lines = past.filter((line) => witnesses.has(line) || !isImplied(line));
  const units = new Map<Line, readonly Line[]>(
    transactionsIn(lines).flatMap((unit) => unit.map((line) => [line, unit] as const)),
  );
  const unitOf = (line: Line) => units.get(line) ?? [line];
  const scopeOf = scopes(lines, involved, subject, unitOf);
  // What arrives late just before a witness may have released it, although it belongs to another operation.
  const releasing = [...witnesses].map((each) => lines.slice(0, lines.indexOf(each!) + 1).findLast(isLate));
  const entryOf = new Map<Line | undefined, Entry>();
  return foldedLines(lines, witnesses, unitOf).map((fold) => {
    const line = fold[0]!;
    const isWitness = witnesses.has(line);
    const scope =
      isWitness || line.level === 'lifecycle'
        ? 'marked'
        : releasing.includes(line)
          ? 'disputed'
          : scopeOf(line);
    const note =
      (isLate(line) ? ` (delayed by ${formatDuration(delayOf(line))})` : '') + repetitionText(fold);
    // A checker names the processes of clients, and not their nodes.
    const process = subject.violation ? undefined : line.origin?.session;
    return put(entryOf, line, {
      at: line.at,
      scope,
      actions: () => (line.level === 'lifecycle' || line.sql?.blockers ? [] : [loggedAction(line, nodes)]),
      describe(numberOf) {
        const arrival = { sentIn: numberOf(entryOf.get(sources.get(line))), isLate: isLate(line) };
        const step = isSql(line)
          ? statementStep(line, nodes, note)
          : described(line, nodes, process, note, arrival);
        return { ...step, isWitness };
      },
    });
  });
}

/** Another node of the group or another connection may do the same work in another run. */
export function loggedAction({ at, node, text, action = text, sql }: Line, nodes: Nodes): Action {
  const event = sql === undefined ? action : `${sql.statement}${sql.blockers ? ' waits' : ''}`;
  return {
    at,
    event: `${nodes[node]!.name.split('/')[0]} ${event}`,
    outcome: [sql === undefined ? text : sql.result || 'ok'],
  };
}

const VALUE_LENGTH_MIN = 3;

function scopes(
  lines: readonly Line[],
  involved: ReadonlySet<Line>,
  { transaction, operations }: Subject,
  unitOf: (line: Line) => readonly Line[],
): (line: Line) => Scope {
  const own = new Set([...involved, ...ownStatements(transactionsIn(lines), involved, transaction?.row)]);
  // A short number occurs in too many lines to identify anything.
  const values = leavesOf([
    JSON.parse(transaction?.row ?? '{}'),
    operations.map(({ operation }) => [operation.input, operation.output]),
  ])
    .map(([, value]) => String(value))
    .filter((value) => value.length >= VALUE_LENGTH_MIN);
  const carries = ({ text, wholeText = text }: Line) =>
    wordsIn(wholeText).some((word) => values.includes(word));
  const hasSql = [...own].some(isSql);
  const origins = new Set([...involved].flatMap(({ origin }) => origin ?? []));
  const keys = new Set([...own].flatMap(({ origin }) => (origin ? JSON.stringify(origin.key) : [])));
  return (line) => {
    if (line.hasNoEffect) return 'without effect';
    if (own.has(line)) return line.sql || line.level === 'effect' || carries(line) ? 'disputed' : 'own';
    if (carries(line)) return 'disputed';
    const unit = unitOf(line);
    const { origin } = unit[0]!;
    if (origin === undefined) return unit.every(({ sql }) => sql && !sql.hasRows) ? 'idle' : 'related';
    if (origins.has(origin)) return 'own';
    if (keys.size > 0 && !keys.has(JSON.stringify(origin.key))) return 'unrelated';
    return hasSql && !isSql(line) ? 'idle' : 'related';
  };
}

/**
 * Folds each transaction or other line into an earlier equal one with the same origin. Nothing is folded across a change
 * of a row, a new command of an operation, or a crash, because a poll that misses a change must be shown after it.
 */
function foldedLines(
  lines: readonly Line[],
  alone: ReadonlySet<Line | undefined>,
  unitOf: (line: Line) => readonly Line[],
): Line[][] {
  const folds = new Map<Line, Line[]>(lines.map((line) => [line, [line]]));
  const cycle = new Map<string, readonly Line[]>();
  const seen = new Set<string>();
  for (const line of lines) {
    const unit = unitOf(line);
    const isWrite = unit.some(({ sql }) => sql?.isWrite && sql.hasRows);
    if (isWrite || line.level === 'lifecycle' || unit.some((each) => alone.has(each))) {
      if (line === unit.at(-1)) cycle.clear();
      continue;
    }
    if (line !== unit[0]) continue;
    const texts = unit.map(({ text, sql }) => (sql ? `${sql.statement} ${sql.result}` : text));
    const key = `${line.node} ${line.from} ${line.origin?.session} ${line.origin?.at} ${comparable(texts.join())}`;
    const earlier = cycle.get(key);
    // The first retry of an operation is often the bug, so it keeps its place in the order.
    if (earlier === undefined && (line.origin === undefined || seen.has(key))) cycle.set(key, unit);
    if (line.level === 'effect' && line.origin !== undefined && !line.sql && !seen.has(key)) cycle.clear();
    seen.add(key);
    for (const [i, each] of earlier ? unit.entries() : []) {
      folds.get(earlier![i]!)!.push(each);
      folds.delete(each);
    }
  }
  return [...folds.values()];
}

/** @param process the process by which a client is named */
function described(
  { at, node, from, to, text }: Line,
  nodes: Nodes,
  process: number | string | undefined,
  note: string,
  { sentIn, isLate }: { readonly sentIn: number; readonly isLate: boolean },
): Omit<ChainStep, 'isWitness'> {
  const nameOf = (id: NodeId) => {
    const { name, group } = nodes[id]!;
    return group.model !== undefined || process === undefined ? name : processOn(nodes[id]!, process);
  };
  const name = nameOf(node);
  const named = to === undefined ? text : text.replace(nodes[to]!.name, nameOf(to));
  const [event = '', ...more] = withoutOuterFrames(named).split('\n');
  const fate = isLate ? 'delayed' : 'delivered';
  return {
    time_s: at / 1e9,
    nodes: [name],
    text: `${name} ${[event, ...more].join(' ')}${note}`,
    event,
    effect: (more.join(' ') + note).trim(),
    isFault: false,
    messages: from === undefined || from === node ? [] : [{ from: nameOf(from), to: name, sentIn, fate }],
  };
}

/** The lines of the work that an operation has caused. */
const linesOf = ({ process, invokedAt, completedAt = Infinity }: Operation, lines: readonly Line[]) =>
  lines.filter(
    ({ origin }) => origin?.session === process && origin.at >= invokedAt && origin.at < completedAt,
  );

/** Finds the lines of the subject's operations, transaction or exception, and picks one representative line for each. */
function witnessesOf(subject: Subject, lines: readonly Line[], nodes: Nodes) {
  const { operations, violation, to } = subject;
  const exception =
    violation &&
    lines.findLast(({ level, node }) => level === 'exception' && nodes[node]!.name === violation.node);
  const named = exception ?? culpritOf(subject, lines, nodes);
  if (named) {
    // A commit says nothing about the rows that it has committed.
    const transaction = transactionsIn(lines).find((each) => each.includes(named as SqlLine)) ?? [];
    const writes = transaction.filter(({ sql }) => sql.isWrite && sql.hasRows);
    return { involved: new Set([named]), witnesses: new Set<Line | undefined>([named, ...writes]) };
  }
  const groups = operations.map(({ operation }) => linesOf(operation, lines));
  // An operation that is still in progress is shown by its start.
  const marked = groups.map((group, i) =>
    (operations[i]!.operation.completedAt ?? Infinity) > to
      ? group[0]
      : group.findLast(({ node }) => node === group[0]!.node),
  );
  const writes = operations.flatMap(({ operation }) => writesOf(operation, lines));
  return { involved: new Set([...groups.flat(), ...writes]), witnesses: new Set(marked) };
}

/** For each line that receives a message, finds the sender's last message for the same operation that has not arrived yet. */
function sourcesOf(lines: readonly Line[]): ReadonlyMap<Line, Line> {
  const underWay = new Map<Origin, Line[]>();
  const sources = new Map<Line, Line>();
  for (const line of lines) {
    // A command that a store executes has no line for its sending.
    if (line.origin === undefined || line.level === 'effect') continue;
    const sent = underWay.get(line.origin) ?? put(underWay, line.origin, []);
    const i = sent.findLastIndex(({ node, to = line.node }) => node === line.from && to === line.node);
    if (i >= 0) sources.set(line, sent.splice(i, 1)[0]!);
    if (line.isMessage) sent.push(line);
  }
  return sources;
}
