/** Weibull: P(X > x) = exp(-(x / scale)^shape). */
import { exp, expm1, gamma, log, pow } from '../../kernel/math.js';
import { exponentialLaw } from './exponential.js';
import { plainKeyword } from './keyword.js';
import type { Law } from './law.js';
import type { Weibull } from './types.js';

export const weibull = plainKeyword<Weibull>({
  name: 'weibull',
  about:
    'The Weibull distribution. Its tail is longer than an exponential tail if the shape is below 1, and shorter if it is above 1.',
  example: 'weibull(scale=10ms, shape=1.5)',
  arguments: { scale: { kind: 'amount', positive: true }, shape: { kind: 'number' } },
  named: true,
  law: ({ scale, shape: k }) => weibullLaw(scale, k),
});

function weibullLaw(scale: number, k: number): Law {
  if (k === 1) return exponentialLaw(scale);
  const power = 1 / k;
  const first = gamma(1 + power);
  return {
    quantile: (u) => scale * pow(0 - log(1 - u), power),
    below: (x) => (x <= 0 ? 0 : -expm1(-pow(x / scale, k))),
    above: (x) => (x <= 0 ? 1 : exp(-pow(x / scale, k))),
    mean: scale * first,
    variance: scale * scale * (gamma(1 + 2 * power) - first * first),
  };
}
