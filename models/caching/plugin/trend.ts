/** Detects whether a hit ratio changes over time, by comparing the first and the last third of its time windows. */
import { sumOf } from '../../../src/plugin-private.js';

/** The number of reads in a time window, and the number of hits. */
export interface Window {
  readonly count: number;
  readonly sum: number;
}

export interface Trend {
  readonly first: number;
  readonly last: number;
  /** Whether the hit ratio also changes from the middle third to the last third. */
  readonly continues: boolean;
}

const WINDOWS_MIN = 9;
/** The minimum difference, in standard errors. The threshold is high, because every run of every cache is tested. */
const ERRORS_MIN = 5;
/**
 * Whether two hit ratios differ enough to report. The threshold is a tenth of the miss ratio, clamped to between 0.1
 * and 1 percentage points.
 */
const matters = (a: number, b: number): boolean =>
  Math.abs(a - b) >= Math.min(0.01, Math.max(0.001, (1 - Math.min(a, b)) / 10));

/**
 * Returns `undefined` if the hit ratio is steady, or if there are too few reads to tell. `earlier` holds the second half
 * of the warm-up. A trend that is already clear there needs less evidence afterwards.
 */
export function trendOf(all: readonly Window[], earlier: readonly Window[]): Trend | undefined {
  const windows = all.filter(({ count }) => count > 0);
  if (windows.length < WINDOWS_MIN) return undefined;
  const third = Math.floor(windows.length / 3);
  const first = partOf(windows.slice(0, third));
  const middle = partOf(windows.slice(third, -third));
  const last = partOf(windows.slice(-third));
  const variance = varianceOf(windows);
  const errors = (a: Part, b: Part) =>
    (b.ratio - a.ratio) / Math.sqrt(variance * (1 / a.reads + 1 / b.reads));
  const change = errors(first, last);
  const overall = Math.sign(change) * errors(partOf(earlier), last);
  const needed = overall >= ERRORS_MIN ? ERRORS_MIN / 2 : ERRORS_MIN;
  if (!(Math.abs(change) >= needed) || !matters(first.ratio, last.ratio)) return undefined;
  return { first: first.ratio, last: last.ratio, continues: Math.sign(change) * errors(middle, last) >= 1 };
}

interface Part {
  readonly reads: number;
  readonly ratio: number;
}

const partOf = (windows: readonly Window[]): Part => ({
  reads: sumOf(windows, ({ count }) => count),
  ratio: ratioOf(windows),
});

const ratioOf = (windows: readonly Window[]): number =>
  sumOf(windows, ({ sum }) => sum) / sumOf(windows, ({ count }) => count);

/**
 * The variance per read. Misses come in bursts, so it is estimated from the differences between successive windows,
 * which a slow trend hardly affects (von Neumann, 1941). It is never less than the variance of independent reads.
 */
function varianceOf(windows: readonly Window[]): number {
  const squares = windows.slice(1).map((window, i) => {
    const before = windows[i]!;
    const difference = window.sum / window.count - before.sum / before.count;
    return (difference * difference) / (1 / window.count + 1 / before.count);
  });
  const ratio = ratioOf(windows);
  return Math.max(ratio * (1 - ratio), sumOf(squares) / squares.length);
}
