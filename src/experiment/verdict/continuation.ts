/**
 * Continues one seed beyond the measured period, and checks its newest period of the same length.
 *
 * The periods that it passes over are queries of its record.
 */

import { WHOLE_SYSTEM } from '../../analysis/cost.js';
import { resourcesIn } from '../../analysis/metrics/resource.js';
import { windowStep } from '../../analysis/metrics/windows.js';
import type { Stock } from '../../analysis/record/stocks.js';
import type { FollowUp } from '../../analysis/results/follow-up.js';
import type { Reason } from '../../analysis/results/reason.js';
import { RISE_MIN } from '../../analysis/stats/drift.js';
import { roundUp } from '../../analysis/stats/round-up.js';
import { greatest } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { isStatistical } from '../../scenario/expectations/bounded.js';
import { costsIn } from '../../scenario/expectations/cost.js';
import { groupOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import { dailyIn } from '../../scenario/time-of-day.js';
import { DURATION_MAX, notContinued, withTimes } from '../../scenario/timing.js';
import { ALLOWANCE, ceilingOf, FLOOR, SEEDS } from '../evaluate/budget.js';
import { selectsKeyClasses } from '../evaluate/steadiness/classes.js';
import { backlogReasons } from '../evaluate/steadiness/result.js';
import type { Drift } from '../evaluate/stocks.js';
import { predictedOverloads } from '../predict/saturation.js';
import { mayResize } from '../run/constant-load.js';
import { changesOf, endOf, hasLastingLoad, longestCycle } from '../run/course.js';
import { continuing } from '../run/earlier.js';
import { unfinishedPlans } from '../run/plans.js';
import { coverageOf, schedulesOf } from '../run/schedules.js';
import {
  driftsOf,
  dueAt,
  GROWTH,
  isFar,
  isGrowing,
  isOfWholeRun,
  LEAD,
  pendingIn,
  workTimesOf,
} from './needs.js';
import {
  checking,
  confirm,
  durationFor,
  type Inquiry,
  isComplete,
  isMissed,
  isSuspected,
  type Procedure,
  requirementsOf,
  type Trial,
  trialOf,
} from './trials.js';

export interface Continuation
  extends Pick<FollowUp, 'continuedTo_s' | 'laterCost' | 'notReached' | 'heldUntil_s'> {
  /** The fresh runs of a later period that misses an expectation. */
  readonly missed?: Trial;
  /** What has not settled. */
  readonly unsettled: readonly Reason[];
}

/** A reason to go on until `end`. A sign of trouble may use the work that is left, and a precaution only a share of it. */
interface Need {
  readonly end: Instant;
  readonly isPrecaution?: true;
  /** What the result names if the run cannot go that far. */
  readonly subject?: NonNullable<FollowUp['notReached']>[number] | undefined;
}

/** A process that is always pending, such as an oscillating controller, is followed this often. Its stocks then decide. */
export const FOLLOWED_MAX = 2;
/** A suspicion that neither ends nor comes true is followed for this many times the stated duration. */
const PERSISTENCE = GROWTH * GROWTH;

export const needsLaterPeriods = (measured: Trial, { models }: Inquiry): boolean =>
  !isComplete(measured) || needsAfter(measured, measured, pendingIn(measured), Infinity, models).length > 0;

export function* continueRun(measured: Trial, inquiry: Inquiry, isScouting = false): Procedure<Continuation> {
  const { scenario, evaluator } = measured;
  const { models } = inquiry;
  const seeds = [evaluator.runs[0]!.seed];
  // A miss needs fresh seeds that run just as far.
  const work = inquiry.workLeft / SEEDS.min;
  const followed: Reason['kind'][] = [];
  let last = measured;
  for (let isStopped = false; ; ) {
    const { duration } = last.scenario;
    const pending = pendingIn(last).filter(
      ({ kind }) => followed.filter((each) => each === kind).length < FOLLOWED_MAX,
    );
    // Even the largest system may double once.
    const reach = Math.min(
      DURATION_MAX,
      Math.max(2 * scenario.duration + longestCycle(scenario), durationFor(work, last)),
    );
    const needs = needsAfter(measured, last, pending, reach, models);
    const reachable = needs.filter(
      ({ end, isPrecaution }) => end <= (isPrecaution ? precautionReach(last) : reach),
    );
    if (reachable.length === 0 || isStopped) {
      const found = conclusionOf(measured, last, pending, needs);
      const pooled = found.unsettled.length === 0 ? yield* secondHalf(scenario, last, models) : undefined;
      const missed = pooled && (yield* confirmedMiss(pooled, inquiry));
      const heldUntil_s = scenario.duration / SECOND;
      return missed ? { missed, heldUntil_s, continuedTo_s: duration / SECOND, unsettled: [] } : found;
    }
    const end = Math.min(...reachable.map((each) => each.end));
    const next = yield* trialOf(continuing(last, laterPeriod(scenario, end)), models, seeds);
    isStopped = !isComplete(next);
    const skipped =
      isStopped || isMissed(next) ? undefined : yield* worstSkipped(scenario, duration, next, models);
    const suspect = skipped && isSuspected(skipped) ? skipped : next;
    if ((isStopped || isScouting) && isMissed(suspect))
      return { missed: suspect, heldUntil_s: duration / SECOND, unsettled: [] };
    if (isStopped) continue;
    const missed = yield* confirmedMiss(suspect, inquiry);
    if (missed) {
      const heldUntil_s = (yield* heldUntil(measured, last, suspect, models)) / SECOND;
      return { missed, heldUntil_s, continuedTo_s: next.scenario.duration / SECOND, unsettled: [] };
    }
    followed.push(...pending.filter((each) => dueAt(each)! <= end).map(({ kind }) => kind));
    last = next;
  }
}

export const precautionReach = (trial: Trial): Instant =>
  durationFor(ALLOWANCE.precaution * ceilingOf(trial.scenario), trial);

export function* confirmedMiss(suspect: Trial, inquiry: Inquiry): Procedure<Trial | undefined> {
  const fresh = isSuspected(suspect) ? yield* confirm(suspect, inquiry) : undefined;
  return fresh && isMissed(fresh) ? fresh : undefined;
}

/** The scenario that measures the period which ends at `end`, with the expectations that apply there. */
export function laterPeriod(scenario: Scenario, end: Instant): Scenario {
  const { clients } = scenario;
  const hasEnded = (name: string) =>
    clients.some((group) => group.name === name && endOf(group, scenario) < end);
  const expect = requirementsOf(scenario).filter(
    (each) =>
      !['recovers', 'rto', 'rpo'].includes(each.kind) &&
      // A deleted value can return after its clients have ended.
      (each.kind === 'erasure' || !hasEnded(groupOf(each))) &&
      !(each.kind === 'cost' && isBilledInCycles(scenario)),
  );
  const times = { warmUp: Math.max(scenario.warmUp, end - laterLength(scenario, end)), duration: end };
  return checking(
    withTimes(scenario, times, {
      isLater: true,
      isChosen: undefined,
      outage: undefined,
      recurring: undefined,
    }),
    expect,
  );
}

const isBilledInCycles = (scenario: Scenario): boolean =>
  schedulesOf(scenario).length + dailyIn(scenario.clients).length > 0;

const repeatingIn = (scenario: Scenario, end = scenario.duration) =>
  schedulesOf(scenario).filter(({ period }) => period <= end - scenario.warmUp);

/** The measured length, rounded up to whole periods of the slowest schedule that fits between the warm-up and `end`. */
function laterLength(scenario: Scenario, end?: Instant): Duration {
  const period = Math.max(1, ...repeatingIn(scenario, end).map((job) => job.period));
  return Math.ceil((scenario.duration - scenario.warmUp) / period) * period;
}

function needsAfter(
  measured: Trial,
  last: Trial,
  pending: readonly Reason[],
  reach: Instant,
  models: Models,
): Need[] {
  const { scenario, evaluator } = measured;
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
  if (!hasLastingLoad(scenario)) return last === measured ? [{ end: longer }] : [];
  const isDrifting =
    driftsOf(last).some((drift) => !isKnown(drift, measured, last)) || isLingering(measured, last);
  const isUnusual =
    last === measured &&
    scenario.expect.some(isStatistical) &&
    (evaluator.steadiness.stocks.endsWorse() ||
      coverageOf(repeatingIn(scenario), { from: scenario.warmUp, to: duration }).least < 1);
  const next = aligned(duration + length);
  // Rare slow work causes episodes, which runs that are short against it never see.
  const long = GROWTH * (workTimesOf(scenario).at(-1) ?? 0);
  const isShort = length < long && duration < FLOOR.seeds * long && scenario.expect.some(isStatistical);
  const precautions: Need[] = [
    ...(isShort ? [{ end: longer }] : []),
    // Any stage of a plan may do harm, so no period is skipped.
    ...unfinishedPlans(scenario, last.evaluator.runs).map(
      ({ name, group }): Need => ({ end: next, subject: { kind: 'plan', name: `${name} of ${group}` } }),
    ),
    ...timersOf(scenario)
      .filter(({ at }) => at > duration - length / 2)
      .map(
        ({ name, at }): Need => ({
          end: around(at),
          subject: at < duration ? undefined : { kind: 'timer', name, at_s: at / SECOND },
        }),
      ),
    ...unseenOverloads(measured, last, models).map(
      (name): Need => ({ end: longer, subject: { kind: 'overload', name } }),
    ),
  ];
  // Work that the file describes is more than a timer, whose expiry may do nothing.
  const jobs = schedulesOf(scenario).filter(({ period }) => period > duration);
  const filledAt = roundUp(Math.ceil(Math.min(...driftsOf(last).map(({ reachedAt }) => reachedAt))));
  return [
    ...(isDrifting ? [{ end: longer > reach && filledAt < reach ? around(filledAt) : longer }] : []),
    ...(scenario.expect.length > 0 ? jobs : []).map(({ period }) => ({ end: around(period) })),
    // The effect of a change may be over before the end of a longer run.
    ...(isUnusual && (!isDrifting || changesOf(scenario).length > 0) ? [{ end: next }] : []),
    ...pending.map((each) => ({
      end: 'needs_s' in each ? Math.max(dueAt(each)!, duration + length) : around(dueAt(each)!),
    })),
    ...(scenario.expect.length > 0 ? precautions : []).map((each): Need => ({ ...each, isPrecaution: true })),
  ];
}

function timersOf(scenario: Scenario) {
  const { timing, clients, duration } = scenario;
  const ofArrivals = clients.flatMap((group) => {
    const { name, from, arrivals } = group;
    const regular = arrivals.kind === 'batches' ? arrivals.of : arrivals;
    return 'rate' in regular && endOf(group, scenario) === Infinity
      ? { name: `clients.${name}.arrivals`, at: from + Math.round(SECOND / regular.rate) }
      : [];
  });
  return [
    ...timing!.timers.map(({ path, length }) => ({ name: path, at: length })),
    ...ofArrivals,
    ...changesOf(scenario).flatMap((at) => (at > duration ? { name: 'a planned change', at } : [])),
  ].sort((a, b) => a.at - b.at);
}

/** Whether a queue keeps growing, even one that the expectations leave aside. */
const hasBacklog = ({ evaluator: { steadiness } }: Trial): boolean =>
  steadiness.steadiness.kind === 'growing' || steadiness.exempt.length > 0;

/** Whether a drift has lasted long enough to tell where it leads. After a change, a failover may yet end it. */
function isKnown(drift: Drift, { scenario }: Trial, last: Trial): boolean {
  const isPlain = hasBacklog(last) && scenario.faults.length === 0 && !mayResize(scenario);
  if (last.scenario.duration < (isPlain ? GROWTH : PERSISTENCE) * scenario.duration) return false;
  if (drift.kind === 'queue' && last.evaluator.steadiness.exempt.length > 0) return true;
  return drift.reachedAt === Infinity ? isGrowing(last) : isFar(drift, last);
}

/** Whether an unlimited queue has not emptied since it drifted, or its servers are never idle. Either may be a slight overload. */
function isLingering(measured: Trial, last: Trial): boolean {
  const { stocks } = last.evaluator.steadiness;
  if (hasBacklog(last) || last.scenario.duration >= PERSISTENCE * measured.scenario.duration) return false;
  const isOf = (queue: Stock, kind: Stock['kind']) => (each: Stock) =>
    each.kind === kind && each.group === queue.group && each.name === queue.name;
  const staysAbove = (stock: Stock, level: number) => stocks.examined(stock).every((each) => each > level);
  return stocks.all().some((queue, _, all) => {
    if (queue.kind !== 'queue' || queue.limit < Infinity) return false;
    const use = all.find(isOf(queue, 'use'));
    if (use && stocks.examined(use).length > 0 && staysAbove(use, use.limit - use.grain)) return true;
    return driftsOf(measured).some(isOf(queue, 'queue')) && staysAbove(queue, RISE_MIN);
  });
}

/** The resources that the estimate overloads, unless the run shows where the excess goes: into a backlog, or into rejections. */
function unseenOverloads({ scenario }: Trial, last: Trial, models: Models): string[] {
  const isShown = hasBacklog(last) || resourcesIn(last.evaluator.merged).some(({ rejected }) => rejected > 0);
  return isShown ||
    scenario.expect.length === 0 ||
    last.scenario.duration >= GROWTH * PERSISTENCE * scenario.duration
    ? []
    : predictedOverloads(scenario, models).map(({ group, resource }) => `${resource} of ${group}`);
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
  const period = laterPeriod(scenario, Math.round(worst.at + (duration - warmUp) / 2));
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

function conclusionOf(
  measured: Trial,
  last: Trial,
  pending: readonly Reason[],
  needs: readonly Need[],
): Continuation {
  const { duration } = last.scenario;
  const { steadiness } = last.evaluator.steadiness;
  const drifts = driftsOf(last).filter(
    ({ kind }) => kind !== 'queue' || !selectsKeyClasses(measured.scenario),
  );
  const notReached = [
    ...drifts
      .filter((each) => isFar(each, last))
      .map(({ group, name, reachedAt }) => ({
        kind: 'limit' as const,
        name: `${name} of ${group}`,
        at_s: reachedAt / SECOND,
      })),
    ...needs.flatMap(({ subject }) => subject ?? []),
  ];
  const isOverloaded = steadiness.kind === 'growing' && steadiness.limit === Infinity && pending.length === 0;
  const near = drifts.filter((each) => !isFar(each, last)).slice(0, 1);
  return {
    ...(last !== measured && { continuedTo_s: duration / SECOND }),
    ...(last !== measured && laterCostOf(last)),
    ...(notReached.length > 0 && { notReached }),
    unsettled: isOverloaded
      ? backlogReasons(steadiness)
      : pending.length > 0
        ? pending
        : near.map((each) => driftReason(each, duration)),
  };
}

/** After a ramp, the measured period costs less than every later one. */
function laterCostOf({ scenario, evaluator }: Trial): Pick<Continuation, 'laterCost'> {
  const [laterCost] = costsIn([evaluator.runs[0]!.costs], WHOLE_SYSTEM);
  const hasChanged = changesOf({ ...scenario, warmUp: 0, faults: [] }).length > 0;
  return laterCost && hasChanged && !isBilledInCycles(scenario) ? { laterCost } : {};
}

const driftReason = (
  { group, name, kind, levels, limit, perSecond, reachedAt }: Drift,
  end: Instant,
): Reason => ({
  kind: 'drift',
  group,
  resource: name,
  isQueue: kind === 'queue',
  level: levels.at(-1)!,
  rise_per_s: perSecond,
  at_s: end / SECOND,
  ...(limit < Infinity && { limit: { level: limit, reached_s: reachedAt / SECOND } }),
});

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
