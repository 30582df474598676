/** Sample distributions for the tests. They cover every kind of distribution and every code path. */
import {
  type Distribution,
  lawOf,
  lognormalFromMoments,
  lognormalFromPercentiles,
} from '../../../src/language/distributions/index.js';
import type { Law } from '../../../src/language/distributions/law.js';
import { zipfLaw } from '../../../src/language/distributions/zipf.js';

const MS = 1e6;

export const CONTINUOUS: Record<string, Distribution> = {
  uniform: { kind: 'uniform', low: 1 * MS, high: 3 * MS },
  exponential: { kind: 'exponential', mean: 1 * MS },
  erlang: { kind: 'erlang', shape: 3, mean: 1 * MS },
  'erlang, large shape': { kind: 'erlang', shape: 200, mean: 1 * MS },
  'lognormal by percentiles': lognormalFromPercentiles({ p50: 1 * MS, p99: 5 * MS }),
  'lognormal by moments': lognormalFromMoments({ mean: 2 * MS, sd: 1 * MS }),
  pareto: { kind: 'pareto', min: 1 * MS, shape: 2.5 },
  'pareto, truncated': { kind: 'pareto', min: 1 * MS, shape: 1.2, max: 100 * MS },
  weibull: { kind: 'weibull', scale: 1 * MS, shape: 0.7 },
  hyperexponential: {
    kind: 'hyperexponential',
    branches: [
      { weight: 9, mean: 1 * MS },
      { weight: 1, mean: 20 * MS },
    ],
  },
  mixture: {
    kind: 'mixture',
    branches: [
      { weight: 0.4, of: { kind: 'pareto', min: 1 * MS, shape: 2.2 } },
      { weight: 0.6, of: { kind: 'exponential', mean: 5 * MS } },
    ],
  },
  'mixture with a gap': {
    kind: 'mixture',
    branches: [
      { weight: 1, of: { kind: 'uniform', low: 0, high: 1 } },
      { weight: 1, of: { kind: 'uniform', low: 5 * MS, high: 6 * MS } },
    ],
  },
  empirical: { kind: 'empirical', values: [1 * MS, 2 * MS, 2.5 * MS, 4 * MS, 9 * MS], interpolate: true },
  shifted: { kind: 'shifted', by: 75 * MS, of: { kind: 'exponential', mean: 1 * MS } },
};

/** The distributions with atoms, whose cumulative distribution function jumps. */
export const DISCRETE: Record<string, Distribution> = {
  constant: { kind: 'constant', value: 7 * MS },
  'mixture with an atom': {
    kind: 'mixture',
    branches: [
      { weight: 1, of: { kind: 'constant', value: 1 * MS } },
      { weight: 1, of: { kind: 'exponential', mean: 5 * MS } },
    ],
  },
  'empirical with ties': { kind: 'empirical', values: [1, 2, 2, 2, 5], interpolate: true },
  'empirical, resampled': { kind: 'empirical', values: [1, 2, 2, 2, 5] },
};

export const ALL: Record<string, Distribution> = { ...CONTINUOUS, ...DISCRETE };

/** The moments come from the definition, and not from the sampler. */
function ranks(count: number, exponent: number): Law {
  const law = zipfLaw(count, exponent);
  const weights = Array.from({ length: count }, (_, rank) => (rank + 1) ** -exponent);
  const sum = (power: number) => weights.reduce((total, weight, rank) => total + weight * rank ** power, 0);
  const mean = sum(1) / sum(0);
  return { ...law, above: (x) => 1 - law.below(x), mean, variance: sum(2) / sum(0) - mean ** 2 };
}

/** Distributions of ranks, which the scenario language does not offer as distributions. */
export const RANKS: Record<string, Law> = {
  zipf: ranks(20, 0.99),
  'zipf, many ranks': ranks(300_000, 0.8),
};

export const LAWS: Record<string, Law> = {
  ...Object.fromEntries(Object.entries(ALL).map(([name, d]) => [name, lawOf(d)])),
  ...RANKS,
};
