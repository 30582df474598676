/**
 * Extracts the data of the t-visibility chart from a sweep: how soon writes are visible with each setting, and at
 * what latency.
 */
import type { Row as Drawn, Latency } from '../../../reports/charts/toolkit.js';
import { latencyOf, percent, quantity, valueText } from '../../../reports/charts/toolkit.js';
import type { Row, SweepPoint, SweepResult } from '../../../src/plugin.js';

/** One setting of the sweep. */
export interface Setting {
  readonly name: string;
  /** The share of reads that saw the write at each probe time, sorted by time since the acknowledgement. */
  readonly seen: readonly Seen[];
  readonly costs: readonly Cost[];
  /** Whether every read of every run saw its write. */
  readonly always: boolean;
}

export type Seen = Drawn & {
  readonly after_ms: number;
  /** A share between 0 and 1. */
  readonly share: number;
};

export type Cost = Drawn & Latency & { readonly operation: string };

/** Candidates for the latency percentile that the chart shows. */
const QUANTILES = [0.999, 0.99, 0.9] as const;
const ENOUGH = 0.99;

export function settingsOf(result: SweepResult): readonly Setting[] {
  const quantile = quantileOf(result);
  return result.points.flatMap((point): Setting[] => {
    const seen = point.rows.flatMap(seenIn).toSorted((a, b) => a.after_ms - b.after_ms);
    if (seen.length < 2) return [];
    const costs = point.rows.flatMap((row) => costIn(row, quantile));
    const always = seen.every(({ share }) => share === 1);
    return [{ name: nameOf(point, result), seen, costs, always }];
  });
}

/** The highest percentile for which all points have a value. */
export function quantileOf({ points }: SweepResult): number {
  const isReported = (quantile: number) =>
    points.every(({ rows }) =>
      rows.some((row) => costIn(row, quantile).some(({ missing }) => missing === undefined)),
    );
  return QUANTILES.find(isReported) ?? 0.5;
}

function seenIn({ after_ms, value, ciLow: low, ciHigh: high, unit, theory }: Row): readonly Seen[] {
  if (after_ms === undefined || value === null || unit !== 'ratio') return [];
  return [{ after_ms, share: value, low, high, theory: theory ?? null }];
}

function costIn(row: Row, quantile: number): readonly Cost[] {
  const { metric, operation, ciLow: low, ciHigh: high, theory = null } = row;
  const latency = latencyOf(row);
  if (metric !== 'latency' || row.quantile !== quantile || !latency || operation === 'all') return [];
  return [{ operation, ...latency, low, high, theory }];
}

/** Name of a setting: `R = 1, W = 2`. Single letters become capitals. */
const nameOf = ({ at }: SweepPoint, result: SweepResult): string =>
  result.parameters
    .map(
      ({ label }, i) =>
        `${label.length === 1 ? label.toUpperCase() : label} = ${valueText(result, i, at[i])}`,
    )
    .join(', ');

/** The earliest probe time as text: `immediately`, `after 3 ms`. */
export const soonest = ({ seen: [first] }: Setting): string =>
  first!.after_ms === 0 ? 'immediately' : `after ${quantity(first!.after_ms, 'ms')}`;

/** Describes the visibility of writes, as in `44 % immediately, 99 % by 50 ms`. */
export function describeVisibility(setting: Setting): string {
  const { seen, always } = setting;
  if (always) return 'always visible immediately';
  const soon = `${percent(seen[0]!.share)} ${soonest(setting)}`;
  const enough = seen.find(({ share }) => share >= ENOUGH);
  const last = seen.at(-1)!;
  return enough === undefined
    ? `${soon}, ${percent(last.share)} after ${quantity(last.after_ms, 'ms')}`
    : `${soon}, 99 % by ${quantity(enough.after_ms, 'ms')}`;
}
