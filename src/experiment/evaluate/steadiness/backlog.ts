/** The queue lengths of every resource in one period of a run, summed over runs. Stations and meters are treated alike. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import {
  queueLengthsOf,
  type ResourceMetrics,
  type ResourceWindow,
  resourcesIn,
  utilisationOf,
  utilisationsOf,
} from '../../../analysis/metrics/resource.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import {
  addLengths,
  EMPTY_LENGTH,
  emptySeries,
  LEVELS_MIN,
  type QueueSeries,
  rises,
  type Trend,
  trendOf,
} from '../../../analysis/stats/growth.js';
import { mean } from '../../../analysis/stats/interval.js';
import { numbersFrom, put } from '../../../kernel/collect.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Period } from '../../run/constant-load.js';
import type { Backlog } from './types.js';

export interface BacklogSums
  extends Pick<
    ResourceMetrics,
    'group' | 'name' | 'keyClass' | 'time' | 'offered' | 'completed' | 'rejected'
  > {
  /** The units that work waits for, or `Infinity` if the resource has none. */
  readonly servers: number;
  /** The largest length of the queue per node, or `Infinity`. */
  queueLimit: number;
  /** The time integral of their utilisation. */
  busy: number;
  /** The sum over the runs of their mean utilisation in `period`. */
  lateUtilisation: number;
  /** The period in which the trend is examined. */
  readonly period: Period;
  readonly series: QueueSeries;
  /** For an input of a group, such as a partition: the total length of all inputs of that group. */
  readonly together: QueueSeries;
  /** The mean queue length in each time window of the whole run. */
  readonly lengths: number[];
  /** For a rate limiter, the number of requests admitted above its rate because its token bucket started full. */
  beyondRate: number;
  /** For an input, the longest time for which it was in a livelock at the end of a run, or 0. */
  livelock: Duration;
}

/** The index range of the time windows that lie entirely within the period; the end is exclusive. */
export const windowsIn = ({ from, to }: Period, step: Duration) =>
  [Math.ceil(from / step), Math.floor(to / step)] as const;

/** Adds one run to the sums of each resource. */
export function addBacklogs(all: Map<string, BacklogSums>, metrics: Metrics, period: Period): void {
  const { step, stations } = metrics;
  const resources = resourcesIn(metrics);
  const totals = new Map<string, number[]>();
  for (const input of resources.filter(({ isInput }) => isInput))
    addWindows(totals.get(input.group) ?? put(totals, input.group, []), queueLengthsOf(input, step));
  for (const resource of resources) {
    const key = stationKey(resource.group, resource.name);
    const station = stations.get(key);
    const queues = resource.busiestNode === undefined ? station?.nodes : 1;
    const sums = all.get(key) ?? put(all, key, createBacklog(resource, period, queues, station?.queueLimit));
    for (const name of ['time', 'offered', 'completed', 'rejected'] as const) sums[name] += resource[name];
    sums.busy += (utilisationOf(resource) ?? 0) * resource.time;
    const late = utilisationsOf(resource, metrics).slice(...windowsIn(period, step));
    sums.lateUtilisation += late.length > 0 ? mean(late) : (utilisationOf(resource) ?? 0);
    if (resource.isRate) sums.beyondRate += ((resource.busiest - resource.time) * resource.capacity) / SECOND;
    const lengths = queueLengthsOf(resource, step);
    addWindows(sums.lengths, lengths);
    // Jobs that retry a full queue pile up outside it, so its limit does not bound them.
    if (station && lengths.at(-1)! > station.nodes * station.queueLimit) sums.queueLimit = Infinity;
    addLengths(sums.series, lengths, ...windowsIn(period, step), (period.disturbedAt ?? Infinity) / step);
    if (!resource.isInput) continue;
    addLengths(sums.together, totals.get(resource.group)!, ...windowsIn(period, step));
    const stuck = windowsInLivelock(resource.windows, lengths, ...windowsIn(period, step));
    sums.livelock = Math.max(sums.livelock, stuck * step);
  }
}

/** A consumer returns to an earlier position once or twice while it recovers from a fault. */
const REWINDS_MIN = 3;

/**
 * Counts the windows at the end of a period in which a consumer repeats the work on its input and completes none. It
 * either returns to an earlier position again and again, or keeps failing at one position. A consumer that repeats
 * old work once, to catch up, does neither. Returns 0 unless this lasts for half of the period.
 */
function windowsInLivelock(
  windows: readonly ResourceWindow[],
  lengths: readonly number[],
  from: number,
  to: number,
): number {
  const start = Math.max(from, windows.slice(0, to).findLastIndex(({ completed }) => completed) + 1);
  const stalled = numbersFrom(start, Math.max(0, to - start));
  if (stalled.length < Math.max(LEVELS_MIN, (to - from) / 2)) return 0;
  // The mean length of a window shows its arrivals in part, and that of the next window shows the rest.
  const arrivals = (i: number) => (windows[i]?.offered ?? 0) + (windows[i - 1]?.offered ?? 0);
  const change = (i: number) => (lengths[i] ?? 0) - (lengths[i - 1] ?? 0);
  const returns = (i: number) => change(i) > arrivals(i) + EMPTY_LENGTH;
  const rewinds = stalled.filter((i) => returns(i) && !returns(i - 1)).length;
  const failsInPlace =
    stalled.every((i) => lengths[i]! >= EMPTY_LENGTH && (i === start || change(i) > -EMPTY_LENGTH)) &&
    2 * stalled.filter((i) => windows[i]?.busy).length >= stalled.length;
  return rewinds >= REWINDS_MIN || failsInPlace ? stalled.length : 0;
}

/** A consumer that serves its inputs in turn makes each of them rise and fall, so their total can decide the trend. */
export function measuredTrend({ series, together }: BacklogSums): Trend {
  const own = trendOf(series);
  return own === 'unclear' && rises(together) ? 'growing' : own;
}

/** Describes a backlog, without the facts that only a station has. */
export function plainBacklog(sums: BacklogSums): Backlog {
  const { group, name, keyClass, queueLimit, series, period, time, ...work } = sums;
  const runs = Math.max(1, series.runs);
  const from = series.first / runs;
  const to = series.last / runs;
  return {
    of: group,
    resource: name,
    ...(keyClass && { keyClass }),
    queueLimit: queueLimit < Infinity ? queueLimit : undefined,
    servers: Infinity,
    allBusy: false,
    from,
    to,
    perSecond: ((to - from) * SECOND) / (period.to - period.from),
    offered: (work.offered * SECOND) / time,
    completed: (work.completed * SECOND) / time,
    certain: false,
  };
}

function addWindows(totals: number[], lengths: readonly number[]): void {
  for (const [i, length] of lengths.entries()) totals[i] = (totals[i] ?? 0) + length;
}

function createBacklog(
  resource: ResourceMetrics,
  period: Period,
  queues = 1,
  queueLimit = resource.queueLimit ?? Infinity,
): BacklogSums {
  const { group, name, keyClass, capacity, isMemory } = resource;
  const servers = isMemory || capacity === 0 ? Infinity : capacity;
  const counts = {
    time: 0,
    busy: 0,
    lateUtilisation: 0,
    offered: 0,
    completed: 0,
    rejected: 0,
    beyondRate: 0,
  };
  const series = emptySeries(queues);
  const together = emptySeries();
  return {
    group,
    name,
    keyClass,
    queueLimit,
    servers,
    period,
    series,
    together,
    lengths: [],
    livelock: 0,
    ...counts,
  };
}
