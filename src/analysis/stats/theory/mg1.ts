/**
 * M/G/1: Poisson arrivals, any independent service times, one server.
 *
 * Sources: F. Pollaczek (1930), A. Y. Khinchine (1932); Kleinrock, Queueing Systems vol. 1 (1975), §5.6 (eq. 5.61).
 */
import { type Distribution, mean, variance } from '../../../language/distributions/index.js';
import { mdcWaitQuantile } from './mdc.js';
import { type WaitingPhases, waitingPhases } from './phase-type.js';
import { ofStation, overload, type Steady } from './prediction.js';

export interface Mg1 {
  /** Customers per second. */
  readonly arrivals: number;
  readonly service: Distribution;
}

/** Mean, second moment and squared coefficient of variation. */
export function momentsOf(d: Distribution): {
  readonly mean: number;
  readonly square: number;
  readonly scv: number;
} {
  const m = mean(d);
  const v = variance(d);
  return { mean: m, square: v + m * m, scv: v / (m * m) };
}

const NO_VARIANCE =
  'service times have infinite variance, so the mean wait is infinite and the measured average grows with the length of the run';

export function mg1(station: Mg1, quantiles: readonly number[]): Steady {
  const { arrivals, service } = station;
  const { mean: time1, square } = momentsOf(service);
  const load = arrivals * time1;
  if (load >= 1) return overload(load, 1);
  const wait = (arrivals * square) / (2 * (1 - load));
  return {
    name: 'M/G/1',
    exact: true,
    source: 'Pollaczek (1930), Khinchine (1932); Kleinrock, Queueing Systems vol. 1 (1975), eq. 5.61',
    assumes: 'Poisson arrivals, independent service times, one server, an unbounded FIFO queue',
    ...(square === Infinity ? { warnings: [NO_VARIANCE] } : {}),
    // Percentiles are known for constant service times and for mixtures of sums of exponentials.
    predictions: ofStation(
      { arrivals, service: time1, wait, waitProbability: load },
      {
        quantiles,
        ...(service.kind === 'constant' ? constantWaits(arrivals, time1) : waitingPhases(station)),
      },
    ),
  };
}

function constantWaits(arrivals: number, service: number): WaitingPhases {
  const wait = mdcWaitQuantile({ arrivals, service, servers: 1 });
  return { wait, sojourn: (q) => wait(q) + service };
}
