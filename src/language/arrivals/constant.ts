/** Evenly spaced arrivals. */
import { type Instant, SECOND } from '../../kernel/time.js';
import { andThen, quantityOf } from '../arguments.js';
import { ok } from '../expression.js';
import { notation } from '../quantity-format.js';
import type { SingleProcess, SingleSyntax } from './process.js';

export interface ConstantRate {
  readonly kind: 'constant';
  /** Operations per second of the whole client group. */
  readonly rate: number;
}

export const constant: SingleProcess<ConstantRate> = {
  name: 'constant',
  about:
    'Operations arrive at equal intervals, at the given rate. With batch=5, five operations arrive together each time.',
  example: 'constant(50/s)',
  argument: 'rate',
  read: (argument) =>
    andThen(quantityOf(argument, 'rate', { positive: true }), (rate) => ok({ kind: 'constant', rate })),
  print: ({ rate }) => notation('rate', rate),
  // Times are computed from the first arrival, so that rounding errors do not accumulate.
  next({ rate }) {
    let first: Instant | undefined;
    let count = 0;
    return (previous) => {
      first ??= previous;
      return first + Math.round((++count * SECOND) / rate);
    };
  },
};

/** The same process, written with its interval. */
export const every: SingleSyntax<ConstantRate> = {
  name: 'every',
  about:
    'Operations arrive at the given interval, as those of a cron job do. The first arrives one interval after the clients start. With batch=200, that many operations arrive together each time.',
  example: 'every(60s, batch=200)',
  argument: 'interval',
  read: (argument) =>
    andThen(quantityOf(argument, 'duration', { positive: true }), (interval) =>
      ok({ kind: 'constant', rate: SECOND / interval }),
    ),
};
