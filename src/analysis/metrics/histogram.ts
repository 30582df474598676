/**
 * Histograms with a relative error below 0.4 % and little memory.
 *
 * The buckets are log-linear, as in HdrHistogram (G. Tene). Each octave [2^k, 2^(k+1)) has 128 equal buckets, so the
 * middle of a bucket is within 1/256 (0.39 %) of any value in it. Values below 256 are exact.
 *
 * The 128 counters of an octave (1 KiB) are allocated on first use. Most latency histograms take 3 or 4 KiB, and none
 * more than 47 KiB. The first 64 values are kept in a list instead, because short runs have many nearly empty histograms.
 *
 * A value may be infinite, such as the latency of a request without a response. Infinite values count in quantiles, but
 * not in the mean and the maximum.
 *
 * Count, minimum, maximum and sum are exact, so the order of merges never changes the result. A histogram is plain data
 * that can be sent between threads.
 */
import { objectList } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';

/** A histogram's data, which should be accessed only through the functions of this file. */
export interface Histogram {
  /**
   * Count, minimum, maximum and sum (`high * 2^52 + low`) of the finite values, then the number of infinite values.
   */
  readonly totals: Float64Array;
  /** The bucket counters. Block 0 covers 0..127, and each block b > 0 covers the octave that starts at 2^(b + 6). */
  readonly blocks: Blocks;
  /** The recorded finite values, in ascending order. Used only while `blocks` is empty. */
  readonly few: number[];
}

/** A typed array takes much longer to create than a list, and a run needs thousands of blocks. */
type Blocks = (number[] | undefined)[];

/** The range of values in one bucket, inclusive, narrowed to the minimum and maximum recorded. */
export interface Bucket {
  readonly low: number;
  readonly high: number;
}

const FEW_MAX = 64;
const SUB_BITS = 7;
const SUB_BUCKETS = 128;
/** One block for 0..127 and one for each octave from 2^7 to 2^52. */
const BLOCKS = 47;
/** Values of 2^31 and above are shifted right by 24 bits to fit 32-bit operations. At least 8 significant bits remain. */
const LIFT_FROM = 2_147_483_648;
const LIFT_BITS = 24;
const LIFT = 16_777_216;
/** The low part of the sum stays below this value, 2^52, so that adding two low parts is exact. */
const CARRY = 4_503_599_627_370_496;
/** The sum of 1,024 values below this one is exact. */
const SUMMED_MAX = CARRY / 1024;
/** Minimum expected number of observations beyond a quantile. */
export const BEYOND_MIN = 5;

/** V8 stores it as a list of doubles, which the garbage collector need not read. */
const EMPTY_BLOCK = [0.5];
for (let slot = 0; slot < SUB_BUCKETS; slot++) EMPTY_BLOCK[slot] = 0;

const NO_BLOCKS = Array.from({ length: BLOCKS }, () => undefined);

const COUNT = 0;
const MIN = 1;
const MAX = 2;
const SUM_LOW = 3;
const SUM_HIGH = 4;
const BEYOND = 5;

export function createHistogram(): Histogram {
  const totals = new Float64Array(6);
  totals[MIN] = Infinity;
  totals[MAX] = -Infinity;
  return { totals, blocks: objectList(), few: objectList() };
}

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
  const { blocks, few } = histogram;
  if (few.length === FEW_MAX) useBlocks(histogram);
  if (blocks.length > 0) countIn(blocks, value);
  else {
    let at = few.push(value) - 1;
    for (; at > 0 && few[at - 1]! > value; at--) few[at] = few[at - 1]!;
    few[at] = value;
  }
}

/** Moves the values of the list to their buckets. */
function useBlocks({ blocks, few }: Pick<Histogram, 'blocks' | 'few'>): Blocks {
  if (blocks.length === 0) blocks.push(...NO_BLOCKS);
  while (few.length > 0) countIn(blocks, few.pop()!);
  return blocks;
}

/** Returns the bucket counters without modifying the histogram. */
const blocksOf = ({ blocks, few }: Histogram): Blocks =>
  blocks.length > 0 ? blocks : useBlocks({ blocks: objectList(), few: few.slice() });

function countIn(blocks: Blocks, value: number): void {
  const block = blockOf(value);
  blocks[block] ??= EMPTY_BLOCK.slice();
  blocks[block][slotOf(value)]! += 1;
}

const blockOf = (value: number): number =>
  value < LIFT_FROM
    ? 32 - Math.clz32(value >>> SUB_BITS)
    : 32 + LIFT_BITS - SUB_BITS - Math.clz32(value / LIFT);

/** The slot of a value within its block. Blocks 0 and 1 both have buckets of width 1. */
function slotOf(value: number): number {
  const scaled = value < LIFT_FROM ? value : value / LIFT;
  return (scaled >>> (32 - Math.clz32(scaled >>> (SUB_BITS + 1)))) & (SUB_BUCKETS - 1);
}

