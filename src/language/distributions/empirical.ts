/**
 * Empirical distribution of measured samples, interpolated linearly between neighbours (Law, Simulation Modeling and
 * Analysis, §6.2.4; definition 7 of Hyndman & Fan 1996). It never exceeds the largest sample, so it has no tail.
 */
import { countHolding } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { andThen } from '../arguments.js';
import { valuesOf } from '../data-file.js';
import { ok } from '../expression.js';
import { constantLaw } from './constant.js';
import type { Law } from './law.js';
import type { DistributionKeyword, Empirical } from './types.js';

export const empirical: DistributionKeyword<Empirical> = {
  name: 'empirical',
  about:
    'A distribution of measured values, from a file with one value per line or from a list such as [1ms, 2ms]. If the file has numbers without a unit, add the unit, as in unit=ms.',
  example: 'empirical("latencies.txt")',
  read: (call, context) =>
    andThen(valuesOf(call, context.of, context.readFile), (values) =>
      ok({ kind: 'empirical', values: values.toSorted((a, b) => a - b) }),
    ),
  print: ({ values }, amount) => `empirical([${values.map(amount).join(', ')}])`,
  law({ values }) {
    invariant(values.length > 0, 'an empirical distribution has samples');
    return empiricalLaw(values);
  },
  divided: ({ values, ...rest }, by) => ({ ...rest, values: values.map((value) => value / by) }),
};

/** Builds the distribution from n sorted samples. Sample i is the quantile i / (n - 1); other quantiles interpolate. */
function empiricalLaw(samples: readonly number[]): Law {
  if (samples.length === 1) return constantLaw(samples[0]!);
  const values = Float64Array.from(samples);
  const last = values.length - 1;
  const below = (x: number): number => {
    if (x < values[0]!) return 0;
    if (x >= values[last]!) return 1;
    const i = lastAtMost(values, x);
    return (i + (x - values[i]!) / (values[i + 1]! - values[i]!)) / last;
  };
  return {
    quantile(u) {
      const position = u * last;
      const i = Math.min(Math.floor(position), last - 1);
      const from = values[i]!;
      const to = values[i + 1]!;
      return Math.min(to, from + (position - i) * (to - from));
    },
    below,
    above: (x) => 1 - below(x),
    ...sampleMoments(values),
  };
}

/** Returns the last index whose value is at most x. Requires values[0] <= x. */
const lastAtMost = (values: Float64Array, x: number): number =>
  countHolding(values.length - 1, (i) => values[i + 1]! <= x);

/** Computes the moments of an equally weighted mixture of uniform distributions between neighbouring samples. */
function sampleMoments(values: Float64Array): { mean: number; variance: number } {
  const pieces = values.length - 1;
  let mean = 0;
  for (let i = 0; i < pieces; i++) mean += (values[i]! + values[i + 1]!) / 2 / pieces;
  let variance = 0;
  for (let i = 0; i < pieces; i++) {
    const a = values[i]! - mean;
    const b = values[i + 1]! - mean;
    variance += (a * a + a * b + b * b) / 3 / pieces;
  }
  return { mean, variance };
}
