/**
 * Decides whether the runs of a scenario reach a steady state, and explains why if they do not.
 *
 * A steady state requires constant load, no faults and no growing backlog. The runs must also be long compared with
 * the time for which a queue's length stays correlated (`stats/correlation.ts`). That time increases with utilisation.
 */

import { isWithin, stationKey } from '../../analysis/metrics/station.js';
import { windowStep } from '../../analysis/metrics/windows.js';
import { CLEARLY_LONGER, rises, type Trend } from '../../analysis/stats/growth.js';
import { greatest, numbersFrom, sumOf } from '../../kernel/collect.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { dailyIn, totalRate, varies } from '../../scenario/time-of-day.js';
import { CPU_LIMIT } from '../../sim/pods/resources.js';
import { changeOf } from '../run/constant-load.js';
import { isExempt } from '../run/key-classes.js';
import { roomOf } from './batch-fed.js';
import { addBacklogs, type BacklogSums, plainBacklog, windowsIn } from './steadiness/backlog.js';
import { selectedClasses } from './steadiness/classes.js';
import { findGrowth, type Growth } from './steadiness/growing.js';
import { type Memory, missingShare, startSpan, steadySpan } from './steadiness/length.js';
import {
  awaitedStations,
  createObserved,
  type Observed,
  observeRun,
  usedStations,
} from './steadiness/observed.js';
import { isHeldBack, UNCLEAR_FACTOR } from './steadiness/result.js';
import { queuesOn, type StageBound, stageBoundsOf } from './steadiness/stages.js';
import { isFilled, isSpared, memoryOf, type StatedQueue, type StationSums } from './steadiness/station.js';
import type {
  Backlog,
  Queue,
  Reliability,
  Spans,
  Steadiness,
  SteadinessTracker,
} from './steadiness/types.js';

/** Safety margin of estimated durations. */
const MARGIN = 1.25;
/** Maximum factor by which runs are lengthened on the basis of an estimate from a short run. */
const FARTHEST = 100;
/** The longest duration to recommend is 100 days, because virtual time ends after 104 days. */
const LONGEST: Duration = 100 * 86_400 * SECOND;

/** `loads` holds the load of each node group's stations as stated in the scenario, if it is known. */
export function trackSteadiness(
  scenario: Scenario,
  loads: ReadonlyMap<string, StatedQueue>,
): SteadinessTracker {
  if (dailyIn(scenario.clients).some((each) => varies(each, scenario))) {
    const { add, spans, steadiness } = trackDaily(scenario, loads);
    return {
      ...ANY_LENGTH,
      add,
      spans,
      get steadiness() {
        return steadiness();
      },
    };
  }
  const observed = createObserved(scenario, loads);
  const stages = stageBoundsOf(scenario);
  const longer = UNCLEAR_FACTOR * (scenario.duration - scenario.warmUp);
  let found: { growth?: Growth; steadiness?: Steadiness } = {};
  const growth = () => (found.growth ??= findGrowth(observed));
  // A backlog that grows is judged by its trend.
  const queuesOf = (bounds: readonly StageBound[]) =>
    growth().growing.length + growth().exempt.length > 0
      ? []
      : bounds.flatMap((each) => queuesOn(observed, each));
  return {
    add(metrics, deployments = []) {
      observeRun(observed, metrics, deployments);
      found = {};
    },
    get steadiness() {
      found.steadiness ??= steadinessOf(observed, growth(), queuesOf(stages));
      return found.steadiness;
    },
    get exempt() {
      return growth().exempt;
    },

    grows: (of, resource) => growth().growing.some((each) => each.of === of && each.resource === resource),
    spans: (runs) =>
      growth().unclear.length > 0
        ? { start: longer, steady: longer }
        : neededSpans(observed, runs, queuesOf(stages)),
    reliability(of, resource, operation) {
      const own = stages.filter(({ group, measure }) => group === of && measure === operation);
      return own.length > 0 && observed.change === undefined
        ? ofMemories(observed, queuesOf(own))
        : reliabilityOf(observed, [...growth().growing, ...growth().exempt], of, resource, operation);
    },
  };
}

function steadinessOf(
  observed: Observed,
  { growing, unclear }: Growth,
  ofMessages: readonly (Memory & Queue)[],
): Steadiness {
  const { scenario, change, finals, runs } = observed;
  const { duration, warmUp } = scenario;
  const why = change?.why;
  const span = duration - warmUp;
  const overloaded = growing.filter((each) => !isHeldBack(each));
  const fastest = greatest(overloaded.length > 0 ? overloaded : growing, ({ perSecond }) => perSecond);
  if (fastest !== undefined) {
    const others = [...overloaded, ...growing.filter(isHeldBack)].filter((each) => each !== fastest);
    return { kind: 'growing', why, isAtPeak: isAtPeak(scenario), ...fastest, others };
  }
  if (unclear[0] !== undefined) {
    const needs = roundUp(warmUp + UNCLEAR_FACTOR * span);
    return { kind: 'unclear', why, needs, isChanging: finals.length > 0, ...unclear[0] };
  }
  if (why !== undefined) return { kind: 'changing', why };
  const { steady: needed, slowest } = neededSpans(observed, runs, ofMessages);
  if (needed <= span || slowest === undefined) return { kind: 'steady' };
  const most = Math.min(FARTHEST * duration, LONGEST);
  return { kind: 'too short', needs: roundUp(Math.min(warmUp + MARGIN * needed, most)), slowest };
}