/** Records the first `count` values, at most 1,024, like {@link recordValue}, but updates the totals only once. */
export function recordValues(histogram: Histogram, values: readonly number[], count: number): void {
  const { blocks, totals } = histogram;
  if (count > FEW_MAX && blocks.length === 0) useBlocks(histogram);
  if (blocks.length === 0) {
    for (let i = 0; i < count; i++) recordValue(histogram, values[i]!);
    return;
  }
  let least = totals[MIN]!;
  let most = totals[MAX]!;
  let sum = 0;
  for (let i = 0; i < count; ) {
    const value = values[i]!;
    const first = i++;
    // With constant times, most values equal their predecessor.
    while (i < count && values[i] === value) i++;
    let scaled = value & 0x7fffffff;
    let lift = 0;
    if (scaled === value) sum += value * (i - first);
    else {
      invariant(Number.isSafeInteger(value) && value >= 0, 'a histogram counts safe integers from 0');
      if (value < SUMMED_MAX) sum += value * (i - first);
      else for (let k = first; k < i; k++) addToSum(totals, value, 0);
      scaled = (value / LIFT) | 0;
      lift = LIFT_BITS;
    }
    const octaves = 32 - Math.clz32(scaled >> SUB_BITS);
    let counters = blocks[octaves + lift];
    if (counters === undefined) counters = blocks[octaves + lift] = EMPTY_BLOCK.slice();
    counters[(scaled >> (octaves === 0 ? 0 : octaves - 1)) & (SUB_BUCKETS - 1)]! += i - first;
    if (value < least) least = value;
    if (value > most) most = value;
  }
  totals[COUNT]! += count;
  totals[MIN] = least;
  totals[MAX] = most;
  addToSum(totals, sum, 0);
}

/** Records a value `count` times. The sum is exact while their product is a safe integer. */
export function recordEqualValues(histogram: Histogram, value: number, count: number): void {
  if (count === 0) return;
  const blocks = useBlocks(histogram);
  recordValue(histogram, value);
  blocks[blockOf(value)]![slotOf(value)]! += count - 1;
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
  if (source.blocks.length > 0) useBlocks(target);
  for (let block = 0; block < source.blocks.length; block++) {
    const counters = source.blocks[block];
    if (counters !== undefined) addBlock(target.blocks, block, counters);
  }
  if (source.few.length > 0) for (const value of source.few.slice()) add(target, value);
  const into = target.totals;
  const from = source.totals;
  into[COUNT]! += from[COUNT]!;
  into[BEYOND]! += from[BEYOND]!;
  into[MIN] = Math.min(into[MIN]!, from[MIN]!);
  into[MAX] = Math.max(into[MAX]!, from[MAX]!);
  addToSum(into, from[SUM_LOW]!, from[SUM_HIGH]!);
}

function addBlock(blocks: Blocks, block: number, from: readonly number[]): void {
  const to = blocks[block];
  if (to === undefined) blocks[block] = from.slice();
  else for (let slot = 0; slot < SUB_BUCKETS; slot++) to[slot]! += from[slot]!;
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
  const { blocks, few } = histogram;
  if (few.length > 0) return narrow(histogram, blockOf(few[rank - 1]!), slotOf(few[rank - 1]!));
  let seen = 0;
  let found: Bucket | undefined;
  for (let block = 0; block < BLOCKS && found === undefined; block++) {
    const counters = blocks[block];
    if (counters === undefined) continue;
    for (let slot = 0; slot < SUB_BUCKETS && found === undefined; slot++) {
      seen += counters[slot]!;
      if (seen >= rank) found = narrow(histogram, block, slot);
    }
  }
  invariant(found !== undefined, 'the counters of a histogram add up to its count');
  return found;
}

/** Counts the values in all buckets that lie entirely above `value`. */
export function countAbove(histogram: Histogram, value: number): number {
  return bucketsOf(histogram).reduce((sum, { low, count }) => sum + (low > value ? count : 0), 0);
}

/** All non-empty buckets in ascending order, with their counts. */
export function bucketsOf(histogram: Histogram): readonly (Bucket & { readonly count: number })[] {
  const buckets: (Bucket & { readonly count: number })[] = [];
  const blocks = blocksOf(histogram);
  for (let block = 0; block < BLOCKS; block++) {
    const counters = blocks[block];
    if (counters === undefined) continue;
    for (let slot = 0; slot < SUB_BUCKETS; slot++) {
      const count = counters[slot]!;
      if (count === 0) continue;
      const { low, high } = narrow(histogram, block, slot);
      buckets.push({ low, high, count });
    }
  }
  const beyond = histogram.totals[BEYOND]!;
  if (beyond > 0) buckets.push({ ...ENDLESS, count: beyond });
  return buckets;
}

function narrow(histogram: Histogram, block: number, slot: number): Bucket {
  let width = 1;
  for (let octave = 1; octave < block; octave++) width *= 2;
  const low = block === 0 ? slot : (SUB_BUCKETS + slot) * width;
  return {
    low: Math.max(low, histogram.totals[MIN]!),
    high: Math.min(low + width - 1, histogram.totals[MAX]!),
  };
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
