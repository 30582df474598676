/**
 * A common view of all resources that queue or reject work: node resources, connection pools and the meters of models.
 *
 * The data can be merged over runs. Times are in ns, and counts exclude the warm-up.
 */

import { sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { busiestLoadOf, type Loaded, mergeLoads } from './busiest-node.js';
import {
  addCounts,
  addWindows,
  busiestNodeOf,
  busiestVersionOf,
  imbalanceOf,
  isImbalanced,
  type StationMetrics,
  type VersionUsage,
} from './station.js';
import { wholeWindows } from './windows.js';

export interface ResourceWindow {
  waiting: number;
  busy: number;
  /** The jobs that wait or are in service. Only stations count them. */
  present?: number;
  /** The time integral of the number of servers, in a group that changes size. */
  capacity?: number;
  /** The work that arrived and completed in the window. Only meters count it. */
  offered?: number;
  completed?: number;
  /** The jobs that arrived at a station in the window, and were served. */
  customers?: number;
  /** The work that was rejected, or left without service. */
  dropped?: number;
}

export interface ResourceMetrics extends Loaded {
  /** The node group or client group that owns the resource. */
  readonly group: string;
  readonly name: string;
  /**
   * The number of units per node or key. For a rate limit it is the allowed completions per second. For a queue without
   * servers it is `Infinity`.
   */
  readonly capacity: number;
  readonly isRate: boolean;
  /** Set if the units are bytes of memory. Their use is not proportional to the load, and nothing waits for them. */
  readonly isMemory?: true | undefined;
  /** See `MeterSpec.queueLimit`. For a station, see `StationMetrics.queueLimit`. */
  readonly queueLimit?: number | undefined;
  /** See `MeterSpec.keyClass`. */
  readonly keyClass?: string | undefined;
  /** Set if the nodes are loaded unevenly: the name of the busiest node, or a description if it differs between runs. */
  readonly busiestNode?: string | undefined;
  /** See `StationMetrics.isAveraged`. */
  isAveraged?: true;
  /** Set if the nodes of one version are markedly busier than their group. */
  readonly busiestVersion?: VersionUsage | undefined;
  /** Measured time, summed over runs but not over nodes. */
  time: Duration;
  offered: number;
  completed: number;
  rejected: number;
  /** Time integral of the queue length, summed over nodes. */
  waiting: number;
  /**
   * `busy` is the time integral of utilisation, averaged over the nodes if `loads` has them. `busiest` is the highest such
   * integral of a node or key, whether by chance or not.
   */
  busy: number;
  busiest: number;
  /** For a rate limit, `busiest` without the part that is due to chance. It may exceed `time`. */
  validated?: number;
  /** For a batcher, the time integral of the unused places in running batches, as a share of its capacity. */
  spare?: number;
  /** For a resource per key: `busiest` among the keys of each class. */
  busiestByClass?: ReadonlyMap<string, number>;
  /**
   * Time integrals for each time window, including the warm-up. Here `busy` is useful only for comparing windows.
   */
  readonly windows: ResourceWindow[];
}

const SUMS = ['time', 'offered', 'completed', 'rejected', 'waiting', 'busy', 'busiest'] as const;

export function emptyResource(
  of: Pick<
    ResourceMetrics,
    'group' | 'name' | 'capacity' | 'isRate' | 'isMemory' | 'keyClass' | 'queueLimit'
  >,
): ResourceMetrics {
  const { group, name, capacity, isRate, isMemory, keyClass, queueLimit = Infinity } = of;
  const sums = { time: 0, offered: 0, completed: 0, rejected: 0, waiting: 0, busy: 0, busiest: 0 };
  return {
    group,
    name,
    capacity,
    isRate,
    ...(isMemory && { isMemory }),
    ...(keyClass && { keyClass }),
    ...(queueLimit < Infinity && { queueLimit }),
    ...sums,
    loads: [],
    windows: [],
  };
}

/** Adds `source` to `target`. */
export function mergeResource(target: ResourceMetrics, source: ResourceMetrics): void {
  for (const name of SUMS) target[name] += source[name];
  if (source.isAveraged) target.isAveraged = true;
  mergeLoads(target, source);
  if (source.validated !== undefined) target.validated = (target.validated ?? 0) + source.validated;
  if (source.spare !== undefined) target.spare = (target.spare ?? 0) + source.spare;
  if (source.busiestByClass !== undefined) {
    const sums = new Map(target.busiestByClass);
    addCounts(sums, source.busiestByClass);
    target.busiestByClass = sums;
  }
  addWindows(target.windows, source.windows);
}

/** Lists all resources: first the node resources (`stations`), then the pools and meters. */
export const resourcesIn = (metrics: {
  readonly stations: ReadonlyMap<string, StationMetrics>;
  readonly meters: ReadonlyMap<string, ResourceMetrics>;
}): readonly ResourceMetrics[] => [
  ...Array.from(metrics.stations.values(), ofStation),
  ...metrics.meters.values(),
];

function ofStation(station: StationMetrics): ResourceMetrics {
  const { group, resource, servers, nodes, time, arrivals, served, dropped, areas, windows } = station;
  const imbalance = imbalanceOf(station);
  return {
    group,
    name: resource,
    capacity: servers / nodes,
    isRate: false,
    time,
    windows,
    loads: [],
    ...(station.thinning && { thinning: station.thinning }),
    busiestNode: isImbalanced(station)
      ? (busiestNodeOf(station) ?? `the busiest node of ${group}`)
      : undefined,
    busiestVersion: busiestVersionOf(station),
    offered: arrivals,
    completed: served,
    rejected: sumOf([...dropped.values()]),
    waiting: areas.waiting,
    busy: (imbalance * areas.busy) / servers,
    busiest: (station.busiestBusy * nodes) / servers,
  };
}

/** The mean queue length in each time window. With processor sharing, the jobs beyond one per server count as queued. */
export const queueLengthsOf = ({ windows }: ResourceMetrics, step: Duration): readonly number[] =>
  windows.map(({ waiting, busy, present }) => (present === undefined ? waiting : present - busy) / step);

/** The busy share of the capacity at the busiest node or key, from 0 to 1; `undefined` for a plain queue. */
export function utilisationOf(resource: ResourceMetrics): number | undefined {
  const { capacity, time, busy, thinning = 1, isMemory } = resource;
  if (capacity === Infinity || time === 0) return undefined;
  return Math.min(1, ((isMemory ? 1 : thinning) * Math.max(busy, busiestLoadOf(resource))) / time);
}

/** Estimates the utilisation of the busiest node in each time window, from that of the whole run. */
export function utilisationsOf(
  resource: ResourceMetrics,
  timing: Parameters<typeof wholeWindows>[0],
): number[] {
  const overall = utilisationOf(resource) ?? 0;
  const busy = wholeWindows(timing, resource.windows).map((each) => each.busy / (each.capacity ?? 1) || 0);
  const total = sumOf(busy);
  return total === 0 ? [] : busy.map((each) => Math.min(1, (overall * each * busy.length) / total));
}
