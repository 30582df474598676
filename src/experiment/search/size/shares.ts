/** Computes how long the runs of a sizing search must be to decide a bound on a share, such as an error rate. */

import type { ExpectationResult } from '../../../analysis/results/result.js';
import { sumOf } from '../../../kernel/collect.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { KeptRun } from '../../evaluate/evaluator.js';
import { roundUp } from '../../evaluate/steadiness.js';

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

/** Returns the duration of the next, longer runs of a steady system, or `undefined` if the limits on the effort are reached. */
export function durationForShares(
  results: readonly ExpectationResult[],
  { duration, warmUp, maxEvents }: Scenario,
  all: readonly KeptRun[],
): Duration | undefined {
  const [runs, events, span] = [all.length, sumOf(all, (run) => run.events), duration - warmUp];
  const growths = results.map(({ reason, metric, checked: count }) => {
    if (
      metric?.unit !== 'ratio' ||
      metric.maximum ||
      (reason?.kind !== 'too few' && reason?.kind !== 'close')
    )
      return 0;
    const { bound } = metric;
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
