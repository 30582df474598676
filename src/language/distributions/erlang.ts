/**
 * The Erlang distribution, which is the sum of `shape` exponential distributions. Its CDF is the regularised incomplete
 * gamma function P(k, x), with x in units of the mean of one phase.
 */
import { invariant } from '../../kernel/invariant.js';
import { exp, gammaP, gammaQ } from '../../kernel/math.js';
import { exponentialLaw } from './exponential.js';
import { invertNumerically } from './inversion.js';
import { plainKeyword } from './keyword.js';
import type { Law } from './law.js';
import type { Erlang } from './types.js';

/** The maximum number of phases. With more phases, the distribution is practically a constant. */
const PHASES_MAX = 1000;

export const erlang = plainKeyword<Erlang>({
  name: 'erlang',
  about:
    'The sum of several exponential phases, which varies less than a single exponential. The arguments are the number of phases and the mean of the sum.',
  example: 'erlang(3, 20ms)',
  arguments: { shape: { kind: 'count', min: 1, max: PHASES_MAX }, mean: { kind: 'amount', positive: true } },
  law: ({ shape, mean }) => (shape === 1 ? exponentialLaw(mean) : erlangLaw(shape, mean)),
});

/** How often to double the mean when bracketing a quantile. At 2^64 times the mean, P(X > x) is below 2^-53. */
const DOUBLINGS_MAX = 64;
/** Up to this shape the finite sum is faster than the general incomplete gamma (see `bench/random.ts`). */
const SHORT_SHAPE_MAX = 40;

function erlangLaw(shape: number, mean: number): Law {
  const scale = mean / shape;
  const { p, q } = shape <= SHORT_SHAPE_MAX ? shortSums(shape) : incompleteGamma(shape);
  const below = (x: number): number => (x <= 0 ? 0 : p(x / scale));
  const above = (x: number): number => (x <= 0 ? 1 : q(x / scale));
  const quantile = invertNumerically({
    least: 0,
    below,
    above,
    bracket(u) {
      let high = mean;
      for (let i = 0; i < DOUBLINGS_MAX; i++) {
        if (u < 0.5 ? below(high) >= u : above(high) <= 1 - u) return { low: 0, high };
        high *= 2;
      }
      invariant(false, `erlang(${shape}, ${mean}) has a quantile at ${u}`);
    },
  });
  return { quantile, below, above, mean, variance: mean * scale };
}

interface Tails {
  /** P(k, x) for x > 0. */
  p(x: number): number;
  /** Q(k, x) for x > 0. */
  q(x: number): number;
}

function incompleteGamma(k: number): Tails {
  return { p: (x) => gammaP(k, x), q: (x) => gammaQ(k, x) };
}

/**
 * Q = e^-x (1 + x + … + x^(k-1)/(k-1)!), and for x up to k the series P = e^-x x^k/k! (1 + x/(k+1) + …): all
 * terms positive, so that both keep their relative accuracy (Abramowitz & Stegun 6.5.13, 6.5.29).
 */
function shortSums(k: number): Tails {
  // For x <= k the terms fall as k^n k! / (k+n)!: below 2^-53 by n = 9 sqrt(k) + 20.
  const terms = Math.ceil(9 * Math.sqrt(k)) + 20;
  const inverse = Float64Array.from({ length: k + terms + 1 }, (_, i) => 1 / i);
  const q = (x: number): number => {
    let sum = 1;
    for (let j = k - 1; j >= 1; j--) sum = 1 + sum * (x * inverse[j]!);
    const decay = exp(-x);
    return decay === 0 ? 0 : decay * sum;
  };
  const p = (x: number): number => {
    if (x > k) return 1 - q(x);
    let term = exp(-x);
    for (let j = 1; j <= k; j++) term *= x * inverse[j]!;
    let sum = 1;
    let rest = 1;
    for (let n = k + 1; n <= k + terms; n++) {
      rest *= x * inverse[n]!;
      sum += rest;
      if (rest < 1e-17 * sum) break;
    }
    return term * sum;
  };
  return { p, q };
}
