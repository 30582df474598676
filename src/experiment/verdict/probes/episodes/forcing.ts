/** Brings an episode about in a system that is otherwise undisturbed, and follows it until the system has recovered. */

import { aftermathOf } from '../../../../analysis/check/collapse.js';
import { roundUp } from '../../../../analysis/stats/round-up.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../../../kernel/time.js';
import { isStatistical } from '../../../../scenario/expectations/bounded.js';
import { withoutWindow } from '../../../../scenario/expectations/index.js';
import { type Fault, occurrencesOf } from '../../../../sim/faults/index.js';
import { continuing } from '../../../run/earlier-runs.js';
import { slowestWorkOf } from '../../../run/milestones.js';
import { withForced, withoutRecurring, withTimes } from '../../../run/other-times.js';
import { changesOf, hasLastingLoad, longestCycle } from '../../../run/stated-changes.js';
import { GROWTH, SEEDS } from '../../constants.js';
import { type Pilot, recovered, runPilot } from '../../times/pilot.js';
import {
  checking,
  durationFor,
  type Inquiry,
  isComplete,
  isSuspected,
  type Procedure,
  type Trial,
  trialOf,
} from '../../trials.js';
import type { Findings } from '../findings.js';
import { laterPeriod } from '../later-periods.js';
import { countsIn, lengthOf, type Named } from './rates.js';

/** Whether a verdict is about the time after its measured period, and has something to check there. */
export const isOfLongRun = ({ scenario }: Trial): boolean =>
  scenario.timing!.isContinued && hasLastingLoad(scenario) && scenario.expect.length > 0;

export const seedsIn = ({ evaluator }: Trial, count: number): string[] =>
  evaluator.runs.slice(0, count).map(({ seed }) => seed);

/** Runs of the system as it is after all its faults and changes: the measured runs, or else this many later ones. */
export function* calmRuns(
  { measured, continued }: Findings,
  count: number,
  { models }: Inquiry,
): Procedure<Trial> {
  const { scenario } = measured;
  const last = changesOf(scenario).at(-1) ?? 0;
  if (last <= scenario.warmUp) return measured;
  const later =
    continued && continued.scenario.warmUp >= Math.max(last, scenario.duration)
      ? continued.scenario
      : continuing(measured, laterPeriod(scenario, Math.max(last, scenario.duration) + lengthOf(measured)));
  return yield* trialOf(later, models, seedsIn(measured, count));
}

export interface Forcing extends Pick<Fault, 'action' | 'duration'> {
  /** How long the episode is known to last. */
  readonly lasts: Duration;
  /** The first length of the period. By default it is that of the calm runs, with which it can then be compared. */
  readonly length?: Duration;
  /** Whether the mechanism has had the whole episode in a run. */
  isOver(trial: Trial): boolean;
  /** The time after which nothing but a feedback loop can keep the system of a run down. */
  quietAfter(trial: Trial): Duration;
}

/** One seed, in the period of the calm runs and as far beyond it as the recovery takes and the budget allows. */
export function* forcedRun(calm: Trial, forcing: Forcing, { models, workLeft }: Inquiry): Procedure<Pilot> {
  const { action, duration, lasts, isOver, quietAfter, length = lengthOf(calm) } = forcing;
  const { scenario } = calm;
  // The peak of a day is in the middle of its period.
  const lead = length / (longestCycle(scenario) > 0 ? 2 : GROWTH);
  const at = Math.ceil((scenario.warmUp + lead) / MILLISECOND) * MILLISECOND;
  const expect = laterPeriod(scenario, scenario.duration).expect.filter((each) => {
    const inner = withoutWindow(each);
    return each.kind !== 'cost' && !('during' in inner && inner.during === 'during faults');
  });
  const [fault] = occurrencesOf({ at, duration, action, isPinned: true }, at);
  const forced = withForced(checking(withoutRecurring(scenario), expect), fault);
  const until = (end: number) =>
    withTimes(
      forced,
      { warmUp: scenario.warmUp, duration: end, open: [] },
      { isChosen: true, outage: undefined },
    );
  const reach = Math.floor(
    Math.max(scenario.duration + length, durationFor(workLeft / (2 * SEEDS.min), calm)),
  );
  const first = until(Math.min(reach, scenario.warmUp + length + roundUp(Math.ceil(lasts))));
  const goal = (pilot: Pilot) => {
    if (!isOver(pilot)) return Infinity;
    return [pilot.earlier, pilot].every((each) => each && isOverloaded(each, quietAfter(each)))
      ? 0
      : recovered(pilot);
  };
  return yield* runPilot(first, models, goal, until, reach);
}

/** Whether the request of a streak may still come back after its last failure. */
export const mayRepeat = (episode: Named, trial: Trial): boolean =>
  mayComeBack(countsIn(trial.evaluator.runs[0]!, episode)?.repeats?.latest, trial);

/** Whether a request that was last seen at `latest` may still come back, because a timer as long as any has put it off. */
export function mayComeBack(latest: Instant | undefined, { scenario, evaluator: { runs } }: Trial): boolean {
  const delays = (runs[0]!.deferred ?? []).map(({ delay }) => delay);
  const wait = Math.max(SECOND, ...delays) + GROWTH * slowestWorkOf(scenario);
  return latest !== undefined && scenario.duration < latest + wait;
}

function aftermathIn({ scenario, evaluator: { merged, runs } }: Trial, lasts: Duration) {
  const { at } = scenario.plan!.forced!;
  return aftermathOf({ metrics: merged, measures: runs[0]!.measures }, { began: at, over: at + lasts });
}

function isOverloaded(trial: Trial, lasts: Duration): boolean {
  const aftermath = aftermathIn(trial, lasts);
  return aftermath.outcome === 'collapses' && aftermath.isOverloaded === true;
}

export const hasRecovered = ({ evaluator }: Trial): boolean => evaluator.runs[0]!.recoveredAt! < Infinity;

/** The period after a forced run, if the system does not improve, and that period seems to miss a bound. */
export function* staysDown(
  pilot: Trial,
  { quietAfter, length }: Required<Pick<Forcing, 'quietAfter' | 'length'>>,
  { models }: Inquiry,
): Procedure<Trial | undefined> {
  if (!isComplete(pilot)) return isSuspected(pilot) ? pilot : undefined;
  if (!isSuspected(pilot) || aftermathIn(pilot, quietAfter(pilot)).outcome !== 'collapses') return undefined;
  const { scenario } = pilot;
  const times = { warmUp: scenario.duration, duration: scenario.duration + length };
  const next = checking(
    withTimes(scenario, times, { isChosen: undefined }),
    scenario.expect.filter(isStatistical),
  );
  const trial = yield* trialOf(continuing(pilot, next), models, seedsIn(pilot, 1));
  return isSuspected(trial) ? trial : undefined;
}
