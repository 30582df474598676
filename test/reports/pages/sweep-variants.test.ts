/** A sweep over named variants says which variants fail on which expectation, in its answer, table and first chart. */

import { expect, test } from 'vitest';
import { metricsUpTo, sweptAxis, withReadableTimes } from '../../../reports/charts/axes.js';
import { sweepChartsFor } from '../../../reports/charts/index.js';
import { variantsAnswer } from '../../../reports/charts/sweep-outcomes.js';
import { sweepSummary } from '../../../reports/pages/sweep-page.js';
import type { ExpectationResult, Row } from '../../../src/analysis/results/result.js';
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { worst } from '../../../src/analysis/verdict.js';
import { combined } from '../../../src/experiment/search/sweep/plan.js';
import { GROWING } from '../../support/reasons.js';
import { labelOn, texts, titleOf } from '../charts/contract.js';
import { point, sweepOf, words } from './fixture-sweeps.js';

const checked = (text: string, holds: boolean): ExpectationResult => ({
  text,
  verdict: holds ? 'pass' : 'fail',
  observed: '',
  checked: 1,
  seeds: [],
});

const lag = (value: number): ExpectationResult => ({
  ...checked('lag(workers) < 1s', value < 1000),
  metric: {
    name: 'lag(workers)',
    unit: 'ms',
    better: 'lower',
    bound: 1000,
    maximum: false,
    population: 1,
    value,
    ciLow: null,
    ciHigh: null,
    row: { metric: 'lag', of: 'workers', operation: 'all' },
  },
});

function designs(variants: Record<string, readonly [lagMs: number, isOnce: boolean]>): SweepResult {
  const points = Object.values(variants).map(([lagMs, isOnce], i) => {
    const expectations = [lag(lagMs), checked('no-duplicates(workers)', isOnce)];
    return {
      ...point([i], [], ['1']),
      expectations,
      verdict: worst(expectations.map(({ verdict }) => verdict)),
    };
  });
  const sweep = sweepOf('Designs', '', [words('design', 'design', Object.keys(variants))], points);
  return { ...sweep, verdict: worst(points.map(({ verdict }) => verdict)) };
}

test('the answer names the variants that pass, and the expectation that each of the others fails', () => {
  expect(variantsAnswer(designs({ a: [10, true], b: [12_000, true], c: [10, false] }))).toBe(
    '“a” passes, but “b” fails lag(workers) < 1s (12 s); “c” fails no-duplicates(workers)',
  );
  expect(variantsAnswer(designs({ a: [2000, true], b: [3000, true] }))).toBe(
    'No variant passes: “a” and “b” fail lag(workers) < 1s',
  );
  expect(variantsAnswer(designs({ a: [10, true], b: [20, true] }))).toBeUndefined();
});

test('an expectation without a metric leads the table and the first chart if only it differs', () => {
  const sweep = designs({ once: [10, true], 'at least once': [20, false] });
  const spec = sweepChartsFor(sweep, [])[0]!.spec(sweep);
  expect(titleOf(spec)).toBe('no-duplicates(workers) fails with design “at least once”');
  expect(texts(spec)).toEqual(expect.arrayContaining(['holds', 'violated', 'lag(workers)']));
  const output = sweepSummary(sweep, { width: 80, color: false });
  expect(output).toMatch(/at least once +✗ violated +20.0 ms +FAIL/);
  expect(output).toContain("--set 'design=at least once'");
});

test('throughput over time is the first chart if it was recorded and the difference has no metric', () => {
  const overTime = [{ client: 'users', time_s: 0, outcome: 'ok' as const, rate_per_s: 1 }];
  const firstChart = (sweep: SweepResult) => {
    const points = sweep.points.map((each) => ({ ...each, throughputOverTime: overTime }));
    return sweepChartsFor({ ...sweep, points }, [])[0]!.name;
  };
  expect(firstChart(designs({ a: [10, true], b: [20, false] }))).toBe('throughput-by-variant');
  expect(firstChart(designs({ a: [10, true], b: [2000, true] }))).toBe('expectation');
});

