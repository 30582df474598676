/**
 * Adjusts the findings on latencies and queue lengths if the runs are too short to reach a steady state.
 *
 * Runs start with empty queues, so short runs underestimate these metrics. Their interval is widened upwards by that
 * bias. A few short runs do not even show their own variance, so a rough range from queueing theory takes its place.
 */

import { minOf } from '../../../analysis/metrics/histogram.js';
import { roughRange, shareError } from '../../../analysis/stats/independent.js';
import type { Interval } from '../../../analysis/stats/interval.js';
import { CONFIDENCE } from '../../../analysis/stats/interval.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { unitOf } from '../../../scenario/expectations/units.js';
import type { PooledRuns } from '../statistics/statistics.js';
import { timesOf } from '../statistics/tails.js';
import { isOfQueues, whyUnreliable } from '../statistics/trust.js';
import type { Finding, Test } from './finding.js';
import { intervalTest } from './finding.js';

/** From this many runs on, the differences between the runs replace the rough range. */
const RUNS_MIN = 5;
/** A bias below this share is ignored, as it is for runs that are long enough. */
const BIAS_MAX = 0.01;

/** @param intervalAt the interval of the metric in runs of this length */
export function inSteadyState(
  bound: Bound,
  found: Finding,
  intervalAt: (confidence: number) => Interval | undefined,
  all: PooledRuns,
): Finding {
  const why = whyUnreliable(bound, all.steadiness);
  const { value = Infinity, test } = found;
  if (why === undefined || value === Infinity || test === undefined) return found;
  if (why === 'growing') return { ...found, qualifiers: { missing: why } };
  const { missing } = all.steadiness.reliability(bound.of, bound.station?.resource, bound.operation).rough;
  const hasVariance = all.merged.runs >= RUNS_MIN && isOfQueues(bound);
  if (hasVariance && missing < BIAS_MAX) return found;

  const rangeAt = (confidence: number): Interval => {
    const measured = all.merged.runs > 1 ? intervalAt(confidence) : undefined;
    if (hasVariance && measured) return { low: measured.low, high: measured.high / (1 - missing) };
    const { low, high } = roughRangeOf(bound, value, confidence, all);
    return { low: Math.max(low, measured?.low ?? 0), high };
  };
  const byRange = intervalTest(boundedBy(bound)!, value, rangeAt);
  // The bias cannot explain a value that is too high.
  const isTooHigh = all.merged.runs > 1 && value > bound.bound;
  const combined: Test = (standard) => {
    const verdict = byRange(standard);
    return verdict === 'inconclusive' && isTooHigh ? (test(standard) ?? verdict) : verdict;
  };
  return { ...found, interval: rangeAt(CONFIDENCE), test: combined, isRough: true };
}

/** The possible steady-state values of the metric. */
function roughRangeOf(
  bound: Bound,
  value: number,
  confidence: number,
  { steadiness, merged }: PooledRuns,
): Interval {
  const { metric, of, operation, station } = bound;
  // Utilisation and throughput rise while a station fills, so the observed value is only a lower bound.
  if (!isOfQueues(bound)) return { low: value, high: Infinity };
  const { independent, missing } = steadiness.reliability(of, station?.resource, operation).rough;
  if (metric.kind === 'delayed') {
    const error = independent === 0 ? 1 : shareError(value, independent, confidence);
    return { low: value - error, high: (value + error) / (1 - missing) };
  }
  const { low, high } = roughRange(
    value,
    independent,
    metric.kind === 'quantile' ? metric.quantile : undefined,
    confidence,
  );
  // Queueing only adds to the time that even the fastest request needs.
  const fastest = unitOf(bound) === 'duration' ? (minOf(timesOf(merged, bound)) ?? 0) : 0;
  return { low: Math.max(low, fastest), high: high / (1 - missing) };
}
