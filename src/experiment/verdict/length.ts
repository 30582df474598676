/**
 * Chooses the times that a file leaves out, by sequential run-length control.
 *
 * A pilot run grows until its stocks have settled, which gives the warm-up. With faults or a changing load, a second one
 * grows until the system has recovered. Both use the file's own seed, so that any seed can be replayed alone. The last
 * pilot run is often the first measured run too.
 *
 * Source: Law, Simulation Modeling and Analysis, 5th ed., §9.5.
 */

import { windowStep } from '../../analysis/metrics/windows.js';
import { isDraining, transientOf } from '../../analysis/stats/drift.js';
import { sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { keywordAndDataOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import {
  DURATION_MAX,
  dayOf,
  earlierRun,
  startsOf,
  USUAL_DURATION,
  windowsOf,
  withTimes,
} from '../../scenario/timing.js';
import { isPermanent } from '../../sim/faults/index.js';
import { slowestTimerOf } from '../collapse/triggers.js';
import { goodputOf, totalOf } from '../evaluate/goodput.js';
import { outcomeOf } from '../evaluate/reasons.js';
import { roundUp } from '../evaluate/steadiness.js';
import { BUDGET, CLEAR_FACTOR, RUNS_FOR_SPREAD } from '../evaluate/stopping.js';
import { changesOf, endOf, hasLastingLoad, isCyclic, longestCycle, regularWork } from '../run/course.js';
import { continuing } from '../run/earlier.js';
import { bordersOf } from '../run/grid.js';
import { rateOf } from '../run/load.js';
import { outageOf } from '../run/outage.js';
import { unfinishedPlans } from '../run/plans.js';
import { cycleOf } from '../run/schedules.js';
import { dueAt, durationWanted, GROWTH, pendingIn } from './needs.js';
import { costOf, isComplete, missesOf, type Procedure, type Trial, trialOf } from './trials.js';

/** A run measures a minute, but less if that has more operations than `usual`, and more if it has fewer than `min`. */
const OPERATIONS = { min: 1000, usual: 20_000 };
const LENGTH_MIN: Duration = 3 * SECOND;
/** Closed-loop clients state no rate. */
const LENGTH_WITHOUT_RATE: Duration = 10 * SECOND;
/** The first guess of the warm-up, as a share of the measured period. */
const WARM_UP_SHARE = 0.1;
/** A system that has not recovered this long after the last fault is taken to stay as it is. */
const RECOVERY_MAX: Duration = 3600 * SECOND;

export const hasOpenTimes = ({ timing }: Scenario): boolean => timing?.open.includes('duration') === true;

/** Returns the scenario with all its times fixed. */
export function* chooseTimes(stated: Scenario, models: Models): Procedure<Scenario> {
  if (!hasOpenTimes(stated)) return stated;
  const chosen = yield* byPilotRuns(stated, models);
  // Reading the pilot run costs nothing in its own thread, whereas another would have to replay it.
  if (chosen.duration <= (earlierRun(chosen, stated.seed)?.endedAt ?? 0))
    yield* trialOf(chosen, models, [stated.seed]);
  return chosen;
}

function* byPilotRuns(stated: Scenario, models: Models): Procedure<Scenario> {
  const { open } = stated.timing!;
  const planned = open.includes('at')
    ? { ...stated, faults: stated.faults.filter(({ at }) => at === 0) }
    : stated;
  const starts = [
    ...changesOf(planned),
    ...planned.faults.filter((each) => !isPermanent(each)).map(({ at }) => at),
  ];
  if (starts.length > 0 || !hasLastingLoad(stated) || dayOf(stated) !== undefined) {
    const first = hasLastingLoad(stated) && starts.length > 0 ? Math.min(...starts) : 0;
    const warmUp = open.includes('warmUp') ? wholeSeconds(first / 3) : stated.warmUp;
    const middle = Math.round((warmUp + (changesOf(planned).at(-1) ?? dayOf(stated) ?? LENGTH_MIN)) / 2);
    const shift = open.includes('at') ? middle - stated.faults[0]!.at : 0;
    return yield* untilRecovered(withTimes(stated, { warmUp, shift }), models);
  }
  if (planned === stated) return yield* untilSettled(stated, models, true);
  const { warmUp, duration } = yield* untilSettled({ ...planned, expect: [], observe: [] }, models, false);
  // The fault can then move against a whole cycle of the schedules.
  const before = Math.max(
    usualLength(stated) / 3,
    ...cyclesOf(stated).map(({ period }) => Math.min(period, duration - warmUp)),
  );
  const at = roundUp(wholeSeconds(warmUp + before + SECOND - 1));
  return yield* untilRecovered(withTimes(stated, { warmUp, shift: at - stated.faults[0]!.at }), models);
}

/** The regular work that is rare enough for the end of a run to matter. */
const cyclesOf = (scenario: Scenario) =>
  regularWork(scenario).flatMap(({ period }) =>
    period >= SECOND && period < Infinity ? { period: Math.round(period / MILLISECOND) * MILLISECOND } : [],
  );

const wholeSeconds = (time: number): Instant => Math.floor(time / SECOND) * SECOND;

const fixed = (stated: Scenario, warmUp: Instant, duration: Instant): Scenario =>
  withTimes(stated, { warmUp, duration: Math.min(duration, DURATION_MAX) }, { open: [], isChosen: true });

function usualLength({ clients, nodes }: Scenario): Duration {
  const rate = sumOf(
    clients,
    ({ arrivals }) => rateOf(arrivals, arrivals.kind === 'profile' ? Infinity : 0) ?? Number.NaN,
  );
  // An autoscaler decides only a few times a minute.
  if (nodes.some(({ lifecycle }) => lifecycle !== undefined)) return USUAL_DURATION;
  if (Number.isNaN(rate)) return LENGTH_WITHOUT_RATE;
  return Math.min(USUAL_DURATION, Math.max(LENGTH_MIN, wholeSeconds((OPERATIONS.usual * SECOND) / rate)));
}

/** The longest run that leaves room in the budget for a few seeds. Even the largest system may grow once. */
const reachOf = (first: Trial): Instant =>
  Math.min(
    DURATION_MAX,
    first.scenario.duration * Math.max(GROWTH, BUDGET.events / RUNS_FOR_SPREAD / costOf(first)),
  );

/** Whether the queues grow in two successive pilot runs, and nothing is pending that could end that. */
const isOverloaded = (...trials: readonly (Trial | undefined)[]): boolean =>
  trials.every(
    (each) =>
      each?.evaluator.steadiness.steadiness.kind === 'growing' &&
      each.evaluator.steadiness.stocks.drifts().every(({ limit }) => limit === Infinity) &&
      pendingIn(each).length === 0,
  );

/** Whether two successive pilot runs miss a bound by far, without any sign of a change. */
const staysMissed = (earlier: Trial | undefined, trial: Trial): boolean =>
  earlier !== undefined &&
  missesOf(earlier).size > CLEAR_FACTOR - 1 &&
  missesOf(trial).size >= missesOf(earlier).size &&
  pendingIn(trial).length === 0 &&
  trial.evaluator.steadiness.stocks.drifts().length === 0;

/** @param isMeasured whether the result will be measured, and not only give the warm-up */
function* untilSettled(stated: Scenario, models: Models, isMeasured: boolean): Procedure<Scenario> {
  const isOpen = stated.timing!.open.includes('warmUp');
  const length = Math.max(usualLength(stated), ...windowsOf(stated));
  const guess = isOpen ? roundUp(WARM_UP_SHARE * length) : stated.warmUp;
  const first = yield* trialOf(fixed(stated, guess, guess + length), models, [stated.seed]);
  if (!isComplete(first)) return first.scenario;
  const reach = reachOf(first);
  const jobs = cyclesOf(stated).filter(({ period }) => 2 * period <= reach);
  const cycle = jobs.length === 0 ? 1 : Math.min(cycleOf(jobs), reach / 2);
  const inCycles = (time: number) => Math.ceil(Math.ceil(time / cycle) * cycle);
  let trial = first;
  let earlier: Trial | undefined;
  for (;;) {
    const { duration } = trial.scenario;
    const { stocks, spans } = trial.evaluator.steadiness;
    const transient =
      windowStep(duration) *
      Math.max(0, ...stocks.all().map(({ levels, grain }) => transientOf(levels, grain)));
    const due = earlier
      ? 0
      : Math.max(0, ...pendingIn(trial).map((each) => (each.kind === 'leak' ? 0 : dueAt(each)!)));
    const isSettled = stocks.drifts().length === 0 && 2 * transient <= duration && due === 0;
    if (isSettled) {
      const warmUp = isOpen ? inCycles(Math.max(guess, roundUp(transient))) : guess;
      const operations = totalOf(goodputOf(first.evaluator.merged, []), 'offered');
      const rate =
        sumOf(stated.clients, ({ arrivals }) => rateOf(arrivals, 0) ?? 0) / SECOND || operations / length;
      // Near saturation, a precise value needs very long runs. A bound that is missed by far needs none.
      const steady = missesOf(trial).size > CLEAR_FACTOR - 1 ? 0 : spans(RUNS_FOR_SPREAD).steady;
      const wanted = isMeasured ? Math.max(rate && OPERATIONS.min / rate, steady) : 0;
      const end = warmUp + inCycles(Math.max(length, roundUp(Math.ceil(Math.min(wanted, reach - warmUp)))));
      return isMeasured ? continuing(trial, fixed(stated, warmUp, end)) : fixed(stated, warmUp, end);
    }
    const next = Math.max(GROWTH * duration, due);
    if (isOverloaded(earlier, trial)) return continuing(trial, earlier!.scenario);
    if (next > reach || staysMissed(earlier, trial)) return trial.scenario;
    earlier = trial;
    trial = yield* trialOf(
      continuing(trial, fixed(stated, isOpen ? roundUp(WARM_UP_SHARE * next) : guess, next)),
      models,
      [stated.seed],
    );
    if (!isComplete(trial)) return earlier.scenario;
  }
}

function* untilRecovered(stated: Scenario, models: Models): Procedure<Scenario> {
  const { warmUp, faults, expect } = stated;
  const cycles = (dayOf(stated) === undefined ? RUNS_FOR_SPREAD : 1) * longestCycle(stated);
  const last = Math.max(warmUp, ...changesOf(stated));
  const window = Math.max(0, ...windowsOf(stated));
  const calm = expect
    .map((each) => keywordAndDataOf(each))
    .map((own) => own?.[0].calmAtEnd?.(own[1], USUAL_DURATION) ?? 0);
  const waits = expect.map((each) => ('within' in each && Number.isFinite(each.within) ? each.within! : 0));
  let end =
    cycles > 0 ? last + cycles : roundUp(last + usualLength(stated) + Math.max(window, ...calm, ...waits));
  let trial: Trial | undefined;
  let reach: Instant | undefined;
  for (;;) {
    const earlier: Trial | undefined = trial;
    const longer = fixed(
      stated,
      warmUp,
      Math.max(end, ...faults.filter(({ repeats }) => !repeats?.index).map(({ at }) => at + cycles)),
    );
    trial = yield* trialOf(earlier ? continuing(earlier, longer) : longer, models, [stated.seed]);
    if (!isComplete(trial) || cycles > 0) return (earlier ?? trial).scenario;
    reach ??= reachOf(trial);
    const { recoveredAt = last } = trial.evaluator.runs[0]!;
    const next = roundUp(Math.min(reach, last + GROWTH * (end - last)));
    const isHopeless =
      recoveredAt === Infinity &&
      unfinishedPlans(stated, trial.evaluator.runs).length === 0 &&
      (end - last > RECOVERY_MAX ||
        staysFailed(earlier, trial, end - last, models) ||
        (faults.length === 0 ? isOverloaded(earlier, trial) : hasCollapsed(trial)));
    if (next <= end || isHopeless || (recoveredAt < Infinity && !lacksTime(trial)))
      return continuing(
        trial,
        withOutage(
          recoveredAt + window > end && recoveredAt < end
            ? fixed(stated, warmUp, roundUp(recoveredAt + window))
            : trial.scenario,
          trial,
          recoveredAt,
        ),
      );
    end = next;
  }
}

/** Whether an expectation has failed, and a queue still grows after the last fault has ended. More time only adds to that. */
const hasCollapsed = (trial: Trial): boolean =>
  trial.scenario.faults.every((each) => isPermanent(each) || each.duration !== undefined) &&
  trial.evaluator.steadiness.stocks
    .drifts()
    .some(({ kind, levels }) => kind === 'queue' && !isDraining(levels)) &&
  pendingIn(trial).length === 0 &&
  missesOf(trial).verdict === 'fail';

/** Whether the faults and the load last, and two successive pilot runs fail although every timer has had time to act. */
function staysFailed(earlier: Trial | undefined, trial: Trial, waited: Duration, models: Models): boolean {
  const { scenario, evaluator } = trial;
  return (
    scenario.faults.every(({ duration }) => duration === undefined) &&
    [earlier, trial].every((each) => each && missesOf(each).verdict === 'fail') &&
    waited >
      2 *
        Math.max(
          slowestTimerOf({ scenario, models }),
          ...scenario.timing!.timers.map(({ length }) => length),
        ) &&
    !evaluator.steadiness.stocks.all().some(({ kind, levels }) => kind === 'queue' && isDraining(levels)) &&
    pendingIn(trial).length === 0 &&
    !lacksTime(trial)
  );
}

/** Whether a job, the work of a load that ends, or a check have not finished. */
function lacksTime(trial: Trial): boolean {
  const { scenario, evaluator } = trial;
  const { runs, merged } = evaluator;
  const { reasons } = outcomeOf(scenario, evaluator.expectations(), runs, []);
  const isSending =
    scenario.clients.every((group) => endOf(group, scenario) < Infinity) &&
    goodputOf(merged, []).at(-1)!.offered > 0;
  const hasBacklog =
    !hasLastingLoad(scenario) &&
    evaluator.steadiness.stocks
      .all()
      .some(
        ({ kind, levels, grain }) =>
          kind === 'queue' && levels.at(-1)! > grain && levels.at(-1)! < levels.at(-2)!,
      );
  return (
    isSending ||
    hasBacklog ||
    runs[0]!.faults.some(({ job }) => job?.isUnfinished) ||
    reasons.some((each) => durationWanted(each, trial) > 0)
  );
}

/** A fault without an end and without a visible transient applies to the rest of the run. */
function withOutage(
  scenario: Scenario,
  { evaluator, scenario: piloted }: Trial,
  recoveredAt: Instant,
): Scenario {
  const { warmUp, duration, faults, timing } = scenario;
  const from = Math.max(
    warmUp,
    Math.min(
      ...startsOf(timing!.plans),
      ...faults.filter((each) => !isPermanent(each) && !isCyclic(each)).map(({ at }) => at),
    ),
  );
  const ends = evaluator.runs[0]!.faults.map(({ from, to }) => (to < piloted.duration ? to : from));
  const { restoredAt = Infinity } = evaluator.runs[0]!;
  const end = Math.max(Math.min(recoveredAt, restoredAt), ...ends);
  const to = Math.min(duration, bordersOf(piloted, scenario.seed).find((at) => at >= end) ?? duration);
  const limited = { ...scenario, timing: { ...timing!, outage: { from, to: to > from ? to : duration } } };
  return from < duration && outageOf(limited) ? limited : scenario;
}

/** Gives variants whose times were chosen the longest warm-up, time before the fault and time after it of any of them. */
export function withEqualPeriods(
  stated: readonly Scenario[],
  chosen: readonly Scenario[],
): readonly Scenario[] {
  const faultOf = (i: number) =>
    stated[i]!.timing?.open.includes('at') ? chosen[i]!.faults[0]!.at : undefined;
  const latest = (read: (each: Scenario, i: number) => number) => Math.max(...chosen.map(read));
  const at = latest((_, i) => faultOf(i) ?? 0);
  const shiftOf = (i: number) => at - (faultOf(i) ?? at);
  const warmUp = latest((each) => each.warmUp);
  const duration = latest(
    (each, i) => each.duration + (changesOf(each).length > 0 ? shiftOf(i) : warmUp - each.warmUp),
  );
  const to = latest(({ timing }, i) => (timing?.outage?.to ?? 0) + shiftOf(i));
  return stated.map((own, i) => {
    if (!hasOpenTimes(own)) return own;
    const { outage } = chosen[i]!.timing!;
    const firstChange = changesOf(chosen[i]!)[0] ?? Infinity;
    const times = {
      warmUp: own.timing!.open.includes('warmUp') ? Math.min(warmUp, firstChange + shiftOf(i)) : own.warmUp,
      duration,
      shift: faultOf(i) === undefined ? 0 : at - own.faults[0]!.at,
    };
    return withTimes(own, times, {
      open: [],
      isChosen: true,
      ...(outage && { outage: { from: outage.from + shiftOf(i), to } }),
    });
  });
}
