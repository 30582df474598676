/**
 * Continues one seed beyond the measured period, and checks its newest period of the same length.
 *
 * The periods that it passes over are queries of its record.
 */

import { WHOLE_SYSTEM } from '../../../analysis/cost.js';
import { windowStep } from '../../../analysis/metrics/windows.js';
import { type Drift, PROJECTION_HORIZON } from '../../../analysis/record/stocks.js';
import type { FollowUp } from '../../../analysis/results/follow-up.js';
import type { Reason } from '../../../analysis/results/reason.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { greatest } from '../../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import { DAY } from '../../../language/arrivals/daily.js';
import { isStatistical } from '../../../scenario/expectations/bounded.js';
import { costsIn } from '../../../scenario/expectations/cost.js';
import { groupOf } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import { dailyIn } from '../../../scenario/time-of-day.js';
import { DURATION_MAX, USUAL_DURATION } from '../../../scenario/timing.js';
import { billedJobsOf } from '../../run/billed-jobs.js';
import { mayResize } from '../../run/constant-load.js';
import { continuing } from '../../run/earlier-runs.js';
import { dueAt, schedulesAfter, slowestWorkOf, type Timer, timersOf } from '../../run/milestones.js';
import { unfinishedPlans } from '../../run/model-plans.js';
import { notContinued, withoutRecurring, withTimes } from '../../run/other-times.js';
import { justAfter, remainingLoadOf } from '../../run/remaining-load.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { coverageOf, schedulesOf } from '../../run/schedules.js';
import { changesOf, endOf, hasLastingLoad, longestCycle } from '../../run/stated-changes.js';
import { FLOOR, FOLLOWED_MAX, GROWTH, LEAD, SEEDS } from '../constants.js';
import { driftReason, isProjected } from '../hazards/index.js';
import { isFailure } from '../reasons.js';
import { repeated, sample } from '../sample.js';
import { selectsKeyClasses } from '../steadiness/classes.js';
import { backlogReasons } from '../steadiness/result.js';
import {
  checking,
  confirmedMiss,
  driftsOf,
  durationFor,
  type Inquiry,
  isComplete,
  isGrowing,
  isMissed,
  isOfWholeRun,
  isSuspected,
  type Procedure,
  pendingIn,
  precautionReach,
  reasonsOf,
  requirementsOf,
  type Trial,
  trialOf,
} from '../trials.js';
import { comingLoadIn } from './deferred-work.js';
import { type TimerFindings, testTimers, UNTESTED, unreachedTimer } from './distant-timers.js';
import { type Findings, firmReasonsOf, missedIn, type Probe, withFacts } from './findings.js';
import { startsToForget } from './inexact-starts.js';
import { endsTooEarly, overdueIn, untilDrained } from './waiting-work.js';
import { wanderingIn } from './wandering-queues.js';

/** A reason to go on until `end`. A sign of trouble may use the work that is left, and a precaution only a share of it. */
interface Need {
  readonly end: Instant;
  readonly isPrecaution?: true;
  /** What the result names if the run cannot go that far. */
  readonly subject?: NonNullable<FollowUp['notReached']>[number] | undefined;
  /** Why there is no pass in that case. */
  readonly reason?: Reason;
}

export const laterPeriods: Probe = {
  applies: (measured) =>
    measured.scenario.timing!.isContinued &&
    (isGrowing(measured) ||
      hasLastingLoad(measured.scenario) ||
      comingLoadIn(measured).length > 0 ||
      remainingLoadOf(measured.scenario, laterLength(measured.scenario)).length > 0) &&
    (!isComplete(measured) ||
      endsTooEarly(measured) ||
      needsAfter(measured, measured, pendingIn(measured), Infinity).length > 0),
  needsTime: (measured) =>
    laterPeriods.applies(measured) &&
    (endsTooEarly(measured) ||
      needsAfter(measured, measured, pendingIn(measured), Infinity).some(
        ({ end, isPrecaution, subject }) =>
          !isPrecaution || (subject !== undefined && end <= precautionReach(measured)),
      )),
  run: continueRun,
};

