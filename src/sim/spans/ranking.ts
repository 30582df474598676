/**
 * A histogram of operations by duration, with buckets that are at most 0.8 % wide.
 *
 * The slowest 1 % of operations are known only at the end of a run. Each bucket therefore keeps the sum of its
 * operations' critical paths and one example. Memory use does not grow with the number of operations.
 */

import type { CriticalPath } from '../../analysis/results/system.js';
import { put, sumOf } from '../../kernel/collect.js';
import { MILLISECOND } from '../../kernel/time.js';
import { addTo } from './series.js';
import type { Hop, Span } from './span.js';

export interface Bucket {
  /** The lower bound of the durations in this bucket, in ns. */
  readonly low: number;
  example: Span;
  readonly hops: Map<Hop, number>;
  count: number;
}

/** Buckets by their lower ends. */
export type Ranking = Map<number, Bucket>;

/**
 * Counts an operation. The 1st, 2nd, 4th, … operation in a bucket replaces the bucket's example, because the first
 * operation is rarely typical.
 */
export function enter(ranking: Ranking, example: Span): Bucket {
  const duration = example.to - example.from;
  let width = 1;
  while (duration >= 256 * width) width *= 2;
  const low = Math.floor(duration / width) * width;
  const bucket = ranking.get(low) ?? put(ranking, low, { low, example, hops: new Map(), count: 0 });
  bucket.count++;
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
  for (const { count, hops } of buckets.toReversed()) {
    if (left <= 0) break;
    for (const [hop, time] of hops) addTo(sums, hop, time * Math.min(1, left / count));
    left -= count;
  }
  const hops = [...sums].map(([hop, time]) => ({ ...hop, mean_ms: time / operations / MILLISECOND }));
  hops.sort((a, b) => b.mean_ms - a.mean_ms);
  return { operations, mean_ms: sumOf(hops, ({ mean_ms }) => mean_ms), hops };
}
