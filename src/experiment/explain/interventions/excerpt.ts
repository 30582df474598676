/**
 * Cuts the quiet time out of a failure, so that a search compares its variants in shorter runs.
 *
 * A bound on a share or a percentile allows a number of bad operations. If all of them belong to a fault, it allows the same number
 * in a shorter period. No result rests on an excerpt, because changes are confirmed at the times of the file.
 */

import { roundUp } from '../../../analysis/stats/round-up.js';
import type { Duration } from '../../../kernel/time.js';
import { type Expectation, isMetric } from '../../../scenario/expectations/index.js';
import type { Windowed } from '../../../scenario/expectations/windowed.js';
import { isMovable } from '../../../scenario/timing.js';
import { slowestWorkOf } from '../../run/milestones.js';
import { withTimes } from '../../run/other-times.js';
import { canBeDiluted } from '../../run/outage.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { limitsMisses } from '../../run/simulate/hopeless-runs.js';
import { changesOf, longestCycle, regularWork } from '../../run/stated-changes.js';
import { GROWTH, LEAD } from '../../verdict/constants.js';
import type { Observation } from './observation.js';
import type { Clues } from './priority.js';

/** Gives the failing scenario, or a variant of it, the times and the bounds of the excerpt. */
export type Excerpt = (variant: PlannedScenario) => PlannedScenario;

/** The largest share of bad operations that a scaled bound allows. */
const ALLOWED_MAX = 0.5;
/** The longest excerpt, as a share of the whole run. */
const LENGTH_MAX = 2 / 3;

/** There is no excerpt unless faults alone disturb the system, all bounds keep their meaning, and its runs are clearly shorter. */
export function excerptOf(
  { warmUp: wholeWarmUp, settledAt, missedUntil }: Observation,
  { scenario, faulted, isOfSafety }: Clues,
): Excerpt | undefined {
  const { faults, duration, expect, timing, plan } = scenario;
  const isCalm =
    changesOf({ ...scenario, faults: [] }).length + regularWork(scenario).length + longestCycle(scenario) ===
    0;
  const changes = changesOf(scenario);
  if (!faulted || isOfSafety || !isCalm || timing?.recurring || !(changes[0]! >= wholeWarmUp))
    return undefined;
  const last = Math.max(missedUntil, changes.at(-1)!);
  const disturbed = last - changes[0]!;
  const mayMove = faults.every((each) => each.at === 0 || isMovable(each));
  // Variants may take longer to settle.
  const needed = roundUp(
    Math.ceil(Math.max(2 * settledAt, GROWTH * slowestWorkOf(scenario), LEAD * wholeWarmUp)),
  );
  const warmUp = mayMove ? Math.min(wholeWarmUp, needed) : wholeWarmUp;
  const shift = mayMove ? Math.min(0, warmUp + roundUp(Math.ceil(LEAD * disturbed)) - changes[0]!) : 0;
  // A change may prolong the aftermath.
  const length = roundUp(Math.min(last + disturbed, duration) + shift - warmUp);
  const scaled = (each: Expectation) => within(length, each, plan?.outage ? length : duration - wholeWarmUp);
  if (disturbed === 0 || warmUp + length > LENGTH_MAX * duration || !expect.every(scaled)) return undefined;
  const outage = plan?.outage && {
    from: plan.outage.from + shift,
    to: Math.min(warmUp + length, plan.outage.to + shift),
  };
  return (variant) => ({
    ...withTimes(variant, { warmUp, duration: warmUp + length, shift }, { outage }),
    expect: variant.expect.map((each) => scaled(each) ?? each),
    observe: variant.observe.filter(({ kind }) => kind === 'invariant'),
  });
}

/** The expectation that has the same meaning in a measured period of this length, if there is one. */
function within(length: Duration, expectation: Expectation, whole: Duration): Expectation | undefined {
  if (isMetric(expectation)) return allowing(whole / length, expectation);
  if (expectation.kind !== 'in every') return undefined;
  const { inner, window } = expectation;
  const scaled = allowing(window / length, inner);
  return scaled && { ...expectation, inner: scaled, window: Math.min(window, length) };
}

/** The bound that allows this many times the share of bad operations. */
function allowing(factor: number, bound: Windowed['inner']): Windowed['inner'] | undefined {
  if (factor <= 1 || !canBeDiluted(bound)) return bound;
  if (bound.kind !== 'bound' || !limitsMisses(bound)) return undefined;
  const bad = (share: number) => Math.max(share, Math.min(ALLOWED_MAX, factor * share));
  const { metric } = bound;
  if (metric.kind === 'quantile')
    return { ...bound, metric: { ...metric, quantile: 1 - bad(1 - metric.quantile) } };
  return { ...bound, bound: metric.kind === 'errors' ? bad(bound.bound) : 1 - bad(1 - bound.bound) };
}
