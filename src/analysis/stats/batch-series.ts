/**
 * A series of observations, stored as the means of consecutive batches of equal size.
 *
 * Memory is bounded: when the series is full, neighbouring batches are merged in pairs, and later batches have twice
 * the size. So a long run has between `batchesMax / 2` and `batchesMax` batches, from which its warm-up (`warm-up.ts`)
 * and the confidence interval of its mean (`batches.ts`) are computed.
 *
 * Plain data that can be sent between threads.
 */
import { invariant } from '../../kernel/invariant.js';
import type { Instant } from '../../kernel/time.js';

/** The data of a series, which should be accessed only through the functions of this file. */
export interface BatchSeries {
  /** Holds the sum and count of the batch being filled, the batch size, and the number of completed batches. */
  readonly totals: Float64Array;
  /** The means of the completed batches. Later elements of the array are unused. */
  readonly means: Float64Array;
  /** Time of the first observation in each batch, including the open one, in ns. */
  readonly starts: Float64Array;
}

/** The initial batch size. Spratt recommends five, which smooths the data but still locates the warm-up precisely. */
const BATCH_SIZE_FIRST = 5;
/** This many batches take 64 KiB, and locate the end of the warm-up to within 1/2,048 of a long run. */
const BATCHES_MAX = 4096;

const SUM = 0;
const COUNT = 1;
const SIZE = 2;
const CLOSED = 3;

/** Creates an empty series. `batchesMax` is the maximum number of batches, and must be even and at least 32. */
export function createBatchSeries(batchesMax: number = BATCHES_MAX): BatchSeries {
  invariant(batchesMax >= 32 && batchesMax % 2 === 0, 'a batch series keeps an even number of batches');
  const totals = new Float64Array(4);
  totals[SIZE] = BATCH_SIZE_FIRST;
  return { totals, means: new Float64Array(batchesMax), starts: new Float64Array(batchesMax) };
}

/** Adds a finite observation at the instant `at`; observations must be in order of time. */
export function recordObservation(series: BatchSeries, value: number, at: Instant): void {
  const totals = series.totals;
  if (totals[COUNT] === 0) series.starts[totals[CLOSED]!] = at;
  totals[SUM]! += value;
  totals[COUNT]! += 1;
  if (totals[COUNT] === totals[SIZE]) closeBatch(series);
}

/** The completed batches of a series, in time order. `size` is the number of observations per batch. */
export interface Batches {
  readonly size: number;
  readonly means: Float64Array;
  /** Time of the first observation in each batch. */
  readonly starts: Float64Array;
}

/**
 * Returns the batches of a series, merged to `size` observations each. `size` must be the stored size times a power of 2.
 */
export function batchesOf(series: BatchSeries, size: number = series.totals[SIZE]!): Batches {
  const closed = series.totals[CLOSED]!;
  let batches: Omit<Batches, 'size'> = {
    means: series.means.slice(0, closed),
    starts: series.starts.slice(0, closed),
  };
  let kept = series.totals[SIZE]!;
  for (; kept < size; kept *= 2) batches = joinPairs(batches);
  invariant(kept === size, 'batches are joined in pairs');
  return { size, ...batches };
}

/** Number of observations, including those of the open batch. */
export function observationsOf(series: BatchSeries): number {
  const totals = series.totals;
  return totals[CLOSED]! * totals[SIZE]! + totals[COUNT]!;
}

function closeBatch({ totals, means, starts }: BatchSeries): void {
  const closed = totals[CLOSED]!;
  const mean = totals[SUM]! / totals[SIZE]!;
  invariant(Number.isFinite(mean), 'observations are finite');
  invariant(closed === 0 || starts[closed]! >= starts[closed - 1]!, 'observations come in the order of time');
  means[closed] = mean;
  totals[SUM] = 0;
  totals[COUNT] = 0;
  totals[CLOSED] = closed + 1;
  if (closed + 1 < means.length) return;
  const joined = joinPairs({ means, starts });
  means.set(joined.means);
  starts.set(joined.starts);
  totals[SIZE]! *= 2;
  totals[CLOSED] = joined.means.length;
}

/** Merges neighbours in pairs; drops an unpaired last batch. */
function joinPairs({ means, starts }: Omit<Batches, 'size'>): Omit<Batches, 'size'> {
  const pairs = Math.floor(means.length / 2);
  const joined = { means: new Float64Array(pairs), starts: new Float64Array(pairs) };
  for (let pair = 0; pair < pairs; pair++) {
    joined.means[pair] = (means[2 * pair]! + means[2 * pair + 1]!) / 2;
    joined.starts[pair] = starts[2 * pair]!;
  }
  return joined;
}
