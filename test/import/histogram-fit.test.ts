/** The latency that is fitted to a load test has its mean and its percentiles, and ends at its slowest request. */
import { expect, test } from 'vitest';
import { numbersFrom, sumOf } from '../../src/kernel/collect.js';
import { lawOf, parseDistribution } from '../../src/language/distributions/index.js';
import type { Law } from '../../src/language/distributions/law.js';
import { NOTHING_OUTSIDE } from '../../src/language/outside.js';
import { asOtlp, imported } from './imported.js';
import { historyOf, ONE_FAST_RESPONSE, PERCENTS, SLOW_TAIL } from './summaries.js';

const MS = 1e6;
const NEARLY_ALL = 1 - 1e-9;

function fitOf(file: string): Law {
  const text = imported(file).stepsOf('service')[0].replace('wait ', '');
  const read = parseDistribution(text, { ...NOTHING_OUTSIDE, of: 'duration' });
  if (!read.ok) throw new Error(text);
  return lawOf(read.value);
}

const errorOf = (fitted: number, ms: number): number => Math.abs(fitted / (ms * MS) - 1);

/** A percentile of a summary may lie between two bins, each of which is within 3 % of its values. */
const ERROR_MAX = 0.04;

test.each([
  ['one fast response', ONE_FAST_RESPONSE],
  ['no fast response', { ...ONE_FAST_RESPONSE, min: 1200 }],
  ['one slow response', { ...ONE_FAST_RESPONSE, mean: 4050, max: 300_000 }],
  ['a slow tail', SLOW_TAIL],
])('the fit of a summary with %s', (_, statistics) => {
  const { mean, quantile } = fitOf(historyOf(statistics));
  expect(errorOf(mean, statistics.mean)).toBeLessThan(0.005);
  for (const [i, percent] of PERCENTS.entries())
    expect(errorOf(quantile(percent / 100 - 1e-6), statistics.values[i]!), `p${percent}`).toBeLessThan(
      ERROR_MAX,
    );
  expect(quantile(NEARLY_ALL)).toBeLessThanOrEqual(statistics.max * MS);
});

test('a mean that the percentiles do not explain goes to the tail beyond them', () => {
  const duration = { avg: 1220, min: 5, med: 18, max: 60_000, 'p(90)': 35, 'p(95)': 44 };
  const { mean, quantile } = fitOf(
    JSON.stringify({ metrics: { http_req_duration: duration, http_reqs: { count: 3000, rate: 50 } } }),
  );
  expect(errorOf(mean, 1220)).toBeLessThan(0.005);
  expect(errorOf(quantile(0.5), 18)).toBeLessThan(ERROR_MAX);
  expect(errorOf(quantile(0.9), 35)).toBeLessThan(ERROR_MAX);
});

test('a few very slow requests among many keep their part of the mean', () => {
  const times = numbersFrom(0, 10_000).map((i) => (i < 2 ? 50_000 : 10 + (i % 7)));
  const { mean, quantile } = fitOf(['latency_ms', ...times].join('\n'));
  expect(errorOf(mean, sumOf(times) / times.length)).toBeLessThan(0.005);
  expect(quantile(0.99)).toBe(16 * MS);
});

test.each([
  ['a fast load test', 'latency_ms\n5\n6', '60s'],
  ['a slow load test', 'latency_ms\n5\n70000', '700s'],
  ['slow traces', asOtlp([{ service: 'api', kind: 'server', at: 0, ms: 70_000 }]), '700s'],
])('the guessed timeout is far above the slowest request of %s', (_, file, timeout) => {
  expect(imported(file).tree.clients.users.timeout).toBe(timeout);
});
