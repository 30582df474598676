/**
 * Draws a table of bars with one row per design and one column per metric. Each cell has its value as text and as a
 * bar, so the table needs neither axes nor a legend.
 */

import type { Spec } from '../../src/analysis/results/chart.js';
import { highest } from './axes.js';
import { atPixels, textsAt } from './pixels.js';
import { short, wrap } from './text.js';
import { INK, LABEL_SIZE, OKABE_ITO, textWidth, widestOf } from './theme.js';
import { contentWidth, isForPhone } from './width.js';

export interface BarCell {
  /** The length of the bar, or `null` if the metric was not measured. */
  readonly value: number | null;
  /** The value with its unit, or the reason why it is missing. */
  readonly text: string;
  readonly low?: number | null;
  readonly high?: number | null;
  readonly theory?: number | null;
  /** Whether the text reports that an expectation without a metric was violated. */
  readonly isViolation?: boolean;
  /** The bound that an expectation sets on this value. */
  readonly bound?: { readonly value: number; readonly text: string; readonly fails: boolean };
}

export interface BarColumn {
  readonly heading: string;
  /** One cell for each row. */
  readonly cells: readonly BarCell[];
  /** Lines of text below the column. */
  readonly footer?: readonly string[];
}

/** The largest number of columns that leaves room for the bars. */
export const COLUMNS_MAX = 4;
const GAP = 16;
const LINE = 15;
const BAR = 14;
const NAME_LENGTH = 24;
/** Beside wider names, in pixels, a phone has room for only one column. */
const PHONE_NAMES_MAX = 120;

type Options = Readonly<Partial<Record<'slots' | 'total' | 'nameLength' | 'nameLines', number>>>;

interface Box {
  readonly left: number;
  readonly width: number;
  readonly top: number;
  readonly rowHeight: number;
}

/**
 * Draws the table. It reserves room for `slots` columns, so that stacked tables line up. `total` is the width of the
 * table.
 */
export function barTable(
  names: readonly string[],
  columns: readonly BarColumn[],
  options: Options = {},
): Spec {
  if (!isForPhone()) return table(names, columns, options);
  // A phone has room for two columns beside short names, so the table is divided.
  const { nameLength = NAME_LENGTH, nameLines = 2 } = options;
  const shorter = Math.min(nameLength, NAME_LENGTH);
  const slots = Math.min(columns.length, widestOf(names) > PHONE_NAMES_MAX ? 1 : 2);
  const own = {
    ...options,
    slots,
    nameLength: shorter,
    nameLines: shorter < nameLength ? 2 * nameLines : nameLines,
  };
  const parts = Map.groupBy(columns, (_, i) => Math.floor(i / slots)).values();
  return { vconcat: [...parts].map((some) => table(names, some, own)) };
}

function table(
  names: readonly string[],
  columns: readonly BarColumn[],
  { slots = columns.length, total = contentWidth(), nameLength = NAME_LENGTH, nameLines = 2 }: Options,
): Spec {
  const labels = names.map((name) => wrapped(name, nameLength, nameLines));
  const left = Math.ceil(widestOf(labels.flat())) + GAP;
  const width = Math.floor((total + GAP - left) / slots) - GAP;
  const headings = columns.map(({ heading }) => wrapped(heading, Math.floor(width / 7.6), 5));
  const hasBound = columns.some(({ cells }) => cells.some(({ bound }) => bound !== undefined));
  const top = LINE * (highest(headings.map(({ length }) => length)) + Number(hasBound)) + 6;
  const tallest = highest(labels.map(({ length }) => length));
  const rowHeight = tallest > 1 ? LINE * tallest + 4 : names.length > 6 ? 20 : 28;
  const bottom = top + rowHeight * names.length;
  const boxes = columns.map((_, i): Box => ({ left: left + i * (width + GAP), width, top, rowHeight }));
  const lines = (texts: readonly string[], x: number, y: number) =>
    texts.map((text, i) => ({ text, x, y: y + (i + 0.5) * LINE }));
  const footers = columns.flatMap(({ footer = [] }, i) => lines(footer, boxes[i]!.left, bottom + 5));
  const layer = [
    ...atPixels(
      [...names, ''].map((_, i) => ({ x: 0, x2: total, y: top + i * rowHeight })),
      { type: 'rule', color: INK.grid },
    ),
    ...textsAt(
      labels.flatMap((own, i) => lines(own, 0, top + (i + 0.5) * rowHeight - (own.length * LINE) / 2)),
    ),
    ...textsAt(
      headings.flatMap((own, i) => lines(own, boxes[i]!.left, 0)),
      { fontWeight: 'bold' },
    ),
    ...columns.flatMap((column, i) => columnLayers(column, boxes[i]!)),
    ...textsAt(footers, { color: INK.soft }),
  ];
  return {
    width: total,
    height: highest([bottom, ...footers.map(({ y }) => y + 8)]),
    view: { stroke: null },
    layer,
  };
}

