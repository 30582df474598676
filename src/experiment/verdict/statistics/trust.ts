/** Decides whether the runs are sufficient to report a metric, and otherwise what to report instead. */
import type { MetricSubject } from '../../../analysis/metrics/measure.js';
import type { NoValue } from '../../../analysis/results/result.js';
import { observationsFor } from '../../../analysis/stats/correlation.js';
import { RECOMMENDED } from '../constants.js';
import type { SteadinessTracker } from '../steadiness/types.js';

/** Metrics that depend on queue lengths. Rates and shares of outcomes converge much sooner. */
const OF_QUEUES: readonly MetricSubject['metric']['kind'][] = [
  'quantile',
  'mean',
  'delayed',
  'queue',
  'in system',
];
/** Station metrics that are underestimated until the station has filled to its steady-state level. */
const OF_FILLING: readonly MetricSubject['metric']['kind'][] = ['in system', 'throughput', 'utilisation'];

export type Judged = Pick<MetricSubject, 'metric' | 'of' | 'operation' | 'station'>;

export const isOfQueues = ({ metric }: Judged): boolean => OF_QUEUES.includes(metric.kind);

/** The text to report in place of a value, or `undefined` if the value is reliable. */
export function whyUnreliable(
  what: Judged,
  runs: SteadinessTracker,
): Extract<NoValue, 'too short' | 'too few' | 'growing'> | undefined {
  const { metric, of, operation, station } = what;
  const { growing, filled, independent = Infinity } = runs.reliability(of, station?.resource, operation);
  if (!filled && station !== undefined && OF_FILLING.includes(metric.kind)) return 'too short';
  if (!isOfQueues(what)) return undefined;
  if (growing) return 'growing';
  const quantile = metric.kind === 'quantile' ? metric.quantile : undefined;
  if (independent >= observationsFor(quantile)) return undefined;
  return quantile !== undefined &&
    quantile > RECOMMENDED.quantile &&
    independent >= observationsFor(RECOMMENDED.quantile)
    ? 'too few'
    : 'too short';
}
