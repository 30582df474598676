/** Whether the runs so far are long enough for the queues that they contain, and how long they would have to be. */

import { isWithin, stationKey } from '../../../analysis/metrics/station.js';
import { greatest } from '../../../kernel/collect.js';
import { roomOf } from '../batch-fed.js';
import { selectedClasses } from './classes.js';
import { type Memory, missingShare, startSpan, steadySpan } from './length.js';
import { awaitedStations, type Observed, usedStations } from './observed.js';
import { isFilled, isSpared, memoryOf, type StationSums } from './station.js';
import type { Backlog, Queue, Reliability, Spans } from './types.js';

export const ANY_SPAN: Spans = { start: 0, steady: 0 };
export const RELIABLE: Reliability = {
  growing: false,
  independent: undefined,
  filled: true,
  rough: { independent: Infinity, missing: 0 },
};

/** Maximum share of the work that a rate limit may have admitted only because it started with a full burst. */
const BURST_MAX = 0.005;

/** The durations needed with this number of runs, and the queue that needs the longest. */
export function neededSpans(observed: Observed, runs: number): Spans & { readonly slowest?: Queue } {
  const { scenario, change, examined, classes } = observed;
  if (change !== undefined) return ANY_SPAN;
  const { clients, warmUp, duration } = scenario;
  const selected = selectedClasses(scenario);
  const awaited =
    selected.length > 0
      ? selected.flatMap(({ client, name }) => awaitedStations(observed, client, name))
      : clients.flatMap(({ name }) => awaitedStations(observed, name));
  const needs = (clients.length === 0 ? usedStations(observed) : awaited).map((station) => {
    const of = { ...memoryAt(observed, station), runs, warmUp };
    const { group, resource, servers } = station;
    return { start: startSpan(of), steady: steadySpan(of), slowest: { group, resource, servers } };
  });
  for (const sums of examined.backlogs.values()) {
    const share = sums.beyondRate / Math.max(1, sums.completed);
    const span = Math.ceil(((duration - warmUp) * share) / BURST_MAX);
    const slowest = { group: sums.group, resource: sums.name, servers: Infinity };
    if (share > BURST_MAX && !classes.bypasses(sums)) needs.push({ start: span, steady: span, slowest });
  }
  const longest = greatest(needs, ({ steady }) => steady);
  return longest ? { ...longest, start: Math.max(...needs.map(({ start }) => start)) } : ANY_SPAN;
}

/** See `SteadinessTracker.reliability`. */
export function reliabilityOf(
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
  const { runs } = observed;
  const { duration, warmUp } = observed.scenario;
  const span = duration - warmUp;
  const filled = growing || stations.every((each) => isFilled(each, warmUp, span));
  const memories = stations
    .map((each) => memoryAt(observed, each))
    .filter(({ correlation }) => correlation > 0);
  if (memories.length === 0) return { ...RELIABLE, growing, filled };
  const started = memories.every((each) => startSpan({ ...each, runs, warmUp }) <= span);
  const least = Math.min(
    ...memories.map(({ correlation, queues }) => (runs * queues * span) / (2 * correlation)),
  );
  const missing = Math.max(...memories.map(({ correlation }) => missingShare(correlation, warmUp, span)));
  return { growing, filled, independent: started ? least : 0, rough: { independent: least, missing } };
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
