/** Normal, truncated: negative values become 0. */
import { exp, normalCdf, normalQuantile } from '../../kernel/math.js';
import { constantLaw } from './constant.js';
import { plainKeyword } from './keyword.js';
import type { Law } from './law.js';
import { to44Bits } from './lognormal.js';
import type { Normal } from './types.js';

export const normal = plainKeyword<Normal>({
  name: 'normal',
  about: 'The normal distribution with the given mean and standard deviation. Negative values become zero.',
  example: 'normal(10ms, 2ms)',
  arguments: { mean: { kind: 'amount', positive: true }, sd: { kind: 'amount', positive: true } },
  law: ({ mean, sd }) => normalLaw(mean, sd),
});

function normalLaw(m: number, sd: number): Law {
  if (sd === 0) return constantLaw(m);
  const density = exp(-(m * m) / (2 * sd * sd)) / Math.sqrt(2 * Math.PI);
  const above = normalCdf(m / sd);
  const mean = m * above + sd * density;
  return {
    quantile: (u) => Math.max(0, m + sd * normalQuantile(to44Bits(u))),
    below: (x) => (x < 0 ? 0 : normalCdf((x - m) / sd)),
    above: (x) => (x < 0 ? 1 : normalCdf((m - x) / sd)),
    mean,
    variance: (m * m + sd * sd) * above + m * sd * density - mean * mean,
  };
}
