/**
 * Batch arrivals at a single FIFO server (M^X/G/1).
 *
 * `arrivals` counts batches. Source: M. L. Chaudhry & J. G. C. Templeton, A First Course in Bulk Queues (1983), §3.1.
 * For exponential service, percentiles follow from the number of customers ahead of an arrival, including earlier
 * members of its own batch.
 */
import type { Distribution } from '../../../language/distributions/index.js';
import { timesOf } from './first-come.js';
import { momentsOf } from './mg1.js';
import { ofStation, overload, type Steady } from './prediction.js';
import { tailsOf } from './weights.js';

export interface Batches {
  /** Batches per second. */
  readonly arrivals: number;
  /** Service time of each customer, in seconds. */
  readonly service: Distribution;
  /** sizes[n]: the share of batches of n customers; sizes[0] is 0. */
  readonly sizes: readonly number[];
}

/** Maximum number of states for computing percentiles. */
const STATES_MAX = 200_000;
const NEGLIGIBLE = 1e-22;
const SIZES_MAX = 100_000;

/** Batches of constant size. */
export const equalBatches = (size: number): readonly number[] =>
  Array.from({ length: size + 1 }, (_, n) => (n === size ? 1 : 0));

/** Geometric sizes 1, 2, … with this mean. */
export function geometricBatches(mean: number): readonly number[] {
  const sizes = [0];
  let share = 1 / mean;
  for (let n = 1; n <= SIZES_MAX && share > NEGLIGIBLE / mean; n++) {
    sizes.push(share);
    share *= 1 - 1 / mean;
  }
  return sizes;
}

export function batches(queue: Batches, quantiles: readonly number[]): Steady {
  const { arrivals, service, sizes } = queue;
  const { mean: time1, square } = momentsOf(service);
  const size = sizes.reduce((sum, p, n) => sum + p * n, 0);
  const sizeSquare = sizes.reduce((sum, p, n) => sum + p * n * n, 0);
  const customers = arrivals * size;
  const load = customers * time1;
  if (load >= 1) return overload(load, 1);
  // Whole batches queue as in M/G/1. In addition, each customer waits for the earlier members of its own batch.
  const mates = (sizeSquare - size) / (2 * size);
  const wait = ((customers * square) / 2 + mates * time1) / (1 - load);
  const found = service.kind === 'exponential' ? customersAhead(queue, time1, size, load) : undefined;
  return {
    name: service.kind === 'exponential' ? 'M^X/M/1' : 'M^X/G/1',
    exact: true,
    source: 'Chaudhry & Templeton, A First Course in Bulk Queues (1983), §3.1',
    assumes:
      'Poisson arrivals of whole batches, independent service times, one server, an unbounded FIFO queue',
    predictions: ofStation(
      { arrivals: customers, service: time1, wait, waitProbability: 1 - (1 - load) / size },
      { quantiles, ...(found && timesOf({ found, service: time1, servers: 1 })) },
    ),
  };
}

/** The distribution of the number of customers ahead of a new arrival. */
function customersAhead(
  { arrivals, sizes }: Batches,
  service: number,
  size: number,
  load: number,
): readonly number[] | undefined {
  // larger[k] is the fraction of batches with more than k customers. In the steady state, the rate of transitions from
  // n or fewer customers to more than n equals the rate in the opposite direction.
  const larger = tailsOf(sizes).slice(1, sizes.length);
  const present = [1 - load];
  for (let n = 0; n < larger.length || present[n]! > NEGLIGIBLE; n++) {
    if (n > STATES_MAX) return undefined;
    let up = 0;
    for (let k = 0; k <= n && k < larger.length; k++) up += present[n - k]! * larger[k]!;
    present.push(arrivals * service * up);
  }
  const found: number[] = Array(present.length + larger.length).fill(0);
  present.forEach((p, n) => {
    larger.forEach((share, k) => {
      found[n + k] = found[n + k]! + (p * share) / size;
    });
  });
  return found;
}
