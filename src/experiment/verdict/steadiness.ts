/**
 * Decides whether the runs of a scenario reach a steady state, and explains why if they do not.
 *
 * A steady state requires constant load, no faults and no growing backlog. The runs must also be long compared with
 * the time for which a queue's length stays correlated (`stats/correlation.ts`). That time increases with utilisation.
 */

import { isWithin, stationKey } from '../../analysis/metrics/station.js';
import type { GrowingBacklog } from '../../analysis/results/steadiness.js';
import { roundUp } from '../../analysis/stats/round-up.js';
import { greatest } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { StatedQueue } from '../predict/stated-queue.js';
import { roomOf } from '../run/batch-resources.js';
import { MARGIN, RECOMMENDED } from './constants.js';
import { quotaOf, type StageBound, stageBoundsOf } from './hazards/index.js';
import { isExempt, selectedClasses } from './steadiness/classes.js';
import { findGrowth } from './steadiness/growth.js';
import { type Memory, missingShare, startSpan, steadySpan } from './steadiness/length.js';
import {
  awaitedStations,
  createObserved,
  type Observed,
  observeRun,
  usedStations,
} from './steadiness/observations.js';
import { queuesOn } from './steadiness/stages.js';
import { isFilled, isSpared, memoryOf, type StationSums } from './steadiness/station.js';
import type { Growth, Queue, Reliability, Spans, Steadiness, SteadinessTracker } from './steadiness/types.js';

/** `loads` holds the load of each node group's stations as stated in the scenario, if it is known. */
export function trackSteadiness(
  scenario: Scenario,
  loads: ReadonlyMap<string, StatedQueue>,
): SteadinessTracker {
  const observed = createObserved(scenario, loads);
  const stages = stageBoundsOf(scenario);

  let found: { growth?: Growth; steadiness?: Steadiness } = {};
  const growth = () => (found.growth ??= findGrowth(observed));
  const isApart = (backlog: GrowingBacklog) =>
    isExempt(observed, backlog) &&
    !selectedClasses(scenario).some(
      ({ client, name }) => reliabilityOf(observed, [backlog], client, undefined, name).growing,
    );
  // A backlog that grows is judged by its trend.
  const queuesOf = (bounds: readonly StageBound[]) =>
    growth().backlogs.length > 0 ? [] : bounds.flatMap((each) => queuesOn(observed, each));
  return {
    stocks: observed.stocks,
    add(run) {
      observeRun(observed, run);
      found = {};
    },
    get drifts() {
      return growth().drifts;
    },
    get steadiness() {
      found.steadiness ??= steadinessOf(
        observed,
        growth().backlogs.filter((each) => !isApart(each)),
        queuesOf(stages),
      );
      return found.steadiness;
    },
    get exempt() {
      return growth().backlogs.filter(isApart);
    },

    spans: (runs) => neededSpans(observed, runs, queuesOf(stages)),
    reliability(of, resource, operation) {
      const own = stages.filter(({ group, measure }) => group === of && measure === operation);
      return own.length > 0 && observed.change === undefined
        ? ofMemories(observed, queuesOf(own))
        : reliabilityOf(observed, growth().backlogs, of, resource, operation);
    },
  };
}

function steadinessOf(
  observed: Observed,
  [fastest]: readonly GrowingBacklog[],
  ofMessages: readonly (Memory & Queue)[],
): Steadiness {
  const { scenario, change, runs } = observed;
  const { duration, warmUp } = scenario;
  const why = change?.why;
  const span = duration - warmUp;
  if (fastest !== undefined) return { kind: 'growing', backlog: fastest };
  if (why !== undefined) return { kind: 'changing', why };
  const { steady: needed, slowest } = neededSpans(observed, runs, ofMessages);
  if (needed <= span || slowest === undefined) return { kind: 'steady' };
  const most = Math.min(RECOMMENDED.factorMax * duration, RECOMMENDED.durationMax);
  return { kind: 'too short', needs: roundUp(Math.min(warmUp + MARGIN.duration * needed, most)), slowest };
}

/** Treats runs of any length as steady. It is used for runs that are compared only with equally short runs. */
export const ANY_LENGTH: SteadinessTracker = {
  add() {},
  steadiness: { kind: 'steady' },
  drifts: [],
  exempt: [],
  stocks: {
    add() {},
    all: () => [],
    examined: () => [],
    riseOf: () => undefined,
    transient: () => 0,
    isStationary: () => true,
    isSaturated: () => false,
  },
  spans: () => ANY_SPAN,
  reliability: () => RELIABLE,
};

const ANY_SPAN: Spans = { start: 0, steady: 0 };
const RELIABLE: Reliability = {
  growing: false,
  independent: undefined,
  filled: true,
  rough: { independent: Infinity, missing: 0 },
};

/** The durations needed with this number of runs, and the queue that needs the longest. */
function neededSpans(
  observed: Observed,
  runs: number,
  ofMessages: readonly (Memory & Queue)[],
): Spans & { readonly slowest?: Queue } {
  const { scenario, change } = observed;
  if (change !== undefined) return ANY_SPAN;
  const { clients, warmUp } = scenario;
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
    const slowest = { group, resource: isThrottled ? quotaOf(resource)! : resource, servers };
    return { start: startSpan(of), steady: steadySpan(of), slowest };
  });
  const longest = greatest(needs, ({ steady }) => steady);
  return longest ? { ...longest, start: Math.max(...needs.map(({ start }) => start)) } : ANY_SPAN;
}

/** See `SteadinessTracker.reliability`. */
function reliabilityOf(
  observed: Observed,
  growing: readonly GrowingBacklog[],
  of: string,
  resource?: string,
  operation?: string,
): Reliability {
  // With changing load, metrics describe these runs only, so no steady state is required.
  if (observed.change !== undefined) return RELIABLE;
  const grows = (station: StationSums) =>
    growing.some((each) => each.group === station.group && each.resource === station.resource);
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
