/**
 * Histograms with a relative error below 0.4 % and little memory.
 *
 * The buckets are log-linear, as in HdrHistogram (G. Tene). Each octave [2^k, 2^(k+1)) has 128 equal buckets, so the
 * middle of a bucket is within 1/256 (0.39 %) of any value in it. Values below 256 are exact.
 *
 * Only the octaves from the smallest positive value to the largest one have counters, which take 0.5 KiB each. Latencies
 * from 1 ms to 1 s take 5.5 KiB, and no histogram more than 47 KiB. The first 64 values are kept in a list instead, because
 * short runs have many nearly empty histograms.
 *
 * A value may be infinite, such as the latency of a request without a response. Infinite values count in quantiles, but
 * not in the mean and the maximum.
 *
 * Count, minimum, maximum and sum are exact, so the order of merges never changes the result. A histogram is plain data
 * that can be sent between threads.
 */
import { objectList } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { highWord, powerOfTwo } from '../../kernel/math/bits.js';

/** A histogram with {@link NARROW_MAX} values or more has doubles. */
type Counters = Int32Array | Float64Array;

/** A histogram's data, which should be accessed only through the functions of this file. */
export interface Histogram {
  /**
   * Count, minimum, maximum and sum (`high * 2^52 + low`) of the finite values, then the number of infinite values, the
   * number of zeros outside `few`, and the bucket of the first counter.
   */
  readonly totals: Float64Array;
  /** The counters of the positive values. The buckets up to 127 are the values themselves, and then each octave has 128. */
  counters: Counters | undefined;
  /** The recorded finite values, in ascending order. Used only while there are no `counters`. */
  readonly few: number[];
}

/** The range of values in one bucket, inclusive, narrowed to the minimum and maximum recorded. */
export interface Bucket {
  readonly low: number;
  readonly high: number;
}

const FEW_MAX = 64;
const SUB_BUCKETS = 128;
const NARROW_MAX = 2 ** 30;
/** The low part of the sum stays below this value, 2^52, so that adding two low parts is exact. */
const CARRY = 4_503_599_627_370_496;
/** The sum of 1,024 values below this one is exact. */
const SUMMED_MAX = CARRY / 1024;
/** Minimum expected number of observations beyond a quantile. */
export const BEYOND_MIN = 5;

const COUNT = 0;
const MIN = 1;
const MAX = 2;
const SUM_LOW = 3;
const SUM_HIGH = 4;
const BEYOND = 5;
const ZEROS = 6;
const FIRST = 7;

export function createHistogram(): Histogram {
  const totals = new Float64Array(8);
  totals[MIN] = Infinity;
  totals[MAX] = -Infinity;
  return { totals, counters: undefined, few: objectList() };
}

/** From 128 on, the exponent of a double and the first 7 bits of its fraction are the number of the bucket. */
const bucketOf = (value: number): number =>
  value < SUB_BUCKETS ? value | 0 : (highWord(value) >> 13) - (1023 + 6) * SUB_BUCKETS;

/** Records a value: an integer in 0..2^53 - 1. */
export function recordValue(histogram: Histogram, value: number): void {
  const small = (value | 0) === value && value >= 0;
  if (!small) invariant(Number.isSafeInteger(value) && value >= 0, 'a histogram counts safe integers from 0');
  add(histogram, value);
  const totals = histogram.totals;
  totals[COUNT]! += 1;
  if (value < totals[MIN]!) totals[MIN] = value;
  if (value > totals[MAX]!) totals[MAX] = value;
  const sum = totals[SUM_LOW]! + value;
  if (sum < CARRY) totals[SUM_LOW] = sum;
  else addToSum(totals, value, 0);
}

/** Adds a value to the list or to its bucket, but not to the totals. */
function add(histogram: Histogram, value: number): void {
  const { few } = histogram;
  if (few.length === FEW_MAX) useCounters(histogram);
  if (histogram.counters !== undefined) countIn(histogram, value, 1);
  else {
    let at = few.push(value) - 1;
    for (; at > 0 && few[at - 1]! > value; at--) few[at] = few[at - 1]!;
    few[at] = value;
  }
}

const NO_COUNTERS = new Int32Array(0);

/** Moves the values of the list to their buckets. */
function useCounters(histogram: Histogram): void {
  const { few } = histogram;
  if (histogram.counters !== undefined) return;
  histogram.counters = NO_COUNTERS;
  const least = few.find((value) => value > 0);
  if (least !== undefined) cover(histogram, bucketOf(least), bucketOf(few.at(-1)!), 0);
  while (few.length > 0) countIn(histogram, few.pop()!, 1);
}

function countIn(histogram: Histogram, value: number, count: number): void {
  const { totals } = histogram;
  if (value === 0) totals[ZEROS]! += count;
  else {
    const bucket = bucketOf(value);
    cover(histogram, bucket, bucket, count)[bucket - totals[FIRST]!]! += count;
  }
}