function* continueRun(found: Findings, inquiry: Inquiry): Procedure<Findings> {
  const { measured } = found;
  const { scenario, evaluator } = measured;
  const { models, isScouting } = inquiry;
  const seeds = [evaluator.runs[0]!.seed];
  // A miss needs fresh seeds that run just as far.
  const work = inquiry.workLeft / SEEDS.min;
  // Some processes never end, such as an oscillating controller. Their stocks then decide.
  const followed = new Set<Reason['kind']>();
  let last = measured;
  let timers: TimerFindings | undefined;
  for (let isStopped = false; ;) {
    const { duration } = last.scenario;
    const pending = pendingIn(last).filter(({ kind }) => !followed.has(kind));
    // Even the largest system may double once.
    const reach = Math.min(
      DURATION_MAX,
      Math.max(2 * scenario.duration + longestCycle(scenario), durationFor(work, last)),
    );
    const ended = isStopped ? undefined : yield* followWaitingWork(found, last, reach, inquiry);
    if (ended) return ended;
    const needs = needsAfter(measured, last, pending, reach, timers);
    const reachable = needs.filter(
      ({ end, isPrecaution }) => end <= (isPrecaution ? precautionReach(last) : reach),
    );
    if (reachable.length === 0 && !isStopped && !isScouting && timers === undefined) {
      const isOpen = unsettledIn(last, pending).length > 0 || needs.some(({ reason }) => reason);
      const distant = isOpen ? [] : timersAfter(duration, measured);
      timers = yield* testTimers(distant, measured, (end) => laterPeriod(scenario, end), inquiry);
      continue;
    }
    if (reachable.length === 0 || isStopped) {
      const own = withFacts(found, timers?.tested.length ? { testedTimers: timers.tested } : {});
      return yield* concluded(own, last, pending, needs, inquiry);
    }
    const end = Math.min(...reachable.map((each) => each.end));
    const next = yield* trialOf(continuing(last, laterPeriod(scenario, end)), models, seeds);
    isStopped = !isComplete(next);
    const skipped =
      isStopped || isMissed(next) ? undefined : yield* worstSkipped(scenario, duration, next, models);
    const suspect = skipped && isSuspected(skipped) ? skipped : next;
    if ((isStopped || isScouting) && isMissed(suspect))
      return missedIn(suspect, found, { heldUntil_s: duration / SECOND });
    if (isStopped) continue;
    const missed = yield* confirmedMiss(suspect, inquiry);
    if (missed) {
      const heldUntil_s = (yield* heldUntil(measured, last, suspect, models)) / SECOND;
      return missedIn(missed, found, { heldUntil_s, continuedTo_s: next.scenario.duration / SECOND });
    }
    for (const each of pending) if (dueAt(each)! <= end) followed.add(each.kind);
    last = next;
  }
}

/** Ends the verdict if the work that is queued at the end of `last` misses a bound, or cannot be followed far enough. */
function* followWaitingWork(
  found: Findings,
  last: Trial,
  reach: Instant,
  inquiry: Inquiry,
): Procedure<Findings | undefined> {
  if (!endsTooEarly(last)) return undefined;
  const { measured } = found;
  const { scenario } = measured;
  const { models, isScouting } = inquiry;
  const period = withTimes(laterPeriod(scenario, last.scenario.duration), { warmUp: last.scenario.warmUp });
  const drained = yield* untilDrained(last, period, scenario.warmUp, reach, models);
  if (drained === measured) return undefined;
  const continuedTo_s = drained.scenario.duration / SECOND;
  const missed = isScouting && isMissed(drained) ? drained : yield* confirmedMiss(drained, inquiry);
  // The waiting work may have arrived at any time in the period.
  const held = Math.max(scenario.duration, last.scenario.warmUp);
  if (missed) return missedIn(missed, found, { heldUntil_s: held / SECOND, continuedTo_s });
  const open = isComplete(drained) ? overdueIn(drained).map(({ text }) => text) : [];
  const reasons = drained.evaluator
    .expectations()
    .filter(({ text, verdict }) => verdict === 'inconclusive' && open.includes(text))
    .map((expectation): Reason => ({ kind: 'expectation', expectation }));
  return reasons.length === 0
    ? undefined
    : { ...withFacts(found, { continuedTo_s }), end: { shown: drained, reasons } };
}

