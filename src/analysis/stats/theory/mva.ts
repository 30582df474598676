/**
 * Closed networks: N customers who circulate between stations, with exponential service at one or several servers, and
 * delays (think times) with any distribution.
 *
 * The results equal those of exact mean value analysis (M. Reiser & S. S. Lavenberg, Journal of the ACM 27, 1980).
 * They are computed by convolution (J. P. Buzen, Communications of the ACM 16, 1973), which avoids the subtractions that
 * make MVA numerically unstable for several servers. Each station's weights are normalised to prevent overflow.
 */
import { sumOf } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';
import { count, ofStation, perSecond, type Theory, time } from './prediction.js';

export interface ClosedStation {
  readonly name: string;
  /** Mean time per visit in seconds; exponential, or any distribution if `servers` is Infinity. */
  readonly service: number;
  /** Infinity for a pure delay. */
  readonly servers: number;
  /** Mean number of visits per cycle. */
  readonly visits: number;
}

export interface ClosedNetwork {
  readonly stations: readonly ClosedStation[];
  readonly customers: number;
  /** Mean time outside all stations per cycle in seconds; may be 0. */
  readonly think: number;
}

/** Maximum number of customers. The computing time grows with the square of this number. */
export const CLOSED_CUSTOMERS_MAX = 20_000;

export function mva({ stations, customers, think }: ClosedNetwork): Theory {
  invariant(
    customers >= 1 && customers <= CLOSED_CUSTOMERS_MAX,
    'the number of customers is within the supported range',
  );
  const all =
    think > 0 ? [...stations, { name: '', service: think, servers: Infinity, visits: 1 }] : stations;
  const network = convolve(all, customers);
  const { throughput } = network;
  const each = stations.flatMap((station, i) => {
    const arrivals = throughput * station.visits;
    const wait = arrivals > 0 ? network.queueAt(i) / arrivals : 0;
    return ofStation({ ...station, arrivals, wait }, undefined, station.name);
  });
  return {
    name: 'closed network',
    exact: true,
    source: 'Reiser & Lavenberg, Journal of the ACM 27 (1980); Buzen, Communications of the ACM 16 (1973)',
    assumes: `${customers} customers, exponential service (delays of any kind), FIFO, independent routing`,
    predictions: [
      ...each,
      perSecond('throughput', throughput),
      time('sojourn', customers / throughput - think),
      count('in system', customers - throughput * think),
    ],
  };
}

interface Convolved {
  readonly throughput: number;
  /** Mean number of waiting customers at a station. */
  readonly queueAt: (station: number) => number;
}

function convolve(stations: readonly ClosedStation[], customers: number): Convolved {
  const guess = busiest(stations, customers);
  const weights = stations.map((station) => weightsOf(station, guess, customers));
  // upTo[i] combines the stations before i, from[i] station i and all later ones.
  const upTo: (readonly number[])[] = [[1]];
  for (const each of weights) upTo.push(product(upTo.at(-1)!, each, customers));
  const from: (readonly number[])[] = [[1]];
  for (const each of weights.toReversed()) from.unshift(product(each, from[0]!, customers));
  const total = upTo.at(-1)!;
  const normal = total[customers]!;
  invariant(normal > 0, 'a closed network has a steady state');
  const throughput = (guess * (total[customers - 1] ?? 0)) / normal;
  return {
    throughput,
    queueAt(i) {
      const others = product(upTo[i]!, from[i + 1]!, customers);
      const { servers } = stations[i]!;
      return weights[i]!.reduce(
        (sum, weight, n) => sum + (Math.max(0, n - servers) * weight * (others[customers - n] ?? 0)) / normal,
        0,
      );
    },
  };
}

/** An upper bound of the throughput (P. J. Denning & J. P. Buzen, Computing Surveys 10, 1978), used for scaling. */
function busiest(stations: readonly ClosedStation[], customers: number): number {
  const round = stations.reduce((sum, { service, visits }) => sum + service * visits, 0);
  invariant(round > 0, 'a cycle through the network takes time');
  return stations.reduce(
    (least, { service, visits, servers }) => Math.min(least, servers / (service * visits)),
    customers / round,
  );
}

/**
 * A station's state weights, proportional to load^n / (product of min(i, servers)) and summing to 1 over 0 ..
 * customers.
 */
function weightsOf(
  { service, visits, servers }: ClosedStation,
  throughput: number,
  customers: number,
): readonly number[] {
  const load = throughput * service * visits;
  // Starts at the largest term, so that neither end overflows.
  const mode = Math.min(customers, load < servers ? Math.floor(load) : customers);
  const weights: number[] = Array(customers + 1).fill(0);
  weights[mode] = 1;
  for (let n = mode; n > 0; n--)
    weights[n - 1] = load === 0 ? 0 : (weights[n]! * Math.min(n, servers)) / load;
  for (let n = mode; n < customers; n++) weights[n + 1] = (weights[n]! * load) / Math.min(n + 1, servers);
  const sum = sumOf(weights);
  return weights.map((weight) => weight / sum);
}

/** Coefficients 0 .. most of the product of two polynomials. */
function product(a: readonly number[], b: readonly number[], most: number): readonly number[] {
  if (a.length === 1) return b;
  if (b.length === 1) return a;
  const result: number[] = Array(most + 1).fill(0);
  for (let i = 0; i <= most; i++) {
    const x = a[i] ?? 0;
    if (x === 0) continue;
    for (let j = 0; i + j <= most; j++) result[i + j] = result[i + j]! + x * (b[j] ?? 0);
  }
  return result;
}
