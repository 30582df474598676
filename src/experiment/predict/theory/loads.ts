/**
 * The load of each station as stated in the scenario: arrival rates and service times.
 *
 * These loads are known exactly before any run.
 */

import type { LoadedQueue } from '../../../analysis/stats/correlation.js';
import { momentsOf } from '../../../analysis/stats/theory/mg1.js';
import { sumOf } from '../../../kernel/collect.js';
import { mean } from '../../../language/distributions/index.js';
import type { TheoryStation } from '../../run/stated-stations.js';
import type { StatedQueue } from '../stated-queue.js';
import { type Flow, type Flows, snapToWhole } from './flows.js';
import type { ArrivalProcess } from './processes.js';

/** Describes the queues of each node group as the scenario states them. Omit `flows` if arrivals are unknown. */
export function statedQueues(
  stations: readonly TheoryStation[],
  flows?: Flows,
  processes: readonly ArrivalProcess[] = [],
): ReadonlyMap<string, StatedQueue> {
  const ofArrivals = Math.max(0, ...processes.map(burstiness));
  return new Map(
    stations.map((station) => {
      const load = flows && queueOf(station, flows.get(station.name)!, ofArrivals);
      return [
        station.name,
        { load, bounded: isBounded(station), next: station.next.map(({ group }) => group) },
      ];
    }),
  );
}

/** Whether an unlimited queue has a load of exactly 1. Rounding errors could make it look stable to a formula. */
export const isCritical = (station: TheoryStation, flow: Flow): boolean =>
  !isBounded(station) && queueOf(station, flow, 0).load === 1;

/** Whether the queue is limited. Customers who retry forever count as queued. */
const isBounded = ({ queueLimit, queueTimeout, orbit }: TheoryStation): boolean =>
  queueTimeout !== undefined || (queueLimit !== Infinity && orbit?.tries !== Infinity);

/** Describes the queue of each node, with times in seconds. */
function queueOf(station: TheoryStation, { rate, operations }: Flow, ofArrivals: number): LoadedQueue {
  const { servers, queueLimit, queueTimeout } = station;
  // Avoid dividing by zero: the station may receive no requests, and its service time may be zero.
  const moment = (which: 'mean' | 'square') =>
    rate === 0
      ? 0
      : sumOf(operations, (each) => each.rate * momentsOf(station.service(each.f))[which]) / rate;
  const service = moment('mean');
  const ofServices = service === 0 ? 0 : moment('square') / (service * service) - 1;
  // Customers with a queue timeout leave, which makes room for others.
  const meanTimeout = queueTimeout === undefined ? Infinity : mean(queueTimeout);
  const lengthAtTimeout = queueTimeout === undefined ? Infinity : rate * meanTimeout + servers;
  return {
    patience: meanTimeout,
    load: snapToWhole((rate * service) / servers),
    service,
    servers,
    variability: (ofServices + ofArrivals) / 2,
    room: isBounded(station) ? Math.min(queueLimit + servers, lengthAtTimeout) : Infinity,
  };
}

/** Returns the squared coefficient of variation of the interarrival times. Batches increase it. */
function burstiness(arrivals: ArrivalProcess): number {
  if (arrivals.kind === 'poisson') return 1;
  if (arrivals.kind === 'in turn') return 1 / arrivals.nodes;
  if (arrivals.kind === 'renewal') return momentsOf(arrivals.interarrival).scv;
  return arrivals.size.kind === 'fixed' ? arrivals.size.count : 2 * arrivals.size.mean - 1;
}
