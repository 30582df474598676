/**
 * Estimates the correlation time of a station's queue, and whether the station is saturated. Both use the load that the
 * scenario states or, failing that, the measured load.
 */

import { maxOf, meanOf } from '../../../analysis/metrics/histogram.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { imbalanceOf, type StationMetrics, stationKey } from '../../../analysis/metrics/station.js';
import { SATURATED } from '../../../analysis/results/subject.js';
import { correlationTime, type LoadedQueue } from '../../../analysis/stats/correlation.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { LOAD_ROUNDING, type Saturation, type StatedQueue } from '../../predict/stated-queue.js';
import { EMPTY_START, SHORTFALL, UNEVEN_MIN } from '../constants.js';
import { quotaOf } from '../hazards/index.js';
import { type Memory, missingShare } from './length.js';

/** Sums over all runs of a station. */
export interface StationSums
  extends Pick<
    StationMetrics,
    'group' | 'resource' | 'servers' | 'nodes' | 'isHeld' | 'isElastic' | 'queueLimit'
  > {
  /** Whether a quota allows less than the servers could do. */
  isThrottled: boolean;
  time: Duration;
  busy: number;
  /** The value that `busy` would have if every node were as busy as the busiest. */
  busiest: number;
  present: number;
  arrivals: number;
  /** Number of arrivals if every node had received as many as the busiest. */
  atMost: number;
  served: number;
  dropped: number;
  /** The largest mean response time of any run. */
  sojourn: Duration;
  /** The longest response time of each class of customers. */
  readonly slowest: Map<string, Duration>;
  /** The time integral of the number of busy servers in the last two thirds of the runs. */
  lateBusy: number;
  lateTime: Duration;
}

const NS_PER_S = 1e9;

export function createSums({
  group,
  resource,
  servers,
  nodes,
  isHeld,
  isElastic,
  queueLimit,
}: StationMetrics): StationSums {
  const counts = { time: 0, busy: 0, present: 0, arrivals: 0, atMost: 0, served: 0, dropped: 0, sojourn: 0 };
  return {
    group,
    resource,
    servers,
    nodes,
    isHeld,
    isElastic,
    queueLimit,
    ...counts,
    isThrottled: false,
    busiest: 0,
    slowest: new Map(),
    lateBusy: 0,
    lateTime: 0,
  };
}

/** Adds one run to the sums.  */
export function addStation(
  sums: StationSums,
  station: StationMetrics,
  { step, meters, duration }: Metrics,
): void {
  const { arrivals, nodes, hottest } = station;
  sums.time += station.time;
  // The servers are saturated when their quota is used up, so they count as busy in that proportion.
  const quota = quotaOf(station.resource);
  const limit = quota === undefined ? undefined : meters.get(stationKey(station.group, quota));
  const scale =
    limit && station.servers < Infinity ? Math.max(1, station.servers / nodes / limit.capacity) : 1;
  sums.isThrottled ||= scale > 1;
  sums.busy += scale * station.areas.busy;
  sums.busiest += scale * imbalanceOf(station) * station.areas.busy;
  sums.present += station.areas.present;
  sums.arrivals += arrivals;
  sums.atMost += Math.max(arrivals, nodes * hottest - UNEVEN_MIN * Math.sqrt(nodes * arrivals));
  sums.served += station.served;
  for (const count of station.dropped.values()) sums.dropped += count;
  sums.sojourn = Math.max(sums.sojourn, meanOf(station.all.sojourn) ?? 0);
  for (const [name, { sojourn }] of station.classes)
    sums.slowest.set(name, Math.max(sums.slowest.get(name) ?? 0, maxOf(sojourn) ?? 0));
  const late = station.windows.slice(Math.ceil(duration / step / 3), Math.floor(duration / step));
  for (const { busy } of late) sums.lateBusy += scale * busy;

  sums.lateTime += late.length * step;
}

/** Mean time at the station, including customers who are not served yet. */
export const stayOf = ({ sojourn, present, arrivals }: StationSums): Duration =>
  Math.max(sojourn, present / Math.max(1, arrivals));

/**
 * Whether an operation is unaffected by the backlog. With priorities, one class may be served as usual while others
 * queue up.
 */
export const isSpared = (sums: StationSums, operation: string | undefined): boolean =>
  operation !== undefined && (sums.slowest.get(operation) ?? Infinity) < stayOf(sums);

/**
 * Estimates the queue's correlation time. `stated` is the load of each node's queue according to the scenario, if
 * known. `roomMax` limits the number of jobs at one node.
 */
