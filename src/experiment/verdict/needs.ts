/** What runs say about the time that they lacked. */

import type { Reason } from '../../analysis/results/reason.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { bySeedOf } from '../evaluate/evaluator.js';
import { unsettledReasons } from '../evaluate/reasons.js';
import { roundUp } from '../evaluate/steadiness.js';
import { BUDGET } from '../evaluate/stopping.js';
import { changeOf } from '../run/constant-load.js';
import type { Trial } from './trials.js';

/** The factor by which a run grows if nothing says how long it must be. */
export const GROWTH = 4;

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
  if (runsNeeded && evaluator.runs.length === BUDGET.runsMax && changeOf(scenario) === undefined)
    return roundUp(warmUp + Math.ceil(runsNeeded / BUDGET.runsMin) * (duration - warmUp));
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
