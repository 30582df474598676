/**
 * A histogram of operations by duration, with buckets that are at most 0.8 % wide.
 *
 * The slowest 1 % of operations are known only at the end of a run. Each bucket therefore keeps the sum of its
 * operations' critical paths and one example. Memory use does not grow with the number of operations.
 */

import type { CriticalPath } from '../../analysis/results/system.js';
import { put, sumOf } from '../../kernel/collect.js';
import { MILLISECOND } from '../../kernel/time.js';
import { addTo, ratio } from './series.js';
import type { Hop, Span } from './span.js';

export interface Bucket {
  /** The lower bound of the durations in this bucket, in ns. */
  readonly low: number;
  example: Span;
  /** The time on the critical paths. Long runs estimate it from a sample. */
  readonly hops: Map<Hop, number>;
  /** The exact number and total duration of the operations. */
  count: number;
  time: number;
}

/** Buckets by their numbers. */
export type Ranking = Map<number, Bucket>;

/** The width of the buckets in each octave. Durations below 256 ns form octave 0. */
const WIDTHS = Array.from({ length: 64 }, (_, octave) => Number(1n << BigInt(octave)));

/**
 * Counts an operation. The 1st, 2nd, 4th, … operation in a bucket replaces the bucket's example, because the first
 * operation is rarely typical.
 */
export function enter(ranking: Ranking, example: Span): Bucket {
  const duration = example.to - example.from;
  const octave = duration < 2 ** 39 ? 32 - Math.clz32(duration / 256) : 63 - Math.clz32(duration / 2 ** 39);
  const slot = Math.floor(duration / WIDTHS[octave]!);
  const number = (128 * octave + slot) | 0;
  const bucket =
    ranking.get(number) ??
    put(ranking, number, { low: slot * WIDTHS[octave]!, example, hops: new Map(), count: 0, time: 0 });
  bucket.count++;
  bucket.time += duration;
  if ((bucket.count & (bucket.count - 1)) === 0) bucket.example = example;
  return bucket;
}

export const fastestFirst = (rankings: readonly Ranking[]): readonly Bucket[] =>
  rankings.flatMap((ranking) => [...ranking.values()]).sort((a, b) => a.low - b.low || a.count - b.count);

export const countIn = (buckets: readonly Bucket[]): number => sumOf(buckets, ({ count }) => count);

/** Returns an example operation from the bucket that contains the given percentile. */
export function exampleAt(buckets: readonly Bucket[], percent: number): Span | undefined {
  let rank = Math.ceil((percent * countIn(buckets)) / 100);
  for (const { count, example } of buckets) {
    rank -= count;
    if (rank <= 0) return example;
  }
  return undefined;
}

/**
 * Returns the mean critical path of the last `operations` operations in the buckets. If the cut-off falls inside a
 * bucket, that bucket is weighted proportionally.
 */
export function meanPath(
  buckets: readonly Bucket[],
  operations = countIn(buckets),
): Pick<CriticalPath, 'operations' | 'mean_ms' | 'hops'> {
  const sums = new Map<Hop, number>();
  let left = operations;
  let total = 0;
  for (const { count, time: all, hops } of buckets.toReversed()) {
    if (left <= 0) break;
    const share = Math.min(1, left / count);
    for (const [hop, time] of hops) addTo(sums, hop, time * share);
    total += all * share;
    left -= count;
  }
  // Scale the sampled hops so that they add up to the exact total.
  const scale = ratio(
    total,
    sumOf([...sums.values()], (time) => time),
  );
  const hops = [...sums].map(([hop, time]) => ({
    ...hop,
    mean_ms: (time * scale) / operations / MILLISECOND,
  }));
  hops.sort((a, b) => b.mean_ms - a.mean_ms);
  return { operations, mean_ms: sumOf(hops, ({ mean_ms }) => mean_ms), hops };
}
