/**
 * Shows after one or two runs that a bound is violated by a wide margin, so that a hopeless value needs no more runs.
 *
 * A bound on a percentile or a share allows a share of bad operations: `p99 < 200ms` allows 1 % of slow ones. If the
 * bound holds, a run's share of bad operations divided by the allowed share has a mean of at most 1. The probability
 * that the product of these ratios ever reaches x is then at most 1/x. This needs only independent runs. It holds for
 * any distribution, so bursts, temporary faults and load profiles do not affect it, and neither do repeated checks.
 *
 * Source: Ville's inequality; Ramdas, Grünwald, Vovk and Shafer, "Game-theoretic statistics and safe anytime-valid
 * inference", Statistical Science 38 (2023).
 */
import { countAbove, countOf } from '../../../analysis/metrics/histogram.js';
import { measure } from '../../../analysis/metrics/measure.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { isShare } from '../../../analysis/metrics/share-counts.js';
import type { Counts } from '../../../analysis/stats/share-interval.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import type { Compared } from '../../../scenario/expectations/holds.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isAbsolute } from '../statistics/shares.js';
import { timesOf } from '../statistics/tails.js';

/** The minimum operations per run. With fewer, run sizes vary so much that the mean of the runs' shares is biased. */
const OPERATIONS_MIN = 1000;

/** Returns a run's share of bad operations divided by the allowed share, or 0 if the run is no evidence. */
export function excessOf(bound: Bound, run: Metrics, { clients }: Pick<Scenario, 'clients'>): number {
  const { metric, comparison, of, station, during } = bound;
  const group = clients.find(({ name }) => name === of);
  // In a closed loop, slow runs have fewer operations, so their shares would get too much weight.
  if (group === undefined || group.arrivals.kind === 'closed') return 0;
  if (station !== undefined || during !== 'always') return 0;
  const isUpper = comparison.startsWith('<');
  if (metric.kind === 'quantile') {
    const times = timesOf(run, bound);
    return tailExcess(bound, metric.quantile, {
      part: countAbove(times, bound.bound),
      count: countOf(times),
    });
  }
  if (!isShare(bound) || isAbsolute(bound)) return 0;
  const measured = measure(run, bound);
  if (measured.kind !== 'measured' || measured.checked < OPERATIONS_MIN) return 0;
  return isUpper ? measured.value / bound.bound : (1 - measured.value) / (1 - bound.bound);
}

/** Like {@link excessOf}, for a run in which `part` of `count` values exceed the bound of a percentile. */
export const tailExcess = ({ comparison }: Compared, quantile: number, { part, count }: Counts): number =>
  comparison.startsWith('<') && quantile < 1 && count >= OPERATIONS_MIN ? part / count / (1 - quantile) : 0;

/** Whether the excesses of the runs show a violation with this two-sided confidence. */
export const isRefuted = (excesses: readonly number[], confidence: number): boolean =>
  excesses.reduce((product, each) => Math.min(Number.MAX_VALUE, product * each), 1) >= 2 / (1 - confidence);
