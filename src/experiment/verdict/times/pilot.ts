/**
 * The pilot run: one seed that goes on until the system has settled after its start, or has recovered from its last change.
 *
 * It uses the file's own seed, so that any seed can be replayed alone. It is often the first measured run too.
 *
 * Source: Law, Simulation Modeling and Analysis, 5th ed., §9.5.
 */

import { windowStep } from '../../../analysis/metrics/windows.js';
import { isDraining } from '../../../analysis/stats/drift.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { DURATION_MAX } from '../../../scenario/timing.js';
import { isPermanent } from '../../../sim/faults/index.js';
import { continuing } from '../../run/earlier-runs.js';
import { dueAt, workTimesOf } from '../../run/milestones.js';
import { unfinishedPlans } from '../../run/model-plans.js';
import { slowestTimerOf } from '../../run/slowest-timer.js';
import { changesOf, endOf, hasLastingLoad } from '../../run/stated-changes.js';
import { ceilingOf } from '../budget.js';
import { ALLOWANCE, BEGINNING, FLOOR, GROWTH, LENGTH, SEEDS } from '../constants.js';
import { onlyFills } from '../hazards/index.js';
import { outcomeOf } from '../reasons.js';
import { durationWanted } from '../sample.js';
import { goodputOf } from '../statistics/goodput.js';
import {
  costOf,
  driftsOf,
  durationFor,
  isComplete,
  isGrowing,
  missesOf,
  type Procedure,
  pendingIn,
  type Trial,
  trialOf,
} from '../trials.js';

/** The longest run so far, with the one that it continues and the first one. */
export interface Pilot extends Trial {
  readonly models: Models;
  readonly earlier?: Trial;
  readonly first: Trial;
}

/** Returns the time that a pilot run should reach. The run is long enough if that time has passed. */
type Goal = (pilot: Pilot) => Instant;

/**
 * Continues a run towards its goal, as far as the ceiling allows. Each step multiplies the time since the last change by at most `GROWTH`.
 *
 * @param until gives the scenario of a longer run
 */
export function* runPilot(
  scenario: Scenario,
  models: Models,
  goal: Goal,
  until: (end: Instant) => Scenario,
  latest: number = DURATION_MAX,
): Procedure<Pilot> {
  const seeds = [scenario.seed];
  const since = lastChangeOf(scenario);
  const first = yield* trialOf(scenario, models, seeds);
  let pilot: Pilot = { ...first, models, first };
  while (isComplete(pilot)) {
    const { duration } = pilot.scenario;
    const step = roundUp(Math.min(reachOf(first), since + GROWTH * (duration - since)));
    const end = Math.min(goal(pilot), step, latest);
    if (end <= duration) break;
    const longer = yield* trialOf(continuing(pilot, until(end)), models, seeds);
    if (!isComplete(longer)) break;
    pilot = { ...pilot, ...longer, earlier: { scenario: pilot.scenario, evaluator: pilot.evaluator } };
  }
  return pilot;
}

/** The longest run of which a sample can have this many. Even the largest system may grow once. */
export const reachOf = (first: Trial, seeds: number = SEEDS.min): Instant =>
  durationFor(
    Math.max(GROWTH * costOf(first), (ALLOWANCE.sample * ceilingOf(first.scenario)) / seeds),
    first,
  );

export const lastChangeOf = (scenario: Scenario): Instant => changesOf(scenario).at(-1) ?? 0;

/**
 * The goal of a constant system: to pass the times that the file and its models declare, and to show stocks that have settled.
 *
 * @param keepsFailing whether it is known that no timer ends the failures
 */
export function settled(pilot: Pilot, keepsFailing = false): Instant {
  const { scenario, earlier, first } = pilot;
  if (staysOverloaded(pilot)) return 0;
  // A slow drift is left to the continuation, which follows it with one seed.
  const isAffordable = earlier === undefined || GROWTH * costOf(pilot) <= FLOOR.work;
  if (!hasSettled(pilot) && isAffordable) return GROWTH * scenario.duration;
  const due = pendingIn(first).flatMap((each) => ('needs_s' in each ? dueAt(each)! : []));
  const times = [(1 + GROWTH) * slowestWorkWithin(first), ...due.filter((at) => at <= reachOf(first))];
  return roundUp(Math.max(...times, keepsFailing ? 0 : Math.ceil(reactionTime(pilot) / BEGINNING)));
}

export const hasSettled = (trial: Trial): boolean =>
  driftsOf(trial).every((each) => onlyFills(each, trial.scenario)) &&
  2 * trial.evaluator.steadiness.stocks.transient() <= trial.scenario.duration;

