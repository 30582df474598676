/**
 * The test for growth. A stock that drifts only makes a run longer, so that test can be sensitive enough for a slow leak. A
 * backlog fails the scenario, so its queue must also rise by more than a random walk, unless its stated load is at least 100 %.
 */

import { stationKey } from '../../../analysis/metrics/station.js';
import { windowStep } from '../../../analysis/metrics/windows.js';
import { factorOf } from '../../../analysis/record/scale.js';
import type { Drift, Stock } from '../../../analysis/record/stocks.js';
import type { GrowingBacklog } from '../../../analysis/results/steadiness.js';
import { isOverload, RISE_MIN } from '../../../analysis/stats/drift.js';
import { mean } from '../../../analysis/stats/interval.js';
import { greatest, median, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import { upstreamOf } from '../../../scenario/called-groups.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { dailyIn } from '../../../scenario/time-of-day.js';
import { dayOf } from '../../../scenario/timing.js';
import { isInstant } from '../../../sim/faults/index.js';
import { scaleOf } from '../../run/cell.js';
import { changesOf, hasLastingLoad } from '../../run/stated-changes.js';
import { queuesBefore } from '../hazards/index.js';
import { type AtGuard, type Observed, usedStations } from './observations.js';
import { confirmedSaturation, isOverloaded, type StationSums } from './station.js';
import type { Growth } from './types.js';

/** Examines each stock once. */
export function findGrowth(observed: Observed): Growth {
  const { scenario, stocks } = observed;
  const all = stocks.all();
  const withoutTrend = backlogsWithoutTrend(observed);
  const queues = withoutTrend ? [] : all.filter(({ kind }) => kind === 'queue');
  const certain = withoutTrend
    ? []
    : usedStations(observed).map((each) => saturatedQueue(observed, each, queues));
  const drifts: Drift[] = [];
  const backlogs = withoutTrend ?? [];
  for (const stock of all) {
    const rise = stock.kind === 'queue' || stock.limit < Infinity ? stocks.riseOf(stock) : undefined;
    if (rise !== undefined) drifts.push(asDrift(scenario, stock, rise));
    const isCertain = certain.includes(stock);
    if (isCertain || (rise !== undefined && queues.includes(stock) && exceedsRandomWalk(observed, stock)))
      backlogs.push(asBacklog(observed, stock, isCertain));
  }
  return {
    drifts: drifts.sort((a, b) => a.reachedAt - b.reachedAt || b.perSecond - a.perSecond),
    backlogs: backlogs
      .map((each) => ofWholeSystem(each, factorOf(scaleOf(scenario))))
      .sort((a, b) => b.growth_per_s - a.growth_per_s),
  };
}

const ofWholeSystem = (backlog: GrowingBacklog, factor: number): GrowingBacklog => ({
  ...backlog,
  from: factor * backlog.from,
  to: factor * backlog.to,
  growth_per_s: factor * backlog.growth_per_s,
  ...(backlog.queueLimit && { queueLimit: Math.round(factor * backlog.queueLimit) }),
});

/** The backlogs of runs whose trends say nothing about an overload, or else `undefined`. There are none if a change is still to come. */
function backlogsWithoutTrend(observed: Observed): GrowingBacklog[] | undefined {
  const { scenario, atGuard } = observed;
  const { timing, duration } = scenario;
  if (timing?.isContinued === false || changesOf(scenario).some((at) => at > duration)) return [];
  if (!hasLastingLoad(scenario)) return atGuard ? [] : stalledQueues(observed);
  return atGuard && growthUntilGuard(observed, atGuard);
}

function exceedsRandomWalk(
  { stocks, stations, loads, samples, runs, isClosed }: Observed,
  queue: Stock,
): boolean {
  const { group, name } = queue;
  // Arithmetic is exact where the file states the load of a station.
  if (loads.get(group)?.bounded || loads.get(group)?.load !== undefined) return false;
  if (isClosed && queue.limit < Infinity) return false;
  const own = samples.filter((each) => each.group === group && each.name === name);
  const { nodes } = stations.get(stationKey(group, name)) ?? {};
  return own.length > 0 && isOverload(stocks.examined(queue), runs, nodes, own.map(stocks.examined));
}

/** A run that a guard has stopped shows no trend. Its longest unlimited queue grows if arithmetic overloads what it waits for. */
function growthUntilGuard({ scenario, loads }: Observed, { queues, endedAt }: AtGuard): GrowingBacklog[] {
  const overloaded = [...loads].flatMap(([group, { load, bounded, seemsOverloaded }]) =>
    !bounded && (load ? isOverloaded(load) : seemsOverloaded?.())
      ? [group, ...upstreamOf(scenario, group), ...queuesBefore(scenario, group)]
      : [],
  );
  const longest = greatest(
    queues.filter(({ group, limit }) => limit === Infinity && overloaded.includes(group)),
    ({ levels }) => levels.at(-1)!,
  );
  const to = longest?.levels.at(-1) ?? 0;
  if (longest === undefined || to <= RISE_MIN) return [];
  // The level is the mean of the last period.
  const perSecond =
    (to * SECOND) / mean([(longest.levels.length - 1) * windowStep(scenario.duration), endedAt]);
  return [
    { group: longest.group, resource: longest.name, from: 0, to, growth_per_s: perSecond, isCertain: true },
  ];
}

/** A load that ends must drain. These resources are busy in the last third of the runs, without a fault, and complete nothing. */
function stalledQueues({
  scenario: { duration, faults },
  resources,
  stations,
  runs,
}: Observed): GrowingBacklog[] {
  const step = windowStep(duration);
  const start = (2 * duration) / 3;
  if (faults.some((each) => each.at + (each.duration ?? (isInstant(each.action) ? 0 : Infinity)) > start))
    return [];
  // Only meters count their completions in each window.
  return [...resources].flatMap(([key, { group, name, windows }]) => {
    const late = stations.has(key) ? [] : windows.slice(Math.ceil(start / step), Math.floor(duration / step));
    const level = sumOf(late, ({ waiting }) => waiting) / (late.length * step * runs);
    return level >= 1 && late.some(({ busy }) => busy) && !late.some(({ completed }) => completed)
      ? { group, resource: name, from: level, to: level, growth_per_s: 0, isCertain: false }
      : [];
  });
}

/** The queue that must grow because the rates in the scenario saturate this station, if there is one. */
function saturatedQueue(
  { loads, resources, scenario }: Observed,
  station: StationSums,
  queues: readonly Stock[],
): Stock | undefined {
  const stated = loads.get(station.group);
  if (stated === undefined || stated.bounded) return undefined;
  if (stated.load !== undefined)
    return isOverloaded(stated.load) ? queues.find(({ group }) => group === station.group) : undefined;
  const saturation = confirmedSaturation(station, stated);
  if (saturation === undefined || [...resources.values()].some(({ rejected }) => rejected > 0))
    return undefined;
  // The backlog may form at a resource that is held meanwhile, or at the broker in front of the consumers.
  const groups = [station, ...saturation.holders].flatMap(({ group }) => [
    group,
    ...queuesBefore(scenario, group),
  ]);
  if (
    [...resources.values()].some(({ group, queueLimit }) => groups.includes(group) && queueLimit < Infinity)
  )
    return undefined;
  const longest = greatest(
    queues.filter(({ group }) => groups.includes(group)),
    ({ levels }) => sumOf(levels),
  );
  // With regular arrivals, only the runs show whether the work is regular enough to keep up.
  const staysQueued = longest && median(longest.levels) > RISE_MIN;
  return saturation.mustQueue || staysQueued ? longest : undefined;
}

function asDrift({ duration }: Scenario, stock: Stock, rise: number): Drift {
  const step = windowStep(duration);
  const reachedAt = duration + (Math.max(0, stock.limit - stock.levels.at(-1)!) * step) / rise;
  return { ...stock, perSecond: (rise * SECOND) / step, reachedAt };
}

function asBacklog({ scenario, stocks }: Observed, queue: Stock, isCertain: boolean): GrowingBacklog {
  const examined = stocks.examined(queue);
  const levels = examined.length > 0 ? examined : queue.levels;
  const from = mean(levels.slice(0, 2));
  const to = mean(levels.slice(-2));
  const isAtPeak =
    scenario.plan?.heldAtPeak !== undefined ||
    (dayOf(scenario) === undefined && dailyIn(scenario.clients).some(({ peak }) => peak > 1));
  return {
    group: queue.group,
    resource: queue.name,
    from,
    to,
    growth_per_s: ((to - from) * SECOND) / ((levels.length - 2) * windowStep(scenario.duration)),
    isCertain,
    ...(isAtPeak && { isAtPeak }),
    // JSON has no infinity, and the points of a sweep are read back from JSON.
    ...(queue.limit < Infinity && { queueLimit: Math.round(queue.limit) }),
  };
}
