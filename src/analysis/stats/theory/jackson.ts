/**
 * Open networks of queues: Poisson arrivals from outside, exponential service, probabilistic routing.
 *
 * Each station is an independent M/M/c with the arrival rate from the traffic equations. Source: J. R. Jackson,
 * "Networks of waiting lines", Operations Research 5 (1957); Kleinrock, Queueing Systems vol. 1 (1975), §4.8.
 */
import { invariant } from '../../../kernel/invariant.js';
import { solve } from './linear.js';
import { mmcMeans } from './mmc.js';
import { count, ofStation, overload, perSecond, type Steady, time } from './prediction.js';

export interface OpenStation {
  readonly name: string;
  /** Arrivals from outside, per second. */
  readonly arrivals: number;
  /** Mean service time in seconds. */
  readonly service: number;
  readonly servers: number;
}

export interface Route {
  /** Names of the stations. */
  readonly from: string;
  readonly to: string;
  /** Probabilities of a station's routes sum to at most 1; the remaining customers leave. */
  readonly probability: number;
}

/** Returns `Unstable` if a station is overloaded, or if customers never leave. */
export function jackson(stations: readonly OpenStation[], routes: readonly Route[]): Steady {
  const at = new Map(stations.map(({ name }, i) => [name, i]));
  const edges = routes.map((route) => {
    const from = at.get(route.from);
    const to = at.get(route.to);
    invariant(from !== undefined && to !== undefined, 'a route joins stations');
    return { from, to, times: route.probability };
  });
  const flows = trafficEquations(
    stations.map(({ arrivals }) => arrivals),
    edges,
  );
  const outside = stations.reduce((sum, { arrivals }) => sum + arrivals, 0);
  if (flows === undefined)
    return {
      unstable: 'some customers can never leave: the routes form a cycle with probability 1',
    };
  for (const [i, { name, service, servers }] of stations.entries()) {
    const load = flows[i]! * service;
    if (load >= servers) return { unstable: `at ${name}, ${overload(load, servers).unstable}` };
  }
  const each = stations.map((station, i) => {
    const queue = { ...station, arrivals: flows[i]! };
    return { ...queue, ...mmcMeans(queue) };
  });
  const inSystem = each.reduce((sum, { arrivals, wait, load }) => sum + arrivals * wait + load, 0);
  return {
    name: 'Jackson network',
    exact: true,
    source: 'Jackson, Operations Research 5 (1957); Kleinrock, Queueing Systems vol. 1 (1975), §4.8',
    assumes: 'Poisson arrivals, exponential service, unbounded FIFO queues, independent routing',
    predictions: [
      ...each.flatMap((station) => ofStation(station, undefined, station.name)),
      time('sojourn', inSystem / outside),
      count('in system', inSystem),
      perSecond('throughput', outside),
    ],
  };
}

/** Solves flow(to) = arrivals(to) + sum of flow(from) × times. Returns `undefined` if there is no solution. */
export function trafficEquations(
  arrivals: readonly number[],
  edges: readonly { readonly from: number; readonly to: number; readonly times: number }[],
): readonly number[] | undefined {
  const matrix = arrivals.map((_, i) => arrivals.map((__, j): number => (i === j ? 1 : 0)));
  for (const { from, to, times } of edges) matrix[to]![from]! -= times;
  const solved = solve(matrix, arrivals);
  // If customers cannot leave, the system is singular or, with rounding errors, has absurd solutions.
  if (solved?.every((flow) => Number.isFinite(flow) && flow >= -1e-9))
    return solved.map((x) => Math.max(0, x));
  return undefined;
}
