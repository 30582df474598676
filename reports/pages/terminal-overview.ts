/**
 * Writes the leading blocks of a result for a terminal.
 *
 * The default output has a fixed number of lines apart from a counterexample, and its last line says what is missing.
 */

import { formatCount } from '../../src/analysis/format.js';
import { sumOf } from '../../src/kernel/collect.js';
import { listed } from '../charts/text.js';
import { chainLines, wholeChainLines } from './chain.js';
import { checkText, command, distinctLabels, observedText, signOf, withUnitsJoined } from './overview.js';
import {
  type Block,
  blocksOf,
  type Check,
  leadingBlocks,
  type Page,
  type Remark,
  remarksOf,
} from './page.js';
import { printable } from './printable.js';
import { fitted, priorityOf } from './priority.js';
import { tableLines } from './terminal-table.js';
import { clip, type Paint, painter, toneOf, verdictLabel, wrap } from './terminal-text.js';

const LINES_MAX = { pass: 30, inconclusive: 40, fail: 45 };
/** The limit if the explanation of a failure does not fit otherwise. */
const EXPLAINED_LINES_MAX = 60;
/** The number of lines after which a text omits its remaining sentences. */
const TEXT_LINES_MAX = { question: 3, answer: 5, check: 3, remark: 6, warning: 8, essential: 20 };
/** No text with a lower limit takes more lines. Its first sentence is clipped if it alone is longer. */
const LINES_OF_TEXT_MAX = 12;
const OBSERVED_WIDTH_MIN = 20;
const INDENT = '  ';

export interface Writing {
  readonly width: number;
  readonly paint: Paint;
  /** Whether texts are written in full. */
  readonly isWhole?: boolean;
}

export interface Paragraph {
  readonly kind: 'head' | 'checks' | 'table' | 'remarks' | 'chain' | 'footer' | 'details';
  readonly lines: readonly string[];
}

/** What surrounds the blocks that are written. */
interface Frame {
  /** Absent if the head has been written. */
  readonly title: string | undefined;
  readonly footer: readonly Remark[];
  /** The column in which the texts of remarks begin. */
  readonly margin: number;
  /** All checks of the result, because their values share one column. */
  readonly checks: readonly Check[];
}

/** The leading blocks for which the default output of a command has room. */
export function oneScreen({ title, blocks }: Page, { width }: Writing): Block[] {
  const all = leadingBlocks(blocks);
  const heightOf = (shown: readonly Block[]) => {
    const footer = [...footerOf(all), ...moreRemarks(all, shown)];
    const margin = marginOf([...blocksOf(shown, 'remark'), ...footer]);
    const lines = paragraphsOf(
      shown.filter((block) => block.kind !== 'chain' || block.isOfLargeRun),
      { title, footer, margin, checks: blocksOf(all, 'check') },
      { width, paint: painter(false) },
    ).flatMap((each) => ['', ...each.lines]);
    // Commands are not wrapped here, but the terminal wraps long ones, so count their extra lines.
    return sumOf(lines.slice(1), ({ length }) => Math.max(1, Math.ceil(length / width)));
  };
  const max = LINES_MAX[blocksOf(all, 'answer')[0]?.verdict ?? 'pass'];
  const essential = remarksOf(all, 'finding').findLastIndex(({ isEssential }) => isEssential);
  // At this level, only the explanation is left of the findings.
  const lastResort = essential < 0 ? -1 : priorityOf('findings', essential);
  return fitted(all, (shown, level) => heightOf(shown) <= (level > lastResort ? max : EXPLAINED_LINES_MAX));
}

export function paragraphsOf(
  blocks: readonly Block[],
  { title, footer, margin, checks }: Frame,
  writing: Writing,
): Paragraph[] {
  const { width, paint, isWhole } = writing;
  const remarks = [...remarksOf(blocks, 'warning'), ...distinctLabels(remarksOf(blocks, 'finding', 'step'))];
  const tables = blocksOf(blocks, 'table').flatMap((table) => tableLines(table, width, paint, 'the report'));
  const chains = blocksOf(blocks, 'chain').flatMap(({ steps, isOfLargeRun }) =>
    isWhole ? wholeChainLines(steps, width, paint.bold) : chainLines(steps, width, paint.bold, isOfLargeRun),
  );
  const all: Paragraph[] = [
    { kind: 'head', lines: title === undefined ? [] : head(title, blocks, writing) },
    { kind: 'checks', lines: checkLines(blocksOf(blocks, 'check'), checks, writing) },
    { kind: 'table', lines: tables },
    { kind: 'remarks', lines: remarks.flatMap((each) => remarkLines(each, margin, writing)) },
    { kind: 'chain', lines: chains },
    { kind: 'footer', lines: footer.flatMap((each) => remarkLines(each, margin, writing, true)) },
  ];
  return all.filter(({ lines }) => lines.length > 0);
}

export const marginOf = (remarks: readonly Remark[]): number =>
  Math.max(0, ...remarks.map(({ label }) => label.length)) + 2;

/** The runs on which a result is based, and where it was written. */
export const footerOf = (all: readonly Block[]): Remark[] =>
  blocksOf(all, 'basis').flatMap(({ text, files }) => {
    const path = files.report ?? files.result;
    return [
      { label: 'Runs', text },
      ...(path === undefined ? [] : [command(files.report === undefined ? 'Result' : 'Report', path)]),
    ];
  });

/** The last line of a result that has a footer. */
export const moreRemarks = (all: readonly Block[], shown: readonly Block[]): Remark[] =>
  blocksOf(all, 'basis').map(() => ({ label: 'More', text: moreText(all, shown) }));

