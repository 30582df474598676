/** Determines which stations each client group waits for, and the correlation time of closed-loop clients. */

import { maxOf, meanOf } from '../../../analysis/metrics/histogram.js';
import { type Metrics, statsOf, succeededOf } from '../../../analysis/metrics/metrics.js';
import type { Duration } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { keyClassesOf } from '../../../sim/workload/key-classes.js';
import type { StatedQueue } from '../../predict/stated-queue.js';
import { type StationSums, stayOf } from './station.js';

export interface ClientTracker {
  add(metrics: Metrics): void;
  /** Whether the client group waits for the station. If `operation` is `undefined`, all operations are considered. */
  waitsFor(client: string, operation: string | undefined, station: StationSums): boolean;
  /** Estimates the correlation time of queues under closed-loop clients. `time` is the measured time of all runs. */
  round(time: Duration): Duration;
}

interface Seen {
  /** The longest latency of each operation and key class. The key `undefined` stands for all operations together. */
  readonly slowest: Map<string | undefined, Duration>;
  successes: number;
  /** Total latency of all successful operations. */
  waited: Duration;
}

export function trackClients(
  clients: readonly ClientGroup[],
  loads: ReadonlyMap<string, StatedQueue>,
  keyClasses?: Scenario['keyClasses'],
): ClientTracker {
  const seen = new Map(
    clients.map(({ name, operations, ...group }): [string, Seen] => {
      const kinds = [
        undefined,
        ...(operations.length > 1 ? operations.map(({ f }) => f) : []),
        ...keyClassesOf(group, keyClasses),
      ];
      return [name, { slowest: new Map(kinds.map((f) => [f, 0])), successes: 0, waited: 0 }];
    }),
  );
  const ways = new Map(clients.map(({ name, target }) => [name, groupsReachedFrom(target, loads)]));
  return {
    add(metrics) {
      for (const [name, sums] of seen) {
        for (const [operation, known] of sums.slowest) {
          const { timedOut, latency } = statsOf(metrics, name, operation, 'always');
          sums.slowest.set(operation, Math.max(known, timedOut > 0 ? Infinity : (maxOf(latency) ?? 0)));
        }
        const stats = statsOf(metrics, name, undefined, 'always');
        const succeeded = succeededOf(stats);
        sums.successes += succeeded;
        sums.waited += succeeded * (meanOf(stats.latency) ?? 0);
      }
    },
    /** If even the slowest operation is shorter than the mean time at a station, the clients cannot be waiting for it. */
    waitsFor(client, operation, station) {
      const { slowest } = seen.get(client)!;
      const longest = slowest.get(operation) ?? slowest.get(undefined)!;
      return (ways.get(client)?.has(station.group) ?? true) && longest >= stayOf(station);
    },
    /**
     * In a closed loop, a queue returns to its typical length within one think time, or within half a response time if
     * that is longer.
     */
    round: (time) =>
      clients.reduce((most, { name, count }) => {
        const { successes, waited } = seen.get(name)!;
        const latency = waited / Math.max(1, successes);
        const think = (count * time) / Math.max(1, successes) - latency;
        return Math.max(most, think, latency / 2);
      }, 0),
  };
}

/** Lists the groups that a request may reach, or returns `undefined` if it reaches a group with unknown routing. */
function groupsReachedFrom(
  target: string,
  loads: ReadonlyMap<string, StatedQueue>,
): ReadonlySet<string> | undefined {
  const way = new Set([target]);
  for (const group of way) {
    const stated = loads.get(group);
    if (stated?.next === undefined) return undefined;
    for (const next of stated.next) way.add(next);
  }
  return way;
}
