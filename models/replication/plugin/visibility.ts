/**
 * Extracts the data of the t-visibility chart from a sweep: how soon writes are visible with each setting, and at
 * what latency.
 */

import type { Row as Drawn } from '../../../reports/charts/toolkit.js';
import { isReported, quantity, valueText } from '../../../reports/charts/toolkit.js';
import type { ReportData, SweepResult } from '../../../src/plugin.js';

type Row = ReportData['result']['rows'][number];

type SweepPoint = SweepResult['points'][number];

/** One setting of the sweep. */
export interface Setting {
  readonly name: string;
  /** The share of reads that saw the write at each probe time, sorted by time since the acknowledgement. */
  readonly seen: readonly Seen[];
  /** The latency of each operation. */
  readonly costs: readonly Row[];
  readonly point: SweepPoint;
  /** Whether every read of every run saw its write. */
  readonly always: boolean;
}

export type Seen = Drawn & {
  readonly after_ms: number;
  /** A share between 0 and 1. */
  readonly share: number;
};

/** Candidates for the latency percentile that the chart shows. */
const QUANTILES = [0.999, 0.99, 0.9] as const;

export function settingsOf(result: SweepResult): readonly Setting[] {
  const quantile = quantileOf(result);
  return result.points.flatMap((point): Setting[] => {
    const seen = point.rows.flatMap(seenIn).toSorted((a, b) => a.after_ms - b.after_ms);
    if (seen.length < 2) return [];
    const costs = point.rows.filter((row) => isCost(row, quantile));
    const always = seen.every(({ share }) => share === 1);
    return [{ name: nameOf(point, result), seen, costs, always, point }];
  });
}

/** The highest percentile for which all points have a value. */
export function quantileOf({ points }: SweepResult): number {
  const isMeasured = (quantile: number) =>
    points.every(({ rows }) => rows.some((row) => isCost(row, quantile) && row.value !== null));
  return QUANTILES.find(isMeasured) ?? 0.5;
}

function seenIn({ after_ms, value, ciLow: low, ciHigh: high, unit, theory }: Row): readonly Seen[] {
  if (after_ms === undefined || value === null || unit !== 'ratio') return [];
  return [{ after_ms, share: value, low, high, theory: theory ?? null }];
}

const isCost = (row: Row, quantile: number): boolean =>
  row.metric === 'latency' && row.quantile === quantile && row.operation !== 'all' && isReported(row);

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
