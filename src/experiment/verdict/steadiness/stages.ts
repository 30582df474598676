/**
 * Finds the queues in which messages wait, for the bounds on their time in a pipeline.
 *
 * No client waits for these queues, but the bounds depend on them as a client's latency depends on its stations.
 */
import { utilisationOf } from '../../../analysis/metrics/resource.js';
import { correlationTime } from '../../../analysis/stats/correlation.js';
import { REJECTED_MAX } from '../constants.js';
import type { StageBound } from '../hazards/index.js';
import type { Memory } from './length.js';
import { type Observed, usedStations } from './observations.js';
import { memoryOf } from './station.js';
import type { Queue } from './types.js';

/**
 * The correlation times of the stations and meters on a path. A consumer admits only a few messages at once, but the
 * others wait for it in the broker, so its queue counts as unlimited.
 */
export function queuesOn(observed: Observed, { path, keyClass }: StageBound): readonly (Memory & Queue)[] {
  const { stocks, stations, loads } = observed;
  const resources = [...observed.resources].filter(
    ([, each]) => path.has(each.group) && (each.keyClass === undefined || each.keyClass === keyClass),
  );
  // A full queue that rejects work has no long backlogs, however busy its consumers are.
  const isFull = resources.some(([, { rejected, offered }]) => rejected > REJECTED_MAX * offered);
  // The formula assumes random arrivals. A path on which nothing has ever waited is either regular or far from its limit.
  const hasWaited = stocks.all().some(({ kind, group }) => kind === 'queue' && path.has(group));
  if (isFull || !hasWaited) return [];
  const ofMeters = resources.flatMap(([key, resource]) => {
    const { group, name, capacity: servers, time, completed } = resource;
    const busy = (utilisationOf(resource) ?? 0) * time;
    if (stations.has(key) || servers === Infinity || servers === 0 || resource.isMemory || completed === 0)
      return [];
    const load = Math.min(1, busy / time);
    const service = (servers * busy) / completed;
    const queue = { load, service, servers, variability: 1, room: Infinity, patience: Infinity };
    return { group, resource: name, servers, correlation: correlationTime(queue), queues: 1 };
  });
  const ofStations = usedStations(observed)
    .filter(({ group }) => path.has(group))
    .map((each) => {
      const { group, resource, servers } = each;
      return { group, resource, servers, ...memoryOf(each, loads.get(group)) };
    });
  return [...ofStations, ...ofMeters];
}