function needsAfter(
  measured: Trial,
  last: Trial,
  pending: readonly Reason[],
  reach: Instant,
  timers = UNTESTED,
): Need[] {
  const { scenario } = measured;
  const length = laterLength(scenario);
  const { duration } = last.scenario;
  const cycle = longestCycle(scenario);
  // Equal periods begin at the same point of a cycle.
  const aligned = (end: number) =>
    cycle === 0 ? end : scenario.duration + Math.ceil((end - scenario.duration) / cycle) * cycle;
  const around = (at: number) =>
    aligned(Math.max(duration + Math.ceil(LEAD * length), at + length - roundUp(Math.ceil(LEAD * length))));
  // The lengths at which a drift is known are not overshot.
  const factor =
    duration < GROWTH * scenario.duration ? Math.ceil((GROWTH * scenario.duration) / duration) : GROWTH;
  const longer = aligned(duration * Math.max(2, Math.min(factor, Math.floor(reach / duration))));
  const deferred = [...new Set([measured, last])]
    .flatMap((trial) => untilReturned(trial, length))
    .flatMap((need) => (need.end > duration ? { ...need, end: aligned(need.end) } : []));
  const coming = [...deferred, ...untilLoadEnds(scenario, duration, around)];
  if (!hasLastingLoad(scenario))
    return [...(last === measured && isGrowing(last) ? [{ end: longer }] : []), ...coming];
  const next = aligned(duration + length);
  const filledAt = roundUp(Math.ceil(Math.min(...driftsOf(last).map(({ reachedAt }) => reachedAt))));
  const drifts = isDrifting(measured, last, reach);
  const unsettled = [
    ...(mayBeOverloaded(measured, last, longer) ? [longer] : []),
    ...(drifts ? [longer > reach && filledAt < reach ? around(filledAt) : longer] : []),
    // The effect of a change may be over before the end of a longer run.
    ...(last === measured && (!drifts || changesOf(scenario).length > 0) && isUnusual(measured)
      ? [next]
      : []),
    // Some processes state the duration that they need, and the others the time of their effect.
    ...pending.map((each) => ('needs_s' in each ? Math.max(dueAt(each)!, next) : around(dueAt(each)!))),
  ].map((end): Need => ({ end }));
  if (!drifts && !hasBacklog(last))
    unsettled.push(
      ...wanderingIn(last).map(
        ({ reason }): Need => (reason ? { end: longer, reason } : { end: longer, isPrecaution: true }),
      ),
    );
  if (scenario.expect.length === 0) return unsettled;
  // Rare slow work causes episodes, which runs that are short against it never see.
  const long = GROWTH * slowestWorkOf(scenario);
  const isShort = length < long && duration < FLOOR.seeds * long && scenario.expect.some(isStatistical);
  const precautions: Need[] = [
    ...(isShort ? [{ end: longer }] : []),
    // What builds up until a timer expires shows as a drift, unless a high load has made the runs short.
    ...(timers.acts && duration < Math.min(USUAL_DURATION, GROWTH * GROWTH * scenario.duration)
      ? [{ end: longer }]
      : []),
  ];
  return [
    ...unsettled,
    ...coming,
    // Work that the file describes is more than a timer, whose expiry may do nothing.
    ...schedulesAfter(duration, scenario).map(({ period }) => ({ end: around(period) })),
    ...untilPlansEnd(last, next, aligned),
    ...startsToForget(measured)
      .filter(({ at }) => at > last.scenario.warmUp)
      .map(
        ({ at, reason }): Need => ({
          end: aligned(Math.max(next, at + length)),
          ...(reason ? { reason } : { isPrecaution: true }),
        }),
      ),
    ...timersAfter(duration - length / 2, measured).map((each) => ({
      end: around(each.at),
      ...weightOf(each, duration, timers),
    })),
    ...precautions.map((each): Need => ({ ...each, isPrecaution: true })),
  ];
}

