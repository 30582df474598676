/** Renewal process: the times between arrivals are independent draws from any distribution. */

import { andThen } from '../arguments.js';
import {
  type Distribution,
  mean,
  printDistribution,
  quantile,
  readDistribution,
} from '../distributions/index.js';
import { fail, ok, show } from '../expression.js';
import type { SingleProcess } from './process.js';

export interface Renewal {
  readonly kind: 'renewal';
  readonly interarrival: Distribution;
}

export const renewal: SingleProcess<Renewal> = {
  name: 'renewal',
  about:
    'The times between arrivals are drawn from the given distribution. With batch=5, five operations arrive together each time.',
  example: 'renewal(erlang(2, 10ms))',
  argument: 'interarrival',
  read: (argument, context) =>
    andThen(readDistribution(argument, { ...context, of: 'duration' }), (interarrival) =>
      // With a mean of zero, all operations would arrive at one instant.
      mean(interarrival) > 0
        ? ok({ kind: 'renewal', interarrival })
        : fail(argument, 'a distribution with a mean above zero', show(argument)),
    ),
  print: ({ interarrival }) => printDistribution(interarrival),
  next({ interarrival }, draw) {
    const gap = quantile(interarrival);
    return (previous) => previous + Math.round(gap(draw()));
  },
};
