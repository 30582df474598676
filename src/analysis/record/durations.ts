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
  sumOfValues,
} from '../metrics/histogram.js';
import type { Durations } from './time-series.js';

/** Up to this many durations are kept in a list, which is smaller than a histogram. */
const BATCH_MAX = 256;

export const DURATIONS = {
  create: (): Durations => ({ histogram: undefined, batch: [], unfinished: 0 }),
  merge(into: Durations, from: Durations): void {
    if (from.histogram) mergeHistogram(ownHistogram(into), from.histogram);
    into.batch = into.batch.concat(from.batch);
    into.unfinished += from.unfinished;
    if (into.batch.length >= BATCH_MAX) fold(into);
  },
};

/** Adds a duration, which is a whole number of nanoseconds. */
export function addDuration(cell: Durations, duration: Duration): void {
  if (cell.histogram !== undefined) recordValue(cell.histogram, duration);
  else if (cell.batch.push(duration) >= BATCH_MAX) fold(cell);
}

/** Adds `count` equal durations. */
export function addDurations(cell: Durations, duration: Duration, count: number): void {
  if (count === 1) addDuration(cell, duration);
  else if (count > 1) recordEqualValues(ownHistogram(cell), duration, count);
}

const ownHistogram = (cell: Durations): Histogram => (cell.histogram ??= createHistogram());

function fold(cell: Durations): void {
  recordValues(ownHistogram(cell), cell.batch, cell.batch.length);
  cell.batch = [];
}

/** Adds the durations of some cells to a histogram, and returns it. */
export function histogramOf(cells: readonly Durations[], all = createHistogram()): Histogram {
  for (const { histogram, batch } of cells) {
    if (histogram !== undefined) mergeHistogram(all, histogram);
    recordValues(all, batch, batch.length);
  }
  return all;
}

export function durationSum({ histogram, batch }: Durations): Duration {
  let sum = histogram === undefined ? 0 : sumOfValues(histogram);
  for (let i = 0; i < batch.length; i++) sum += batch[i]!;
  return sum;
}

export const durationCount = ({ histogram, batch }: Durations): number =>
  batch.length + (histogram === undefined ? 0 : finiteCountOf(histogram));

/**
 * Returns a quantile (by nearest rank, to within 0.4 %), the mean or the maximum, or `undefined` if there is no value.
 *
 * @param failed the number of items that never succeeded. They are infinitely slow, but the mean omits them.
 */
export function statisticOf(cells: readonly Durations[], failed: number, statistic: number | 'mean' | 'max') {
  const all = histogramOf(cells);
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