/**
 * Whether a slight overload may hide in the noise, and a run until `end` is affordable. In the windows of a brief run, some node
 * is always saturated, so `times/brief.ts` reads the utilisation instead.
 */
const mayBeOverloaded = (measured: Trial, last: Trial, end: Instant): boolean =>
  !measured.scenario.plan?.isBrief &&
  !hasBacklog(last) &&
  end <= Math.min(DAY, durationFor(FLOOR.work, last)) &&
  // One short run may dip below saturation by chance, so the mean of the measured runs counts too.
  [measured, last].some(({ evaluator }) => evaluator.steadiness.stocks.isSaturated());

/** Any stage of a plan may do harm, so no period is skipped unless the plan is very long. */
function untilPlansEnd(last: Trial, next: Instant, aligned: (end: number) => Instant): Need[] {
  const { scenario, evaluator } = last;
  const further = Math.max(next, aligned(Math.ceil((1 + LEAD) * scenario.duration)));
  return unfinishedPlans(scenario, evaluator.runs).map(({ name, group }) => ({
    end: next <= precautionReach(last) ? next : further,
    reason: { kind: 'remaining plan', plan: name, group },
  }));
}

/** The periods after `reached` that show the rest of a load that ends, and the changes during it. */
function untilLoadEnds(scenario: Scenario, reached: Instant, around: (at: Instant) => Instant): Need[] {
  if (scenario.expect.length === 0) return [];
  const ends = remainingLoadOf(scenario, laterLength(scenario));
  const last = Math.max(0, ...ends);
  const changes = changesOf(scenario).filter((at) => at > reached && at < last);
  return [...ends, ...changes.map((at) => Math.min(around(at), last))]
    .filter((end) => end > reached)
    .map((end) => ({ end, reason: { kind: 'remaining load', needs_s: Math.ceil(end / SECOND) } }));
}

/** The period in which deferred work begins to come back, and a run that is long enough after it to show a drift. */
const untilReturned = (trial: Trial, length: Duration): Need[] =>
  comingLoadIn(trial).flatMap(({ group, since, delay, isThreat }) => {
    const at = Math.max(since + delay, trial.scenario.duration);
    const first = at + length;
    const end = Math.max(first, at + Math.ceil(LEAD * at));
    const subject = { kind: 'timer', name: `the deferred work of ${group}`, at_s: at / SECOND } as const;
    if (!isThreat) return { end: first, isPrecaution: true, subject };
    const needs_s = roundUp(end) / SECOND;
    const reason = { kind: 'deferred work', group, delay_s: delay / SECOND, needs_s } as const;
    return [{ end: first, reason }, { end }];
  });

/** A pass needs a run that reaches a planned change, or a timer that may do harm. Any other timer is a precaution. */
function weightOf(timer: Timer, reached: Instant, { awaited, tested }: TimerFindings): Omit<Need, 'end'> {
  const { name, at, kind } = timer;
  if (at < reached) return { isPrecaution: true };
  if (kind === 'change' || awaited.some((each) => each.name === name && each.at === at))
    return { reason: unreachedTimer(timer) };
  return {
    isPrecaution: true,
    subject: tested.includes(name) ? undefined : { kind: 'timer', name, at_s: at / SECOND },
  };
}

