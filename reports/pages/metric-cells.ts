/** Formats a metric for a table cell: with its unit and interval, or the reason why it is missing. */

import { currencyOf, formatCost } from '../../src/analysis/cost.js';
import {
  formatDuration,
  formatMissing,
  formatNines,
  formatNumber,
  formatRatio,
  withLowerBound,
} from '../../src/analysis/format.js';
import { withSuccessRate } from '../../src/analysis/metrics/measure.js';
import type { Row } from '../../src/analysis/results/result.js';
import { joinedRange } from '../charts/text.js';
import { type Block, type Cell, capped, note, type Table } from './page.js';

const NS_PER_MS = 1e6;
const ABSENT_CELL: Cell = { text: '–' };

/** Formats a value, such as `31.2 ms` or `97.3 %`. Rates and counts get no unit, because the column's title states it. */
export function metricText(value: number, unit: string): string {
  if (unit === 'ms') return formatDuration(value * NS_PER_MS);
  if (unit === 'MiB') return `${formatNumber(value)} MiB`;
  const currency = currencyOf(unit);
  if (currency !== undefined) return formatCost(currency)(value);
  if (unit !== 'ratio') return formatNumber(value);
  return value > 0.998 && value < 1 ? formatNines(value) : formatRatio(value);
}

/** An interval such as `766 ms to 1.21 s` or `90.7 to 97.4 ms`; a common unit is written once. */
export function intervalOf({
  unit,
  ciLow,
  ciHigh,
}: Pick<Row, 'unit' | 'ciLow' | 'ciHigh'>): Pick<Cell, 'interval'> {
  if (ciLow === null || ciHigh === null) return {};
  return { interval: joinedRange(metricText(ciLow, unit), metricText(ciHigh, unit)) };
}

export type Measured = Pick<Row, 'value' | 'unit'> &
  Partial<Pick<Row, 'ciLow' | 'ciHigh' | 'missing' | 'at_least_ms' | 'succeeded' | 'isLowerBound'>>;

export function measuredCell(row: Measured | undefined): Cell {
  if (row === undefined) return ABSENT_CELL;
  const { value, unit, succeeded, ciLow = null, ciHigh = null } = row;
  const missing = formatMissing(row);
  if (missing !== undefined) return { text: missing, brief: formatMissing(row, 'little room')! };
  if (value === null) return ABSENT_CELL;
  const text = withLowerBound(metricText(value, unit), row);
  const shown = withSuccessRate(text, succeeded);
  return {
    text: shown,
    ...(shown !== text && { brief: `${text}*` }),
    ...(!row.isLowerBound && intervalOf({ unit, ciLow, ciHigh })),
  };
}

/** Explanations of abbreviations, added below tables that contain them. */
const KEY: readonly (readonly [RegExp, string])[] = [
  [/!$/, '!: this point did not pass'],
  [/\*!?$/, '*: successful operations only; some operations failed'],
  [/^> .*s!?$/, '>: timed out, so the true value is higher'],
  [/^failed$/, 'failed: too many operations failed to measure this percentile'],
  [/^~$/, '~: no significant difference; more runs may detect one'],
  [
    /^no mean$/,
    'no mean: a few very large samples dominate the mean, so it grows with the run length; use percentiles',
  ],
];

/** A table of metrics. On a terminal, a key explains its abbreviations. */
export function withKey(table: Table, max?: number): Block[] {
  const texts = table.rows.flatMap((row) => row.map(({ text, brief = text }) => brief));
  const key = KEY.flatMap(([form, meaning]) => (texts.some((text) => form.test(text)) ? [meaning] : []));
  return [...capped(table, max), ...(key.length === 0 ? [] : [note(`${key.join('; ')}.`, 'terminal')])];
}
