/** What runs say about the time that they lacked. */

import type { Reason } from '../../analysis/results/reason.js';
import { roundUp } from '../../analysis/stats/round-up.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { DAY } from '../../language/arrivals/daily.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import { type Expectation, isMetric } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { FLOOR, SEEDS } from '../evaluate/budget.js';
import { bySeedOf } from '../evaluate/evaluator.js';
import type { Drift } from '../evaluate/stocks.js';
import { changeOf } from '../run/constant-load.js';
import { unsettledReasons } from '../run/hazards/unfinished.js';
import type { Trial } from './trials.js';

/** A run grows by this factor if nothing says how long it must be. It is long against a time that fits into it this often. */
export const GROWTH = 4;

/** The times of the pieces of work that the file describes, in ascending order. */
export const workTimesOf = ({ timing }: Scenario): Duration[] =>
  timing!.timers.flatMap(({ kind, length }) => (kind === 'work' ? length : []));

export const driftsOf = ({ evaluator }: Trial): readonly Drift[] => evaluator.steadiness.stocks.drifts();

export const isGrowing = ({ evaluator }: Trial): boolean =>
  evaluator.steadiness.steadiness.kind === 'growing';

/** Whether a stock reaches its limit more than a day after the end of the runs. */
export const isFar = ({ reachedAt }: Drift, { scenario }: Trial): boolean =>
  reachedAt < Infinity && reachedAt > scenario.duration + DAY;

/** When a process that the simulator knows to be unfinished will have acted, or `undefined` for any other reason. */
export function dueAt(reason: Reason): Instant | undefined {
  if (reason.kind === 'leak') return Math.ceil(reason.exhausted_s!) * SECOND;
  return 'needs_s' in reason && reason.needs_s !== null ? Math.ceil(reason.needs_s) * SECOND : undefined;
}

/** The unfinished processes of a trial, such as a leak or an autoscaler that is still moving. */
export const pendingIn = ({ scenario, evaluator }: Trial): readonly Reason[] =>
  unsettledReasons(scenario, evaluator.runs).filter((reason) => dueAt(reason) !== undefined);

/** The duration that would settle a reason for an inconclusive verdict or an empty check, or 0 if more time does not help. */
export function durationWanted(reason: Reason, { scenario, evaluator }: Trial): Duration {
  const { warmUp, duration, expect } = scenario;
  const longer = warmUp + GROWTH * (duration - warmUp);
  if (reason.kind === 'blocked job') return longer;
  if (
    reason.kind !== 'expectation' ||
    (reason.expectation.verdict === 'fail' && reason.expectation.checked > 0)
  )
    return 0;
  const { reason: why, metric, text } = reason.expectation;
  if (why !== undefined && 'durationNeeded_s' in why) return why.durationNeeded_s! * SECOND;
  // All runs together have too few operations, and longer runs of a constant system measure the same thing.
  const runsNeeded = why?.kind === 'check' || why?.kind === 'too few' ? why.runsNeeded : undefined;
  if (runsNeeded && evaluator.runs.length === SEEDS.max && changeOf(scenario) === undefined)
    return roundUp(warmUp + Math.ceil(runsNeeded / FLOOR.seeds) * (duration - warmUp));
  const bySeed = bySeedOf(
    evaluator.runs,
    'evaluations',
    expect.findIndex((each) => each.text === text),
  );
  const needed = Math.max(...bySeed.map(({ evaluation }) => evaluation.durationNeeded ?? 0));
  if (needed > duration) return Math.ceil(needed / SECOND) * SECOND;
  if (reason.expectation.verdict === 'fail') return 0;
  const isCutOff = bySeed.some(({ evaluation }) => evaluation.idle === 'too short');
  return why?.kind === 'too short' || metric?.isLowerBound || isCutOff ? longer : 0;
}

/** The share of a period that comes before its subject: the first guess of a warm-up, and the time before a timer. */
export const LEAD = 0.1;

/** Whether a bound is on a statistic that more time only makes more precise. */
export const isOfWholeRun = (bound: Expectation): boolean => isMetric(bound) && !boundedBy(bound)!.isMaximum;