/** The slowest work of the file against which a run can still be long. */
export const slowestWorkWithin = (first: Trial): Duration =>
  workTimesOf(first.scenario).findLast((time) => (1 + GROWTH) * time <= reachOf(first)) ?? 0;

/**
 * How long operations have failed after a fault that is there from the start, while a failover or a health check may end that.
 * It is 0 if the failures do not matter, have outlasted every timer, or come from an overload.
 */
function reactionTime(pilot: Pilot): Duration {
  const { scenario, evaluator } = pilot;
  const isHarmless = scenario.expect.length > 0 && missesOf(pilot).size === 0;
  if (scenario.faults.length === 0 || isHarmless) return 0;
  const failures = evaluator.steadiness.stocks.all().filter(({ kind }) => kind === 'failures');
  const windows = Math.max(0, ...failures.map(({ levels }) => 1 + levels.findLastIndex(Boolean)));
  const time = windows * windowStep(scenario.duration);
  const isOverloaded = hasQueueDrift(pilot) && failures.some(({ levels }) => levels.length === windows);
  return time < 2 * slowestTimerOf(pilot) && !isOverloaded ? time : 0;
}

/** The goal of a system that changes: to show its recovery, or that there will be none. */
export const recovered: Goal = (pilot) => {
  const { scenario, earlier, evaluator } = pilot;
  const { faults, duration, timing } = scenario;
  const { recoveredAt = 0 } = evaluator.runs[0]!;
  if (recoveredAt < Infinity) return lacksTime(pilot) ? Infinity : 0;
  if (isImproving(pilot)) return Infinity;
  // While a fault lasts, even an overload may end with a failover.
  const isUndisturbed = faults.every((each) => isPermanent(each) || each.duration !== undefined);
  const hasCollapsed = faults.length > 0 && hasQueueDrift(pilot) && missesOf(pilot).verdict === 'fail';
  if (isUndisturbed && (hasCollapsed || staysOverloaded(pilot))) return 0;
  const timers = timing!.timers.map(({ length }) => length).filter((each) => each <= LENGTH.timerMax);
  const waited = duration - lastChangeOf(scenario);
  const mayReact = earlier === undefined || waited <= 2 * Math.max(slowestTimerOf(pilot), ...timers);
  return mayReact || lacksTime(pilot) ? Infinity : 0;
};

/** The same goal in doublings, while the end is in sight. All seeds run as far as the pilot run, so a long step costs many times over. */
export const recoveredSoon: Goal = (pilot) => {
  const since = lastChangeOf(pilot.scenario);
  const doubled = roundUp(2 * pilot.scenario.duration - since);
  const isInSight = doubled > pilot.scenario.duration && (hasDrainingQueue(pilot) || lacksTime(pilot));
  return Math.min(recovered(pilot), isInSight ? doubled : Infinity);
};

const hasQueueDrift = (trial: Trial): boolean => driftsOf(trial).some(({ kind }) => kind === 'queue');

const hasDrainingQueue = ({ evaluator }: Trial): boolean =>
  evaluator.steadiness.stocks.all().some(({ kind, levels }) => kind === 'queue' && isDraining(levels));

/** Whether anything may still end a failure: a queue that drains, or a process that is pending. */
const isImproving = (trial: Trial): boolean =>
  pendingIn(trial).length > 0 ||
  unfinishedPlans(trial.scenario, trial.evaluator.runs).length > 0 ||
  hasDrainingQueue(trial);

/** Whether a queue grows in two successive runs, and neither a limit nor anything else will end that. */
export const staysOverloaded = (pilot: Pilot): pilot is Pilot & { readonly earlier: Trial } =>
  [pilot.earlier, pilot].every(
    (each) => each && isGrowing(each) && driftsOf(each).every(({ limit }) => limit === Infinity),
  ) && !isImproving(pilot);

/** Whether a load that ends, the work that a fault has started, or a check has not finished. */
function lacksTime(trial: Trial): boolean {
  const { scenario, evaluator } = trial;
  const { reasons } = outcomeOf(scenario, evaluator.expectations(), evaluator.runs, []);
  const isSending =
    scenario.clients.every((group) => endOf(group, scenario) < Infinity) &&
    goodputOf(evaluator.merged, []).at(-1)!.offered > 0;
  return (
    isSending ||
    (!hasLastingLoad(scenario) && hasDrainingQueue(trial)) ||
    evaluator.runs[0]!.faults.some(({ job }) => job?.isUnfinished) ||
    reasons.some((each) => durationWanted(each, trial) > 0)
  );
}
