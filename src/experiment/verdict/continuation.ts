/**
 * Continues one seed beyond the measured period, and checks its newest period of the same length.
 *
 * The periods that it passes over are queries of its record.
 */

import { WHOLE_SYSTEM } from '../../analysis/cost.js';
import { resourcesIn } from '../../analysis/metrics/resource.js';
import { windowStep } from '../../analysis/metrics/windows.js';
import type { FollowUp } from '../../analysis/results/follow-up.js';
import type { Reason } from '../../analysis/results/reason.js';
import { RISE_MIN } from '../../analysis/stats/growth.js';
import { mean } from '../../analysis/stats/interval.js';
import { greatest } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { DAY } from '../../language/arrivals/daily.js';
import { boundedBy, isStatistical } from '../../scenario/expectations/bounded.js';
import { costsIn } from '../../scenario/expectations/cost.js';
import { groupOf, isMetric } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import { dailyIn } from '../../scenario/time-of-day.js';
import { DURATION_MAX, notContinued, withTimes } from '../../scenario/timing.js';
import { selectsKeyClasses } from '../evaluate/steadiness/classes.js';
import { backlogReasons } from '../evaluate/steadiness/result.js';
import { roundUp } from '../evaluate/steadiness.js';
import type { Drift } from '../evaluate/stocks.js';
import { BUDGET } from '../evaluate/stopping.js';
import { predictedOverloads } from '../predict/saturation.js';
import { changesOf, endOf, hasLastingLoad, longestCycle } from '../run/course.js';
import { continuing } from '../run/earlier.js';
import { unfinishedPlans } from '../run/plans.js';
import { coverageOf, schedulesOf } from '../run/schedules.js';
import { dueAt, GROWTH, pendingIn } from './needs.js';
import {
  checking,
  confirm,
  costOf,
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

/** A reason to go on until `end`. A sign of trouble has the whole budget, and a precaution a quarter of it. */
interface Wish {
  readonly end: Instant;
  readonly precaution?: NonNullable<FollowUp['notReached']>[number];
}

const PRECAUTION_SHARE = 0.25;
/** A process that is always pending, such as an oscillating autoscaler, is followed this often. Its stocks then decide. */
const FOLLOWED_MAX = 2;
/** An estimate whose overload has not shown in a run of this many times the length has left something out. */
const ESTIMATE_FACTOR_MAX = 64;
/** A timer lies this far into the period that checks it. */
const LEAD = 0.1;
/** A period that may have a smaller share of the usual scheduled work does not stand for later ones. */
const COVERAGE_MIN = 0.8;

export function* continueRun(measured: Trial, models: Models, isScouting = false): Procedure<Continuation> {
  const { scenario, evaluator } = measured;
  const seeds = [evaluator.runs[0]!.seed];
  // Even the largest system may grow once.
  const budget = Math.max(BUDGET.events, (GROWTH + 1) * costOf(measured));
  const followed: Reason['kind'][] = [];
  let last = measured;
  let spent = 0;
  for (let isStopped = false; ; ) {
    const { duration } = last.scenario;
    const pending = pendingIn(last).filter(
      ({ kind }) => followed.filter((each) => each === kind).length < FOLLOWED_MAX,
    );
    const reachWith = (events: number) =>
      Math.min(DURATION_MAX, ((events - spent) * duration) / costOf(last));
    const wishes = wishesOf(measured, last, pending, reachWith(budget), models);
    const end = Math.min(
      ...wishes.flatMap(({ end, precaution }) =>
        end <= reachWith(precaution ? PRECAUTION_SHARE * BUDGET.events : budget) ? end : [],
      ),
    );
    if (end === Infinity || isStopped) {
      const found = conclusionOf(measured, last, pending, wishes);
      return (found.unsettled.length === 0 && (yield* missedInLongRun(scenario, last, models))) || found;
    }
    const next = yield* trialOf(continuing(last, laterPeriod(scenario, end)), models, seeds);
    isStopped = !isComplete(next);
    if (isStopped && isMissed(next)) return { missed: next, heldUntil_s: duration / SECOND, unsettled: [] };
    if (isStopped) continue;
    spent += costOf(next);
    followed.push(...pending.filter((each) => dueAt(each)! <= end).map(({ kind }) => kind));
    const skipped = isMissed(next) ? undefined : yield* worstSkipped(scenario, duration, next, models);
    const suspect = skipped && isSuspected(skipped) ? skipped : next;
    if (isScouting && isMissed(suspect))
      return { missed: suspect, heldUntil_s: duration / SECOND, unsettled: [] };
    const missed = isSuspected(suspect) ? yield* confirm(suspect, models) : undefined;
    if (missed && isMissed(missed)) {
      const heldUntil_s = (yield* heldUntil(measured, last, suspect, models)) / SECOND;
      return { missed, heldUntil_s, continuedTo_s: next.scenario.duration / SECOND, unsettled: [] };
    }
    last = next;
  }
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
  const times = { warmUp: Math.max(scenario.warmUp, end - laterLength(scenario)), duration: end };
  return checking(
    withTimes(scenario, times, { isLater: true, isChosen: undefined, outage: undefined }),
    expect,
  );
}

const isBilledInCycles = (scenario: Scenario): boolean =>
  schedulesOf(scenario).length + dailyIn(scenario.clients).length > 0;

const repeatingIn = (scenario: Scenario) =>
  schedulesOf(scenario).filter(({ period }) => period <= scenario.duration - scenario.warmUp);

/** The measured length, rounded up to whole periods of the slowest schedule that fits into it. */
function laterLength(scenario: Scenario): Duration {
  const period = Math.max(1, ...repeatingIn(scenario).map((job) => job.period));
  return Math.ceil((scenario.duration - scenario.warmUp) / period) * period;
}

function wishesOf(
  measured: Trial,
  last: Trial,
  pending: readonly Reason[],
  reach: Instant,
  models: Models,
): Wish[] {
  const { scenario, evaluator } = measured;
  const length = laterLength(scenario);
  const { duration } = last.scenario;
  const cycle = longestCycle(scenario);
  // Equal periods begin at the same point of a cycle.
  const aligned = (end: number) =>
    cycle === 0 ? end : scenario.duration + Math.ceil((end - scenario.duration) / cycle) * cycle;
  const around = (at: Instant) =>
    aligned(Math.max(duration + Math.ceil(LEAD * length), at + length - roundUp(Math.ceil(LEAD * length))));
  // The lengths at which a drift is known are not overshot.
  const factor =
    duration < GROWTH * scenario.duration ? Math.ceil((GROWTH * scenario.duration) / duration) : GROWTH;
  const longer = aligned(duration * Math.max(2, Math.min(factor, Math.floor(reach / duration))));
  if (!hasLastingLoad(scenario)) return last === measured ? [{ end: longer }] : [];
  const isChecked = scenario.expect.length > 0;
  const isDrifting =
    driftsOf(last).some((drift) => !isKnown(drift, measured, last)) ||
    isLingering(measured, last) ||
    (last !== measured && hasJustFilled(last));
  const mayMislead =
    last === measured &&
    scenario.expect.some(isStatistical) &&
    (evaluator.steadiness.stocks.endsWorse() ||
      coverageOf(repeatingIn(scenario), { from: scenario.warmUp, to: duration }).least < COVERAGE_MIN);
  return [
    ...(isDrifting ? [{ end: longer }] : []),
    // The effect of a change may be over before the end of a longer run.
    ...(mayMislead && (!isDrifting || changesOf(scenario).length > 0)
      ? [{ end: aligned(duration + length) }]
      : []),
    ...pending.map((each) => ({
      end: each.kind === 'leak' ? around(dueAt(each)!) : Math.max(dueAt(each)!, duration + length),
    })),
    // Any stage of a plan may do harm, so no period is skipped.
    ...(isChecked ? unfinishedPlans(scenario, last.evaluator.runs) : []).map(({ name, group }) => ({
      end: aligned(duration + length),
      precaution: { kind: 'plan' as const, name: `${name} of ${group}` },
    })),
    ...(isChecked ? timersOf(scenario) : [])
      .filter(({ at }) => at > duration - length / 2)
      .map(({ name, at }) => ({
        end: around(at),
        precaution: { kind: 'timer' as const, name, at_s: at / SECOND },
      })),
    ...(isChecked && duration < ESTIMATE_FACTOR_MAX * scenario.duration
      ? unseenOverloads(measured, last, models)
      : []
    ).map((name) => ({
      end: longer,
      precaution: { kind: 'overload' as const, name },
    })),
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

const driftsOf = ({ evaluator }: Trial): readonly Drift[] => evaluator.steadiness.stocks.drifts();

/** Whether a queue keeps growing, even one that the expectations leave aside. */
const hasBacklog = ({ evaluator: { steadiness } }: Trial): boolean =>
  steadiness.steadiness.kind === 'growing' || steadiness.exempt.length > 0;

/** Whether a drift has lasted long enough to tell where it leads. After a change, a failover may yet end it. */
function isKnown({ reachedAt, kind }: Drift, { scenario }: Trial, last: Trial): boolean {
  const { steadiness, exempt } = last.evaluator.steadiness;
  const isPlain =
    hasBacklog(last) && scenario.faults.length === 0 && scenario.nodes.every(({ lifecycle }) => !lifecycle);
  if (last.scenario.duration < (isPlain ? GROWTH : GROWTH * GROWTH) * scenario.duration) return false;
  if (kind === 'queue' && exempt.length > 0) return true;
  return reachedAt === Infinity ? steadiness.kind === 'growing' : reachedAt > last.scenario.duration + DAY;
}

/** Whether a resource has risen to more than half of its limit so recently that the run hardly shows its new state. */
const hasJustFilled = ({ evaluator }: Trial): boolean =>
  evaluator.steadiness.stocks.all().some(({ kind, levels, limit, grain }) => {
    const third = Math.ceil(levels.length / 3);
    const level = mean(levels.slice(-third));
    return (
      kind === 'use' && 2 * level > limit && level - mean(levels.slice(0, third)) > Math.max(grain, limit / 4)
    );
  });

/** Whether a queue that drifted in the measured period has not emptied since. Chance can hide a slight overload for a while. */
function isLingering(measured: Trial, last: Trial): boolean {
  const { stocks } = last.evaluator.steadiness;
  if (hasBacklog(last) || last.scenario.duration >= GROWTH * GROWTH * measured.scenario.duration)
    return false;
  const suspects = driftsOf(measured).filter(({ limit }) => limit === Infinity);
  return stocks
    .all()
    .some(
      (stock) =>
        suspects.some(
          ({ kind, group, name }) => kind === stock.kind && group === stock.group && name === stock.name,
        ) && stocks.examined(stock).every((level) => level > RISE_MIN),
    );
}

/** The resources that the estimate overloads, unless the run shows where the excess goes: into a backlog, or into rejections. */
function unseenOverloads({ scenario }: Trial, last: Trial, models: Models): string[] {
  const isShown = hasBacklog(last) || resourcesIn(last.evaluator.merged).some(({ rejected }) => rejected > 0);
  return isShown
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

/** A long period is a precaution for small systems, whose periods have few events. */
const LONG_RUN_EVENTS = 300_000;

/**
 * Checks the second half of a long run. Slow processes cause rare episodes, which most periods of the measured
 * length miss. Maxima are left out, because they grow with the period.
 */
function* missedInLongRun(
  scenario: Scenario,
  last: Trial,
  models: Models,
): Procedure<Continuation | undefined> {
  const { duration } = last.scenario;
  const factor = Math.min(GROWTH, Math.floor(LONG_RUN_EVENTS / costOf(last)));
  if (duration <= 2 * scenario.duration || factor < 1) return undefined;
  const later = laterPeriod(scenario, Math.min(DURATION_MAX, factor * duration));
  const expect = later.expect.filter((each) => isMetric(each) && !boundedBy(each)!.isMaximum);
  if (expect.length === 0) return undefined;
  const long = continuing(
    last,
    checking(withTimes(later, { warmUp: Math.floor(later.duration / 2) }), expect),
  );
  const suspect = yield* trialOf(long, models, [last.evaluator.runs[0]!.seed]);
  const missed = isSuspected(suspect) ? yield* confirm(suspect, models) : suspect;
  return isMissed(missed)
    ? {
        missed,
        heldUntil_s: scenario.duration / SECOND,
        continuedTo_s: long.duration / SECOND,
        unsettled: [],
      }
    : undefined;
}

function conclusionOf(
  measured: Trial,
  last: Trial,
  pending: readonly Reason[],
  wishes: readonly Wish[],
): Continuation {
  const { duration } = last.scenario;
  const { steadiness } = last.evaluator.steadiness;
  const drifts = driftsOf(last).filter(
    ({ kind }) => kind !== 'queue' || !selectsKeyClasses(measured.scenario),
  );
  const isFar = ({ reachedAt }: Drift) => reachedAt < Infinity && reachedAt > duration + DAY;
  const notReached = [
    ...drifts.filter(isFar).map(({ group, name, reachedAt }) => ({
      kind: 'limit' as const,
      name: `${name} of ${group}`,
      at_s: reachedAt / SECOND,
    })),
    ...wishes.flatMap(({ precaution }) => precaution ?? []),
  ];
  const isOverloaded = steadiness.kind === 'growing' && steadiness.limit === Infinity && pending.length === 0;
  const near = drifts.filter((each) => !isFar(each)).slice(0, 1);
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

const BISECTIONS_MAX = 5;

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
  const steps = Math.min(BISECTIONS_MAX, Math.floor((PRECAUTION_SHARE * BUDGET.events) / costOf(failed)));
  for (let i = 0; i < steps; i++) {
    const middle = roundUp(Math.ceil((low + high) / 2));
    if (middle >= high) break;
    if (yield* holdsAt(middle)) low = middle;
    else high = middle;
  }
  return low;
}
