/**
 * Stores the values of a measure in bounded memory. The first values are kept exactly, and later values in bins.
 *
 * Count, mean and maximum stay exact, and a quantile is at most 0.8 % too high. Unlike a latency histogram, a sample can
 * hold negative and fractional values.
 */
import { put, sumOf } from '../../kernel/collect.js';
import { highWord } from '../../kernel/math/bits.js';
import { BEYOND_MIN } from './histogram.js';

export const EXACT_MAX = 100_000;

/** A summary of all values that share their sign, exponent and first seven mantissa bits. */
export interface Bin {
  count: number;
  sum: number;
  max: number;
}

export interface Sample {
  readonly values: readonly number[];
  /** The values after the first {@link EXACT_MAX} of a period. */
  readonly bins?: readonly Bin[];
  /** Set for a share that has counted some of its values in bins: the totals of consecutive periods. */
  readonly periods?: readonly Pick<Bin, 'count' | 'sum'>[];
  /** Number of values that were `Infinity`: work that never finished. They rank above all others. */
  readonly unfinished?: number;
  /**
   * The latest values of the cases that were still undecided at the end of a run. An undecided duration also counts as
   * `unfinished`. An undecided outcome is left out of its share.
   */
  readonly undecided?: readonly number[];
  /**
   * The work that seemed stalled when a run ended at the instant `at`; see `record/overdue.ts`. Its ages are also
   * among the values.
   */
  readonly overdue?: { readonly ages: readonly number[]; readonly at: number };
}

export function addToBins(bins: Map<number, Bin>, value: number, count = 1, sum = count * value): Bin {
  const key = highWord(value) >> 13;
  const bin = bins.get(key) ?? put(bins, key, { count: 0, sum: -0, max: value });
  bin.count += count;
  bin.sum += sum;
  if (value > bin.max) bin.max = value;
  return bin;
}

export const pooled = (samples: readonly Sample[]): Sample => ({
  values: joined(samples.map(({ values }) => values)),
  bins: samples.flatMap(({ bins = [] }) => bins),
  unfinished: samples.reduce((total, { unfinished = 0 }) => total + unfinished, 0),
  ...(samples.some(({ undecided }) => undecided) && {
    undecided: samples.flatMap(({ undecided = [] }) => undecided),
  }),
  ...(samples.some(({ overdue }) => overdue) && {
    overdue: {
      ages: samples.flatMap(({ overdue }) => overdue?.ages ?? []),
      at: Math.max(...samples.map(({ overdue }) => overdue?.at ?? 0)),
    },
  }),
});

export const sorted = ({ values, bins = [], unfinished = 0 }: Sample): Sample => ({
  values: ascendingOf(values),
  bins: bins.toSorted((a, b) => a.max - b.max),
  unfinished,
});

export const divided = ({ values, bins = [], unfinished = 0 }: Sample, by: number): Sample => ({
  values: values.map((value) => value / by),
  bins: bins.map(({ count, sum, max }) => ({ count, sum: sum / by, max: max / by })),
  unfinished,
});

/** The sample without the work that never finished. */
export const finishedOf = (sample: Sample): Sample => ({ ...sample, unfinished: 0 });

/** Number of values in the sample, including work that never finished. */
export const sizeOf = ({ values, bins = [], unfinished = 0 }: Sample): number =>
  bins.reduce((size, { count }) => size + count, values.length + unfinished);

/** The mean of the finished work; `NaN` if there is none. */
export function sampleMean(sample: Sample): number {
  const exact = sumOf(sample.values);
  return (sample.bins ?? []).reduce((total, { sum }) => total + sum, exact) / sizeOf(finishedOf(sample));
}

/**
 * Returns the quantile `q` of a {@link sorted} sample by the nearest-rank method. Returns `Infinity` if the rank falls
 * on work that never finished.
 */
export function orderStatistic(ascending: Sample, q: number): number {
  const { values, bins = [] } = ascending;
  // The remaining rank, which is reduced by the size of each bin that the loop below skips.
  let rank = Math.max(1, Math.ceil(q * sizeOf(ascending)));
  if (rank > sizeOf(finishedOf(ascending))) return Infinity;
  const isAmongExact = (limit: number) => rank <= 0 || (rank <= values.length && values[rank - 1]! <= limit);
  for (const { count, max } of bins) {
    if (isAmongExact(max)) break;
    rank -= count;
    if (isAmongExact(max)) return max;
  }
  return values[rank - 1]!;
}

/**
 * Whether the quantile `q` falls on work that never finished. With too few values for an estimate, that is certain only
 * if many values are unfinished.
 */
export function isUnfinished(sample: Sample, q: number): boolean {
  const size = sizeOf(sample);
  const { unfinished = 0 } = sample;
  const isCertain = q === 1 || unfinished >= BEYOND_MIN || size * Math.min(q, 1 - q) >= BEYOND_MIN;
  return unfinished > 0 && isCertain && Math.ceil(q * size) > size - unfinished;
}

/** The quantile `q` of the finished work in a {@link sorted} sample; `undefined` if there is too little of it. */
export function finishedQuantile(ascending: Sample, q: number): number | undefined {
  const finished = finishedOf(ascending);
  const size = sizeOf(finished);
  const isEnough = q === 1 ? size > 0 : size * Math.min(q, 1 - q) >= BEYOND_MIN;
  return isEnough ? orderStatistic(finished, q) : undefined;
}

/** Many times as fast as `flat` for long lists. */
function joined(lists: readonly (readonly number[])[]): readonly number[] {
  if (lists.length <= 1) return lists[0] ?? [];
  const half = lists.length >> 1;
  return joined(lists.slice(0, half)).concat(joined(lists.slice(half)));
}

/** Typed arrays sort without a callback. */
function ascendingOf(values: readonly number[]): readonly number[] {
  const typed = new Float64Array(values).sort();
  const ascending = values.slice();
  for (let i = 0; i < typed.length; i++) ascending[i] = typed[i]!;
  return ascending;
}
