/**
 * Laplace-Stieltjes transforms of distributions. They are computed in the form 1 - E exp(-s X), which stays precise for
 * the small values of s that occur under heavy load.
 *
 * Closed forms where they exist; otherwise integrates the quantile function with the tanh-sinh rule (H. Takahasi & M.
 * Mori, Publ. RIMS 9, 1974), which tolerates infinite slopes at the ends.
 */

import { invariant } from '../../../kernel/invariant.js';
import { exp, expm1, log, log1p, normalQuantile, pow } from '../../../kernel/math.js';
import { type Distribution, quantile } from '../../../language/distributions/index.js';

/** Returns the function from s >= 0 to 1 - E exp(-s X). Call it once per distribution. */
export function laplaceComplement(d: Distribution): (s: number) => number {
  switch (d.kind) {
    case 'constant':
      return (s) => -expm1(-s * d.value);
    case 'uniform':
      return uniform(d.low, d.high);
    case 'exponential':
      return (s) => (s * d.mean) / (1 + s * d.mean);
    case 'erlang':
      return (s) => -expm1(-d.shape * log1p((s * d.mean) / d.shape));
    case 'hyperexponential':
      return weighted(
        d.branches.map(({ weight, mean }) => ({ weight, of: (s: number) => (s * mean) / (1 + s * mean) })),
      );
    case 'mixture':
      return weighted(d.branches.map((branch) => ({ ...branch, of: laplaceComplement(branch.of) })));
    case 'shifted': {
      const inner = laplaceComplement(d.of);
      return (s) => -expm1(-s * d.by) + exp(-s * d.by) * inner(s);
    }
    case 'empirical':
      return empirical(d.values, d.interpolate);
    case 'lognormal':
      return numeric(
        (tail) => exp(d.mu - d.sigma * normalQuantile(tail)),
        (u) => exp(d.mu + d.sigma * normalQuantile(u)),
      );
    case 'pareto':
      return numeric(paretoAbove(d.min, d.shape, d.max), quantile(d));
    case 'weibull':
      return numeric((tail) => d.scale * pow(-log(tail), 1 / d.shape), quantile(d));
    default:
      return numeric((tail) => quantile(d)(1 - tail), quantile(d));
  }
}

function uniform(low: number, high: number): (s: number) => number {
  return (s) => -expm1(-s * low) + exp(-s * low) * halved(s * (high - low));
}

/** 1 - (1 - e^-x) / x, which is x/2 - x²/6 + x³/24 - … */
function halved(x: number): number {
  if (x > 0.5) return 1 + expm1(-x) / x;
  let term = x / 2;
  let sum = term;
  for (let n = 3; n < 20; n++) {
    term *= -x / n;
    sum += term;
  }
  return sum;
}

type Branches = readonly { readonly weight: number; readonly of: (s: number) => number }[];

function weighted(branches: Branches): (s: number) => number {
  const total = branches.reduce((sum, { weight }) => sum + weight, 0);
  return (s) => branches.reduce((sum, { weight, of }) => sum + (weight / total) * of(s), 0);
}

/** The transform of an empirical distribution, which may be uniform between neighbouring samples. */
function empirical(values: readonly number[], interpolate = false): (s: number) => number {
  if (!interpolate || values.length === 1)
    return (s) => values.reduce((sum, value) => sum - expm1(-s * value), 0) / values.length;
  const pieces = values.slice(1).map((high, i) => uniform(values[i]!, high));
  return (s) => pieces.reduce((sum, piece) => sum + piece(s), 0) / pieces.length;
}

/** The inverse survival function of a Pareto distribution: maps p to the value that is exceeded with probability p. */
function paretoAbove(minimum: number, shape: number, maximum = Infinity): (tail: number) => number {
  const beyond = maximum === Infinity ? 0 : pow(minimum / maximum, shape);
  return (tail) => minimum * pow(tail * (1 - beyond) + beyond, -1 / shape);
}

const LEVELS_MAX = 9;
/** Integration limit; the probability beyond it is below 1e-100. */
const RANGE = 5;
const PI = Math.PI;

/** Integrates `below(u)` for u < 1/2 and `above(1 - u)` otherwise, which preserves precision in a heavy tail. */
function numeric(above: (tail: number) => number, below: (u: number) => number): (s: number) => number {
  // Substitute u = 1 / (1 + e^(-pi sinh t)). The nodes and weights are computed once and reused for every s.
  const node = (t: number) => {
    const e = exp(-PI * ((exp(t) - exp(-t)) / 2));
    const weight = (PI * ((exp(t) + exp(-t)) / 2) * e) / ((1 + e) * (1 + e));
    return { x: t > 0 ? above(e / (1 + e)) : below(1 / (1 + e)), weight };
  };
  const levels: { readonly x: number; readonly weight: number }[][] = [];
  const nodesOf = (level: number) => {
    while (levels.length <= level) {
      const h = 1 / (1 << levels.length);
      const first = levels.length === 0;
      const last = Math.floor(RANGE / h);
      const nodes = [];
      for (let i = -last; i <= last; i++) if (first || i % 2 !== 0) nodes.push(node(i * h));
      levels.push(nodes);
    }
    return levels[level]!;
  };
  return (s) => {
    if (s === 0) return 0;
    let sum = 0;
    let before = NaN;
    for (let level = 0; level <= LEVELS_MAX; level++) {
      for (const { x, weight } of nodesOf(level)) sum += weight * -expm1(-s * x);
      const value = sum / (1 << level);
      if (level > 3 && Math.abs(value - before) <= 1e-13 * value) return value;
      before = value;
    }
    invariant(Number.isFinite(before), 'a Laplace transform is finite');
    return before;
  };
}
