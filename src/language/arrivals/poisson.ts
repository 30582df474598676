/** Poisson arrivals: independent exponential gaps, as produced by many independent users. */
import { Exponentials } from '../../kernel/exponentials.js';
import { SECOND } from '../../kernel/time.js';
import { andThen, quantityOf } from '../arguments.js';
import { ok } from '../expression.js';
import { notation } from '../quantity-format.js';
import type { SingleProcess } from './process.js';

export interface Poisson {
  readonly kind: 'poisson';
  /** Operations per second of the whole client group. */
  readonly rate: number;
}

export const poisson: SingleProcess<Poisson> = {
  name: 'poisson',
  about:
    'An open-loop Poisson process with the given mean rate. Operations arrive whether or not earlier ones have completed. With batch=5, five operations arrive together. With batch=geometric(mean=3), three arrive together on average.',
  example: 'poisson(200/s)',
  argument: 'rate',
  read: (argument) =>
    andThen(quantityOf(argument, 'rate', { positive: true }), (rate) => ok({ kind: 'poisson', rate })),
  print: ({ rate }) => notation('rate', rate),
  next({ rate }, draw) {
    const gaps = new Exponentials(SECOND / rate, () => draw);
    return (previous) => previous + gaps.next();
  },
};