/** Returns the counters, which then include the octaves of both buckets, and can take `count` more values. */
function cover(histogram: Histogram, low: number, high: number, count: number): Counters {
  const { totals } = histogram;
  const old = histogram.counters!;
  const first = old.length === 0 ? low : totals[FIRST]!;
  const isNarrow = totals[COUNT]! + count < NARROW_MAX;
  if (low >= first && high < first + old.length && (isNarrow || old instanceof Float64Array)) return old;
  const start = Math.min(low, first) & -SUB_BUCKETS;
  const length = (Math.max(high, first + old.length - 1) | (SUB_BUCKETS - 1)) + 1 - start;
  const counters = isNarrow ? new Int32Array(length) : new Float64Array(length);
  counters.set(old, first - start);
  totals[FIRST] = start;
  histogram.counters = counters;
  return counters;
}

/** Records the first `count` values, at most 1,024, like {@link recordValue}, but updates the totals only once. */
export function recordValues(histogram: Histogram, values: readonly number[], count: number): void {
  let least = Infinity;
  let most = 0;
  let sum = 0;
  for (let i = 0; i < count; i++) {
    const value = values[i]!;
    if (value < least) least = value;
    if (value > most) most = value;
    sum += value;
  }
  if (count > FEW_MAX) useCounters(histogram);
  // Zeros among other values, huge values and invalid ones are recorded one by one.
  const isUsual = least >= 0 && (least > 0 || most === 0) && most < SUMMED_MAX && Number.isInteger(sum);
  if (!isUsual || count === 0 || histogram.counters === undefined) {
    for (let i = 0; i < count; i++) recordValue(histogram, values[i]!);
    return;
  }
  const { totals } = histogram;
  if (least === most) countIn(histogram, least, count);
  else {
    const counters = cover(histogram, bucketOf(least), bucketOf(most), count);
    const first = totals[FIRST]! | 0;
    for (let i = 0; i < count; i++) counters[bucketOf(values[i]!) - first]! += 1;
  }
  totals[COUNT]! += count;
  if (least < totals[MIN]!) totals[MIN] = least;
  if (most > totals[MAX]!) totals[MAX] = most;
  addToSum(totals, sum, 0);
}

/** Records a value `count` times. The sum is exact while their product is a safe integer. */
export function recordEqualValues(histogram: Histogram, value: number, count: number): void {
  if (count === 0) return;
  useCounters(histogram);
  recordValue(histogram, value);
  countIn(histogram, value, count - 1);
  histogram.totals[COUNT]! += count - 1;
  const sum = value * (count - 1);
  addToSum(histogram.totals, sum % CARRY, Math.floor(sum / CARRY));
}

/** Records infinite values. */
export function recordBeyond(histogram: Histogram, count = 1): void {
  histogram.totals[BEYOND]! += count;
}

/** Adds all values of `source` to `target`. The order of merges does not matter. */
export function mergeHistogram(target: Histogram, source: Histogram): void {
  const into = target.totals;
  const { counters, totals: from } = source;
  if (counters !== undefined) useCounters(target);
  if (counters !== undefined && counters.length > 0) {
    const sums = cover(target, from[FIRST]!, from[FIRST]! + counters.length - 1, from[COUNT]!);
    const shift = (from[FIRST]! - into[FIRST]!) | 0;
    for (let i = 0; i < counters.length; i++) sums[shift + i]! += counters[i]!;
  }
  into[ZEROS]! += from[ZEROS]!;
  if (source.few.length > 0) for (const value of source.few.slice()) add(target, value);
  into[COUNT]! += from[COUNT]!;
  into[BEYOND]! += from[BEYOND]!;
  into[MIN] = Math.min(into[MIN]!, from[MIN]!);
  into[MAX] = Math.max(into[MAX]!, from[MAX]!);
  addToSum(into, from[SUM_LOW]!, from[SUM_HIGH]!);
}

/** Number of all values, including infinite ones. */
export function countOf({ totals }: Histogram): number {
  return totals[COUNT]! + totals[BEYOND]!;
}

/** Number of finite values. */
export function finiteCountOf(histogram: Histogram): number {
  return histogram.totals[COUNT]!;
}

/** The exact minimum of the finite values; `undefined` if there are none. */
export function minOf(histogram: Histogram): number | undefined {
  return finiteCountOf(histogram) === 0 ? undefined : histogram.totals[MIN]!;
}

/** The exact maximum of the finite values; `undefined` if there are none. */
export function maxOf(histogram: Histogram): number | undefined {
  return finiteCountOf(histogram) === 0 ? undefined : histogram.totals[MAX]!;
}

/** The sum of the finite values. */
export const sumOfValues = ({ totals }: Histogram): number => totals[SUM_HIGH]! * CARRY + totals[SUM_LOW]!;

/** The sum of the finite values modulo 2^32, which is never rounded. */
export const wrappedSumOf = ({ totals }: Histogram): number => totals[SUM_LOW]! | 0;

/** The exact mean of the finite values; `undefined` if there are none. */
export function meanOf(histogram: Histogram): number | undefined {
  const count = finiteCountOf(histogram);
  return count === 0 ? undefined : sumOfValues(histogram) / count;
}