function isAtPeak({ clients, duration }: Scenario): boolean {
  const daily = dailyIn(clients);
  return daily.some(({ peak }) => peak > 1) && totalRate(daily, duration) > sumOf(daily, ({ mean }) => mean);
}

/** Treats runs of any length as steady. It is used for runs that are compared only with equally short runs. */
export const ANY_LENGTH: SteadinessTracker = {
  add() {},
  steadiness: { kind: 'steady' },
  exempt: [],

  grows: () => false,
  spans: () => ANY_SPAN,
  reliability: () => RELIABLE,
};

/** Rounds up to two digits. */
export function roundUp(time: Duration): Duration {
  if (time === Infinity) return time;
  let step = 1;
  while (time / step > 100) step *= 10;
  return Math.ceil(time / step) * step;
}

/**
 * A fully loaded queue that is offered n requests reaches a length of about √(2n) by chance. This factor exceeds √2.
 */
const NOISE_FACTOR = 3;

/**
 * Detects a growing backlog under daily traffic.
 *
 * A backlog that builds up at the peak and drains afterwards is part of the daily cycle. It grows without bound only if
 * it does not drain during a whole day, and is larger at the end of that day than at its start.
 *
 * Returns the parts of a tracker that differ under daily traffic.
 */
function trackDaily(
  scenario: Scenario,
  loads: ReadonlyMap<string, StatedQueue>,
): Pick<SteadinessTracker, 'add' | 'spans'> & { readonly steadiness: () => Steadiness } {
  const { warmUp, duration, clients } = scenario;
  const { why } = changeOf(scenario)!;
  const traffic = dailyIn(clients);
  const day = traffic[0]!.day!;
  const step = windowStep(duration);
  const [first, end] = windowsIn({ from: warmUp, to: duration }, step);
  const perDay = Math.max(1, Math.round(day / step));
  const lastDay = Math.max(first, end - perDay);
  const hasTwoDays = duration - warmUp >= 2 * day;
  const rateIn = (window: number) => totalRate(traffic, (window + 0.5) * step);
  const lastPeak = greatest(numbersFrom(lastDay, Math.max(0, end - lastDay)), rateIn) ?? lastDay;
  const period = { from: Math.max(warmUp, duration - day), to: duration };
  const all = new Map<string, BacklogSums>();
  let runs = 0;

  // Only lengths that are a whole day apart can be compared.
  const overLastDay = (sums: BacklogSums): BacklogSums => {
    const lengths = numbersFrom(0, end).map((i) => sums.lengths[i] ?? 0);
    const ends = { first: lengths[Math.max(first, lastDay - 1)]!, last: lengths[end - 1]! };
    return { ...sums, lengths, series: { ...sums.series, ...ends, runs } };
  };
  const dailyTrend = ({ group, lengths, series, offered }: BacklogSums): Trend => {
    if (loads.get(group)?.bounded || end - first < 2) return 'none';
    const noise = runs * NOISE_FACTOR * Math.sqrt(Math.max(1, offered / runs));
    const lowest = (from: number, to: number) => Math.min(...lengths.slice(from, to));
    const drained = CLEARLY_LONGER * lowest(0, first + Math.ceil(perDay / 2)) + noise;
    // The changes within a day follow the cycle, so the standard error is that of a day's number of arrivals.
    const error = Math.sqrt((offered * day) / (duration - warmUp));
    if (hasTwoDays) return lowest(lastDay, end) > drained && rises(series, error) ? 'growing' : 'none';
    if (lowest(lastPeak, end) <= drained) return 'none';
    // If the backlog shrinks while the arrival rate is above its daily mean, the capacity exceeds that mean.
    const busy = numbersFrom(lastPeak, end - lastPeak).filter(
      (i) => rateIn(i) >= sumOf(traffic, ({ mean }) => mean),
    );
    const shrinks = busy.some((i) => lengths[i]! + noise < Math.max(...lengths.slice(lastPeak, i)));
    return shrinks ? 'none' : 'unclear';
  };
  const largestFirst = (trend: Trend) => {
    const relevant = [...all.values()].filter((sums) => !isExempt(scenario, sums)).map(overLastDay);
    const backlogs = relevant.filter((sums) => dailyTrend(sums) === trend).map(plainBacklog);
    return backlogs.sort((a, b) => b.to - a.to);
  };

  return {
    add(metrics) {
      runs += 1;
      addBacklogs(all, metrics, period);
    },
    steadiness() {
      const [growing, ...others] = largestFirst('growing');
      const [unclear] = largestFirst('unclear');
      if (growing !== undefined) return { kind: 'growing', why, isAtPeak: false, ...growing, others };
      if (unclear === undefined) return { kind: 'changing', why };
      return { kind: 'unclear', why, needs: warmUp + 2 * day, isChanging: true, day, ...unclear };
    },
    spans() {
      const span = largestFirst('unclear').length === 0 ? 0 : 2 * day;
      return { start: span, steady: span };
    },
  };
}