export function memoryOf(sums: StationSums, stated: StatedQueue | undefined, roomMax = Infinity): Memory {
  if (stated?.load === undefined) {
    const queue = measured(sums, roomMax);
    return { correlation: correlationTime(queue), queues: independentParts(sums, queue.load) };
  }
  // With random routing, the queues of several nodes are independent.
  return { correlation: NS_PER_S * correlationTime(stated.load), queues: sums.nodes };
}

/**
 * A balancer may couple the queues of nodes. Parts of a group are still independent if each is so large that its spare
 * capacity covers the fluctuation of its load (the square-root staffing rule; Halfin & Whitt, Oper. Res. 29, 1981).
 */
function independentParts({ busy, time, nodes }: StationSums, load: number): number {
  const spare = Math.max(0, 1 - load) / SHORTFALL.errors;
  return Math.max(1, Math.min(nodes, Math.floor((spare * spare * busy) / Math.max(1, time))));
}

/** Whether nearly all servers were busy during the last two thirds of each run. */
const isBusy = ({ lateBusy, lateTime, servers }: StationSums): boolean =>
  lateBusy >= SATURATED * lateTime * servers;

/** At exactly 100 % load, only a queue without any variability keeps up. */
export const isOverloaded = ({ load, variability }: LoadedQueue): boolean =>
  load >= (variability > LOAD_ROUNDING ? 1 - LOAD_ROUNDING : 1 + LOAD_ROUNDING);

/** The calculated saturation of a station, if the measured load agrees. Only a nearly saturated station is calculated. */
export function confirmedSaturation(sums: StationSums, stated: StatedQueue): Saturation | undefined {
  const { arrivals, served, busy, busiest, time, servers, resource } = sums;
  const offeredPerBusy = arrivals / Math.max(1, served) / Math.max(1, time);
  const isNearlyFull = busiest * offeredPerBusy >= SATURATED * servers;
  const { scheduledShare = 0 } = stated;
  const staysBusy =
    scheduledShare > 0 && (isBusy(sums) || busy >= SATURATED * scheduledShare * time * servers);
  if (!isNearlyFull && !staysBusy) return undefined;
  const quota = quotaOf(resource);
  const ofLimit = quota === undefined ? undefined : stated.saturation?.(quota);
  const saturation = ofLimit ?? stated.saturation?.(resource);
  if (saturation?.isScheduled && staysBusy) return saturation;
  if (!isNearlyFull) return undefined;
  const used = ofLimit ? Math.max(ofLimit.used, ofLimit.utilisation * servers) : saturation?.used;
  // The work of n Poisson arrivals with exponential service times has a relative variance of 2 / n.
  const shortfall = Math.min(SHORTFALL.shareMax, SHORTFALL.errors * Math.sqrt(2 / arrivals));
  return saturation && busy * offeredPerBusy >= (1 - shortfall) * used! ? saturation : undefined;
}

/**
 * Whether the station has filled to its steady-state level. This is the case if starting empty lowers its throughput
 * by less than 1 %, or by less than the sampling error.
 */
export function isFilled({ sojourn, served }: StationSums, warmUp: Instant, span: Duration): boolean {
  if (sojourn === 0) return true;
  const missing = missingShare(sojourn, warmUp, span);
  return missing <= Math.max(EMPTY_START.missingMax, 2 / Math.sqrt(Math.max(1, served)));
}

/** Offered load of the busiest node, relative to its capacity. */
const offered = ({ atMost, busy, served, time, servers }: StationSums): number =>
  served === 0 ? 0 : (atMost * busy) / served / (time * servers);

/**
 * Describes one node's queue from measurements, with times in ns. Runs do not measure variability, so M/M/c is assumed.
 */
function measured(sums: StationSums, roomMax: number): LoadedQueue {
  const { servers, nodes, busy, present, arrivals, atMost, served, dropped } = sums;
  // A run that is stopped in its warm-up has measured no time.
  const time = Math.max(1, sums.time);
  const service = busy / Math.max(1, served);
  const loses = dropped > 0;
  const busiest = Math.max(sums.busiest, (busy * atMost) / Math.max(1, arrivals));
  // Elastic work fills the idle time, so only the number of jobs shows the load. In M/M/1, it is load / (1 - load).
  const loadMax = sums.isElastic ? present / (time + present) : 1;
  return {
    load: loses ? offered(sums) : Math.min(loadMax, busiest / (time * servers)),
    service,
    servers: servers / nodes,
    variability: 1,
    // If customers are refused or leave, the queue is assumed to be at least half full.
    room: loses ? (2 * present) / (time * nodes) + servers / nodes : Math.max(roomMax, servers / nodes),
    patience: Infinity,
  };
}
