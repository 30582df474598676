/**
 * Writes the overview of a result for a terminal, in a fixed number of lines.
 *
 * If the overview is too long, lists are shortened in the order of `CUTS`, and the last line says what is missing.
 */

import { formatCount } from '../../src/analysis/format.js';
import { listed } from '../charts/text.js';
import { CHAIN_TITLE, mainSteps } from './chain.js';
import {
  type Check,
  checkText,
  command,
  distinctLabels,
  type Overview,
  type Remark,
  SIGNS,
  withUnitsJoined,
} from './overview.js';
import { printable } from './printable.js';
import { tableLines } from './terminal-table.js';
import { clip, type Paint, painter, toneOf, verdictLabel, wrap } from './terminal-text.js';

const LINES_MAX = { pass: 25, inconclusive: 40, fail: 40 };
/** The maximum number of lines of one text. */
const TEXT_LINES_MAX = { question: 3, answer: 5, check: 3, remark: 6, warning: 8, step: 3 };
const OBSERVED_WIDTH_MIN = 20;
const INDENT = '  ';

/** How many items of each list are shown. `rows` does not count the key rows, which are always shown. */
type Shown = Record<'question' | 'checks' | 'rows' | 'findings' | 'chain' | 'steps' | 'warnings', number>;

/** Each entry names a list that may be shortened, and the minimum number of items to keep. Warnings are cut last. */
const CUTS: readonly (readonly [list: keyof Shown, least: number])[] = [
  ['chain', 8],
  ['findings', 3],
  ['chain', 3],
  ['rows', 12],
  ['checks', 8],
  ['findings', 2],
  ['steps', 2],
  ['findings', 1],
  ['rows', 6],
  ['question', 0],
  ['checks', 4],
  ['chain', 0],
  ['rows', 2],
  ['checks', 1],
  ['rows', 0],
  ['steps', 1],
  ['findings', 0],
  ['checks', 0],
  ['steps', 0],
  ['warnings', 1],
];
/** No list can show more items than there are lines. */
const ITEMS_MAX = LINES_MAX.fail;

export function overviewLines(title: string, overview: Overview, width: number, paint: Paint): string[] {
  const all = countsOf(overview);
  const shown = { ...all };
  for (const [list] of CUTS) shown[list] = Math.min(shown[list], ITEMS_MAX);
  const write = (colours: Paint) => linesOf(title, overview, shown, { width, paint: colours });
  // Commands are not wrapped here, but the terminal wraps long ones, so count their extra lines.
  const height = () =>
    write(PLAIN).reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / width)), 0);
  const max = LINES_MAX[overview.verdict ?? 'pass'];
  for (const [list, least] of CUTS) while (shown[list] > least && height() > max) shown[list] -= 1;
  return write(paint);
}

const PLAIN: Paint = painter(false);

const countsOf = ({ checks, numbers, findings, chain = [], steps, warnings }: Overview): Shown => ({
  chain: chain.length,
  question: 1,
  checks: checks.length,
  rows: (numbers?.table.rows.length ?? 0) - (numbers?.keyRows?.length ?? 0),
  findings: findings.length,
  steps: steps.length,
  warnings: warnings.length,
});

interface Writing {
  readonly width: number;
  readonly paint: Paint;
}

function linesOf(title: string, overview: Overview, shown: Shown, writing: Writing): string[] {
  const { checks, numbers, findings, steps, warnings, basis, files } = overview;
  const path = files.report ?? files.result;
  const remarks: readonly Remark[] = [
    ...warnings.slice(0, shown.warnings).map((text) => ({ label: WARNING, text })),
    ...distinctLabels([...findings.slice(0, shown.findings), ...steps.slice(0, shown.steps)]),
  ];
  const footer: readonly Remark[] = [
    { label: 'Runs', text: basis },
    ...(path === undefined ? [] : [command(files.report === undefined ? 'Result' : 'Report', path)]),
    { label: 'More', text: moreText(overview, shown) },
  ];
  const margin = Math.max(...[...remarks, ...footer].map(({ label }) => label.length)) + 2;
  const table = numbers && { ...numbers.table, rows: rowsOf(numbers, shown.rows) };
  return [
    head(title, overview, shown, writing),
    checkLines(checks.slice(0, shown.checks), writing),
    table ? tableLines(table, writing.width, writing.paint, 'the report') : [],
    remarks.flatMap((each) => remarkLines(each, margin, writing)),
    chainLines(overview, shown.chain, writing),
    footer.flatMap((each) => remarkLines(each, margin, writing, true)),
  ]
    .filter((lines) => lines.length > 0)
    .flatMap((lines, i) => (i === 0 ? lines : ['', ...lines]));
}

/** The key rows and the first `count` other rows, in the order of the table. */
function rowsOf({ table: { rows }, keyRows = [] }: NonNullable<Overview['numbers']>, count: number) {
  const others = [...rows.keys()].filter((i) => !keyRows.includes(i)).slice(0, count);
  return rows.filter((_, i) => keyRows.includes(i) || others.includes(i));
}

