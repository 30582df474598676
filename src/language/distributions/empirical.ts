/**
 * The empirical distribution of measured samples, each of which is equally likely. It has their mean, variance and
 * percentiles, and never exceeds the largest of them.
 *
 * With `interpolate=true`, it is uniform between neighbouring samples (Law, Simulation Modeling and Analysis, §6.2.4;
 * definition 7 of Hyndman & Fan 1996). The smallest and the largest sample then have half the weight of the others.
 */
import { countHolding, sumOf } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { andThen } from '../arguments.js';
import { valuesOf } from '../data-file.js';
import { ok } from '../expression.js';
import { readValue } from '../read-value.js';
import type { Law } from './law.js';
import type { DistributionKeyword, Empirical } from './types.js';

export const empirical: DistributionKeyword<Empirical> = {
  name: 'empirical',
  about:
    'Draws one of the measured values in a table or in a list such as [1ms, 2ms]. If the numbers have no unit, add one, as in unit=ms. If the table has several columns, choose one, as in column=latency. With interpolate=true, the values are evenly spaced quantiles from the minimum to the maximum, and the draws lie between them.',
  example: 'empirical("latencies.txt")',
  read(call, context) {
    const option = call.args.find(({ name }) => name === 'interpolate');
    const args = call.args.filter((each) => each !== option);
    return andThen(readValue(option?.value ?? 'false', { kind: 'flag' }), (interpolate) =>
      andThen(valuesOf({ ...call, args }, context.of, context.readFile), (values) =>
        ok({
          kind: 'empirical',
          values: values.toSorted((a, b) => a - b),
          ...(interpolate && { interpolate }),
        }),
      ),
    );
  },
  print: ({ values, interpolate }, amount) =>
    `empirical([${values.map(amount).join(', ')}]${interpolate ? ', interpolate=true' : ''})`,
  law({ values, interpolate }) {
    invariant(values.length > 0, 'an empirical distribution has samples');
    return interpolate && values.length > 1 ? interpolatedLaw(values) : resampledLaw(values);
  },
  divided: ({ values, ...rest }, by) => ({ ...rest, values: values.map((value) => value / by) }),
};

function resampledLaw(values: readonly number[]): Law {
  const { length } = values;
  const atMost = (x: number): number => countHolding(length, (i) => values[i]! <= x);
  const mean = sumOf(values) / length;
  return {
    quantile: (u) => values[Math.max(0, Math.ceil(u * length) - 1)]!,
    below: (x) => atMost(x) / length,
    above: (x) => (length - atMost(x)) / length,
    mean,
    variance: sumOf(values, (value) => (value - mean) * (value - mean)) / length,
  };
}

/** Builds the distribution from n sorted samples. Sample i is the quantile i / (n - 1); other quantiles interpolate. */
function interpolatedLaw(samples: readonly number[]): Law {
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
