/**
 * Adjusts verdicts on latencies and queue lengths so that they describe the steady state.
 *
 * A metric that keeps growing fails its upper bound. If the runs are too short to reach the steady state, the verdict
 * is inconclusive unless the metric is far from the bound.
 */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { roughRange, shareError } from '../../../analysis/stats/independent.js';
import type { Interval } from '../../../analysis/stats/interval.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { holds } from '../../../scenario/expectations/holds.js';
import type { Measured } from '../../../scenario/expectations/measured.js';
import { formatOf } from '../../../scenario/expectations/metrics.js';
import { isOfQueues, whyUnreliable } from '../statistics/trust.js';
import { growthText } from '../steadiness/text.js';
import type { SteadinessTracker } from '../steadiness/types.js';

export function inSteadyState(bound: Bound, evaluated: Evaluation, runs: SteadinessTracker): Evaluation {
  const why = whyUnreliable(bound, runs);
  const { value, verdict, observed } = evaluated;
  if (why === undefined || why === 'too few' || value === undefined || value === Infinity) return evaluated;
  // Keep the verdict if it is inconclusive or was decided by failed operations rather than by the value.
  if (verdict === 'inconclusive' || (verdict === 'pass') !== holds(bound, value)) return evaluated;
  if (why === 'growing') return whileGrowing(bound, evaluated, runs);
  const { low, high } = rangeOf(bound, value, runs);
  // Keeps the verdict if the possible range is narrow, or lies on one side of the bound.
  if (high < NEAR * value || holds(bound, low) === holds(bound, high)) return evaluated;
  const text = (limit: number) => formatOf(bound.metric)(limit, 2);
  const later = high === Infinity ? `${text(low)} or more` : `${text(low)} to ${text(high)}`;
  const reason = `observed ${observed}, but the runs are too short; the steady-state value may be ${later}`;
  return { ...evaluated, verdict: 'inconclusive', observed: `${observed}, runs too short`, reason };
}

const NEAR = 1.3;

/** Like {@link inSteadyState}, for a model's measure that includes the time in a queue. */
export const measuredInSteadyState = (
  bound: Measured,
  evaluated: Evaluation,
  runs: SteadinessTracker,
): Evaluation =>
  bound.growsWith !== undefined && evaluated.value !== undefined && runs.grows(bound.group, bound.growsWith)
    ? whileGrowing(bound, evaluated, runs)
    : evaluated;

function whileGrowing(
  bound: Bound | Measured,
  evaluated: Evaluation,
  { steadiness }: SteadinessTracker,
): Evaluation {
  const inTheEnd = bound.metric.kind === 'delayed' ? 1 : Infinity;
  if (evaluated.verdict === 'fail' || holds(bound, inTheEnd)) return evaluated;
  const growth =
    steadiness.kind === 'growing'
      ? `the backlog of ${steadiness.of} ${growthText(steadiness)}`
      : 'a backlog grows without bound';
  const observed = `${evaluated.observed}, and growing`;
  const reason = `observed ${evaluated.observed} so far, but ${growth}`;
  return { ...evaluated, verdict: 'fail', observed, reason };
}

/** Range of possible steady-state values of the metric. */
function rangeOf(bound: Bound, value: number, runs: SteadinessTracker): Interval {
  const { metric, of, operation, station } = bound;
  // Utilisation and throughput rise while a station fills, so the observed value is only a lower bound.
  if (!isOfQueues(bound)) return { low: value, high: Infinity };
  const { independent, missing } = runs.reliability(of, station?.resource, operation).rough;
  if (metric.kind === 'delayed') {
    const error = independent === 0 ? 1 : shareError(value, independent);
    return { low: value - error, high: (value + error) / (1 - missing) };
  }
  const { low, high } = roughRange(
    value,
    independent,
    metric.kind === 'quantile' ? metric.quantile : undefined,
  );
  return { low, high: high / (1 - missing) };
}
