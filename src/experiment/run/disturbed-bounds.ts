/**
 * Checks whole-run bounds in the periods of faults and bursts too.
 *
 * The quiet part of a run dilutes an outage, so a bound on the whole run passes if only the run is long enough. Each such
 * bound is therefore also measured in its `in every` form, but only in these periods.
 */

import { WINDOWS_MAX } from '../../analysis/record/slices.js';
import { neededBy } from '../../analysis/stats/sliding-windows.js';
import { cached } from '../../kernel/cached.js';
import { numbersFrom } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { durationNotation } from '../../language/quantity-format.js';
import { limitsImprovement } from '../../scenario/expectations/bounded.js';
import { isMetric } from '../../scenario/expectations/index.js';
import { withoutBound } from '../../scenario/expectations/keyword.js';
import { unitOf } from '../../scenario/expectations/units.js';
import { type DisturbedPeriod, statisticOf, type Windowed } from '../../scenario/expectations/windowed.js';
import type { Scenario } from '../../scenario/scenario.js';
import { isPermanent } from '../../sim/faults/index.js';
import { isListener } from '../../sim/workload/client-group.js';
import { isActive, rateOf } from './load.js';
import type { PlannedScenario } from './run-plan.js';

/** The load is a burst while it exceeds its median by this factor. */
const BURST_FACTOR = 1.2;
/** The load is examined at this many even steps, and wherever a profile has a point. */
const LOAD_STEPS = 200;
/** The assumed length of the effects of a fault that has no end, such as a permanent crash or a flush. */
const OPEN_FAULT = 60 * SECOND;
/** Queues drain and caches refill for this many windows after a disturbance, or for as long again as it lasted. */
const AFTERMATH_WINDOWS = 5;
/** Limits the memory of a run. Windows are lengthened if the disturbances span more of them. */
const WATCHED_WINDOWS_MAX = 200;
const WINDOWS = [1, 2, 5, 10, 30, 60, 300, 600, 3600, 21_600, 86_400].map((seconds) => seconds * SECOND);
const USUAL_WINDOW_MAX = 10 * SECOND;

/** For each expectation of the scenario, its `in every` form if the quiet part of a run can dilute it. */
export const disturbedBounds = cached((scenario: PlannedScenario): readonly (Windowed | undefined)[] => {
  const all = [...scenario.expect, ...scenario.observe];
  return scenario.expect.map((inner) => {
    if (scenario.plan?.outage || !isMetric(inner) || !canBeDiluted(inner)) return undefined;
    const watch = watchOf(scenario, shortestWindow(inner, scenario));
    if (watch === undefined) return undefined;
    const name = withoutBound(inner.text);
    if (all.some((other) => other.kind === 'in every' && withoutBound(other.inner.text) === name))
      return undefined;
    return {
      kind: 'in every',
      text: `${inner.text} in every ${durationNotation(watch.window)}`,
      inner,
      ...watch,
    };
  });
});

export function canBeDiluted(bound: Windowed['inner']): boolean {
  if (bound.metric.kind === 'max' || limitsImprovement(bound)) return false;
  if (bound.kind === 'bound') return bound.during === 'always';
  return bound.unit !== 'duration' || bound.comparison.startsWith('<');
}

/** The shortest window in which the system could pass the bound if nothing disturbed it. */
function shortestWindow(bound: Windowed['inner'], { clients, duration, warmUp }: Scenario): Duration {
  const statistic = statisticOf(bound);
  // In a short window, random arrivals alone move a rate or a utilisation far from its mean.
  if (unitOf(bound) === 'rate' || statistic.kind === 'level') return USUAL_WINDOW_MAX;
  const group = clients.find(({ name }) => bound.kind === 'bound' && name === bound.of);
  const rate = group && rateOf(group.arrivals, warmUp);
  if (!rate) return 0;
  const longest = WINDOWS.findLast((each) => 2 * each <= duration - warmUp) ?? 0;
  return Math.min(longest, (neededBy({ statistic, bound: bound.bound }) * SECOND) / rate);
}