/**
 * Whether there are too few values to estimate the quantile `q`. At least 5 values must be expected beyond it, so p99
 * needs 500 values and p99.9 needs 5,000. With 5 expected, the probability of seeing none is below e^-5 = 0.7 %, and
 * the normal approximation of the binomial count becomes usable.
 */
export function tooFew(histogram: Histogram, q: number): boolean {
  invariant(q > 0 && q < 1, 'a quantile lies between 0 and 1');
  return countOf(histogram) < valuesNeeded(q);
}

/** The minimum number of values for the quantile `q`. Allows for rounding: 1 - 0.9 is slightly below 0.1. */
export const valuesNeeded = (q: number): number =>
  Math.ceil((BEYOND_MIN * (1 - 8 * Number.EPSILON)) / Math.min(q, 1 - q));

/**
 * Returns the quantile `q` to within 0.4 %. Returns `Infinity` if it falls on an infinite value, and `undefined` if
 * there are {@link tooFew} values.
 */
export function quantileOf(histogram: Histogram, q: number): number | undefined {
  const bucket = quantileBucket(histogram, q);
  return bucket && (bucket.low + bucket.high) / 2;
}

/** The bucket that contains the quantile `q`, which shows the precision of the value. */
export function quantileBucket(histogram: Histogram, q: number): Bucket | undefined {
  if (tooFew(histogram, q)) return undefined;
  // Shrink the product slightly before rounding up. In floating point, 0.07 * 100 is just above 7, but the rank must be 7.
  const rank = Math.ceil(q * countOf(histogram) * (1 - 2 * Number.EPSILON));
  return bucketAtRank(histogram, Math.max(1, rank));
}

/** Like {@link quantileOf}, among the finite values only. */
export function finiteQuantileOf(histogram: Histogram, q: number): number | undefined {
  const count = finiteCountOf(histogram);
  if (count * Math.min(q, 1 - q) < BEYOND_MIN * (1 - 8 * Number.EPSILON)) return undefined;
  const { low, high } = bucketAtRank(histogram, Math.ceil(q * count * (1 - 2 * Number.EPSILON)));
  return (low + high) / 2;
}

/** The bucket of infinite values. */
const ENDLESS: Bucket = { low: Infinity, high: Infinity };

/** The bucket that contains the value with this rank, from 1 for the smallest. */
export function bucketAtRank(histogram: Histogram, rank: number): Bucket {
  invariant(rank >= 1 && rank <= countOf(histogram), 'a rank lies between 1 and the count');
  if (rank > finiteCountOf(histogram)) return ENDLESS;
  const { counters, few, totals } = histogram;
  if (counters === undefined) return narrow(histogram, bucketOf(few[rank - 1]!));
  let seen = totals[ZEROS]!;
  let next = 0;
  while (seen < rank) seen += counters[next++]!;
  invariant(seen >= rank, 'the counters of a histogram add up to its count');
  return narrow(histogram, next === 0 ? 0 : totals[FIRST]! + next - 1);
}

/** Counts the values in all buckets that lie entirely above `value`. */
export function countAbove(histogram: Histogram, value: number): number {
  return bucketsOf(histogram).reduce((sum, { low, count }) => sum + (low > value ? count : 0), 0);
}

/** All non-empty buckets in ascending order, with their counts. */
export function bucketsOf(histogram: Histogram): readonly (Bucket & { readonly count: number })[] {
  const { counters = NO_COUNTERS, few, totals } = histogram;
  const buckets: (Bucket & { count: number })[] = [];
  const append = (bucket: number, count: number) => {
    const { low, high } = narrow(histogram, bucket);
    if (buckets.at(-1)?.low === low) buckets.at(-1)!.count += count;
    else buckets.push({ low, high, count });
  };
  for (const value of few) append(bucketOf(value), 1);
  if (totals[ZEROS]! > 0) append(0, totals[ZEROS]!);
  for (let i = 0; i < counters.length; i++) if (counters[i]! > 0) append(totals[FIRST]! + i, counters[i]!);
  if (totals[BEYOND]! > 0) buckets.push({ ...ENDLESS, count: totals[BEYOND]! });
  return buckets;
}

function narrow({ totals }: Histogram, bucket: number): Bucket {
  const width = powerOfTwo(Math.max(0, Math.floor(bucket / SUB_BUCKETS) - 1));
  const low = bucket < SUB_BUCKETS ? bucket : (SUB_BUCKETS + (bucket % SUB_BUCKETS)) * width;
  return { low: Math.max(low, totals[MIN]!), high: Math.min(low + width - 1, totals[MAX]!) };
}

/** Adds `high * 2^52 + low` to the sum without rounding. `low` may be up to 2^53 - 1. */
function addToSum(totals: Float64Array, low: number, high: number): void {
  if (low >= CARRY) {
    low -= CARRY;
    high += 1;
  }
  let sum = totals[SUM_LOW]! + low;
  if (sum >= CARRY) {
    sum -= CARRY;
    high += 1;
  }
  totals[SUM_LOW] = sum;
  if (high !== 0) totals[SUM_HIGH]! += high;
}
