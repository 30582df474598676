/** Shows the SQL statements of a chain side by side, with a column for each connection. */
import { formatStepTime } from '../../src/analysis/format.js';
import type { Chain } from '../../src/analysis/results/chain.js';
import { right, type Table, table } from './page.js';
import { printable } from './printable.js';
import { wrap } from './terminal-text.js';

/** A step has its own `number` if others were omitted. */
type Steps = readonly (Chain[number] & { readonly number?: number })[];

const SEPARATOR = ' │ ';
const LABEL_WIDTH = 5;
/** The narrowest column in which a statement can still be read. */
const COLUMN_WIDTH_MIN = 20;

/** The titles of the columns, in the order of their first steps. */
const titlesOf = (steps: Steps): string[] => [...new Set(steps.flatMap(({ column }) => column?.title ?? []))];

/** Returns `undefined` if the steps have no columns, or if the columns do not fit. Other steps take the whole width. */
export function connectionLines(steps: Steps, width: number): string[] | undefined {
  const titles = titlesOf(steps);
  const room = Math.floor((width - LABEL_WIDTH + SEPARATOR.length) / titles.length) - SEPARATOR.length;
  if (titles.length === 0 || room < COLUMN_WIDTH_MIN) return undefined;
  const row = (texts: readonly string[]) => {
    const cells = texts.map((text) => cellLines(text, room));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, y) =>
      cells.map((lines) => (lines[y] ?? '').padEnd(room)).join(SEPARATOR),
    );
  };
  const labelled = (label: string, lines: readonly string[]) =>
    lines.map((line, y) => `${(y === 0 ? label : '').padStart(LABEL_WIDTH - 1)} ${line}`.trimEnd());
  return [
    ...labelled('', [...row(titles), titles.map(() => '─'.repeat(room)).join('─┼─')]),
    ...steps.flatMap(({ column, text, isWitness, number }, i) =>
      labelled(
        `${isWitness ? '*' : ''}${number ?? i + 1}.`,
        column === undefined
          ? wrap(printable(text), width - LABEL_WIDTH)
          : row(titles.map((title) => (title === column.title ? column.text : ''))),
      ),
    ),
  ];
}

/** A result that does not fit after its statement begins a new line. */
function cellLines(text: string, width: number): string[] {
  const parts = printable(text).split(/ (?=→ )/);
  const whole = wrap(parts.join(' '), width);
  const apart = parts.flatMap((part) => wrap(part, width));
  return apart.length <= whole.length ? apart : whole;
}

/** Returns `undefined` if the steps have no columns. */
export function connectionTable(steps: Steps): Table | undefined {
  const titles = titlesOf(steps);
  if (titles.length === 0) return undefined;
  const hasOthers = steps.some(({ column }) => column === undefined);
  const rows = steps.map(({ time_s, text, column, isWitness, number }, i) => [
    `${isWitness ? '* ' : ''}${number ?? i + 1}`,
    formatStepTime(time_s),
    ...titles.map((title) => (title === column?.title ? column.text : '')),
    ...(hasOthers ? [column === undefined ? text : ''] : []),
  ]);
  const columns = [right('Step', 9), right('Time', 1), ...titles, ...(hasOthers ? ['Other events'] : [])];
  return { ...table(columns, rows), isWhole: true };
}
