/**
 * Chooses the times that a file leaves out. The file gives a first guess, a pilot run goes on from there (`pilot.ts`), and the
 * measured period is read from its record.
 */

import type { RunPeriod } from '../../../analysis/results/follow-up.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { sumOf } from '../../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../../kernel/time.js';
import { boundedBy, isStatistical } from '../../../scenario/expectations/bounded.js';
import { type Expectation, keywordAndDataOf } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import {
  DURATION_MAX,
  dayOf,
  entriesOf,
  startsOf,
  USUAL_DURATION,
  windowsOf,
} from '../../../scenario/timing.js';
import { isPermanent } from '../../../sim/faults/index.js';
import { scaledDown, scaleOf } from '../../run/cell.js';
import { mayResize } from '../../run/constant-load.js';
import { continuing } from '../../run/earlier-runs.js';
import { bordersOf } from '../../run/grid.js';
import { rateOf } from '../../run/load.js';
import { slowestWorkOf } from '../../run/milestones.js';
import { withoutRecurring, withTimes } from '../../run/other-times.js';
import { outagesOf } from '../../run/outage.js';
import { earlierRun, type PlannedScenario, withPlan } from '../../run/run-plan.js';
import { cycleOf } from '../../run/schedules.js';
import {
  ARRIVAL,
  changesOf,
  disturbedFor,
  hasLastingLoad,
  isCyclic,
  longestCycle,
  regularWork,
} from '../../run/stated-changes.js';
import { shareOfFloor } from '../budget.js';
import { chooseCell } from '../cell/choose.js';
import { isLargeSystem } from '../cell/first-cell.js';
import { BEGINNING, CLEAR_FACTOR, FLOOR, GROWTH, LEAD, LENGTH, SEEDS } from '../constants.js';
import { operationsOf } from '../evaluator.js';
import { inexactStartsIn } from '../hazards/index.js';
import type { Rejection } from '../strained-cell.js';
import {
  costOf,
  driftsOf,
  durationFor,
  isComplete,
  isOfWholeRun,
  missesOf,
  type Procedure,
  type Purpose,
  type Trial,
  trialOf,
} from '../trials.js';
import { adaptationOf } from './adaptation.js';
import { briefPeriod } from './brief.js';
import {
  hasSettled,
  lastChangeOf,
  type Pilot,
  reachOf,
  recovered,
  recoveredSoon,
  runPilot,
  settled,
  slowestWorkWithin,
  staysOverloaded,
} from './pilot.js';

export const hasOpenTimes = ({ timing }: Scenario): boolean => timing?.open.includes('duration') === true;

export const hasOpenWarmUp = ({ timing }: Scenario): boolean => timing?.open.includes('warmUp') === true;

/** Gives a scenario that states no duration the period that was chosen for one of its variants. */
export const withPeriod = (scenario: Scenario, period: RunPeriod | undefined): Scenario =>
  hasOpenTimes(scenario) && period
    ? withTimes(scenario, {
        warmUp: Math.round(period.warmUp_s * SECOND),
        duration: Math.round(period.duration_s * SECOND),
        open: [],
      })
    : scenario;

/** Whether it is still to be chosen if a cell runs in place of the whole system. */
export const hasOpenSize = (scenario: PlannedScenario): boolean =>
  (scenario.plan?.cell ? hasOpenTimes(scenario) : !scenario.plan?.isBrief) && isLargeSystem(scenario);

/**
 * Returns the scenario with its size and all its times fixed. Brief runs at full size come before a cell, except in a search.
 *
 * @param rejected a cell that has turned out too small
 */