/** The timers after `end`, without those that a later probe forces as episodes, and those that the start includes. */
function timersAfter(end: Instant, { scenario, evaluator }: Trial): Timer[] {
  const { implied = [], starts = [] } = evaluator.runs[0]!;
  // A prepared state has no stale data, so it shows only the statistics of a long run.
  const isOfStart = ({ name, at }: Timer) =>
    scenario.expect.every(isStatistical) &&
    starts.some(({ group, timers }) => name.startsWith(`nodes.${group}.`) && timers.includes(at));
  return timersOf(scenario).filter(
    (each) =>
      each.at > end &&
      !implied.some(({ timer }) => each.kind === 'setting' && timer === each.at) &&
      !isOfStart(each),
  );
}

/** Whether a queue keeps growing, even one that the expectations leave aside. */
const hasBacklog = ({ evaluator: { steadiness } }: Trial): boolean =>
  steadiness.steadiness.kind === 'growing' || steadiness.exempt.length > 0;

const isFar = ({ reachedAt }: Drift): boolean => reachedAt < Infinity && reachedAt > PROJECTION_HORIZON;

/** Whether a stock drifts, and it is not yet known where that leads. */
function isDrifting({ scenario }: Trial, last: Trial, reach: Instant): boolean {
  // After a fault or a resize, a failover or more nodes may yet end an overload.
  const isPlain = hasBacklog(last) && scenario.faults.length === 0 && !mayResize(scenario);
  const hasGrown = (factor: number) => last.scenario.duration >= factor * scenario.duration;
  // The next probe tests a distant allowance, once a longer run has shown that its drift is no chance.
  const isDistant = (drift: Drift) =>
    isProjected(drift, scenario) && drift.reachedAt > Math.min(reach, FOLLOWED_MAX);
  const isKnown = (drift: Drift) =>
    (hasGrown(GROWTH) && isDistant(drift)) ||
    (hasGrown(GROWTH * (isPlain ? 1 : GROWTH)) &&
      ((drift.kind === 'queue' && last.evaluator.steadiness.exempt.length > 0) ||
        (drift.reachedAt === Infinity ? isGrowing(last) : isFar(drift))));
  return !driftsOf(last).every(isKnown);
}

/** Whether later periods will differ from the measured one, because it ends in a worse state or has only a part of a schedule. */
function isUnusual({ scenario, evaluator }: Trial): boolean {
  const { warmUp: from, duration: to, expect } = scenario;
  const repeating = schedulesOf(scenario).filter(({ period }) => period <= to - from);
  return (
    expect.some(isStatistical) &&
    (!evaluator.steadiness.stocks.isStationary() || coverageOf(repeating, { from, to }).least < 1)
  );
}

/** Ends a continuation in which no period has missed. */
function* concluded(
  found: Findings,
  last: Trial,
  pending: readonly Reason[],
  needs: readonly Need[],
  inquiry: Inquiry,
): Procedure<Findings> {
  const { scenario } = found.measured;
  const open = needs.flatMap(({ reason }) => reason ?? []);
  const farthest = greatest(open, (reason) => dueAt(reason) ?? 0);
  const unsettled = [...unsettledIn(last, pending), ...(farthest ? [farthest] : [])];
  const limits = driftsIn(last)
    .filter(isFar)
    .map(({ group, name, reachedAt }) => ({
      kind: 'limit' as const,
      name: `${name} of ${group}`,
      at_s: reachedAt / SECOND,
    }));
  const notReached = [...limits, ...needs.flatMap(({ subject }) => subject ?? [])];
  const continued = last !== found.measured && { continuedTo_s: last.scenario.duration / SECOND };
  const pooled = unsettled.length === 0 ? yield* secondHalf(scenario, last, inquiry.models) : undefined;
  const missed = pooled && (yield* confirmedMiss(pooled, inquiry));
  if (missed) return missedIn(missed, found, { heldUntil_s: scenario.duration / SECOND, ...continued });
  let own = withFacts(
    { ...found, continued: last },
    {
      ...continued,
      ...(continued && laterCostOf(last)),
      ...(continued && laterValuesOf(found.measured, last)),
      ...(notReached.length > 0 && { notReached }),
    },
  );
  if (isGrowing(own.measured)) {
    if (unsettled.some(isFailure))
      return { ...own, end: { shown: own.measured, reasons: reasonsOf(own.measured, inquiry) } };
    // The backlog was no overload, so the measured period counts as it is.
    const plain = yield* repeated(own.measured, notContinued(scenario), inquiry);
    own = { ...own, measured: yield* sample(plain, inquiry, unsettled.length === 0) };
  }
  const reasons = [...unsettled, ...firmReasonsOf(own, inquiry)];
  return unsettled.length === 0 ? own : { ...own, end: { shown: own.measured, reasons } };
}