test('the unit of an axis of durations follows its range', () => {
  const upTo = (ms: number, title = 'lag (ms)') => withReadableTimes(metricsUpTo(ms, title)).axis;
  expect([0, 0.03, 30, 1500].map((ms) => labelOn(upTo(2000), ms))).toEqual(['0', '30 µs', '30 ms', '1.5 s']);
  expect(upTo(900_000)).toMatchObject({ title: 'lag', values: [0, 300_000, 600_000, 900_000] });
  expect(labelOn(upTo(900_000), 300_000)).toBe('5 min');
  expect(upTo(45_000, 'items')).toEqual({ title: 'items', tickCount: 5 });
  expect(labelOn(sweptAxis([1000, 5000, 9000], 'ttl (ms)', 'ms').axis, 5000)).toBe('5 s');
});

test('a single value keeps the sweep of the file, and several values replace it', () => {
  const design = { path: 'design', values: ['a', 'b'] };
  const load = { path: 'load', values: ['1', '2'] };
  const longer = { path: 'duration', values: ['34s'] };
  const fixed = { path: 'design', values: ['b'] };
  expect(combined([design], [longer])).toEqual([design, longer]);
  expect(combined([design, load], [fixed])).toEqual([fixed, load]);
  expect(combined([design], [longer, load])).toEqual([longer, load]);
});

test('a growing backlog is not attributed to the load, because a fault may cause it', () => {
  const sweep = designs({ a: [2000, true], b: [3000, true] });
  const points = sweep.points.map((each) => ({
    ...each,
    steadiness: GROWING,
  }));
  expect(sweepSummary({ ...sweep, points }, { width: 200, color: false })).toContain(
    'At 2 points a backlog keeps growing',
  );
});

test('a variant whose runs are too short is named in the answer', () => {
  const row = { metric: 'latency', of: 'users', operation: 'all', quantile: 0.99 } as const;
  const points = [22, null].map((value, i) => {
    const found = {
      value,
      unit: 'ms',
      ciLow: null,
      ciHigh: null,
      ...(value === null && { missing: 'too short' as const }),
    };
    const metric = { ...lag(0).metric!, ...found, name: 'p99(users)', row };
    const expectations = [{ ...checked('p99(users) < 1s', true), metric }];
    return { ...point([i], [{ ...row, ...found } as Row], ['1']), expectations };
  });
  const sweep = sweepOf('Designs', '', [words('design', 'design', ['a', 'b'])], points);
  const output = sweepSummary(sweep, { width: 200, color: false }).replace(/\s+/g, ' ');
  expect(output).toContain('with design = a, but is not measurable with design = b');
});

test('the first table omits a metric without a bound that a passing point has not measured', () => {
  const key = { metric: 'latency', of: 'users', operation: 'all', quantile: 0.99 } as const;
  const p99 = { value: 80, unit: 'ms', ciLow: null, ciHigh: null } as const;
  const metric = { ...lag(0).metric!, ...p99, name: 'p99(users)', row: key };
  const expectations = [{ ...checked('p99(users) < 1s', true), metric }];
  const withMedian = (median: Partial<Row>) => {
    const rows = [
      { ...key, ...p99 },
      { ...key, ...p99, quantile: 0.5, ...median },
    ] as Row[];
    const points = [0, 1].map((i) => ({ ...point([i], rows, ['1']), expectations }));
    const sweep = sweepOf('Designs', '', [words('design', 'design', ['a', 'b'])], points);
    return sweepSummary(sweep, { width: 200, color: false });
  };
  expect(withMedian({ value: 22 })).toMatch(/ p50\b.*\n.* 22.0 ms/);
  expect(withMedian({ value: null, missing: 'too short' })).not.toContain('too short');
});