export function* chooseTimes(
  stated: PlannedScenario,
  models: Models,
  purpose: Purpose = {},
  rejected?: Rejection,
): Procedure<PlannedScenario> {
  const mayBeBrief =
    hasOpenTimes(stated) && !stated.timing!.recurring && startOfChanges(stated) === undefined;
  const brief = () => briefPeriod(withPlan(stated, { cell: undefined }), models);
  const isSearch = purpose.isCheckedLater === true && hasOpenSize(stated);
  const found = mayBeBrief && !isSearch && !scaleOf(stated) && !rejected ? yield* brief() : undefined;
  if (found !== undefined) return found;
  if (!rejected && (purpose.needsFullSize || !hasOpenSize(stated)))
    return yield* ordinaryTimes(stated, models, purpose);
  function* timed(sized: PlannedScenario): Procedure<PlannedScenario> {
    const late = mayBeBrief && isSearch && !scaleOf(sized) ? yield* brief() : undefined;
    return late ?? (yield* ordinaryTimes(sized, models, purpose));
  }
  return yield* chooseCell(stated, models, purpose, timed, rejected);
}

function* ordinaryTimes(
  stated: PlannedScenario,
  models: Models,
  purpose: Purpose,
): Procedure<PlannedScenario> {
  if (!hasOpenTimes(stated))
    return hasOpenWarmUp(stated)
      ? withTimes(stated, { warmUp: yield* warmUpWithin(stated, models) })
      : stated;
  const { recurring } = stated.timing!;
  if (recurring) {
    // Pilot runs need no episodes.
    const steady = yield* chooseTimes(withoutRecurring(stated), models, { ...purpose, needsFullSize: true });
    return { ...steady, timing: { ...steady.timing!, recurring } };
  }
  const chosen =
    startOfChanges(stated) === undefined
      ? steadyPeriod(stated, yield* settling(stated, models), purpose)
      : yield* periodOfChanges(yield* withStart(stated, models, purpose), models, purpose);
  // Reading the pilot run costs nothing in its own thread, whereas another would have to replay it.
  if (chosen.duration <= (earlierRun(chosen, stated.seed)?.endedAt ?? 0))
    yield* trialOf(chosen, models, [stated.seed]);
  return chosen;
}

const wholeSeconds = (time: number): Instant => Math.floor(time / SECOND) * SECOND;

const fixed = (stated: PlannedScenario, warmUp: Instant, duration: Instant): PlannedScenario =>
  withTimes(stated, { warmUp, duration: Math.min(duration, DURATION_MAX), open: [] }, { isChosen: true });