/** Chooses the periods, and a window that fits into the shortest of them. */
function watchOf(
  scenario: Scenario,
  windowMin: Duration,
): Pick<Required<Windowed>, 'window' | 'periods'> | undefined {
  const { warmUp, duration, faults } = scenario;
  const ofFaults = faults
    .filter((fault) => !isPermanent(fault))
    .map(
      ({ text, at, duration: length = OPEN_FAULT }): DisturbedPeriod => ({
        fault: text,
        from: at,
        to: at + length,
      }),
    );
  const all = [...ofFaults, ...burstsOf(scenario)].filter(({ from, to }) => from < duration && to > warmUp);
  if (all.length === 0) return undefined;
  const measured = duration - warmUp;
  const shortest = all.reduce(
    (least, { from, to }) => Math.min(least, to - from),
    Math.min(USUAL_WINDOW_MAX, measured / 5),
  );
  const extent = extentOf(all);
  const least = Math.max(
    WINDOWS.findLast((each) => each <= shortest) ?? 0,
    (Math.min(duration, extent.to) - extent.from) / WATCHED_WINDOWS_MAX,
    measured / WINDOWS_MAX,
    windowMin,
  );
  const window = WINDOWS.find((each) => each >= least);
  if (window === undefined || 2 * window > measured) return undefined;
  const periods = all.map((each) => ({
    ...each,
    to: each.to + Math.max(each.to - each.from, AFTERMATH_WINDOWS * window),
  }));
  return { window, periods };
}

const extentOf = (periods: readonly DisturbedPeriod[]) => ({
  from: periods.reduce((first, { from }) => Math.min(first, from), Infinity),
  to: periods.reduce((last, { to }) => Math.max(last, to), 0),
});

/** The part of a run that a windowed bound needs. It begins on the same grid of windows as the measured period. */
export function recordedPeriod(
  { periods, window }: Windowed,
  { warmUp, duration }: Pick<Scenario, 'warmUp' | 'duration'>,
) {
  if (periods === undefined) return { from: warmUp, to: duration };
  const { from, to } = extentOf(periods);
  return {
    from: warmUp + Math.max(0, Math.floor((from - warmUp) / window) - 1) * window,
    to: Math.min(duration, to),
  };
}

/** The periods in which a client group sends clearly more than it usually does, or than it did at the instant `reference`. */
export function burstsOf(
  { clients, warmUp, duration }: Scenario,
  reference?: Instant,
): readonly DisturbedPeriod[] {
  return clients.flatMap((group) => {
    const { arrivals } = group;
    if (isListener(group)) return [];
    // A trace can have a burst at any time.
    if (arrivals.kind === 'trace') return [{ from: warmUp, to: duration }];
    const rate = rateOf(arrivals, group.from);
    const until = Math.min(
      group.until,
      rate ? group.from + Math.ceil((group.maxOperations / rate) * SECOND) : Infinity,
    );
    const isConstant = !['profile', 'daily', 'batches'].includes(arrivals.kind);
    const isMostlyActive = 2 * (Math.min(until, duration) - Math.max(group.from, warmUp)) > duration - warmUp;
    if (isConstant && isMostlyActive && group.from <= (reference ?? Infinity)) return [];
    const steps = numbersFrom(0, LOAD_STEPS).map(
      (i) => warmUp + Math.floor((i * (duration - warmUp)) / LOAD_STEPS),
    );
    const loadAt = (at: Instant) =>
      isActive(group, at) && at < until ? (rateOf(arrivals, at) ?? group.count) : 0;
    const median = steps.map(loadAt).sort((a, b) => a - b)[LOAD_STEPS / 2]!;
    const usual = reference === undefined ? median : Math.min(median, loadAt(reference));
    const points = arrivals.kind === 'profile' ? arrivals.points.map(({ at }) => at) : [];
    const instants = [...new Set([...steps, group.from, until, ...points])]
      .filter((at) => at < duration)
      .sort((a, b) => a - b);
    const bursts: DisturbedPeriod[] = [];
    for (const [i, at] of instants.entries()) {
      const to = instants[i + 1] ?? duration;
      if (Math.max(loadAt(at), loadAt(to - 1)) <= BURST_FACTOR * usual) continue;
      bursts.push({ from: bursts.at(-1)?.to === at ? bursts.pop()!.from : at, to });
    }
    return bursts;
  });
}
