/** Explains violations of session guarantees: what a session read, and what it should have read. */
import type { GuaranteeName } from '../../history/guarantee-names.js';
import type { Operation } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { nameOf, when } from '../explain.js';
import { listAppend } from '../objects/list-append.js';
import { casRegister } from '../objects/register.js';
import { showJson } from '../objects/value.js';
import type { Edge } from './graph.js';
import { type SessionHistory, writtenBy } from './history.js';
import type { Missing } from './missing.js';
import type { Gap } from './servers.js';
import { versionsOf } from './wanted.js';

interface Explaining {
  readonly history: SessionHistory;
  readonly guarantee: GuaranteeName;
  readonly object: string;
}

/** Maximum number of reasons shown at each end of a long chain. */
const REASONS_SHOWN = 3;

/** Joins the reasons into one sentence. Returns an empty string if there are no reasons. */
export function inOneSentence(reasons: readonly string[]): string {
  const left = reasons.length - 2 * REASONS_SHOWN;
  const shown = reasons.flatMap((reason, i) => {
    if (i === REASONS_SHOWN && left > 0) return [`and so on for ${left} more steps`];
    return i < REASONS_SHOWN || i >= REASONS_SHOWN + left ? [reason] : [];
  });
  return shown.length === 0 ? '' : ` ${capital(shown.join('; '))}.`;
}

/** Names an operation, with the node that responded, and the time. */
export function vocabularyForOperation(object: string, timed: boolean): (operation: Operation) => string {
  const model = object === 'list-append' ? listAppend() : casRegister();
  return (operation) => {
    const { key, node, completedAt, end, outcome } = operation;
    const name = `${nameOf(model, operation)}${key === undefined ? '' : ` on key ${showJson(key)}`}`;
    if (outcome === 'fail') return `${name}, which failed ${when(completedAt, end, timed)},`;
    if (outcome !== 'ok') return `${name}, which never completed,`;
    return `${name}, completed ${node === undefined ? '' : `by ${node} `}${when(completedAt, end, timed)},`;
  };
}

export interface Vocabulary {
  /** Names the operation and its key. */
  name(operation: number): string;
  /** Like `name`, with the responding node and the completion time. */
  answered(operation: number): string;
  value(version: number): string;
  process(operation: number): string;
  on(operation: number): string;
}

export function vocabularyFor({ history, object }: Pick<Explaining, 'history' | 'object'>): Vocabulary {
  const { operations } = history;
  const model = object === 'list-append' ? listAppend() : casRegister();
  const timed = operations.some(({ invokedAt }) => invokedAt !== 0);
  const on = (i: number) =>
    operations[i]!.key === undefined ? '' : ` on key ${showJson(operations[i]!.key!)}`;
  const name = (i: number) => `${nameOf(model, operations[i]!)}${on(i)}`;
  const describeCompletion = vocabularyForOperation(object, timed);
  return {
    name,
    on,
    answered: (i) => describeCompletion(operations[i]!),
    value: (version) =>
      version >= operations.length ? 'the initial value' : showJson(writtenBy(operations[version]!)!),
    process: (i) => `process ${operations[i]!.process}`,
  };
}

export function told(
  { history }: Pick<Explaining, 'history'>,
  explanation: string,
  involved: readonly number[],
): Explanation {
  const { operations } = history;
  const ids = [...new Set(involved.filter((i) => i < operations.length))].sort((a, b) => a - b);
  return { explanation, window: ids.map((i) => operations[i]!) };
}

/** Explains a cycle of versions. Its first edge is the ordering that the guarantee requires. */
export function explainCircle(explaining: Explaining, circle: readonly Edge[]): Explanation {
  const { history, guarantee } = explaining;
  const vocabulary = vocabularyFor(explaining);
  const [wanted, ...rest] = joined(circle, history);
  const { from, to, by } = wanted!;
  const opening = {
    'read-your-writes': () =>
      `${vocabulary.answered(by)} misses a write of its own session: ${vocabulary.answered(from)} came before it, and ${vocabulary.value(to)} is older than ${vocabulary.value(from)}.`,
    'monotonic-reads': () =>
      `${vocabulary.answered(by)} goes back in time: its session had seen ${vocabulary.value(from)} before (${vocabulary.answered(sawBefore(history, by, from)).replace(/,$/, '')}), and ${vocabulary.value(to)} is older.`,
    'monotonic-writes': () =>
      `The writes of ${vocabulary.process(to)} took effect out of order: ${vocabulary.answered(from)} came before ${vocabulary.name(to)}, yet ${vocabulary.value(to)} is older than ${vocabulary.value(from)}.`,
    'writes-follow-reads': () =>
      `${vocabulary.name(to)} took effect before a write that its session had seen: the session had read ${vocabulary.value(from)}${vocabulary.on(by)}, yet ${vocabulary.value(to)} is older than that.`,
  }[guarantee]();
  // No reason is needed for the initial value coming first.
  const path = to >= history.operations.length ? [] : rest;
  const reasons = path.map((edge) => reasonFor(edge, explaining, vocabulary)).filter((text) => text !== '');
  const undone = [from, ...rest.map((edge) => edge.from)].filter(
    (version) => history.operations[version]?.outcome === 'fail',
  );
  const dirty = undone.map((version) => {
    const failed = vocabulary.answered(version).replace(', which failed', ' failed').replace(/,$/, '');
    return ` ${capital(failed)}: ${vocabulary.value(version)} was a dirty read.`;
  });
  return told(
    explaining,
    `${capital(opening)}${inOneSentence(reasons)}${dirty.join('')}`,
    circle.flatMap(({ by: reader, from: seen, to: last, reason }) => [
      ...[reader, seen, last],
      ...(guarantee === 'monotonic-reads' && reason === 'wanted' ? [sawBefore(history, reader, seen)] : []),
    ]),
  );
}