/** A minute, or the time for one seed's share of the floor if that is shorter. */
function usualLength(scenario: Scenario): Duration {
  const rate = sumOf(
    scaledDown(scenario).clients,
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

// A stated duration

/** The latest end of the warm-up within a stated duration. It is 0 if the start is part of the question. */
export function warmUpMax(stated: Scenario): Instant {
  const { duration, faults } = stated;
  if (!hasLastingLoad(stated) || dayOf(stated) !== undefined || mayResize(stated)) return 0;
  return Math.min(
    Math.floor(duration / 2),
    ...changesOf(stated),
    ...entriesOf(faults).flatMap((each) => (isPermanent(each) ? [] : each.at)),
    ...windowsOf(stated).map((window) => duration - window),
  );
}

/** Twice the transient of the undisturbed system, because other seeds may take longer. What does not settle is measured. */
function* warmUpWithin(stated: PlannedScenario, models: Models): Procedure<Instant> {
  const latest = warmUpMax(stated);
  if (latest < ARRIVAL) return 0;
  const calm = { ...stated, faults: stated.faults.filter(isPermanent), expect: [], observe: [], report: [] };
  const until = (duration: number) => withTimes(calm, { warmUp: 0, duration });
  const guess = Math.min(latest, Math.max(usualLength(stated), GROWTH * slowestWorkOf(stated)));
  const pilot = yield* runPilot(until(guess), models, settled, until, latest);
  const warmUp = 2 * pilot.evaluator.steadiness.stocks.transient();
  return hasSettled(pilot) && warmUp < pilot.scenario.duration ? warmUp : 0;
}

// A constant system

/** Chooses the times anew for a scenario whose brief runs have shown something slow. */
export function insteadOfBrief(
  brief: PlannedScenario,
  models: Models,
  purpose: Purpose,
): Procedure<PlannedScenario> {
  const stated = withTimes(brief, { open: ['duration', 'warmUp'] }, { isBrief: undefined });
  const timed = (sized: PlannedScenario) => ordinaryTimes(sized, models, purpose);
  // A search has tried a cell before the brief runs.
  const mayScale = hasOpenSize(stated) && !purpose.isCheckedLater && !purpose.needsFullSize;
  return mayScale ? chooseCell(stated, models, purpose, timed) : timed(stated);
}

function* settling(stated: PlannedScenario, models: Models): Procedure<Pilot> {
  const { time: adapted, keepsFailing } = yield* adaptationOf(stated, models);
  // The full load may take a little longer to adapt, which the first run should have room for.
  const length = Math.max(usualLength(stated), roundUp(Math.ceil(adapted / 2)), ...windowsOf(stated));
  const leadOf = (time: number) =>
    hasOpenWarmUp(stated) ? roundUp(Math.max(adapted, LEAD * time)) : stated.warmUp;
  const guess = fixed(stated, leadOf(length), leadOf(length) + length);
  const goal = (pilot: Pilot) => settled(pilot, keepsFailing);
  return yield* runPilot(guess, models, goal, (end) => fixed(stated, leadOf(end), end));
}

function steadyPeriod(stated: PlannedScenario, pilot: Pilot, purpose: Purpose): PlannedScenario {
  const { first, evaluator } = pilot;
  if (staysOverloaded(pilot)) {
    const period = periodOfOverload(stated, pilot);
    return stated.expect.some(countsAges) ? period : continuing(pilot, period);
  }
  if (!isComplete(pilot) || !hasSettled(pilot) || hasSlowCycle(pilot)) return pilot.scenario;
  const slowest = slowestWorkWithin(first);
  // Other seeds may take longer to react to a fault.
  const transient = (stated.faults.length > 0 ? 2 : 1) * evaluator.steadiness.stocks.transient();
  const warmUp = Math.max(
    first.scenario.warmUp,
    roundUp(Math.max(transient, slowest, startForgottenAt(pilot))),
  );
  const wanted = Math.max(
    GROWTH * slowest,
    sampleLength(pilot, reachOf(first, FLOOR.seeds) - warmUp, purpose),
  );
  const length = Math.max(first.scenario.duration - first.scenario.warmUp, roundUp(Math.ceil(wanted)));
  return continuing(pilot, inWholeCycles(stated, warmUp, length, first));
}

/** If a bound is missed, the time after which an inexact warm start is not to blame, as far as a sample can wait for it. */
function startForgottenAt(pilot: Pilot): Instant {
  const starts = missesOf(pilot).size > 0 ? inexactStartsIn(pilot.scenario, pilot.evaluator.runs) : [];
  const most = reachOf(pilot.first) / 2;
  return Math.max(0, ...starts.flatMap(({ forgottenAt }) => (forgottenAt <= most ? forgottenAt : [])));
}

/**
 * Whether a bound counts waiting work with its age at the end of the period, as a lag does. The record of a longer run knows how long
 * that work took in the end, so its series would show a second, higher value.
 */
function countsAges(expectation: Expectation): boolean {
  const metric = boundedBy(expectation);
  return metric?.unit === 'duration' && metric.series !== undefined;
}

/** Whether a stock has drifted in two runs, long after the transient. It then fills and empties in turn, and a short period would miss that. */
const hasSlowCycle = ({ first, earlier = first, evaluator }: Pilot): boolean =>
  earlier.scenario !== first.scenario &&
  [first, earlier].every((each) => driftsOf(each).length > 0) &&
  evaluator.steadiness.stocks.transient() < BEGINNING * earlier.scenario.duration;

/** The first period that has shown an overload, but after the queues that settle. They would be taken for its cause. */
function periodOfOverload(
  stated: PlannedScenario,
  pilot: Pilot & { readonly earlier: Trial },
): PlannedScenario {
  const { scenario: early } = pilot.earlier;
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

/**
 * The measured time that one seed contributes to the floor. Only the whole-run statistics of a steady system may get it
 * from few long runs. Near saturation, runs must also be long against the memory of the queues.
 */
function sampleLength(trial: Trial, most: Duration, { isSearched }: Purpose): Duration {
  const { scenario, evaluator } = trial;
  const { warmUp, duration, expect, clients, faults } = scaledDown(scenario);
  const rate =
    sumOf(clients, ({ arrivals }) => rateOf(arrivals, 0) ?? 0) / SECOND ||
    operationsOf(evaluator.merged) / (duration - warmUp);
  const least = rate && FLOOR.operations / SEEDS.max / rate;
  // A bound that is missed by far needs no precise value.
  if (missesOf(trial).size > CLEAR_FACTOR - 1) return Math.min(most, least);
  const bounds = expect.filter((each) => isStatistical(each) && each.kind !== 'cost');
  const isPooled =
    bounds.length > 0 &&
    bounds.every(isOfWholeRun) &&
    scenario.timing!.isContinued &&
    faults.every(isPermanent) &&
    !mayResize(scenario);
  const ofFloor = isPooled ? 1 / shareOfFloor(rate, costOf(trial) / duration) / FLOOR.seeds : 0;
  const work = isSearched ? FLOOR.work / 2 : FLOOR.work;
  return Math.min(
    most,
    Math.max(
      least,
      ofFloor,
      Math.min(evaluator.steadiness.spans(FLOOR.seeds).steady, durationFor(work, trial)),
    ),
  );
}

/** Covers whole cycles of the regular work. The first cycle lacks that work, so it is the warm-up if the floor still fits. */
function inWholeCycles(
  stated: PlannedScenario,
  settledAt: Instant,
  length: Duration,
  first: Trial,
): PlannedScenario {
  const most = reachOf(first) / (1 + LEAD);
  // Work with a shorter period than a second is too frequent for the end of a run to matter.
  const jobs = regularWork(stated).flatMap(({ period }) =>
    period >= SECOND && period <= most ? { period: Math.round(period / MILLISECOND) * MILLISECOND } : [],
  );
  const cycle = jobs.length === 0 ? 1 : Math.min(cycleOf(jobs), most);
  const whole = (time: number) => Math.ceil(Math.ceil(time / cycle) * cycle);
  const own =
    2 * cycle <= reachOf(first, FLOOR.seeds)
      ? whole(settledAt)
      : Math.max(settledAt, Math.ceil(LEAD * cycle));
  const warmUp = hasOpenWarmUp(stated) ? own : stated.warmUp;
  return fixed(stated, warmUp, warmUp + whole(length));
}

// A system that changes

/** When the first fault or change of load comes. It is 0 if the load ends or follows a day, and `undefined` for a constant system. */
function startOfChanges(scenario: Scenario): Instant | undefined {
  const temporary = scenario.faults.filter((each) => !isPermanent(each));
  const starts = [...changesOf(scenario), ...temporary.map(({ at }) => at)];
  if (!hasLastingLoad(scenario)) return 0;
  return starts.length > 0 ? Math.min(...starts) : dayOf(scenario) === undefined ? undefined : 0;
}

/** Chooses the warm-up, and the time of a fault without `at`. That comes amid the other changes, or else once the system has settled. */
function* withStart(stated: PlannedScenario, models: Models, purpose: Purpose): Procedure<PlannedScenario> {
  const hasOpenFault = stated.timing!.open.includes('at');
  const planned = hasOpenFault ? { ...stated, faults: stated.faults.filter(({ at }) => at === 0) } : stated;
  const withFaultAt = (warmUp: Instant, at: Instant) =>
    withTimes(stated, { warmUp, shift: hasOpenFault ? at - stated.faults[0]!.at : 0 });
  const start = startOfChanges(planned);
  if (start !== undefined) {
    const warmUp = hasOpenWarmUp(stated) ? wholeSeconds(start / 3) : stated.warmUp;
    return withFaultAt(
      warmUp,
      Math.round((warmUp + (lastChangeOf(planned) || dayOf(stated) || LENGTH.min)) / 2),
    );
  }
  const calm = { ...planned, expect: [], observe: [] };
  const { warmUp } = steadyPeriod(calm, yield* settling(calm, models), purpose);
  return withFaultAt(warmUp, roundUp(wholeSeconds(warmUp + usualLength(stated) / 3 + SECOND - 1)));
}

/** Covers whole cycles if there are any, and otherwise the recovery and one window after it. */
function* periodOfChanges(
  stated: PlannedScenario,
  models: Models,
  { isSearched }: Purpose,
): Procedure<PlannedScenario> {
  const { warmUp, faults, expect } = stated;
  const last = Math.max(warmUp, lastChangeOf(stated));
  const until = (end: Instant) => fixed(stated, warmUp, end);
  const cycles = (dayOf(stated) === undefined ? SEEDS.min : 1) * longestCycle(stated);
  if (cycles > 0) return until(cycles + Math.max(last, ...entriesOf(faults).map(({ at }) => at)));
  const window = Math.max(0, ...windowsOf(stated));
  const waits = expect.flatMap((each) => {
    const [keyword, data] = keywordAndDataOf(each) ?? [];
    const within = 'within' in each && Number.isFinite(each.within) ? each.within! : 0;
    return [within, keyword?.calmAtEnd?.(data!, USUAL_DURATION) ?? 0];
  });
  // The first guess is that the recovery takes as long as the disturbance.
  const usual = usualLength(stated);
  const wait = Math.max(usual + Math.max(0, ...waits), Math.min(usual, disturbedFor(stated)) + window);
  const mayBeBrief = stated.timing!.open.includes('at') && Math.max(window, ...waits) === 0;
  const after = (time: Duration) => until(roundUp(last + Math.ceil(time)));
  const guess = mayBeBrief ? yield* briefIfQuick(after, wait, models) : after(wait);
  const pilot = yield* runPilot(guess, models, isSearched ? recoveredSoon : recovered, until);
  if (!isComplete(pilot)) return pilot.scenario;
  const { duration } = pilot.scenario;
  const { recoveredAt = last } = pilot.evaluator.runs[0]!;
  const lacksWindow = recoveredAt < duration && recoveredAt + window > duration;
  const period = lacksWindow ? until(roundUp(recoveredAt + window)) : pilot.scenario;
  return continuing(pilot, withOutage(period, pilot, recoveredAt));
}

/** Halves the wait after a fault if the system and its bounds are back to normal in half of that time. */
function* briefIfQuick(
  after: (time: Duration) => PlannedScenario,
  wait: Duration,
  models: Models,
): Procedure<PlannedScenario> {
  const brief = after(wait / 2);
  const trial = yield* trialOf(brief, models, [brief.seed]);
  if (!isComplete(trial)) return brief;
  const { recoveredAt = 0, restoredAt = 0 } = trial.evaluator.runs[0]!;
  return Math.max(recoveredAt, restoredAt) <= after(wait / 4).duration
    ? brief
    : continuing(trial, after(wait));
}

/** A fault without an end and without a visible transient applies to the rest of the run. */
function withOutage(
  scenario: PlannedScenario,
  { evaluator, scenario: piloted }: Trial,
  recoveredAt: Instant,
): PlannedScenario {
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
  const limited = withPlan(scenario, { outage: { from, to: to > from ? to : duration } });
  return from < duration && outagesOf(limited).length > 0 ? limited : scenario;
}
