/** The chart of variants that differ only in a non-numeric value, and its title. */
import { expect, test } from 'vitest';
import {
  expectationByValue,
  latencyAgainstLoad,
  latencyByVariant,
} from '../../../reports/charts/sweep-charts.js';
import type { MetricResult } from '../../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../../src/analysis/results/sweep.js';
import { point, pooling, row, sweepOf, variability, words } from '../pages/fixture-sweeps.js';
import { subtitleOf, texts, titleOf } from './contract.js';

test('variants that differ only in a non-numeric value have their own chart', () => {
  const spec = latencyByVariant.spec(variability());
  expect(titleOf(spec)).toMatch(
    /^The p99 response time of server ranges from [\d.]+ ms to [\d.]+ ms \(highest with service.*hyper/,
  );
  expect(subtitleOf(spec)).toContain('Diamonds show what theory predicts.');
  expect(texts(spec)).toContain('too few samples');
  expect(latencyAgainstLoad.applies(variability())).toBe(false);
  expect(latencyByVariant.applies(pooling())).toBe(false);
  expect(subtitleOf(latencyByVariant.spec(variability({ count: 60 })))).toContain(
    'Not shown: 30 more variants.',
  );
});

const DAYS = ['normal', 'friday evening', 'silent maps'];

/** At the `silent` days, 40 % of the requests fail. */
function days(silent: readonly number[]): SweepResult {
  const points = DAYS.map((_, i) => {
    const fails = silent.includes(i);
    const p99 = { metric: 'latency', of: 'riders', unit: 'ms', quantile: 0.99 };
    const missing = fails ? ({ missing: 'timeout', at_least_ms: 5000 } as const) : {};
    const errors = row({ metric: 'errors', of: 'riders', unit: 'ratio' }, fails ? 0.4 : 0, 0, 1);
    return point([i], [row({ ...p99, ...missing }, fails ? null : 200 + i, 0, 1), errors], ['1']);
  });
  return sweepOf('Days', '', [words('day', 'day', DAYS)], points);
}

test('failed requests are shown as an error rate, and not as a latency', () => {
  const calm = latencyByVariant.spec(days([]));
  const failing = latencyByVariant.spec(days([2]));
  expect(titleOf(calm)).toBe(
    'The p99 latency of riders ranges from 200 ms with day “normal” to 202 ms with day “silent maps”',
  );
  expect(texts(calm)).not.toContain('Error rate');
  expect(titleOf(failing)).toBe(
    'The error rate of riders ranges from 0 % with day “normal” to 40 % with day “silent maps”',
  );
  expect(texts(failing)).toEqual(expect.arrayContaining(['Error rate', '40 %', 'requests time out']));
  expect(JSON.stringify(failing)).not.toMatch(/5,?000/);
});

test('a bound on availability is drawn on the error rate, and the title names the variant that fails it', () => {
  const sweep = days([2]);
  const points = sweep.points.map((each, i): SweepPoint => {
    const metric = {
      name: 'availability(riders)',
      unit: 'ratio',
      better: 'higher',
      bound: 0.999,
      maximum: false,
      value: i === 2 ? 0.6 : 1,
      ciLow: null,
      ciHigh: null,
      population: 1000,
      row: { metric: 'availability', of: 'riders', operation: 'all' },
    } as MetricResult;
    const verdict = i === 2 ? 'fail' : 'pass';
    return {
      ...each,
      expectations: [
        { text: 'availability(riders) > 99.9%', verdict, observed: '', checked: 1000, seeds: [], metric },
      ],
    };
  });
  for (const chart of [latencyByVariant, expectationByValue]) {
    const spec = chart.spec({ ...sweep, points });
    expect(titleOf(spec)).toBe('availability(riders) > 99.9% fails with day “silent maps”');
    expect(texts(spec)).toContain('bound < 0.1 %');
  }
  expect(texts(latencyByVariant.spec(sweep))).not.toContain('bound < 0.1 %');
});

test('the title has the whole names of two parameters', () => {
  const parameters = [
    words('isolation', 'isolation', ['serializable-snapshot', 'snapshot-isolation']),
    words('conflicts', 'conflicts', ['first-committer-wins', 'ignored']),
  ];
  const p99 = { metric: 'latency', of: 'app', unit: 'ms', quantile: 0.99 };
  const points = [0, 1].map((i) => point([i, i], [row(p99, 200 + i, 0, 1)], ['1']));
  expect(titleOf(latencyByVariant.spec(sweepOf('Levels', '', parameters, points)))).toContain(
    'isolation = snapshot-isolation, conflicts = ignored',
  );
});
