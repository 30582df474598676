/** Lognormal: exp of a normal variate with mean `mu` and standard deviation `sigma`. Fits most latencies. */
import { invariant } from '../../kernel/invariant.js';
import { exp, expm1, log, log1p, normalCdf, normalQuantile } from '../../kernel/math.js';
import { quantileHint, quantileNamed } from '../../kernel/text.js';
import { andThen, type Call, readArguments } from '../arguments.js';
import { fail, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import type { ReadKind } from '../quantity.js';
import { constantLaw } from './constant.js';
import type { Law } from './law.js';
import type { Amount, DistributionKeyword, Lognormal } from './types.js';

const EXAMPLE = 'lognormal(p50=1ms, p99=5ms)';
const OTHER_EXAMPLE = 'lognormal(mean=2ms, sd=1ms)';
const positive = { kind: 'amount', positive: true } as const;
const byMoments = { mean: positive, sd: positive };
const byLogarithm = { mu: { kind: 'number', above: -Infinity }, sigma: { kind: 'number' } } as const;

export const lognormal: DistributionKeyword<Lognormal> = {
  name: 'lognormal',
  about:
    'The lognormal distribution, whose long tail fits most latencies. Specify it by two percentiles such as p50 and p99, by mean and sd (standard deviation), or by mu and sigma of the logarithm.',
  example: EXAMPLE,
  read(call, context) {
    const names = call.args.map(({ name }) => name);
    if (names.some((name) => name === 'mean' || name === 'sd'))
      return andThen(readArguments(call, byMoments, OTHER_EXAMPLE, context.of), (of) =>
        ok(lognormalFromMoments(of)),
      );
    if (names.some((name) => name === 'mu' || name === 'sigma'))
      return andThen(readArguments(call, byLogarithm, EXAMPLE, context.of), (of) =>
        ok({ kind: 'lognormal', ...of }),
      );
    if (names.length > 0 && names.every((name) => name === undefined))
      return fail(call, 'named arguments', show(call), `${EXAMPLE} or ${OTHER_EXAMPLE}`);
    return readPercentiles(call, context.of);
  },
  print,
  law({ mu, sigma }) {
    invariant(Number.isFinite(mu) && sigma >= 0, 'a lognormal distribution has sound parameters');
    return lognormalLaw(mu, sigma);
  },
  divided: ({ mu, ...rest }, by) => ({ ...rest, mu: mu - log(by) }),
};

/** Reads any two percentiles. If the call names fewer, it lacks p50 or p99. */
function readPercentiles(call: Call, kind: ReadKind): Read<Lognormal> {
  const named = call.args.flatMap(({ name = '' }) => (quantileNamed(name) === undefined ? [] : [name]));
  const tiny = named.find(quantileHint);
  if (tiny !== undefined) return fail(call, 'percentiles of at least 1', tiny, quantileHint(tiny));
  if (new Set(named).size > 2) return fail(call, `two percentiles, as in ${EXAMPLE}`, show(call));
  const [low = '', high = ''] = [...new Set([...named, 'p50', 'p99'])]
    .slice(0, 2)
    .sort((a, b) => quantileNamed(a)! - quantileNamed(b)!);
  const [zLow = 0, zHigh = 0] = [low, high].map((name) => normalQuantile(quantileNamed(name)!));
  if (zLow === zHigh) return fail(call, 'two different percentiles', show(call));
  return andThen(readArguments(call, { [low]: positive, [high]: positive }, EXAMPLE, kind), (of) => {
    if (of[high]! < of[low]!) return fail(call, `a ${high} that is at least ${low}`, show(call));
    const sigma = log(of[high]! / of[low]!) / (zHigh - zLow);
    return ok({ kind: 'lognormal', mu: log(of[low]!) - sigma * zLow, sigma });
  });
}

/** Prints the distribution by its percentiles or its moments if that is exact, and otherwise by `mu` and `sigma`. */
function print({ mu, sigma }: Lognormal, amount: Amount): string {
  const p50 = Math.round(exp(mu));
  const p99 = Math.round(exp(mu + sigma * normalQuantile(0.99)));
  if (p50 > 0 && p99 >= p50 && p99 <= Number.MAX_SAFE_INTEGER) {
    const same = lognormalFromPercentiles({ p50, p99 });
    if (same.mu === mu && same.sigma === sigma) return `lognormal(p50=${amount(p50)}, p99=${amount(p99)})`;
  }
  const law = lognormalLaw(mu, sigma);
  const mean = Math.round(law.mean);
  const sd = Math.round(Math.sqrt(law.variance));
  if (mean > 0 && sd > 0 && mean + sd <= Number.MAX_SAFE_INTEGER) {
    const same = lognormalFromMoments({ mean, sd });
    if (same.mu === mu && same.sigma === sigma) return `lognormal(mean=${amount(mean)}, sd=${amount(sd)})`;
  }
  return `lognormal(mu=${mu}, sigma=${sigma})`;
}

/** Builds the lognormal distribution with the given median and 99th percentile. Requires 0 < p50 <= p99. */
export function lognormalFromPercentiles(of: { readonly p50: number; readonly p99: number }): Lognormal {
  const mu = log(of.p50);
  return { kind: 'lognormal', mu, sigma: log(of.p99 / of.p50) / normalQuantile(0.99) };
}

/** Builds the lognormal distribution with the given mean and standard deviation. Requires mean > 0 and sd >= 0. */
export function lognormalFromMoments(of: { readonly mean: number; readonly sd: number }): Lognormal {
  const ratio = of.sd / of.mean;
  const sigmaSquared = log1p(ratio * ratio);
  return { kind: 'lognormal', mu: log(of.mean) - sigmaSquared / 2, sigma: Math.sqrt(sigmaSquared) };
}

function lognormalLaw(mu: number, sigma: number): Law {
  if (sigma === 0) return constantLaw(exp(mu));
  return {
    quantile: (u) => exp(mu + sigma * normalQuantile(to44Bits(u))),
    quantiles(batch) {
      toNormal(batch);
      for (let i = 0; i < batch.length; i++) batch[i] = exp(mu + sigma * batch[i]!);
    },
    below: (x) => (x <= 0 ? 0 : normalCdf((log(x) - mu) / sigma)),
    above: (x) => (x <= 0 ? 1 : normalCdf((mu - log(x)) / sigma)),
    mean: exp(mu + (sigma * sigma) / 2),
    variance: expm1(sigma * sigma) * exp(2 * mu + sigma * sigma),
  };
}

/**
 * Rounds the distance of u from 0 or 1, whichever is nearer, to 44 significant bits. The normal quantile has an error of
 * a few ulps, so it may decrease between adjacent 53-bit values. Between 44-bit values it is monotonic.
 */
export function to44Bits(u: number): number {
  const end = Math.floor(u + 0.5); // without a branch, which the processor could not predict
  const v = u - end;
  const spread = v * 513; // 2^9 + 1: Veltkamp's split
  return end + (spread - (spread - v));
}

/** Replaces uniform values by standard normal ones. A separate function lets V8 inline its callees. */
function toNormal(batch: number[]): void {
  for (let i = 0; i < batch.length; i++) batch[i] = normalQuantile(to44Bits(batch[i]!));
}
