/** Explains violations of session guarantees: what a session read, and what it should have read. */
import type { GuaranteeName } from '../../history/guarantee-names.js';
import { type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { momentText, operationName } from '../explain.js';
import { listAppend } from '../objects/list-append.js';
import { casRegister } from '../objects/register.js';
import { showJson } from '../objects/value.js';
import { versionsOf } from './constraints.js';
import type { Edge } from './graph.js';
import { type SessionHistory, writtenBy } from './history.js';
import type { Missing } from './missing.js';
import type { Gap } from './servers.js';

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
export function completionDescriber(object: string, timed: boolean): (operation: Operation) => string {
  const model = object === 'list-append' ? listAppend() : casRegister();
  return (operation) => {
    const { key, node, completedAt, end, outcome } = operation;
    const name = `${operationName(model, operation)}${key === undefined ? '' : ` on key ${showJson(key)}`}`;
    if (outcome === 'fail') return `${name}, which failed at ${momentText(completedAt, end, timed)},`;
    if (outcome !== 'ok') return `${name}, which never completed,`;
    return `${name}, completed ${node === undefined ? '' : `by ${node} `}at ${momentText(completedAt, end, timed)},`;
  };
}

export interface Describer {
  /** Names the operation and its key. */
  name(operation: number): string;
  /** Like `name`, with the responding node and the completion time. */
  completion(operation: number): string;
  value(version: number): string;
  process(operation: number): string;
  on(operation: number): string;
}

export function createDescriber({ history, object }: Pick<Explaining, 'history' | 'object'>): Describer {
  const { operations } = history;
  const model = object === 'list-append' ? listAppend() : casRegister();
  const timed = operations.some(({ invokedAt }) => invokedAt !== 0);
  const on = (i: number) =>
    operations[i]!.key === undefined ? '' : ` on key ${showJson(operations[i]!.key!)}`;
  const name = (i: number) => `${operationName(model, operations[i]!)}${on(i)}`;
  const describeCompletion = completionDescriber(object, timed);
  return {
    name,
    on,
    completion: (i) => describeCompletion(operations[i]!),
    value: (version) =>
      version >= operations.length ? 'the initial value' : showJson(writtenBy(operations[version]!)!),
    process: (i) => processName(operations[i]!),
  };
}

export function explanationWith(
  { history }: Pick<Explaining, 'history'>,
  explanation: string,
  involved: readonly number[],
): Explanation {
  const { operations } = history;
  const ids = [...new Set(involved.filter((i) => i < operations.length))].sort((a, b) => a - b);
  return { explanation, window: ids.map((i) => operations[i]!) };
}

/** Explains a cycle of versions. Its first edge is the ordering that the guarantee requires. */
export function explainCycle(explaining: Explaining, cycle: readonly Edge[]): Explanation {
  const { history, guarantee } = explaining;
  const describe = createDescriber(explaining);
  const [wanted, ...rest] = joined(cycle, history);
  const { from, to, by } = wanted!;
  const opening = {
    'read-your-writes': () =>
      `${describe.completion(by)} misses a write of its own session: ${describe.completion(from)} came before it, and ${describe.value(to)} is older than ${describe.value(from)}.`,
    'monotonic-reads': () =>
      `${describe.completion(by)} goes back in time: its session had seen ${describe.value(from)} before (${describe.completion(sawBefore(history, by, from)).replace(/,$/, '')}), and ${describe.value(to)} is older.`,
    'monotonic-writes': () =>
      `The writes of ${describe.process(to)} took effect out of order: ${describe.completion(from)} came before ${describe.name(to)}, yet ${describe.value(to)} is older than ${describe.value(from)}.`,
    'writes-follow-reads': () =>
      `${describe.name(to)} took effect before a write that its session had seen: the session had read ${describe.value(from)}${describe.on(by)}, yet ${describe.value(to)} is older than that.`,
  }[guarantee]();
  // The initial value always comes first, so that ordering needs no explanation.
  const path = to >= history.operations.length ? [] : rest;
  const reasons = path.map((edge) => reasonFor(edge, explaining, describe)).filter((text) => text !== '');
  const undone = [from, ...rest.map((edge) => edge.from)].filter(
    (version) => history.operations[version]?.outcome === 'fail',
  );
  const dirty = undone.map((version) => {
    const failed = describe.completion(version).replace(', which failed', ' failed').replace(/,$/, '');
    return ` ${capital(failed)}: ${describe.value(version)} was a dirty read.`;
  });
  return explanationWith(
    explaining,
    `${capital(opening)}${inOneSentence(reasons)}${dirty.join('')}`,
    cycle.flatMap(({ by: reader, from: seen, to: last, reason }) => [
      reader,
      seen,
      last,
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
function joined(cycle: readonly Edge[], history: SessionHistory): Edge[] {
  const isRead = (node: number) => node >= versionsOf(history);
  if (!cycle.some(({ from, to }) => isRead(from) || isRead(to))) return [...cycle];
  const steps: Edge[] = [];
  // Start at a version rather than at a read, so that every step ends at a version.
  const at = cycle.findIndex(({ from }) => !isRead(from));
  let open: Edge | undefined;
  for (const edge of [...cycle.slice(at), ...cycle.slice(0, at)]) {
    open = open === undefined ? edge : { ...open, to: edge.to, reason: edge.reason };
    if (isRead(edge.to)) continue;
    steps.push(open);
    open = undefined;
  }
  const first = steps.findIndex(({ reason }) => reason === 'wanted');
  return [...steps.slice(first), ...steps.slice(0, first)];
}

/** Explains why `from` is before `to`. */
function reasonFor({ from, to, reason, by }: Edge, { guarantee }: Explaining, describe: Describer): string {
  const a = describe.value(from);
  const b = describe.value(to);
  switch (reason) {
    case 'first':
      return `${a} precedes all writes`;
    case 'wrote both':
      return `${describe.process(by)} wrote ${a} before it wrote ${b}`;
    case 'saw before writing':
      return `${describe.process(by)} had read ${a} before it wrote ${b}`;
    case 'replaced':
      return `${describe.name(by)} replaced ${a} with ${b}`;
    case 'listed':
      return `${describe.completion(by)} shows ${a} before ${b}`;
    case 'lacking':
      return `${describe.completion(by)} is the longest read and lacks ${b}`;
    case 'known':
      return `${a} took effect before ${b}`;
    case 'wanted':
      return {
        'read-your-writes': `${describe.process(by)} wrote ${a} and then read ${b}`,
        'monotonic-reads': `${describe.process(by)} read ${a} and then ${b}`,
        'monotonic-writes': `${describe.process(by)} wrote ${a} before it wrote ${b}`,
        'writes-follow-reads': `${describe.process(by)} had read ${a} before it wrote ${b}`,
      }[guarantee];
  }
}

/** Explains an element that is missing in a read. */
export function explainMissing(
  explaining: Explaining,
  { read, version, because, late }: Missing,
): Explanation {
  const { guarantee } = explaining;
  const describe = createDescriber(explaining);
  const value = describe.value(version);
  const lacks = late ? `shows ${value} too late` : `lacks ${value}`;
  const why = {
    'read-your-writes': () =>
      `its own session had written that value: ${describe.completion(because)} came earlier`,
    'monotonic-reads': () =>
      `its own session had seen that value: ${describe.completion(because)} came earlier`,
    'monotonic-writes': () =>
      `it shows ${describe.value(because)}, which ${describe.process(because)} appended later`,
    'writes-follow-reads': () =>
      `it shows ${describe.value(because)}, which ${describe.process(because)} appended after seeing that value`,
  }[guarantee]();
  const text = `${capital(describe.completion(read))} ${lacks}, although ${why.replace(/, came/, ' came')}.`;
  return explanationWith(explaining, text, [read, version, because]);
}

/** Explains a server that shows a later write and lacks an earlier one. */
export function explainGap(explaining: Explaining, { showed, lacked, earlier, because }: Gap): Explanation {
  const { history, guarantee } = explaining;
  const describe = createDescriber(explaining);
  const later = history.saw[showed]!;
  const writer = describe.process(later);
  const before =
    guarantee === 'monotonic-writes'
      ? `${writer} had written ${describe.value(earlier)}${describe.on(earlier)} before it wrote ${describe.value(later)}${describe.on(later)}: ${describe.completion(earlier)} came before ${describe.name(later)}`
      : `${writer} had seen ${describe.value(earlier)}${describe.on(earlier)} before it wrote ${describe.value(later)}${describe.on(later)}: ${describe.completion(because)} came before ${describe.name(later)}`;
  const text =
    `${capital(describe.completion(showed))} shows a write, but the later ${describe.completion(lacked)} lacks an earlier write. ` +
    `${capital(before)}. A server that has the later write must have the earlier one.`;
  return explanationWith(explaining, text, [showed, lacked, later, earlier, because]);
}

export const capital = (text: string): string => text.replace(/^[a-z]/, (letter) => letter.toUpperCase());
