/**
 * Draws arrows for percentiles that cannot be measured because too many operations failed.
 *
 * If the operations timed out, the arrow is drawn at the timeout, which is a lower bound. Rejected operations count as
 * infinitely slow, so their arrow is drawn at the highest value in the chart.
 */
import { formatMissing } from '../../src/analysis/format.js';
import type { Spec } from '../../src/analysis/results/chart.js';
import type { NoResponse, NoValue, Row } from '../../src/analysis/results/result.js';
import { quantity } from './text.js';
import { INK } from './theme.js';

/** A latency to draw. If `missing` is set, the value is only a lower bound. */
export interface Latency {
  readonly latency_ms: number;
  readonly missing?: NoResponse;
}

/** Explanation below the title if there are arrows. */
export const ARROWS_LEGEND =
  'Arrows: too many operations timed out or were rejected to measure the percentile.';

/** The latency of a row of results; `undefined` if there is nothing to draw. */
export function latencyOf(
  row: Pick<Row, 'value' | 'missing' | 'at_least_ms'> | undefined,
): Latency | undefined {
  if (row === undefined) return undefined;
  const { value, missing, at_least_ms } = row;
  if (value !== null) return { latency_ms: value };
  if (missing !== 'timeout' && missing !== 'failed' && missing !== 'not finished') return undefined;
  return { latency_ms: at_least_ms ?? 0, missing };
}

/** Formats a latency such as `31.2 ms`, a lower bound such as `over 1.00 s (timeout)`, or the reason why it is missing. */
export const latencyText = ({ latency_ms, missing }: Latency): string =>
  formatMissing({ ...(missing && { missing }), at_least_ms: latency_ms }) ?? quantity(latency_ms, 'ms');

/** Moves the rows of rejected operations up to the highest value of all rows. */
export function raised<T extends { readonly missing?: NoValue }>(
  rows: readonly T[],
  metric = 'latency_ms',
): readonly T[] {
  const top = rows.reduce((most, row) => Math.max(most, Number((row as Spec)[metric] ?? 0)), 0) || 1;
  return rows.map((row) => (row.missing === 'failed' ? { ...row, [metric]: top } : row));
}

/** Compares latencies, slowest first; failed operations count as slowest. */
export const slower = (a: Latency, b: Latency): number =>
  Number(b.missing !== undefined) - Number(a.missing !== undefined) || b.latency_ms - a.latency_ms;

/** Half of an arrow's length in pixels, to place its tip. */
const HALF = 9;

/** Draws an arrow for each row that has only a lower bound. Where arrows overlap, the earlier row is on top. */
export function arrows(
  rows: readonly Spec[],
  encoding: Spec,
  { statistic: metric, along }: { readonly statistic: string; readonly along: 'x' | 'y' },
): Spec[] {
  const open = rows.filter(({ missing }) => missing !== undefined).reverse();
  if (open.length === 0) return [];
  const turned = along === 'x' ? { angle: 90, xOffset: -HALF } : { yOffset: HALF };
  return [
    {
      data: { values: open },
      mark: { type: 'point', shape: 'arrow', size: 340, stroke: INK.text, strokeWidth: 0.7, ...turned },
      encoding: { ...encoding, [along]: { ...(encoding[along] as Spec), field: metric } },
    },
  ];
}
