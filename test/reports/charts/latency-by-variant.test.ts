/** The chart of variants that differ only in a non-numeric value, and its title. */
import { expect, test } from 'vitest';
import { latencyAgainstLoad } from '../../../reports/charts/latency-against-load.js';
import { latencyByVariant } from '../../../reports/charts/latency-by-variant.js';
import { point, pooling, row, sweepOf, variability, words } from '../pages/fixture-sweeps.js';
import { subtitleOf, titleOf } from './contract.js';

test('variants that differ only in a non-numeric value have their own chart', () => {
  const spec = latencyByVariant.spec(variability());
  expect(titleOf(spec)).toMatch(
    /^The p99 response time of server is [\d.]+ ms for service constant\(10ms\); [\d.]+ ms for service exponential\(10ms\) and [\d.]+ ms for service hyper/,
  );
  expect(subtitleOf(spec)).toContain('Vertical strokes: the value that theory');
  expect(subtitleOf(spec)).toContain('There were too few operations to measure the p99.9 of 1 variant.');
  expect(latencyAgainstLoad.applies(variability())).toBe(false);
  expect(latencyByVariant.applies(pooling())).toBe(false);
  expect(subtitleOf(latencyByVariant.spec(variability({ count: 60 })))).toContain(
    'Not shown: 30 more variants.',
  );
});

test('variants without responses are counted separately from the latencies of the others', () => {
  const days = ['normal', 'friday evening', 'silent maps', 'silent maps, 300 ms', 'holiday', 'night'];
  const p99 = { metric: 'latency', of: 'riders', unit: 'ms', quantile: 0.99 };
  const titleWith = (silent: readonly number[]) => {
    const points = days.map((_, i) => {
      const missing = silent.includes(i) ? ({ missing: 'failed' } as const) : {};
      return point([i], [row({ ...p99, ...missing }, silent.includes(i) ? null : 200 + i, 0, 1)], ['1']);
    });
    return titleOf(latencyByVariant.spec(sweepOf('Days', '', [words('day', 'day', days)], points)));
  };
  const calm = 'The p99 latency of riders is between 200 ms for day normal and 205 ms for day night';
  expect(titleWith([])).toBe(calm);
  expect(titleWith([2, 3])).toBe(
    `${calm}; more than 1 % of operations fail for 2 of 6 variants (day silent maps; day silent maps, 300 ms)`,
  );
});

test('the title has the whole names of two parameters', () => {
  const parameters = [
    words('isolation', 'isolation', ['serializable-snapshot', 'snapshot-isolation']),
    words('conflicts', 'conflicts', ['first-committer-wins', 'ignored']),
  ];
  const p99 = { metric: 'latency', of: 'app', unit: 'ms', quantile: 0.99 };
  const points = [0, 1].map((i) => point([i, i], [row(p99, 200 + i, 0, 1)], ['1']));
  expect(titleOf(latencyByVariant.spec(sweepOf('Levels', '', parameters, points)))).toContain(
    'isolation serializable-snapshot, conflicts first-committer-wins',
  );
});
