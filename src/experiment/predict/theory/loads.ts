/**
 * The load of each station as stated in the scenario: arrival rates and service times.
 *
 * These loads are known exactly before any run.
 */

import type { LoadedQueue } from '../../../analysis/stats/correlation.js';
import { momentsOf, trafficEquations } from '../../../analysis/stats/theory.js';
import { type Distribution, mean } from '../../../language/distributions/index.js';
import type { StatedQueue } from '../../evaluate/steadiness/station.js';
import type { TheoryStation } from '../../run/stated-stations.js';
import type { Flow } from './flows.js';

/**
 * Describes the queues of each node group as the scenario states them. `flows` is `undefined` if arrivals are unknown.
 */
export function statedQueues(
  stations: readonly TheoryStation[],
  flows: readonly Flow[] | undefined,
): ReadonlyMap<string, StatedQueue> {
  const loads = flows && loadsOf(stations, flows);
  return new Map(
    stations.map((station) => {
      const { name, next } = station;
      const groups = next.map(({ group }) => group);
      return [name, { load: loads?.get(name), bounded: isBounded(station), next: groups }];
    }),
  );
}

/** Describes each node's queue, with times in seconds. Returns `undefined` if customers may circulate forever. */
function loadsOf(
  stations: readonly TheoryStation[],
  flows: readonly Flow[],
): ReadonlyMap<string, LoadedQueue> | undefined {
  const open = stations.map(({ name, nodes }) => {
    const arrivals = flows.reduce((sum, flow) => sum + (flow.to === name ? nodes * rateOf(flow) : 0), 0);
    return { name, arrivals, service: 0, servers: 1 };
  });
  const routes = stations.flatMap(({ name, next }) =>
    next.map(({ group, share }) => ({ from: name, to: group, probability: share })),
  );
  const rates = trafficEquations(open, routes);
  if (rates === undefined) return undefined;
  return new Map(
    stations.map((station, i) => [station.name, queueOf(station, rates[i]! / station.nodes, flows)]),
  );
}

/** Whether the queue is limited. Customers who retry forever count as queued. */
const isBounded = ({ queueLimit, queueTimeout, orbit }: TheoryStation): boolean =>
  queueTimeout !== undefined || (queueLimit !== Infinity && orbit?.tries !== Infinity);

/** Describes a station's queue. Requests forwarded by other stations are assumed to have the same mix of operations. */
function queueOf(station: TheoryStation, rate: number, flows: readonly Flow[]): LoadedQueue {
  const { servers, queueLimit, queueTimeout } = station;
  let [weights, first, second] = [0, 0, 0];
  for (const flow of flows)
    for (const { f, weight } of flow.operations) {
      const share = weight * rateOf(flow);
      const moments = momentsOf(station.service(f));
      weights += share;
      first += share * moments.mean;
      second += share * moments.square;
    }
  // Avoid dividing by zero: the station may receive no requests, and its service time may be zero.
  const service = weights === 0 ? 0 : first / weights;
  const ofServices = service === 0 ? 0 : second / weights / (service * service) - 1;
  // Customers with a queue timeout leave, which makes room for others.
  const meanTimeout = queueTimeout === undefined ? Infinity : mean(queueTimeout);
  const lengthAtTimeout = rate * meanTimeout + servers;
  return {
    patience: meanTimeout,
    load: (rate * service) / servers,
    service,
    servers,
    variability: (ofServices + Math.max(0, ...flows.map(burstiness))) / 2,
    room: isBounded(station) ? Math.min(queueLimit + servers, lengthAtTimeout) : Infinity,
  };
}

/** Customers per second at each node. */
function rateOf({ arrivals }: Flow): number {
  if (arrivals.kind === 'renewal') return 1 / mean(arrivals.interarrival);
  const { batch, rate } = arrivals;
  return rate * (batch.kind === 'fixed' ? batch.count : batch.mean);
}

/**
 * Returns the squared coefficient of variation of the interarrival times. Batches increase it.
 */
function burstiness({ arrivals }: Flow): number {
  if (arrivals.kind === 'renewal') return scvOf(arrivals.interarrival);
  const { batch } = arrivals;
  return batch.kind === 'fixed' ? batch.count : 2 * batch.mean - 1;
}

const scvOf = (d: Distribution): number => momentsOf(d).scv;
