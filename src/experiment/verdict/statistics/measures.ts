/**
 * Aggregates the measures that models record into means, quantiles and shares over all runs.
 *
 * Values of all runs are pooled before a quantile is taken; the interval comes from the differences between runs.
 */

import { trimZeros } from '../../../analysis/format.js';
import {
  divided,
  finishedOf,
  finishedQuantile,
  isUnfinished,
  orderStatistic,
  pooled,
  type Sample,
  sampleMean,
  sizeOf,
  sorted,
} from '../../../analysis/metrics/sample.js';
import type { MeasureRow, MetricResult, Row } from '../../../analysis/results/result.js';
import type { MeasureRecord } from '../../../analysis/run-record.js';
import { mean, sectionedInterval } from '../../../analysis/stats/interval.js';
import { shareInterval } from '../../../analysis/stats/share-interval.js';
import { formatDuration } from '../../../kernel/format.js';
import { TAIL } from '../constants.js';
import { sampleOfMeasure } from './shares.js';

/** Measures of one run. */
export type Measured = readonly MeasureRecord[];

/** The quantiles at which the curve of a distribution is plotted. */
const CURVE = Array.from({ length: 99 }, (_, i) => (i + 1) / 100).concat([0.995, 0.999]);
const TABLE: readonly number[] = [0.5, 0.9, 0.99];
const NS_PER_MS = 1e6;

/**
 * Builds the rows of each measure: one for the mean (with quantile `null`) and, unless the measure is a share, one per
 * quantile. `isSteady` is true if neither faults nor load changes make the time windows of a run differ.
 */
export function measureRows(runs: readonly Measured[], isSteady = true): readonly MeasureRow[] {
  return series(runs).flatMap(({ of, key, measure, unit, isShare, perRun, theory, after }) => {
    const all = isShare ? pooled(perRun) : sorted(pooled(perRun));
    const size = sizeOf(all);
    if (size === 0) return [];
    const some = perRun.filter((sample) => sizeOf(finishedOf(sample)) > 0);
    const share = isShare && (isSteady || runs.length > 1) && sampleOfMeasure(perRun, isSteady);
    const row = (quantile: number | null, take: (sample: Sample) => number, each = some): MeasureRow => {
      const value = take(all);
      const values = each.map(take);
      const isComplete = some.length === runs.length && [value, ...values].every(Number.isFinite);
      const between = isComplete ? sectionedInterval(value, values) : undefined;
      const interval = share ? shareInterval(share) : between;
      return {
        of,
        key,
        measure,
        unit,
        quantile,
        ...valueOrReason(all, quantile, value),
        ciLow: interval ? Math.max(0, interval.low) : null,
        ciHigh: interval ? Math.min(isShare ? 1 : Infinity, interval.high) : null,
        samples: size,
        ...after,
      };
    };
    const isShown = (q: number) =>
      isUnfinished(all, q) ? TABLE.includes(q) : size * Math.min(q, 1 - q) >= TAIL.beyondMin;
    const quantiles = unit === 'ratio' ? [] : CURVE.filter(isShown);
    const whole = { ...row(null, sampleMean), ...(theory === undefined ? {} : { theory }) };
    const ascending = quantiles.length === 0 ? [] : perRun.length === 1 ? [all] : some.map(sorted);
    return [whole, ...quantiles.map((q) => row(q, (values) => orderStatistic(values, q), ascending))];
  });
}

/** The value of a row, or the reason why it has none. */
function valueOrReason(ascending: Sample, quantile: number | null, value: number) {
  const { unfinished = 0 } = ascending;
  if (unfinished === 0) return { value };
  if (Number.isFinite(value)) return { value, unfinished };
  const successful = quantile === null ? undefined : finishedQuantile(ascending, quantile);
  return {
    value: null,
    missing: 'not finished' as const,
    at_least_ms: finishedQuantile(ascending, 1) ?? 0,
    ...(successful !== undefined && { successful_ms: successful }),
    unfinished,
  };
}

