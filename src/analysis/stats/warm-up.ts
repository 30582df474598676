/**
 * Finds the end of the warm-up, from which on observations represent the steady state.
 *
 * The MSER rule discards the prefix of the observations that minimises the standard error of the remaining mean.
 *
 * Choosing a separate cut for each run would bias the results, because busy periods would be mistaken for transients.
 * For ten runs of 5,000 customers of an M/M/1 queue at load 0.8, the mean would be 6 % too small, and 95 % intervals
 * would have a coverage of 76 %. {@link commonTruncation} therefore chooses one cut from the average of all runs, which
 * raises the coverage to 94 %. A cut from separate pilot runs is better still.
 *
 * Sources: White, "An effective truncation heuristic for bias reduction in simulation output", Simulation 69
 * (1997); Spratt, "Heuristics for the startup problem" (M.S. thesis, Univ. of Virginia, 1998), batches of five;
 * Hoad, Robinson & Davies, "Automating warm-up length estimation", J. Oper. Res. Soc. 61 (2010), the end effect.
 */

import { sumOf } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { windowStep } from '../metrics/windows.js';
import type { Batch } from './batches.js';

/**
 * The best point at which to cut off the warm-up: the number of values removed, and the squared standard error of the
 * rest.
 */
export interface Cut {
  readonly discarded: number;
  readonly statistic: number;
}

/** Minimum number of batches. Fewer than fifty observations cannot show a transient. */
const BATCHES_MIN = 10;
/** At least five values, and a tenth of all values, must remain. With fewer, the error may be small by chance. */
const LEFT_MIN = 5;
const LEFT_SHARE = 0.1;

/**
 * The cut that minimises sum((x - mean)^2) / k^2 over the k remaining values; the earliest one in case of a tie.
 * `undefined` with fewer than 10 values. Linear time, one pass from the end.
 */
export function mser(values: ArrayLike<number>): Cut | undefined {
  const n = values.length;
  if (n < BATCHES_MIN) return undefined;
  const leftMin = Math.max(LEFT_MIN, Math.ceil(LEFT_SHARE * n));
  let best = { discarded: 0, statistic: Infinity };
  let mean = 0;
  let squares = 0;
  for (let discarded = n - 1; discarded >= 0; discarded--) {
    const left = n - discarded;
    const off = values[discarded]! - mean;
    mean += off / left;
    squares += off * (values[discarded]! - mean);
    const statistic = squares / (left * left);
    if (left >= leftMin && statistic <= best.statistic) best = { discarded, statistic };
  }
  return best;
}

/** The windows of a pilot run. With the few of a chart, the best cut would often lie in the second half by chance. */
export const pilotStep = (duration: Instant): Duration => windowStep(duration / 15);

/** A batch has at least this many observations of each run. */
const BATCH_MIN = 5;

/**
 * Finds one end of the warm-up for several independent runs, from the observations in their time windows. Returns the
 * number of windows to discard. If the best cut lies in the second half, it is `late`: the runs are too short to separate
 * the transient from the steady state.
 *
 * Sources: Hoad, Robinson & Davies 2010; Welch's procedure (Law, 5th ed., §9.5.1).
 */
export function commonTruncation(runs: readonly (readonly Batch[])[]): number | 'too few' | 'late' {
  const starts = [0];
  const means: number[] = [];
  for (let i = 0, total = 0, weight = 0; i < runs[0]!.length; i++) {
    total += sumOf(runs, (windows) => windows[i]!.total);
    weight += sumOf(runs, (windows) => windows[i]!.weight);
    if (weight < BATCH_MIN * runs.length) continue;
    means.push(total / weight);
    starts.push(i + 1);
    total = weight = 0;
  }
  const cut = mser(means);
  return cut === undefined ? 'too few' : 2 * cut.discarded > means.length ? 'late' : starts[cut.discarded]!;
}
