/** Computes how long the runs of a sizing search must be to decide a bound on a share, such as an error rate. */
import { valuesNeeded } from '../../../analysis/metrics/histogram.js';
import { countNeeded, type ShareSample } from '../../../analysis/stats/share-interval.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Compared } from '../../../scenario/expectations/holds.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { adviceOf, type Extent, runsFor } from '../../evaluate/statistics/shares.js';
import { roundUp } from '../../evaluate/steadiness.js';

/** The runs of one value so far. */
export interface Effort extends Extent, Pick<Scenario, 'maxEvents'> {
  /** Simulated events of all runs. */
  readonly events: number;
}

/**
 * Runs are lengthened at most until an error rate equal to the bound would produce this many errors. That sample is
 * large enough to pass a rate that is 30 % below the bound.
 */
const FAILURES_MAX = 200;
/** Runs are lengthened by this factor at a time, because most values are decided long before the maximum length. */
const STEP = 20;
const GROWTH_MIN = 1.5;
/** Limits on the effort for one value. */
const EVENTS_MAX = 200_000_000;
const RUN_OPERATIONS_MAX = 1_000_000;
const DURATION_MAX: Duration = 10 * 86_400 * SECOND;

/** Adds advice on how many operations an undecided bound needs. `confidenceOf` gives the confidence of each check. */
export function withAdvice<F extends { readonly bound: Compared; readonly observed: string }>(
  metric: F,
  sample: ShareSample,
  extent: Extent,
  confidenceOf: (runs: number) => number,
): F {
  const neededWith = (runs: number) => countNeeded(sample, metric.bound.bound, confidenceOf(runs));
  const runsOf = (needed: number) => runsFor(needed, sample.count, extent.runs);
  const first = neededWith(extent.runs);
  // More runs mean more checks, each of which is stricter.
  const needed = first === Infinity ? first : neededWith(2 * runsOf(first));
  const observed = `${metric.observed}. ${adviceOf(sample, needed, extent, 'operation')}`;
  return { ...metric, observed, ...(needed < Infinity && { runsNeeded: runsOf(needed) }) };
}

/** Returns the number of runs that a percentile needs, or false if the runs so far have enough values. */
export const runsForQuantile = (quantile: number, count: number, runs: number) =>
  count > 0 && count < valuesNeeded(quantile) && { runsNeeded: runsFor(valuesNeeded(quantile), count, runs) };

/**
 * Returns the duration of the next, longer runs. Returns `undefined` if the limits on the effort are reached, or if
 * longer runs would dilute a fault or a peak. `samples` has one entry for each undecided bound on a share.
 */
export function durationForShares(
  bounds: readonly Compared[],
  samples: readonly (ShareSample | undefined)[],
  { duration, warmUp, maxEvents, runs, events, isSteady }: Effort,
): Duration | undefined {
  if (!isSteady) return undefined;
  const span = duration - warmUp;
  const growths = bounds.map(({ bound }, i) => {
    const count = samples[i]?.count;
    if (count === undefined) return 0;
    const failures = count * Math.min(bound, 1 - bound);
    let growth = Math.min(
      FAILURES_MAX / failures,
      (RUN_OPERATIONS_MAX * runs) / count,
      Math.min(EVENTS_MAX, (runs * maxEvents) / 2) / events,
      DURATION_MAX / span,
    );
    while (growth / STEP >= GROWTH_MIN) growth /= STEP;
    return growth;
  });
  const growth = Math.max(0, ...growths);
  return growth < GROWTH_MIN ? undefined : roundUp(warmUp + growth * span);
}
