/**
 * Finds out whether the timers that are beyond a precaution could turn the verdict, from runs in which they are shorter.
 *
 * If the run stays the same, nothing starts them, or their expiry does nothing. If every expectation holds although they expire
 * far more often, only what builds up before then can do harm. A longer run of the file shows that as a drift.
 */

import { PROJECTION_HORIZON } from '../../../analysis/record/stocks.js';
import type { Reason } from '../../../analysis/results/reason.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { type Instant, SECOND } from '../../../kernel/time.js';
import type { Timer } from '../../run/milestones.js';
import { withTimes } from '../../run/other-times.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { pathOf, schedulesOf } from '../../run/schedules.js';
import { canBeShortened, withShorterTimers } from '../../run/shorter-timers.js';
import { GROWTH, LEAD } from '../constants.js';
import {
  confirmedMiss,
  type Inquiry,
  isComplete,
  isGrowing,
  isSuspected,
  type Procedure,
  precautionReach,
  type Trial,
  trialOf,
} from '../trials.js';

export interface TimerFindings {
  /** The names of the timers that were tested. */
  readonly tested: readonly string[];
  /** Whether the run depends on any of them. */
  readonly acts: boolean;
  /** Those that a run must reach, in ascending order. The last one does harm if it is short. */
  readonly awaited: readonly Timer[];
}

export const UNTESTED: TimerFindings = { tested: [], acts: false, awaited: [] };

/** The scenario that measures the period which ends at some time. */
type Later = (end: Instant) => PlannedScenario;

/** @param distant timers in ascending order */
export function* testTimers(
  distant: readonly Timer[],
  measured: Trial,
  later: Later,
  inquiry: Inquiry,
): Procedure<TimerFindings> {
  const { scenario } = measured;
  // Scheduled work has a probe of its own.
  const periods = schedulesOf(scenario).map((job) => pathOf(job, scenario));
  const timers = distant.filter(
    (each) =>
      each.kind === 'setting' &&
      each.at <= PROJECTION_HORIZON &&
      !periods.includes(each.name) &&
      canBeShortened(scenario, each),
  );
  if (timers.length === 0) return UNTESTED;
  const tested = [...new Set(timers.map(({ name }) => name))];
  const effect = yield* effectOf(timers, measured, later, inquiry);
  if (effect !== 'harm') return { tested, acts: effect !== 'none', awaited: [] };
  // A bisection finds the longest that does harm. A run that reaches it passes the shorter ones on its way.
  let lengths = [...new Set(timers.map(({ at }) => at))];
  while (lengths.length > 1) {
    const middle = lengths.length >> 1;
    const longer = timers.filter(({ at }) => at >= lengths[middle]!);
    const doHarm = (yield* effectOf(longer, measured, later, inquiry)) === 'harm';
    lengths = doHarm ? lengths.slice(middle) : lengths.slice(0, middle);
  }
  return { tested, acts: true, awaited: timers.filter(({ at }) => at <= lengths[0]!) };
}

export const unreachedTimer = ({ name, at }: Timer): Reason => ({
  kind: 'unreached timer',
  name,
  at_s: at / SECOND,
  needs_s: roundUp(Math.ceil((1 + LEAD) * at)) / SECOND,
});

/** A very short timer may do harm that the real one does not, so the timers grow for as long as a precaution allows. */
function* effectOf(
  timers: readonly Timer[],
  measured: Trial,
  later: Later,
  inquiry: Inquiry,
): Procedure<'none' | 'no harm' | 'harm'> {
  const { scenario, evaluator } = measured;
  const { seed, digest } = evaluator.runs[0]!;
  const test = (period: PlannedScenario) =>
    trialOf(withShorterTimers(period, timers, (period.warmUp + period.duration) / 2), inquiry.models, [seed]);
  let trial = yield* test(withTimes(scenario, {}));
  if (isComplete(trial) && trial.evaluator.runs[0]!.digest === digest) return 'none';
  const isBroken = () => !isComplete(trial) || isGrowing(trial);
  const reach = precautionReach(measured);
  for (
    let end = GROWTH * scenario.duration;
    end <= reach && (isBroken() || isSuspected(trial));
    end *= GROWTH
  )
    trial = yield* test(withTimes(later(end), { warmUp: end / GROWTH }));
  return isBroken() || (yield* confirmedMiss(trial, inquiry)) ? 'harm' : 'no harm';
}
