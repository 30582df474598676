/**
 * Confidence limits of a share, such as availability or a hit ratio.
 *
 * The limits are Clopper-Pearson limits. For example, n operations without a failure bound the failure rate by 3/n.
 * Failures that come in bursts carry less information, so n is divided by the design effect, which is the observed
 * variance divided by the variance of independent events. A sample without any burst cannot reveal that bursts exist.
 *
 * Source: Korn & Graubard, "Confidence intervals for proportions with small expected number of positive counts estimated
 * from survey data", Survey Methodology 24 (1998).
 */
import { sumOf } from '../../kernel/collect.js';
import { normalQuantile } from '../../kernel/math.js';
import { groupsOf } from './batches.js';
import { CONFIDENCE, type Interval } from './interval.js';
import { betaCdf, studentQuantile } from './student.js';

/** A share given as counts: `part` out of `count` events. */
export interface Counts {
  readonly part: number;
  readonly count: number;
}

export interface RunCounts extends Counts {
  /** The counts in consecutive time windows. The list is empty if windows are not comparable, as with a scheduled fault. */
  readonly windows: readonly Counts[];
}

export interface ShareSample extends Counts {
  /** The observed variance divided by that of independent events (the design effect). It is 0 if nothing varied, or if the events are known to be independent. */
  readonly effect: number;
  /** Number of runs, or parts of runs, from which the design effect was estimated. */
  readonly batches: number;
  /** The events of the largest run. No burst is larger, because runs are independent. */
  readonly largestRun?: number;
}

interface Effective extends Counts {
  /** The number of independent events that would carry the same information; at most `count`. */
  readonly effective: number;
}

/**
 * The variance is estimated from at least this many batches. With more runs than this, runs are not split into windows.
 */
export const BATCHES = 20;
/**
 * Long batches replace short ones if `LONG_BATCHES` long batches show `LONG_RATIO` times the variance, because bursts
 * then span several short batches.
 */
const LONG_BATCHES = 5;
const LONG_RATIO = 2;
/**
 * A safety margin for the burst size, which is uncertain if only a few bursts were seen. This value gives 95 % coverage
 * for geometrically distributed burst sizes.
 */
const BURSTS_UNSEEN = 3;
const BISECTIONS = 60;
/** If deciding a bound would need a sample this many times larger, the bound is treated as undecidable. */
const GROWTH_MAX = 1e9;

export const totalOf = (all: readonly Counts[]): Counts => ({
  part: sumOf(all, ({ part }) => part),
  count: sumOf(all, ({ count }) => count),
});

/** Pools independent runs, which must contain at least one event. */
export function shareSample(runs: readonly RunCounts[]): ShareSample {
  const { part, count } = totalOf(runs);
  // If no run has more than one event, the events are independent, because the runs are.
  if (runs.every((run) => run.count <= 1)) return { part, count, effect: 0, batches: count };
  const short = dispersionOf(runs, BATCHES);
  const long = dispersionOf(runs, LONG_BATCHES);
  const { effect, batches } = long.effect > LONG_RATIO * Math.max(1, short.effect) ? long : short;
  const largestRun = runs.reduce((most, run) => Math.max(most, run.count), 0);
  if (effect <= 1) return { part, count, effect, batches, largestRun };
  const bursts = Math.max(1, Math.min(part, count - part) / effect);
  return { part, count, effect: effect + ((effect - 1) * BURSTS_UNSEEN) / bursts, batches, largestRun };
}

/** The effective sample size. It shrinks with fewer batches and with a higher one-sided confidence `level`. */
function effectiveOf(sample: ShareSample, level: number): Effective {
  const { part, count, effect, batches, largestRun = Infinity } = sample;
  if (effect === 0) return { part, count, effective: count };
  const penalty = studentQuantile(level, batches - 1) / normalQuantile(level);
  // Cap the design effect at the worst case, in which all failures (or all successes, if rarer) form a single burst, or each run is one.
  const worst = Math.min(largestRun, Math.min(part, count - part) * (1 + BURSTS_UNSEEN));
  return { part, count, effective: count / Math.max(1, Math.min(worst, effect * penalty * penalty)) };
}

/** The two-sided interval. */
export function shareInterval(of: ShareSample, confidence: number = CONFIDENCE): Interval {
  const tail = (1 - confidence) / 2;
  const sample = effectiveOf(of, 1 - tail);
  return {
    low: sample.part === 0 ? 0 : crossing((share) => confidenceAbove(sample, share) > 1 - tail),
    high: sample.part === sample.count ? 1 : crossing((share) => confidenceBelow(sample, share) < 1 - tail),
  };
}

/** The number of events needed to decide the bound if the share and its bursts stay as observed. May be `Infinity`. */
export function countNeeded(sample: ShareSample, limit: number, confidence: number = CONFIDENCE): number {
  const { part, count, effect, batches } = sample;
  const decides = (growth: number) => {
    const more = Math.max(batches, Math.min(BATCHES, Math.floor(batches * growth)));
    const grown = { part: part * growth, count: count * growth, effect, batches: more };
    return confidenceOfSide(effectiveOf(grown, confidence), limit) >= confidence;
  };
  const rare = Math.min(part, count - part) / Math.max(1, effect);
  let growth = 1;
  for (; !decides(growth); growth *= 2)
    if (growth > GROWTH_MAX || growth * rare > EVENTS_MAX) return Infinity;
  return Math.ceil(count * growth * crossing((fraction) => !decides(fraction * growth)));
}

/** The largest count of failures (or successes, if rarer) for which the beta distribution can be evaluated. */
const EVENTS_MAX = 1e7;

const confidenceOfSide = (sample: Effective, limit: number): number =>
  sample.part / sample.count > limit ? confidenceAbove(sample, limit) : confidenceBelow(sample, limit);

/** The confidence that the true share is above `share`. */
function confidenceAbove({ part, count, effective }: Effective, share: number): number {
  const hits = (effective * part) / count;
  return part === 0 ? 0 : 1 - betaCdf(share, hits, effective - hits + 1);
}

const confidenceBelow = (sample: Effective, share: number): number =>
  confidenceAbove({ ...sample, part: sample.count - sample.part }, 1 - share);

/** Finds the point between 0 and 1 at which `isBefore` changes from true to false, by bisection. */
function crossing(isBefore: (x: number) => boolean): number {
  let low = 0;
  let high = 1;
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (isBefore(middle)) low = middle;
    else high = middle;
  }
  return high;
}

/** Splits the runs into about `wanted` batches in total, and estimates the design effect from them. */
function dispersionOf(runs: readonly RunCounts[], wanted: number) {
  const perRun = Math.ceil(wanted / runs.length);
  const batches = runs
    .flatMap((run) => (perRun === 1 || run.windows.length === 0 ? [run] : batchesOf(run.windows, perRun)))
    .filter(({ count }) => count > 0);
  const { part, count } = totalOf(batches);
  const share = part / count;
  const independent = (count * share * (1 - share) * (batches.length - 1)) / batches.length;
  const squares = sumOf(batches, (batch) => {
    const excess = batch.part - share * batch.count;
    return excess * excess;
  });
  return { effect: independent > 0 ? squares / independent : 0, batches: batches.length };
}

/** Merges consecutive windows into at most this many batches. */
export const batchesOf = (windows: readonly Counts[], batches: number = BATCHES): readonly Counts[] =>
  groupsOf(windows, Math.min(batches, windows.length)).map(totalOf);
