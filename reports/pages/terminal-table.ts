/** Formats a table for a terminal. If it is too wide, text is wrapped and the columns with the lowest weight are omitted. */
import { formatCount } from '../../src/analysis/format.js';
import { type Cell, type Column, isOfPhases, type Table } from './page.js';
import { printable } from './printable.js';
import { type Paint, toneOf, wrap } from './terminal-text.js';

const INDENT = '  ';
const GAP = 2;
const ROWS_MAX = 40;
/**
 * Minimum width of a text column. If a text column would be narrower, another column is omitted. Words of up to
 * `WORD_MAX` characters are never split.
 */
const TEXT_MIN = 20;
const WORD_MAX = 32;
/** Column titles longer than this are wrapped. */
const TITLE_MAX = 15;
/** Weight of the additional columns for intervals. */
const INTERVAL_WEIGHT = 6;

interface Printed {
  readonly align: Column['align'];
  readonly weight: number;
  readonly title: string;
  readonly subtitle?: string | undefined;
  readonly texts: readonly string[];
  readonly tones: readonly Cell['verdict'][];
  readonly min: number;
  readonly max: number;
}

/** Formats a table as lines of text. `rest` tells the reader where to find the lines that are omitted. */
export function tableLines(table: Table, width: number, paint: Paint, rest: string): readonly string[] {
  const { columns, rows, isWhole } = table;
  const shown = isWhole ? rows : rows.slice(0, ROWS_MAX);
  if (shown.length === 0) return [];
  const withCells = columns.map((column, i) => ({ column, cells: shown.map((row) => row[i]!) }));
  const all = withCells.filter(({ column }) => column.weight > 0).flatMap(printed);
  const room = width - INDENT.length;
  // Without one of its phases the table would mislead, so its labels give way first.
  const isTight = isOfPhases(table) && widthOf(all) > room;
  const { kept, widths } = fitting(isTight ? all.map((column) => measured(column, TEXT_MIN / 2)) : all, room);
  const line = (cells: readonly string[], tone: (column: Printed) => (text: string) => string) => {
    const texts = cells.map((text, i) => wrap(text, widths[i]!));
    const height = Math.max(...texts.map(({ length }) => length));
    return Array.from({ length: height }, (_, y) =>
      kept
        .map((column, i) => {
          const text = texts[i]![y] ?? '';
          const pad = ' '.repeat(widths[i]! - text.length);
          const painted = text === '' ? '' : tone(column)(text);
          return column.align === 'left' ? painted + pad : pad + painted;
        })
        .join(' '.repeat(GAP)),
    ).map((text) => (INDENT + text).trimEnd());
  };
  const more = rows.length - shown.length;
  return [
    ...line(
      kept.map(({ title }) => title),
      () => paint.bold,
    ),
    ...(kept.some(({ subtitle }) => subtitle)
      ? line(
          kept.map(({ subtitle = '' }) => subtitle),
          () => paint.dim,
        )
      : []),
    ...shown.flatMap((_, row) =>
      line(
        kept.map(({ texts }) => texts[row]!),
        ({ tones }) => toneOf(tones[row], paint),
      ),
    ),
    ...(more > 0 ? [paint.dim(`${INDENT}and ${formatCount(more, 'more row')}, in ${rest}`)] : []),
  ];
}

/** Formats a column, followed by a column for its confidence intervals if that was requested. */
function printed(
  { column, cells }: { readonly column: Column; readonly cells: readonly Cell[] },
  place: number,
): readonly Printed[] {
  const { title, brief, align, interval } = column;
  const weight = place === 0 ? Infinity : column.weight;
  const texts = cells.map(textOf);
  // In the first column, a text that repeats the previous row's text is left blank.
  const distinct = place === 0 ? texts.map((text, i) => (text === texts[i - 1] ? '' : text)) : texts;
  const metrics = measured({
    title: brief ?? title,
    subtitle: column.subtitle,
    align,
    weight,
    texts: distinct,
    tones: cells.map((it) => it.verdict),
  });
  if (interval === undefined || cells.every((it) => it.interval === undefined)) return [metrics];
  const ends = cells.map((it) => it.interval ?? '');
  return [metrics, measured({ title: interval, align, weight: INTERVAL_WEIGHT, texts: ends, tones: [] })];
}

function textOf({ text, brief, small }: Cell): string {
  const shown = brief ?? text;
  return printable(small === undefined || brief !== undefined ? shown : `${shown} ${small}`);
}

function measured(column: Omit<Printed, 'min' | 'max'>, textMin = TEXT_MIN): Printed {
  const { title, texts, align } = column;
  const longest = (all: readonly string[]) => Math.max(1, ...all.map(({ length }) => length));
  const widest = longest([...texts, column.subtitle ?? '']);
  const head = title.length <= TITLE_MAX ? title.length : longest(title.split(' '));
  const word = Math.min(WORD_MAX, longest(texts.flatMap((text) => text.split(' '))));
  const least = align === 'left' ? Math.min(widest, Math.max(textMin, word)) : widest;
  return { ...column, min: Math.max(head, least), max: Math.max(widest, title.length) };
}

const widthOf = (all: readonly Printed[]): number => all.reduce((sum, { min }) => sum + min + GAP, -GAP);

/** Selects the columns that fit and assigns their widths. Each column gets its full width if there is room. */
function fitting(all: readonly Printed[], width: number) {
  let kept = all;
  while (kept.length > 1 && widthOf(kept) > width) {
    const lightest = kept.reduce((least, column) => (column.weight <= least.weight ? column : least));
    kept = kept.filter((column) => column !== lightest);
  }
  const widths = kept.map(({ min }) => Math.min(min, width));
  // Distribute the remaining space, starting with the columns that need the least to reach their full width.
  let room = Math.max(0, width - widthOf(kept));
  const lacks = kept
    .map(({ min, max }, i) => ({ i, by: max - min }))
    .sort((a, b) => a.by - b.by || a.i - b.i);
  for (const { i, by } of lacks) {
    widths[i]! += Math.min(by, room);
    room -= Math.min(by, room);
  }
  return { kept, widths };
}
