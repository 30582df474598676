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
import { isDraining } from '../../analysis/stats/drift.js';
import { roundUp } from '../../analysis/stats/round-up.js';
import { sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { isStatistical } from '../../scenario/expectations/bounded.js';
import { keywordAndDataOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import {
  DURATION_MAX,
  dayOf,
  earlierRun,
  entriesOf,
  startsOf,
  USUAL_DURATION,
  windowsOf,
  withTimes,
} from '../../scenario/timing.js';
import { isPermanent } from '../../sim/faults/index.js';
import { slowestTimerOf } from '../collapse/triggers.js';
import {
  ALLOWANCE,
  ceilingOf,
  FLOOR,
  GROWTH,
  LEAD,
  LENGTH,
  SEEDS,
  shareOfFloor,
} from '../evaluate/budget.js';
import { operationsOf } from '../evaluate/evaluator.js';
import { goodputOf } from '../evaluate/goodput.js';
import { outcomeOf } from '../evaluate/reasons.js';
import { BEGINNING } from '../evaluate/stocks.js';
import { CLEAR_FACTOR } from '../evaluate/stopping.js';
import { mayResize } from '../run/constant-load.js';
import {
  ARRIVAL,
  changesOf,
  disturbedFor,
  endOf,
  hasLastingLoad,
  isCyclic,
  longestCycle,
  regularWork,
} from '../run/course.js';
import { continuing } from '../run/earlier.js';
import { bordersOf } from '../run/grid.js';
import { rateOf } from '../run/load.js';
import { dueAt, slowestWorkOf, workTimesOf } from '../run/milestones.js';
import { outageOf } from '../run/outage.js';
import { unfinishedPlans } from '../run/plans.js';
import { cycleOf } from '../run/schedules.js';
import { durationWanted } from './sample.js';
import {
  costOf,
  driftsOf,
  durationFor,
  isComplete,
  isGrowing,
  isOfWholeRun,
  missesOf,
  type Procedure,
  pendingIn,
  type Trial,
  trialOf,
} from './trials.js';

export const hasOpenTimes = ({ timing }: Scenario): boolean => timing?.open.includes('duration') === true;

export const hasOpenWarmUp = ({ timing }: Scenario): boolean => timing?.open.includes('warmUp') === true;

/** Returns the scenario with all its times fixed. */
export function* chooseTimes(stated: Scenario, models: Models): Procedure<Scenario> {
  if (stated.timing?.recurring && hasOpenTimes(stated)) {
    // Pilot runs need no episodes.
    const { recurring, ...timing } = stated.timing;
    const steady = yield* chooseTimes({ ...stated, timing }, models);
    return { ...steady, timing: { ...steady.timing!, recurring } };
  }
  if (!hasOpenTimes(stated))
    return hasOpenWarmUp(stated)
      ? withTimes(stated, { warmUp: yield* warmUpWithin(stated, models) })
      : stated;
  const chosen = yield* byPilotRuns(stated, models);
  // Reading the pilot run costs nothing in its own thread, whereas another would have to replay it.
  if (chosen.duration <= (earlierRun(chosen, stated.seed)?.endedAt ?? 0))
    yield* trialOf(chosen, models, [stated.seed]);
  return chosen;
}

/** The latest end of the warm-up within a stated duration. It is 0 if the start is part of the question. */
function warmUpMax(stated: Scenario): Instant {
  const { duration, faults } = stated;
  if (!hasLastingLoad(stated) || dayOf(stated) !== undefined || mayResize(stated)) return 0;
  return Math.min(
    Math.floor(duration / 2),
    ...changesOf(stated),
    ...entriesOf(faults).flatMap((each) => (isPermanent(each) ? [] : each.at)),
    ...windowsOf(stated).map((window) => duration - window),
  );
}

/** Twice the transient of a short pilot run, because other seeds may take longer. What does not settle is measured. */
function* warmUpWithin(stated: Scenario, models: Models): Procedure<Instant> {
  const most = warmUpMax(stated);
  let duration = Math.min(most, Math.max(usualLength(stated), GROWTH * slowestWorkOf(stated)));
  if (duration < ARRIVAL) return 0;
  const calm = { ...stated, faults: stated.faults.filter(isPermanent), expect: [], observe: [], report: [] };
  for (; ; duration = Math.min(most, GROWTH * duration)) {
    const pilot = yield* trialOf(withTimes(calm, { warmUp: 0, duration }), models, [stated.seed]);
    if (duration < most && duration < reactionTime(pilot, models)) continue;
    const warmUp = 2 * pilot.evaluator.steadiness.stocks.transient();
    return warmUp < duration && driftsOf(pilot).length === 0 ? warmUp : 0;
  }
}

/**
 * How long a pilot run must be to show the reaction to a fault that is there from the start, such as a failover or the
 * removal of a node by a health check. It is 0 if no failures matter, or if they have outlasted every timer.
 */
function reactionTime(pilot: Trial, models: Models): Duration {
  const { scenario, evaluator } = pilot;
  if (scenario.faults.length === 0 || (scenario.expect.length > 0 && missesOf(pilot).size === 0)) return 0;
  const failures = evaluator.steadiness.stocks.all().filter(({ kind }) => kind === 'failures');
  const windows = Math.max(0, ...failures.map(({ levels }) => 1 + levels.findLastIndex(Boolean)));
  const hasEnded = failures.every(({ levels }) => levels.length > windows);
  // An overload explains failures that last, and its runs are the slowest.
  if (!hasEnded && driftsOf(pilot).some(({ kind }) => kind === 'queue')) return 0;
  const failedUntil = hasEnded ? windows * windowStep(scenario.duration) : scenario.duration;
  const patience = 2 * slowestTimerOf({ scenario, models });
  return failedUntil >= patience ? 0 : hasEnded ? Math.ceil(failedUntil / BEGINNING) : patience;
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
    const middle = Math.round((warmUp + (changesOf(planned).at(-1) ?? dayOf(stated) ?? LENGTH.min)) / 2);
    const shift = open.includes('at') ? middle - stated.faults[0]!.at : 0;
    return yield* untilRecovered(withTimes(stated, { warmUp, shift }), models);
  }
  if (planned === stated) return yield* untilSettled(stated, models, true);
  const { warmUp } = yield* untilSettled({ ...planned, expect: [], observe: [] }, models, false);
  const at = roundUp(wholeSeconds(warmUp + usualLength(stated) / 3 + SECOND - 1));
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

/** A minute, or the time for one seed's share of the floor if that is shorter. */
function usualLength(scenario: Scenario): Duration {
  const rate = sumOf(
    scenario.clients,
    ({ arrivals }) => rateOf(arrivals, arrivals.kind === 'profile' ? Infinity : 0) ?? Number.NaN,
  );
  // The number of nodes changes only a few times a minute.
  if (mayResize(scenario)) return USUAL_DURATION;
  if (Number.isNaN(rate)) return LENGTH.withoutRate;
  return Math.min(
    USUAL_DURATION,
    Math.max(LENGTH.min, wholeSeconds((FLOOR.operations * SECOND) / FLOOR.seeds / rate)),
  );
}

/** The longest run of which a sample can have this many. Even the largest system may grow once. */
const reachOf = (first: Trial, seeds: number = SEEDS.min): Instant =>
  durationFor(
    Math.max(GROWTH * costOf(first), (ALLOWANCE.sample * ceilingOf(first.scenario)) / seeds),
    first,
  );

const isFarOff = (trial: Trial): boolean => missesOf(trial).size > CLEAR_FACTOR - 1;

/** Whether anything may still end a failure: a queue that drains, or a process that is pending. */
const isImproving = (trial: Trial): boolean =>
  pendingIn(trial).length > 0 ||
  unfinishedPlans(trial.scenario, trial.evaluator.runs).length > 0 ||
  trial.evaluator.steadiness.stocks.all().some(({ kind, levels }) => kind === 'queue' && isDraining(levels));

/** Whether a queue grows in two successive pilot runs, and neither a limit nor anything else will end that. */
const staysOverloaded = (earlier: Trial, trial: Trial): boolean =>
  [earlier, trial].every(
    (each) => isGrowing(each) && driftsOf(each).every(({ limit }) => limit === Infinity),
  ) && !isImproving(trial);

/** Moves the period of an overload past the queues that settle, as while an autoscaler acts. They would be taken for its cause. */
function afterOtherQueues(stated: Scenario, early: Scenario, pilot: Trial): Scenario {
  const drifts = driftsOf(pilot);
  const warmUp = roundUp(
    pilot.evaluator.steadiness.stocks.transient(
      ({ kind, group }) => kind === 'queue' && drifts.every((each) => each.group !== group),
    ),
  );
  return hasOpenWarmUp(stated) && warmUp > early.warmUp
    ? fixed(stated, warmUp, warmUp + early.duration - early.warmUp)
    : early;
}

/** @param isMeasured whether the result will be measured, and not only give the warm-up */
function* untilSettled(stated: Scenario, models: Models, isMeasured: boolean): Procedure<Scenario> {
  const length = Math.max(usualLength(stated), ...windowsOf(stated));
  const leadOf = (time: Duration) => (hasOpenWarmUp(stated) ? roundUp(LEAD * time) : stated.warmUp);
  const first = yield* trialOf(fixed(stated, leadOf(length), leadOf(length) + length), models, [stated.seed]);
  if (!isComplete(first)) return first.scenario;
  const slowest = workTimesOf(stated).findLast((time) => (1 + GROWTH) * time <= reachOf(first)) ?? 0;
  const due = pendingIn(first).map((each) => ('needs_s' in each ? dueAt(each)! : 0));
  const ofFile = Math.max((1 + GROWTH) * slowest, ...due.filter((at) => at <= reachOf(first)));
  for (let trial = first; ;) {
    const { duration } = trial.scenario;
    const declared = roundUp(Math.max(ofFile, Math.min(reachOf(first), reactionTime(trial, models))));
    const transient = trial.evaluator.steadiness.stocks.transient();
    const isSettled = driftsOf(trial).length === 0 && 2 * transient <= duration;
    if (isSettled && duration >= declared) {
      // Other seeds may take longer to react to a fault.
      const settledAt = stated.faults.length > 0 ? 2 * transient : transient;
      const warmUp = Math.max(first.scenario.warmUp, roundUp(Math.max(settledAt, slowest)));
      const wanted = Math.max(
        GROWTH * slowest,
        isMeasured ? sampleLength(trial, reachOf(first, FLOOR.seeds) - warmUp) : 0,
      );
      const chosen = inWholeCycles(stated, warmUp, Math.max(length, roundUp(Math.ceil(wanted))), first);
      return isMeasured ? continuing(trial, chosen) : chosen;
    }
    const end = duration < declared ? Math.min(declared, GROWTH * duration) : GROWTH * duration;
    // One seed can follow a slow drift further than all can.
    if (
      end >
      Math.max(
        declared,
        GROWTH * first.scenario.duration,
        Math.min(reachOf(first), durationFor(FLOOR.work, first)),
      )
    )
      return trial.scenario;
    const longer = yield* trialOf(continuing(trial, fixed(stated, leadOf(end), end)), models, [stated.seed]);
    if (!isComplete(longer)) return trial.scenario;
    if (staysOverloaded(trial, longer))
      return continuing(longer, afterOtherQueues(stated, trial.scenario, longer));
    trial = longer;
  }
}

/**
 * The measured time that one seed contributes to the floor. Only the whole-run statistics of a steady system may get it
 * from few long runs. Near saturation, runs must also be long against the memory of the queues.
 */
function sampleLength(trial: Trial, most: Duration): Duration {
  const { scenario, evaluator } = trial;
  const { warmUp, duration, expect, clients, faults } = scenario;
  const rate =
    sumOf(clients, ({ arrivals }) => rateOf(arrivals, 0) ?? 0) / SECOND ||
    operationsOf(evaluator.merged) / (duration - warmUp);
  const least = rate && FLOOR.operations / SEEDS.max / rate;
  // A bound that is missed by far needs no precise value.
  if (isFarOff(trial)) return Math.min(most, least);
  const bounds = expect.filter((each) => isStatistical(each) && each.kind !== 'cost');
  const isPooled =
    bounds.length > 0 &&
    bounds.every(isOfWholeRun) &&
    scenario.timing!.isContinued &&
    faults.every(isPermanent) &&
    !mayResize(scenario);
  const ofFloor = isPooled ? 1 / shareOfFloor(rate, costOf(trial) / duration) / FLOOR.seeds : 0;
  return Math.min(
    most,
    Math.max(
      least,
      ofFloor,
      Math.min(evaluator.steadiness.spans(FLOOR.seeds).steady, durationFor(FLOOR.work, trial)),
    ),
  );
}

/** Covers whole cycles of the regular work. The first cycle lacks that work, so it is the warm-up if the floor still fits. */
function inWholeCycles(stated: Scenario, settledAt: Instant, length: Duration, first: Trial): Scenario {
  const most = reachOf(first) / (1 + LEAD);
  const jobs = cyclesOf(stated).filter(({ period }) => period <= most);
  const cycle = jobs.length === 0 ? 1 : Math.min(cycleOf(jobs), most);
  const whole = (time: number) => Math.ceil(Math.ceil(time / cycle) * cycle);
  const own =
    2 * cycle <= reachOf(first, FLOOR.seeds)
      ? whole(settledAt)
      : Math.max(settledAt, Math.ceil(LEAD * cycle));
  const warmUp = hasOpenWarmUp(stated) ? own : stated.warmUp;
  return fixed(stated, warmUp, warmUp + whole(length));
}

function* untilRecovered(stated: Scenario, models: Models): Procedure<Scenario> {
  const { warmUp, faults, expect } = stated;
  const cycles = (dayOf(stated) === undefined ? SEEDS.min : 1) * longestCycle(stated);
  const last = Math.max(warmUp, ...changesOf(stated));
  const window = Math.max(0, ...windowsOf(stated));
  const calm = expect
    .map((each) => keywordAndDataOf(each))
    .map((own) => own?.[0].calmAtEnd?.(own[1], USUAL_DURATION) ?? 0);
  const waits = expect.map((each) => ('within' in each && Number.isFinite(each.within) ? each.within! : 0));
  const usual = usualLength(stated);
  // The first guess is that the recovery takes as long as the disturbance. A whole window must follow it.
  const wait = Math.max(
    usual + Math.max(0, ...calm, ...waits),
    Math.min(usual, disturbedFor(stated)) + window,
  );
  let end = cycles > 0 ? last + cycles : roundUp(last + wait);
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
    const isHopeless = recoveredAt === Infinity && cannotRecover(earlier, trial, end - last, models);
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

/** Whether the system will stay as it is, or only get worse. While a disturbance lasts, every timer first gets the time to act. */
function cannotRecover(earlier: Trial | undefined, trial: Trial, waited: Duration, models: Models): boolean {
  const { scenario, evaluator } = trial;
  const { faults, timing } = scenario;
  if (waited > LENGTH.recoveryMax) return unfinishedPlans(scenario, evaluator.runs).length === 0;
  if (isImproving(trial)) return false;
  if (faults.length === 0 && earlier && staysOverloaded(earlier, trial)) return true;
  const hasEnded =
    faults.length > 0 && faults.every((each) => isPermanent(each) || each.duration !== undefined);
  const isGrowingWorse = hasEnded && driftsOf(trial).some(({ kind }) => kind === 'queue');
  if (isGrowingWorse && missesOf(trial).verdict === 'fail') return true;
  const slowest = Math.max(
    slowestTimerOf({ scenario, models }),
    ...timing!.timers.map(({ length }) => length),
  );
  return earlier !== undefined && waited > 2 * slowest && !lacksTime(trial);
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
    if (!hasOpenTimes(own))
      return hasOpenWarmUp(own) ? withTimes(own, { warmUp: Math.min(warmUp, warmUpMax(own)) }) : own;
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
