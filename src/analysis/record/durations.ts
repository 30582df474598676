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
  recordValues,
  sumOfValues,
} from '../metrics/histogram.js';
import type { Durations } from './time-series.js';

/** A list of this many durations takes less memory than a histogram, and is cheaper to fill. */
const BATCH_MAX = 256;
/** A cell that has a histogram moves its durations there in batches of this size. */
const BATCH = 64;

/** V8 stores it as a list of doubles from the start. */
export const emptyBatch = (): number[] => [Number.NaN];

export const DURATIONS = {
  create: (): Durations => ({ histogram: undefined, batch: emptyBatch(), size: 0, unfinished: 0 }),
  merge(into: Durations, from: Durations): void {
    if (from.histogram) mergeHistogram(ownHistogram(into), from.histogram);
    for (let i = 0; i < from.size; i++) addDuration(into, from.batch[i]!);
    into.unfinished += from.unfinished;
  },
};

/** Adds a duration, which is a whole number of nanoseconds. */
export function addDuration(cell: Durations, duration: Duration): void {
  if (cell.size === cell.batch.length) makeRoom(cell);
  cell.batch[cell.size++] = duration;
}

/** Adds `count` equal durations. */
export function addDurations(cell: Durations, duration: Duration, count: number): void {
  if (count === 1) addDuration(cell, duration);
  else if (count > 1) recordEqualValues(ownHistogram(cell), duration, count);
}

const ownHistogram = (cell: Durations): Histogram => (cell.histogram ??= createHistogram());

const UNUSED = emptyBatch();
while (UNUSED.length < BATCH_MAX) UNUSED.push(Number.NaN);

/** Makes room in a batch that is full. */
export function makeRoom(cell: Durations): void {
  const { batch, size } = cell;
  if (size < (cell.histogram === undefined ? BATCH_MAX : BATCH)) {
    cell.batch = UNUSED.slice(0, 4 * size);
    for (let i = 0; i < size; i++) cell.batch[i] = batch[i]!;
    return;
  }
  recordValues(ownHistogram(cell), cell.batch, cell.size);
  if (cell.size > BATCH) cell.batch = cell.batch.slice(0, BATCH);
  cell.size = 0;
}

/** Adds the durations of some cells to a histogram, and returns it. */
export function histogramOf(cells: readonly Durations[], all = createHistogram()): Histogram {
  for (const { histogram, batch, size } of cells) {
    if (histogram !== undefined) mergeHistogram(all, histogram);
    recordValues(all, batch, size);
  }
  return all;
}

export function durationSum({ histogram, batch, size }: Durations): Duration {
  let sum = histogram === undefined ? 0 : sumOfValues(histogram);
  for (let i = 0; i < size; i++) sum += batch[i]!;
  return sum;
}

export const durationCount = ({ histogram, size }: Durations): number =>
  size + (histogram === undefined ? 0 : finiteCountOf(histogram));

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
