/** Corrects the evaluation of values whose backlog grows, or whose runs end before queues are in a steady state. */

import { formatDuration } from '../../../analysis/format.js';
import type { Duration } from '../../../kernel/time.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isOfQueues } from '../../evaluate/statistics/trust.js';
import { LONGER_RUNS } from '../../evaluate/steadiness/length.js';
import { growthText } from '../../evaluate/steadiness/text.js';
import type { Steadiness, SteadinessTracker } from '../../evaluate/steadiness/types.js';
import { roundUp } from '../../evaluate/steadiness.js';
import type { BoundEstimate } from './estimate.js';

/** Confidence with which a growing queue is detected; see `stats/growth.ts`. */
const GROWTH_CONFIDENCE = 0.995;

/** Fails an estimate because a backlog grows. Latencies would exceed any bound in a long enough run. */
export function whileGrowing(
  metric: BoundEstimate,
  found: Extract<Steadiness, { kind: 'growing' }>,
): BoundEstimate {
  const { of, certain } = found;
  const why = `the backlog of ${of} ${growthText(found)}`;
  const confidenceReached = certain ? 1 : GROWTH_CONFIDENCE;
  if (!dependsOnQueues(metric) && boundedBy(metric.bound)!.unit !== 'duration')
    return { ...metric, verdict: 'fail', confidenceReached, observed: `${metric.observed}, but ${why}` };
  return {
    ...metric,
    ...NO_METRIC,
    ...{ qualifiers: { missing: 'growing' }, verdict: 'fail', confidenceReached, observed: why },
  };
}

/** Marks an estimate as inconclusive if longer runs would change it, and states the duration that they need. */
export function whileSettling(metric: BoundEstimate, longer: Duration): BoundEstimate {
  if (!dependsOnQueues(metric)) return metric;
  const observed =
    longer === Infinity
      ? 'utilisation is 100 %, so no run is long enough to reach a steady state'
      : `runs are too short; each would have to last ${formatDuration(longer)}`;
  return { ...metric, ...NO_METRIC, qualifiers: { missing: 'too short' }, verdict: 'inconclusive', observed };
}

function dependsOnQueues({ bound }: BoundEstimate): boolean {
  if (bound.kind === 'bound') return isOfQueues(bound);
  const { unit, isMaximum } = boundedBy(bound)!;
  return unit === 'duration' && !isMaximum;
}

const NO_METRIC = { value: null, low: null, high: null, confidenceReached: null } as const;

/** The duration that each run needs if starting with empty queues distorts the metrics, or `undefined` if it does not. */
export function longerRuns(
  { duration, warmUp }: Scenario,
  runs: number,
  { spans }: SteadinessTracker,
): Duration | undefined {
  const span = duration - warmUp;
  if (spans(runs).start <= span) return undefined;
  // Uses fewer but longer runs, with the same total duration.
  return roundUp(warmUp + Math.max((runs * span) / LONGER_RUNS, spans(LONGER_RUNS).start));
}