/** Selects the rows that the table of metrics shows. */
export function tableRows(measures: readonly MeasureRow[], runs: number): readonly Row[] {
  return measures
    .filter(({ quantile }) => quantile === null || TABLE.includes(quantile))
    .map(
      ({
        of,
        key,
        measure,
        unit,
        quantile,
        value,
        ciLow,
        ciHigh,
        theory,
        after_ms,
        samples: metrics,
        ...rest
      }) => ({
        metric: measure,
        of,
        operation: 'all',
        ...(quantile !== null && { quantile }),
        value,
        unit,
        ciLow,
        ciHigh,
        runs,
        ...(theory !== undefined && { theory }),
        measured: key,
        ...(after_ms !== undefined && { after_ms }),
        ...rest,
        ...(quantile === null &&
          rest.unfinished !== undefined && { succeeded: 1 - rest.unfinished / metrics }),
      }),
    );
}

/** For each measure whose maximum has a bound, builds a row with the value of that bound's metric, as quantile 1. */
export function maximumRows(means: readonly Row[], metrics: readonly MetricResult[]): readonly Row[] {
  return means.flatMap(({ metric, of, operation, unit, runs, measured, quantile, unfinished }): Row[] => {
    const bounded = metrics.find((each) => each.maximum && each.row.of === of && each.measured === measured);
    if (bounded === undefined || measured === undefined || quantile !== undefined) return [];
    const { value, ciLow, ciHigh } = bounded;
    const row = { metric, of, operation, quantile: 1, value, unit, ciLow, ciHigh, runs, measured };
    return [
      value === null && unfinished ? { ...row, missing: 'not finished', at_least_ms: 0, unfinished } : row,
    ];
  });
}

interface Series {
  readonly of: string;
  readonly key: string;
  readonly measure: string;
  readonly unit: MeasureRow['unit'];
  /** Whether the measure is a share that cannot exceed 100 %. */
  readonly isShare: boolean;
  /** The values of each run, in `unit`. The sample is empty for a run that did not record the measure. */
  readonly perRun: readonly Sample[];
  /** Mean of the runs' theoretical values, if every run has one. */
  readonly theory: number | undefined;
  readonly after: Pick<MeasureRow, 'after_ms'>;
}

/** Measures of all runs, in order of first appearance. */
function series(runs: readonly Measured[]): readonly Series[] {
  const all = new Map(runs.flat().map((each) => [idOf(each), each]));
  const known = runs.map((measured) => new Map(measured.map((each) => [idOf(each), each])));
  return [...all].map(([id, { group, key, name, unit, isAmount, after }]) => ({
    of: group,
    key,
    measure: after === undefined ? name : afterName(name, after),
    unit: unit === 'duration' ? 'ms' : unit === 'share' ? 'ratio' : 'count',
    isShare: unit === 'share' && !isAmount,
    perRun: known.map((measured) => {
      const sample = measured.get(id) ?? { values: [] };
      return unit === 'duration' ? divided(sample, NS_PER_MS) : sample;
    }),
    after: after === undefined ? {} : { after_ms: after / NS_PER_MS },
    theory: theoryOf(
      known.map((measured) => measured.get(id)?.theory),
      unit === 'duration' ? NS_PER_MS : 1,
    ),
  }));
}

const idOf = ({ group, key, after }: MeasureRecord): string => JSON.stringify([group, key, after ?? null]);

function theoryOf(perRun: readonly (number | undefined)[], scale: number): number | undefined {
  const known = perRun.filter((theory) => theory !== undefined);
  return known.length < perRun.length ? undefined : mean(known) / scale;
}

/** Name of a point on a curve over time: `reads that see a write after 5 ms`. */
export const afterName = (metric: string, after: number): string =>
  `${metric} after ${after === 0 ? '0 ms' : trimZeros(formatDuration(after))}`;
