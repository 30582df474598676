/** Exponential: the gaps of Poisson arrivals, and memoryless service times. */
import { exp, expm1, log } from '../../kernel/math.js';
import { plainKeyword } from './keyword.js';
import type { Law } from './law.js';
import type { Exponential } from './types.js';

export const exponential = plainKeyword<Exponential>({
  name: 'exponential',
  about: 'The exponential distribution with the given mean.',
  example: 'exponential(20ms)',
  arguments: { mean: { kind: 'amount', positive: true } },
  law: ({ mean }) => exponentialLaw(mean),
});

/**
 * Builds an exponential distribution. It needs no `log1p`, because u is a multiple of 2^-53 and so 1 - u is exact.
 */
export function exponentialLaw(mean: number): Law {
  return {
    quantile: (u) => 0 - mean * log(1 - u),
    below: (x) => (x <= 0 ? 0 : -expm1(-x / mean)),
    above: (x) => (x <= 0 ? 1 : exp(-x / mean)),
    mean,
    variance: mean * mean,
  };
}
