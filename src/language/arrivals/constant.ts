/** Evenly spaced arrivals. */
import { type Instant, SECOND } from '../../kernel/time.js';
import { andThen, quantityOf } from '../arguments.js';
import { ok } from '../expression.js';
import { notation } from '../quantity-format.js';
import type { SingleProcess } from './process.js';

export interface ConstantRate {
  readonly kind: 'constant';
  /** Operations per second of the whole client group. */
  readonly rate: number;
}

export const constant: SingleProcess<ConstantRate> = {
  name: 'constant',
  about: 'Evenly spaced, at this rate. Also takes batch=.',
  example: 'constant(50/s)',
  argument: 'rate',
  read: (argument) =>
    andThen(quantityOf(argument, 'rate', { positive: true }), (rate) => ok({ kind: 'constant', rate })),
  print: ({ rate }) => notation('rate', rate),
  // Counted from the first, so that rounding errors do not add up.
  next({ rate }) {
    let first: Instant | undefined;
    let count = 0;
    return (previous) => {
      first ??= previous;
      return first + Math.round((++count * SECOND) / rate);
    };
  },
};