const ANY_SPAN: Spans = { start: 0, steady: 0 };
const RELIABLE: Reliability = {
  growing: false,
  independent: undefined,
  filled: true,
  rough: { independent: Infinity, missing: 0 },
};

/** Maximum share of the offered work that a rate limit may have admitted only because it started with a full burst. */
const BURST_MAX = 0.005;

/** The durations needed with this number of runs, and the queue that needs the longest. */
function neededSpans(
  observed: Observed,
  runs: number,
  ofMessages: readonly (Memory & Queue)[],
): Spans & { readonly slowest?: Queue } {
  const { scenario, change, examined, classes } = observed;
  if (change !== undefined) return ANY_SPAN;
  const { clients, warmUp, duration } = scenario;
  const selected = selectedClasses(scenario);
  const awaited =
    selected.length > 0
      ? selected.flatMap(({ client, name }) => awaitedStations(observed, client, name))
      : clients.flatMap(({ name }) => awaitedStations(observed, name));
  const ofRequests = (clients.length === 0 ? usedStations(observed) : awaited).map((station) => ({
    ...station,
    ...memoryAt(observed, station),
  }));
  const needs = [...ofRequests, ...ofMessages].map(({ group, resource, servers, correlation, queues }) => {
    const of = { correlation, queues, runs, warmUp };
    const { isThrottled } = observed.stations.get(stationKey(group, resource)) ?? {};
    const slowest = { group, resource: isThrottled ? CPU_LIMIT : resource, servers };
    return { start: startSpan(of), steady: steadySpan(of), slowest };
  });
  for (const sums of examined.backlogs.values()) {
    const share = sums.beyondRate / Math.max(1, sums.offered);
    const span = Math.ceil(((duration - warmUp) * share) / BURST_MAX);
    const slowest = { group: sums.group, resource: sums.name, servers: Infinity };
    if (share > BURST_MAX && !classes.bypasses(sums)) needs.push({ start: span, steady: span, slowest });
  }
  const longest = greatest(needs, ({ steady }) => steady);
  return longest ? { ...longest, start: Math.max(...needs.map(({ start }) => start)) } : ANY_SPAN;
}

/** See `SteadinessTracker.reliability`. */
function reliabilityOf(
  observed: Observed,
  growing: readonly Backlog[],
  of: string,
  resource?: string,
  operation?: string,
): Reliability {
  // With changing load, metrics describe these runs only, so no steady state is required.
  if (observed.change !== undefined) return RELIABLE;
  const grows = (station: StationSums) =>
    growing.some((each) => each.of === station.group && each.resource === station.resource);
  const own = resource === undefined ? undefined : observed.stations.get(stationKey(of, resource));
  if (own !== undefined)
    return grows(own) && isSpared(own, operation) ? RELIABLE : ofStations(observed, [own], grows(own));
  const skipped = observed.asynchronous.get(of);
  if (skipped === undefined) return RELIABLE;
  const awaited = awaitedStations(observed, of, operation).filter(({ group }) => !skipped.has(group));
  return ofStations(observed, awaited, awaited.some(grows));
}

function ofStations(observed: Observed, stations: readonly StationSums[], growing: boolean): Reliability {
  const { duration, warmUp } = observed.scenario;
  const filled = growing || stations.every((each) => isFilled(each, warmUp, duration - warmUp));
  const memories = stations.map((each) => memoryAt(observed, each));
  return { ...ofMemories(observed, memories), growing, filled };
}

function ofMemories({ runs, scenario: { duration, warmUp } }: Observed, all: readonly Memory[]): Reliability {
  const span = duration - warmUp;
  const memories = all.filter(({ correlation }) => correlation > 0);
  if (memories.length === 0) return RELIABLE;
  const started = memories.every((each) => startSpan({ ...each, runs, warmUp }) <= span);
  const least = Math.min(
    ...memories.map(({ correlation, queues }) => (runs * queues * span) / (2 * correlation)),
  );
  const missing = Math.max(...memories.map(({ correlation }) => missingShare(correlation, warmUp, span)));
  return { ...RELIABLE, independent: started ? least : 0, rough: { independent: least, missing } };
}

function memoryAt(observed: Observed, station: StationSums): Memory {
  const { scenario, loads, clients, runs } = observed;
  const { group, resource } = station;
  const all = usedStations(observed);
  const held = all.find((other) => isWithin(station, other, all));
  const room = Math.min(held ? held.servers / held.nodes : Infinity, roomOf(scenario, group, resource));
  const own = memoryOf(station, loads.get(group), room);
  if (!observed.isClosed) return own;
  const round = clients.round(runs * (scenario.duration - scenario.warmUp));
  return { ...own, correlation: Math.min(own.correlation, round) };
}