const WARNING = 'Warning';

function head(title: string, overview: Overview, shown: Shown, { width, paint }: Writing): string[] {
  const { verdict, question, answer } = overview;
  const label = verdict === undefined ? '' : `${verdictLabel(verdict)}  `;
  const margin = verdict === undefined ? INDENT.length : 'PASS  '.length;
  const asked = shown.question === 0 ? [] : wrapped(question, width - margin, TEXT_LINES_MAX.question);
  const answered = wrapped(
    verdict === undefined ? `Answer: ${answer}` : answer,
    width - margin,
    TEXT_LINES_MAX.answer,
  );
  return [
    toneOf(verdict, paint)(label) + paint.bold(clip(printable(title), width - label.length)),
    ...[...asked.map(paint.dim), ...answered.map(paint.bold)].map((line) => ' '.repeat(margin) + line),
  ];
}

/** One line per expectation, with the observed values in a column. A value that does not fit goes below. */
function checkLines(checks: readonly Check[], { width, paint }: Writing): string[] {
  const room = width - INDENT.length - 2;
  const lengths = checks.map((check) => checkText(check).length + 2);
  const column = Math.max(0, ...lengths.filter((length) => length <= room - OBSERVED_WIDTH_MIN));
  return checks.flatMap((check, i) => {
    const text = printable(checkText(check));
    const beside = wrapped(check.observed, room - column, Infinity);
    const lines =
      lengths[i]! <= column && beside.length <= 2
        ? (beside.length === 0 ? [''] : beside).map((line, y) =>
            ((y === 0 ? text : '').padEnd(column) + line).trimEnd(),
          )
        : [
            ...wrapped(text, room, TEXT_LINES_MAX.check),
            ...wrapped(check.observed, room - INDENT.length, TEXT_LINES_MAX.check).map(
              (line) => INDENT + line,
            ),
          ];
    const sign = toneOf(check.verdict, paint)(SIGNS[check.verdict]);
    return lines.map((line, y) => `${INDENT}${y === 0 ? sign : ' '} ${line}`);
  });
}

function remarkLines(remark: Remark, margin: number, { width, paint }: Writing, isFooter = false): string[] {
  const { label, text, isCommand, options } = remark;
  const max = label === WARNING ? TEXT_LINES_MAX.warning : (remark.linesMax ?? TEXT_LINES_MAX.remark);
  const lines = isCommand ? [printable(text)] : wrapped(text, width - margin, max);
  if (options !== undefined) lines.push(printable(options));
  const tone = label === WARNING ? paint.yellow : isFooter ? paint.dim : paint.bold;
  const lead = label === '' ? ' '.repeat(margin) : `${tone(`${label}:`.padStart(margin - 1))} `;
  return lines.map((line, i) => (i === 0 ? lead : ' '.repeat(margin)) + line);
}

function chainLines({ chain = [] }: Overview, count: number, { width, paint }: Writing): string[] {
  if (count === 0) return [];
  const part = count < chain.length ? ` (${count} of ${chain.length})` : '';
  return [
    paint.bold(clip(`${CHAIN_TITLE}${part}:`, width)),
    ...mainSteps(chain, count).flatMap(({ number, text, isWitness }) => {
      const label = `${isWitness ? '*' : ''}${number}.`.padStart(4);
      return wrapped(text, width - label.length - 1, TEXT_LINES_MAX.step).map(
        (line, i) => `${i === 0 ? label : ' '.repeat(label.length)} ${line}`,
      );
    }),
  ];
}

/** Says what `--verbose` adds. */
function moreText(overview: Overview, shown: Shown): string {
  const all = countsOf(overview);
  const nouns = [
    ['warnings', 'warning'],
    ['checks', 'expectation'],
    ['rows', overview.numbers?.noun],
    ['findings', 'finding'],
    ['chain', 'step'],
  ] as const;
  const cut = nouns.flatMap(([list, noun]) =>
    all[list] > shown[list] ? formatCount(all[list] - shown[list], `more ${noun}`) : [],
  );
  return `--verbose shows ${listed([...cut, 'all details'])}`;
}

/** A placeholder for a non-breaking space. It cannot occur in a text, because `printable` removes it. */
const GLUE = String.fromCharCode(1);

/** Wraps a text, and keeps numbers with their units. Ends with an ellipsis if it needs more than `max` lines. */
function wrapped(text: string, width: number, max: number): string[] {
  const glued = withUnitsJoined(printable(text), GLUE);
  const lines = wrap(glued, width).map((line) => line.replaceAll(GLUE, ' '));
  if (lines.length <= max) return lines;
  return [...lines.slice(0, max - 1), clip(`${lines[max - 1]} …`, width)];
}
