/** Lays out the SQL statements of a chain side by side, with a column for each connection. */
import type { Chain } from '../../src/analysis/results/chain.js';
import { printable } from './printable.js';
import { wrap } from './terminal-text.js';

const SEPARATOR = '│ ';
/** The narrowest column in which a statement can still be read. */
const COLUMN_WIDTH_MIN = 30;
/** The statements of further connections take the whole width, and name their connection. */
const COLUMNS_MAX = 6;

/** The titles of the columns, in the order of their first steps. If there are too many, the latest to act are kept. */
export function titlesOf(steps: Chain): string[] {
  const all = steps.flatMap(({ column }) => column?.title ?? []);
  const kept = [...new Set(all.toReversed())].slice(0, COLUMNS_MAX);
  return [...new Set(all)].filter((title) => kept.includes(title));
}

/** The titles in one row if they fit, and otherwise each in a row of its own. */
export function titleLines(titles: readonly string[], width: number): string[] {
  const pitch = Math.floor(width / titles.length);
  const cells = titles.map((title) => SEPARATOR + printable(title));
  return titles.length > 0 && pitch >= COLUMN_WIDTH_MIN && cells.every(({ length }) => length < pitch)
    ? [
        cells
          .map((cell) => cell.padEnd(pitch))
          .join('')
          .trimEnd(),
      ]
    : titles.flatMap((title, i) => cellLines(title, i, titles.length, width));
}

/**
 * Returns the lines of a text in the column with this index. If the columns are too narrow, the text extends over those
 * to its right, which are empty in its row.
 */
export function cellLines(text: string, index: number, count: number, width: number): string[] {
  const isNarrow = width / count < COLUMN_WIDTH_MIN;
  const pitch = Math.max(SEPARATOR.length, Math.floor(width / count / (isNarrow ? 2 : 1)));
  const room = (isNarrow ? width - index * pitch : pitch - 1) - SEPARATOR.length;
  const empty = SEPARATOR.padEnd(pitch);
  const parts = printable(text).split(/ (?=→ )/);
  const whole = wrap(parts.join(' '), room);
  const apart = parts.flatMap((part) => wrap(part, room));
  // A result that does not fit after its statement begins a new line.
  return (apart.length <= whole.length ? apart : whole).map((line) => {
    const left = `${empty.repeat(index)}${SEPARATOR}${line} `;
    return (left + empty.repeat(count).slice(left.length)).trimEnd();
  });
}