/** Wraps a text. If it needs more than `max` lines, the middle is cut out, because names usually differ at the ends. */
function wrapped(text: string, length: number, max: number): string[] {
  const lines = wrap(text, length);
  return lines.length <= max ? lines : [...lines.slice(0, max - 1), `…${text.slice(1 - length)}`];
}

function columnLayers({ cells }: BarColumn, { left, width, top, rowHeight }: Box): Spec[] {
  const numbers = Math.ceil(widestOf(cells.flatMap(({ value, text }) => (value === null ? [] : [text]))));
  const start = left + numbers + 6;
  const most = highest(
    cells.flatMap((cell) => [cell.value, cell.high, cell.theory, cell.bound?.value].map((each) => each ?? 0)),
  );
  const pixel = (value: number) =>
    Math.round(start + (Math.max(0, value) / (most || 1)) * Math.max(0, left + width - start));
  const rows = cells.map((cell, i) => ({ ...cell, y: top + (i + 0.5) * rowHeight }));
  const measured = rows.flatMap((row) => (row.value === null ? [] : [{ ...row, value: row.value }]));
  const bars = measured.map(({ value, y, bound }) => ({
    value,
    x: start,
    x2: pixel(value),
    y: y - BAR / 2,
    y2: y + BAR / 2,
    color: bound?.fails ? OKABE_ITO.vermillion : OKABE_ITO.sky,
  }));
  const intervals = measured.flatMap(({ low, high, y }) =>
    low == null || high == null ? [] : [{ low, high, x: pixel(low), x2: pixel(high), y }],
  );
  const theory = measured.flatMap(({ theory, y }) =>
    theory == null ? [] : [{ theory, x: pixel(theory), y }],
  );
  const bounds = measured.flatMap(({ bound, y }) =>
    bound === undefined
      ? []
      : [{ bound: bound.value, x: pixel(bound.value), y: y - rowHeight / 2, y2: y + rowHeight / 2 }],
  );
  const texts = [...new Set(cells.flatMap(({ bound }) => bound?.text ?? []))];
  const label = short(`bound ${texts.join(', ')}`, Math.floor(width / 6));
  const half = textWidth(label, LABEL_SIZE) / 2;
  const labelX = Math.max(left, Math.min((bounds[0]?.x ?? 0) - half, left + width - 2 * half));
  return [
    ...atPixels(bars, { type: 'rect', stroke: null }),
    ...atPixels(intervals, { type: 'rule', color: INK.text, strokeWidth: 1.2 }),
    ...atPixels(theory, { type: 'point', shape: 'diamond', size: 50, color: INK.text }),
    ...atPixels(bounds, { type: 'rule', style: 'bound', strokeDash: [4, 3] }),
    ...textsAt(texts.length === 0 ? [] : [{ text: label, x: Math.round(labelX), y: top - 10 }], {
      color: INK.soft,
    }),
    ...textsAt(
      measured.map(({ text, y }) => ({ text, x: left + numbers, y })),
      { align: 'right' },
    ),
    ...textsAt(
      rows.flatMap(({ value, text, y, bound, isViolation = bound?.fails }) =>
        value === null ? [{ text, x: left, y, color: isViolation ? OKABE_ITO.vermillion : INK.soft }] : [],
      ),
      { limit: width },
    ),
  ];
}

/** Explains the marks on the bars. */
export function barMarks(columns: readonly BarColumn[]): string | false {
  const cells = columns.flatMap((column) => column.cells).filter(({ value }) => value !== null);
  const marks = [
    cells.some(({ low }) => low != null) && 'Lines on the bars are 95 % confidence intervals.',
    cells.some(({ theory }) => theory != null) && 'Diamonds show what theory predicts.',
  ].filter((text) => text !== false);
  return marks.length > 0 && marks.join(' ');
}
