/**
 * The values of a measure, in bounded memory: the first ones exactly, later ones in bins.
 *
 * Count, mean and maximum stay exact; a quantile is at most 0.8 % too high. Unlike in the histograms of latencies, values may
 * be negative or fractions.
 */
import { highWord } from '../../kernel/math/bits.js';

export const EXACT_MAX = 100_000;

/** Values with the same sign, exponent and first seven bits of the fraction. */
export interface Bin {
  count: number;
  sum: number;
  max: number;
}

export interface Sample {
  readonly values: readonly number[];
  /** The values after the first {@link EXACT_MAX} of a run. */
  readonly bins?: readonly Bin[];
}

export function addToBins(bins: Map<number, Bin>, value: number): void {
  const key = highWord(value) >> 13;
  const bin = bins.get(key);
  if (bin === undefined) bins.set(key, { count: 1, sum: value, max: value });
  else {
    bin.count++;
    bin.sum += value;
    if (value > bin.max) bin.max = value;
  }
}

export const pooled = (samples: readonly Sample[]): Sample => ({
  values: samples.flatMap(({ values }) => values),
  bins: samples.flatMap(({ bins = [] }) => bins),
});

export const sorted = ({ values, bins = [] }: Sample): Sample => ({
  values: values.toSorted((a, b) => a - b),
  bins: bins.toSorted((a, b) => a.max - b.max),
});

export const divided = ({ values, bins = [] }: Sample, by: number): Sample => ({
  values: values.map((value) => value / by),
  bins: bins.map(({ count, sum, max }) => ({ count, sum: sum / by, max: max / by })),
});

export const sizeOf = ({ values, bins = [] }: Sample): number =>
  bins.reduce((size, { count }) => size + count, values.length);

export function sampleMean(sample: Sample): number {
  const exact = sample.values.reduce((total, value) => total + value, 0);
  return (sample.bins ?? []).reduce((total, { sum }) => total + sum, exact) / sizeOf(sample);
}

/** The smallest value that is at least as large as a share `q` of a {@link sorted} sample. */
export function orderStatistic(ascending: Sample, q: number): number {
  const { values, bins = [] } = ascending;
  // The rank among the exact values and the bins that have not been passed.
  let rank = Math.max(1, Math.ceil(q * sizeOf(ascending)));
  const isAmongExact = (limit: number) => rank <= 0 || (rank <= values.length && values[rank - 1]! <= limit);
  for (const { count, max } of bins) {
    if (isAmongExact(max)) break;
    rank -= count;
    if (isAmongExact(max)) return max;
  }
  return values[rank - 1]!;
}