function head(title: string, blocks: readonly Block[], writing: Writing): string[] {
  const { width, paint, isWhole } = writing;
  const { verdict, text, brief } = blocksOf(blocks, 'answer')[0] ?? {};
  const answer = brief === undefined || isWhole ? text : undefined;
  const label = verdict === undefined ? '' : `${verdictLabel(verdict)}  `;
  const margin = verdict === undefined ? INDENT.length : 'PASS  '.length;
  const lines = (text: string, max: number) => wrapped(text, width - margin, isWhole ? Infinity : max);
  const asked = blocksOf(blocks, 'question').flatMap(({ text }) => lines(text, TEXT_LINES_MAX.question));
  const answered = !answer
    ? []
    : lines(verdict === undefined ? `Answer: ${answer}` : answer, TEXT_LINES_MAX.answer);
  const room = width - label.length;
  const [first = '', ...rest] = isWhole ? wrap(printable(title), room) : [clip(printable(title), room)];
  return [
    toneOf(verdict, paint)(label) + paint.bold(first),
    ...rest.map((line) => ' '.repeat(label.length) + paint.bold(line)),
    ...[...asked.map(paint.dim), ...answered.map(paint.bold)].map((line) => ' '.repeat(margin) + line),
  ];
}

/** One line per expectation, with the observed values in a column. A value that does not fit goes below. */
function checkLines(
  checks: readonly Check[],
  all: readonly Check[],
  { width, paint, isWhole }: Writing,
): string[] {
  const linesMax = isWhole ? Infinity : TEXT_LINES_MAX.check;
  const room = width - INDENT.length - 2;
  const lengthOf = (check: Check) => checkText(check).length + 2;
  const column = Math.max(0, ...all.map(lengthOf).filter((length) => length <= room - OBSERVED_WIDTH_MIN));
  return checks.flatMap((check) => {
    const text = printable(checkText(check));
    const observed = isWhole ? check.observed : observedText(check);
    const beside = wrapped(observed, room - column, Infinity);
    const lines =
      lengthOf(check) <= column && beside.length <= 2
        ? (beside.length === 0 ? [''] : beside).map((line, y) =>
            ((y === 0 ? text : '').padEnd(column) + line).trimEnd(),
          )
        : [
            ...wrapped(text, room, linesMax),
            ...wrapped(observed, room - INDENT.length, linesMax).map((line) => INDENT + line),
          ];
    const sign = toneOf(check.verdict, paint)(signOf(check));
    return lines.map((line, y) => `${INDENT}${y === 0 ? sign : ' '} ${line}`);
  });
}

function remarkLines(
  remark: Remark & { readonly role?: string },
  margin: number,
  { width, paint, isWhole }: Writing,
  isFooter = false,
): string[] {
  const { label, text, isCommand, options } = remark;
  const isWarning = remark.role === 'warning';
  const max = TEXT_LINES_MAX[isWarning ? 'warning' : remark.isEssential ? 'essential' : 'remark'];
  const lines = isCommand ? [printable(text)] : wrapped(text, width - margin, isWhole ? Infinity : max);
  if (options !== undefined) lines.push(printable(options));
  const tone = isWarning ? paint.yellow : isFooter ? paint.dim : paint.bold;
  const lead = label === '' ? ' '.repeat(margin) : `${tone(`${label}:`.padStart(margin - 1))} `;
  return lines.map((line, i) => (i === 0 ? lead : ' '.repeat(margin)) + line);
}

/** Says what `--verbose` adds. */
function moreText(all: readonly Block[], shown: readonly Block[]): string {
  const counts: readonly (readonly [string | undefined, (blocks: readonly Block[]) => number])[] = [
    ['warning', (blocks) => remarksOf(blocks, 'warning').length],
    ['expectation', (blocks) => blocksOf(blocks, 'check').length],
    [
      blocksOf(all, 'table')[0]?.noun,
      (blocks) => sumOf(blocksOf(blocks, 'table'), ({ rows }) => rows.length),
    ],
    ['finding', (blocks) => remarksOf(blocks, 'finding').length],
    ['suggestion', (blocks) => remarksOf(blocks, 'step').filter(({ options }) => options).length],
  ];
  const cut = counts.flatMap(([noun, countIn]) =>
    countIn(all) > countIn(shown) ? formatCount(countIn(all) - countIn(shown), `more ${noun}`) : [],
  );
  return `--verbose shows ${listed([...cut, 'all details'])}`;
}

/** A placeholder for a non-breaking space. It cannot occur in a text, because `printable` removes it. */
const GLUE = String.fromCharCode(1);

/** Wraps a text, and keeps numbers with their units. Omits the sentences that would begin after `max` lines. */
function wrapped(text: string, width: number, max: number): string[] {
  const sentences = withUnitsJoined(printable(text), GLUE).split(/(?<=[.?]) (?![a-z]+ )/);
  const linesOf = (count: number) =>
    wrap(sentences.slice(0, count).join(' '), width).map((line) => line.replaceAll(GLUE, ' '));
  const fits = (count: number) =>
    linesOf(count - 1).length <= max && linesOf(count).length <= Math.max(max, LINES_OF_TEXT_MAX);
  let count = sentences.length;
  while (count > 1 && !fits(count)) count--;
  const lines = linesOf(count);
  if (lines.length <= Math.max(max, LINES_OF_TEXT_MAX)) return lines;
  return [...lines.slice(0, max - 1), clip(`${lines[max - 1]} …`, width)];
}