/** The drifts that concern the expectations. */
const driftsIn = (trial: Trial): readonly Drift[] =>
  driftsOf(trial).filter(({ kind }) => kind !== 'queue' || !selectsKeyClasses(trial.scenario));

/** The next probe tests the leaks and the allowances. */
function unsettledIn(last: Trial, pending: readonly Reason[]): readonly Reason[] {
  const { steadiness } = last.evaluator.steadiness;
  const processes = pending.filter(({ kind }) => kind !== 'leak');
  if (processes.length > 0) return processes;
  if (steadiness.kind === 'growing' && steadiness.backlog.queueLimit === undefined)
    return backlogReasons(steadiness);
  const near = driftsIn(last).find((each) => !isFar(each) && !isProjected(each, last.scenario));
  return near ? [driftReason(near, last.scenario.duration)] : [];
}

/** The scenario that measures the period which ends at `end`, with the expectations that apply there. */
export function laterPeriod(scenario: PlannedScenario, end: Instant): PlannedScenario {
  const { clients } = scenario;
  const hasEnded = (name: string) =>
    clients.some((group) => group.name === name && justAfter(endOf(group, scenario)) < end);
  const expect = requirementsOf(scenario).filter(
    (each) =>
      !['recovers', 'rto', 'rpo'].includes(each.kind) &&
      // A deleted value can return after its clients have ended.
      (each.kind === 'erasure' || !hasEnded(groupOf(each))) &&
      !(each.kind === 'cost' && isBilledInCycles(scenario)),
  );
  const times = { warmUp: Math.max(scenario.warmUp, end - laterLength(scenario, end)), duration: end };
  return checking(
    withTimes(withoutRecurring(scenario), times, { isLater: true, isChosen: undefined, outage: undefined }),
    expect,
  );
}

const isBilledInCycles = (scenario: Scenario): boolean =>
  billedJobsOf(scenario).length + dailyIn(scenario.clients).length > 0;

/** The measured length, rounded up to whole periods of the slowest schedule that fits between the warm-up and `end`. */
function laterLength(scenario: Scenario, end = scenario.duration): Duration {
  const periods = schedulesOf(scenario).map((job) => job.period);
  const period = Math.max(1, ...periods.filter((each) => each <= end - scenario.warmUp));
  return Math.ceil((scenario.duration - scenario.warmUp) / period) * period;
}

/**
 * The run of the worst period that a continuation has passed over since `from`, if failures, a latency or a queue were
 * twice as high there as in its newest period.
 */