/** Finds the earlier read in which the same session saw a version. */
function sawBefore({ slot, saw }: SessionHistory, operation: number, version: number): number {
  let before = operation - 1;
  while (slot[before] !== slot[operation] || saw[before] !== version) before--;
  return before;
}

/** Combines a session's reads and its following write into one step. */
function joined(circle: readonly Edge[], history: SessionHistory): Edge[] {
  const isRead = (node: number) => node >= versionsOf(history);
  if (!circle.some(({ from, to }) => isRead(from) || isRead(to))) return [...circle];
  const steps: Edge[] = [];
  // Start at a version rather than at a read, so that every step ends at a version.
  const at = circle.findIndex(({ from }) => !isRead(from));
  let open: Edge | undefined;
  for (const edge of [...circle.slice(at), ...circle.slice(0, at)]) {
    open = open === undefined ? edge : { ...open, to: edge.to, reason: edge.reason };
    if (isRead(edge.to)) continue;
    steps.push(open);
    open = undefined;
  }
  const first = steps.findIndex(({ reason }) => reason === 'wanted');
  return [...steps.slice(first), ...steps.slice(0, first)];
}

/** Explains why `from` is before `to`. */
function reasonFor(
  { from, to, reason, by }: Edge,
  { guarantee }: Explaining,
  vocabulary: Vocabulary,
): string {
  const [a, b] = [vocabulary.value(from), vocabulary.value(to)];
  switch (reason) {
    case 'first':
      return `${a} precedes all writes`;
    case 'wrote both':
      return `${vocabulary.process(by)} wrote ${a} before it wrote ${b}`;
    case 'saw before writing':
      return `${vocabulary.process(by)} had read ${a} before it wrote ${b}`;
    case 'replaced':
      return `${vocabulary.name(by)} replaced ${a} with ${b}`;
    case 'listed':
      return `${vocabulary.answered(by)} shows ${a} before ${b}`;
    case 'lacking':
      return `${vocabulary.answered(by)} is the longest read and lacks ${b}`;
    case 'known':
      return `${a} took effect before ${b}`;
    case 'wanted':
      return {
        'read-your-writes': `${vocabulary.process(by)} wrote ${a} and then read ${b}`,
        'monotonic-reads': `${vocabulary.process(by)} read ${a} and then ${b}`,
        'monotonic-writes': `${vocabulary.process(by)} wrote ${a} before it wrote ${b}`,
        'writes-follow-reads': `${vocabulary.process(by)} had read ${a} before it wrote ${b}`,
      }[guarantee];
  }
}

/** Explains an element that is missing in a read. */
export function explainMissing(
  explaining: Explaining,
  { answer, version, because, late }: Missing,
): Explanation {
  const { guarantee } = explaining;
  const vocabulary = vocabularyFor(explaining);
  const value = vocabulary.value(version);
  const lacks = late ? `shows ${value} too late` : `lacks ${value}`;
  const why = {
    'read-your-writes': () =>
      `its own session had written that value: ${vocabulary.answered(because)} came earlier`,
    'monotonic-reads': () =>
      `its own session had seen that value: ${vocabulary.answered(because)} came earlier`,
    'monotonic-writes': () =>
      `it shows ${vocabulary.value(because)}, which ${vocabulary.process(because)} appended later`,
    'writes-follow-reads': () =>
      `it shows ${vocabulary.value(because)}, which ${vocabulary.process(because)} appended after seeing that value`,
  }[guarantee]();
  const text = `${capital(vocabulary.answered(answer))} ${lacks}, although ${why.replace(/, came/, ' came')}.`;
  return told(explaining, text, [answer, version, because]);
}

/** Explains a server that shows a later write and lacks an earlier one. */
export function explainGap(explaining: Explaining, { showed, lacked, earlier, because }: Gap): Explanation {
  const { history, guarantee } = explaining;
  const vocabulary = vocabularyFor(explaining);
  const later = history.saw[showed]!;
  const writer = vocabulary.process(later);
  const before =
    guarantee === 'monotonic-writes'
      ? `${writer} had written ${vocabulary.value(earlier)}${vocabulary.on(earlier)} before it wrote ${vocabulary.value(later)}${vocabulary.on(later)}: ${vocabulary.answered(earlier)} came before ${vocabulary.name(later)}`
      : `${writer} had seen ${vocabulary.value(earlier)}${vocabulary.on(earlier)} before it wrote ${vocabulary.value(later)}${vocabulary.on(later)}: ${vocabulary.answered(because)} came before ${vocabulary.name(later)}`;
  const text =
    `${capital(vocabulary.answered(showed))} shows a write, but the later ${vocabulary.answered(lacked)} lacks an earlier write. ` +
    `${capital(before)}. A server that has the later write must have the earlier one.`;
  return told(explaining, text, [showed, lacked, later, earlier, because]);
}

export const capital = (text: string): string => text.replace(/^[a-z]/, (letter) => letter.toUpperCase());
