/** Distribution keywords: printed forms parse back, bad parameters are rejected, and custom distributions work. */
import { expect, test } from 'vitest';
import {
  type AnyKeyword,
  type Distribution,
  inSeconds,
  lawOf,
  mean,
  parseDistribution,
  printDistribution,
  quantile,
} from '../../../src/language/distributions/index.js';
import { plainKeyword } from '../../../src/language/distributions/keyword.js';
import { ALL } from './samples.js';

const read = (text: string, distribution: readonly AnyKeyword[] = []): Distribution => {
  const result = parseDistribution(text, {
    of: 'duration',
    readFile: () => undefined,
    keywords: { distribution },
  });
  if (!result.ok) throw new Error(`${result.problem.expected}, not ${result.problem.received}`);
  return result.value;
};

test.each(Object.entries(ALL).filter(([, d]) => d.kind !== 'hyperexponential' && d.kind !== 'mixture'))(
  '%s parses back to the same distribution',
  (_, d) => expect(read(printDistribution(d))).toEqual(d),
);

test.each(Object.entries(ALL))('%s gives the same draws when converted to seconds', (_, d) => {
  const ns = quantile(d);
  const s = quantile(inSeconds(d));
  for (const u of [0, 0.3, 0.5, 0.999]) expect(s(u)).toBeCloseTo(ns(u) / 1e9, 12);
});

test.each<Distribution>([
  { kind: 'constant', value: -1 },
  { kind: 'exponential', mean: Number.NaN },
  { kind: 'exponential', mean: Infinity },
  { kind: 'uniform', low: 3, high: 2 },
  { kind: 'erlang', shape: 1.5, mean: 1 },
  { kind: 'lognormal', mu: Infinity, sigma: 1 },
  { kind: 'pareto', min: 2, shape: 1, max: 1 },
  { kind: 'weibull', scale: 0, shape: 2 },
  { kind: 'mixture', branches: [] },
  { kind: 'empirical', values: [] },
])('drawing from a malformed distribution is an internal error: %j', (d) => {
  expect(() => lawOf(d)).toThrow();
});

test('a distribution whose draws would overflow is rejected', () => {
  expect(() => read('pareto(min=1ms, shape=0.01)')).toThrow('a distribution whose samples are finite');
  expect(() => read('mixture(50% 1ms, 50% pareto(min=1ms, shape=0.01))')).toThrow('samples are finite');
});

test('a custom distribution is parsed, printed and sampled like the built-in ones', () => {
  const triangle = plainKeyword<{ readonly kind: 'rising'; readonly high: number }>({
    name: 'rising',
    about: 'The longer, the likelier.',
    example: 'rising(5ms)',
    arguments: { high: { kind: 'amount' } },
    law: ({ high }) => ({
      quantile: (u) => high * Math.sqrt(u),
      below: (x) => (x / high) ** 2,
      above: (x) => 1 - (x / high) ** 2,
      mean: (2 * high) / 3,
      variance: (high * high) / 18,
    }),
  });
  const d = read('1ms + rising(6ms)', [triangle]);
  expect(printDistribution(d)).toBe('1ms + rising(6ms)');
  expect(quantile(d)(0.25)).toBe(4e6);
  expect(mean(inSeconds(d))).toBeCloseTo(0.005, 12);
  expect(() => read('rising(6ms)')).toThrow('a distribution: constant');
  expect(() => read('risin(6ms)', [triangle])).toThrow('rising');
});

test.each([{ high: { is: 'amount' } }, () => ({})])(
  'arguments without a kind are refused (%#)',
  (declared) => {
    expect(() => plainKeyword({ name: 'rising', arguments: declared })).toThrow(
      'rising: expected settings with a kind',
    );
  },
);