function* worstSkipped(
  scenario: Scenario,
  from: Instant,
  next: Trial,
  models: Models,
): Procedure<Trial | undefined> {
  const { warmUp, duration } = next.scenario;
  const step = windowStep(duration);
  const first = Math.ceil(from / step);
  const end = Math.floor(warmUp / step);
  const peaks = next.evaluator.steadiness.stocks.all().flatMap(({ kind, levels, grain }) => {
    const peak = Math.max(...levels.slice(first, end));
    const factor = peak / Math.max(grain, ...levels.slice(end));
    return kind !== 'use' && factor > 2 ? { factor, at: (levels.indexOf(peak, first) + 0.5) * step } : [];
  });
  const worst = greatest(peaks, ({ factor }) => factor);
  if (worst === undefined || longestCycle(scenario) > 0 || next.scenario.expect.length === 0)
    return undefined;
  // The windows of a long run may be longer than a period, which could then miss the peak.
  const length = Math.max(step, duration - warmUp);
  const later = laterPeriod(scenario, Math.round(worst.at + length / 2));
  const period = withTimes(later, { warmUp: Math.min(later.warmUp, Math.round(worst.at - step / 2)) });
  return yield* trialOf(continuing(next, period), models, [next.evaluator.runs[0]!.seed]);
}

/** Pools the second half of a long run. Maxima are left out, because they grow with the period. */
function* secondHalf(scenario: Scenario, last: Trial, models: Models): Procedure<Trial | undefined> {
  const { duration } = last.scenario;
  const expect = last.scenario.expect.filter(isOfWholeRun);
  if (duration <= 2 * scenario.duration || expect.length === 0) return undefined;
  const half = checking(withTimes(last.scenario, { warmUp: Math.floor(duration / 2) }), expect);
  return yield* trialOf(continuing(last, half), models, [last.evaluator.runs[0]!.seed]);
}

/** After a ramp, the measured period costs less than every later one. */
function laterCostOf({ scenario, evaluator }: Trial): FollowUp {
  const [laterCost] = costsIn([evaluator.runs[0]!.costs], WHOLE_SYSTEM);
  const hasChanged = changesOf({ ...scenario, warmUp: 0, faults: [] }).length > 0;
  return laterCost && hasChanged && !isBilledInCycles(scenario) ? { laterCost } : {};
}

/** After a lasting change, the time before it dilutes the value of the measured period. */
function laterValuesOf({ scenario, evaluator }: Trial, last: Trial): FollowUp {
  const later = last.evaluator.expectations();
  const laterValues = evaluator.expectations().flatMap(({ text, verdict, metric }) => {
    const value = later.find((each) => each.text === text && each.verdict !== 'fail')?.metric?.value;
    if (verdict !== 'pass' || metric?.value == null || value == null) return [];
    const isWorse =
      metric.better === 'lower'
        ? value > (metric.ciHigh ?? metric.value)
        : value < (metric.ciLow ?? metric.value);
    return isWorse ? { expectation: text, value } : [];
  });
  return laterValues.length > 0 && changesOf(scenario).length > 0 ? { laterValues } : {};
}

/**
 * The end of the latest period in which the continued seed meets its expectations, as far as a precaution's budget can tell, or 0 if
 * it misses one in the measured period. A growing backlog hides the values of bounds, so each period is evaluated without its future.
 */
function* heldUntil(measured: Trial, last: Trial, failed: Trial, models: Models): Procedure<Instant> {
  const scenario = notContinued(measured.scenario);
  function* holdsAt(end: Instant): Procedure<boolean> {
    const period = continuing(failed, laterPeriod(scenario, end));
    const trial = yield* trialOf(period, models, [failed.evaluator.runs[0]!.seed]);
    return isComplete(trial) && !isSuspected(trial);
  }
  if ((hasBacklog(measured) || isSuspected(measured)) && !(yield* holdsAt(scenario.duration))) return 0;
  let low = (hasBacklog(last) ? measured : last).scenario.duration;
  let high = failed.scenario.duration;
  for (let left = precautionReach(failed); left >= high && high - low > (LEAD * high) / 2; left -= high) {
    const middle = roundUp(Math.ceil((low + high) / 2));
    if (middle >= high) break;
    if (yield* holdsAt(middle)) low = middle;
    else high = middle;
  }
  return low;
}
