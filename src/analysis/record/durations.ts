/** Writes and reads the durations in the cells of a record. */

import { sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import {
  bucketAtRank,
  createHistogram,
  finiteCountOf,
  type Histogram,
  maxOf,
  meanOf,
  mergeHistogram,
  recordEqualValues,
  recordValue,
  recordValues,
} from '../metrics/histogram.js';
import type { Durations } from './time-series.js';

/** A list of this many durations takes about as much memory as a histogram, and is cheaper to fill. */
export const BATCH_MAX = 1024;

/** Adds `count` equal durations, each a whole number of nanoseconds. */
export function addDurations(cell: Durations, duration: Duration, count: number): void {
  if (count === 1 && cell.batch.length < BATCH_MAX) cell.batch.push(duration);
  else if (count === 1) recordValue(histogramOf(cell), duration);
  else if (count > 1) recordEqualValues(histogramOf(cell), duration, count);
}

/** Adds the first `count` durations of a list. */
export function addBatch(cell: Durations, durations: readonly number[], count: number): void {
  if (cell.batch.length + count < BATCH_MAX && cell.histogram === undefined)
    cell.batch = durations.slice(0, count).concat(cell.batch);
  else recordValues(histogramOf(cell), durations, count);
}

function histogramOf(cell: Durations): Histogram {
  cell.histogram ??= createHistogram();
  return cell.histogram;
}

export const durationCount = ({ histogram, batch }: Durations): number =>
  batch.length + (histogram === undefined ? 0 : finiteCountOf(histogram));

/**
 * Returns a quantile (by nearest rank, to within 0.4 %), the mean or the maximum, or `undefined` if there is no value.
 *
 * @param failed the number of items that never succeeded. They are infinitely slow, but the mean omits them.
 */
export function statisticOf(cells: readonly Durations[], failed: number, statistic: number | 'mean' | 'max') {
  const all = createHistogram();
  for (const { histogram, batch } of cells) {
    if (histogram !== undefined) mergeHistogram(all, histogram);
    recordValues(all, batch, batch.length);
  }
  const finite = finiteCountOf(all);
  const unfinished = sumOf(cells, (cell) => cell.unfinished);
  if (statistic === 'max' && failed > 0)
    return { value: Infinity, population: finite + failed, isLowerBound: false };
  if (typeof statistic === 'string') {
    const value = statistic === 'mean' ? meanOf(all) : maxOf(all);
    return value === undefined ? undefined : { value, population: finite, isLowerBound: unfinished > 0 };
  }
  const population = finite + failed;
  if (population === 0) return undefined;
  const rank = Math.max(1, Math.ceil(statistic * population * (1 - 2 * Number.EPSILON)));
  if (rank > finite) return { value: Infinity, population, isLowerBound: false };
  const { low, high } = bucketAtRank(all, rank);
  return { value: (low + high) / 2, population, isLowerBound: rank > finite - unfinished };
}
