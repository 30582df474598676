/**
 * GI/M/1: any independent times between arrivals, exponential service, one server.
 *
 * Source: Kleinrock, Queueing Systems vol. 1 (1975), §6.4: sigma is the root in (0, 1) of
 * sigma = A*(mu (1 - sigma)), where A* is the Laplace transform of the time between arrivals.
 */

import { log } from '../../../kernel/math.js';
import { type Distribution, mean } from '../../../language/distributions/index.js';
import { laplaceComplement } from './laplace.js';
import { waitQuantile } from './mmc.js';
import { ofStation, overload, type Steady } from './prediction.js';
import { rootBetween } from './root.js';

export interface Gim1 {
  /** In seconds. */
  readonly interarrival: Distribution;
  /** Mean service time in seconds. */
  readonly service: number;
}

export function gim1({ interarrival, service }: Gim1, quantiles: readonly number[]): Steady {
  const arrivals = 1 / mean(interarrival);
  const load = arrivals * service;
  if (!(load < 1)) return overload(load, 1);
  const idle = idleShare(interarrival, service);
  const decay = idle / service;
  const waitProbability = 1 - idle;
  return {
    name: 'GI/M/1',
    exact: true,
    source: 'Kleinrock, Queueing Systems vol. 1 (1975), §6.4',
    assumes: 'independent times between arrivals, exponential service, one server, an unbounded FIFO queue',
    predictions: ofStation(
      { arrivals, service, wait: waitProbability / decay, waitProbability },
      {
        quantiles,
        wait: (q) => waitQuantile(waitProbability, decay, q),
        sojourn: (q) => -log(1 - q) / decay,
      },
    ),
  };
}

/** Returns 1 - sigma, the fraction of arrivals that find the server idle. It is the root of (1 - A*(mu x)) / x = 1. */
function idleShare(interarrival: Distribution, service: number): number {
  const complement = laplaceComplement(interarrival);
  const excess = (x: number) => complement(x / service) / x - 1;
  let low = 0.5;
  while (low > Number.MIN_VALUE && excess(low) < 0) low /= 2;
  return rootBetween(excess, low, 1);
}
