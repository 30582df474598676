/**
 * Model measures are pooled over runs; their quantiles are never averaged. A quantile is reported only if it has
 * enough samples.
 */
import { describe, expect, test } from 'vitest';
import type { MeasureRecord } from '../../../../src/analysis/run-record.js';
import { measureRows, tableRows } from '../../../../src/experiment/verdict/statistics/measures.js';
import { MS } from '../../../analysis/operations.js';

const duration = (values: readonly number[], parts: Partial<MeasureRecord> = {}): MeasureRecord => ({
  group: 'db',
  key: 'election',
  name: 'time to elect a leader',
  unit: 'duration',
  values: values.map((ms) => ms * MS),
  ...parts,
});
const share = (values: readonly number[]): MeasureRecord => ({
  group: 'db',
  key: 'split',
  name: 'votes split',
  unit: 'share',
  values,
});
const upTo = (n: number, offset = 0) => Array.from({ length: n }, (_, i) => offset + i + 1);
const at = (rows: ReturnType<typeof measureRows>, quantile: number | null) =>
  rows.find((row) => row.quantile === quantile);

describe('quantiles', () => {
  test('are order statistics of all runs together', () => {
    const rows = measureRows([[duration(upTo(100))], [duration(upTo(100, 100))]]);
    // For 1 to 200 ms, the smallest value that half of the samples do not exceed is 100 ms.
    expect(at(rows, 0.5)).toMatchObject({ value: 100, unit: 'ms', samples: 200, of: 'db' });
    expect(at(rows, 0.9)!.value).toBe(180);
    expect(at(rows, null)!.value).toBeCloseTo(100.5, 12);
  });

  test('negative control: pooled quantiles differ from averaged ones', () => {
    // Nine runs have 10 samples of 1 ms each, and one has 910 of 100 ms. Averaging the medians would give 10.9 ms.
    const small = Array.from({ length: 9 }, () => [duration(new Array<number>(10).fill(1))]);
    const rows = measureRows([...small, [duration(new Array<number>(910).fill(100))]]);
    expect(at(rows, 0.5)!.value).toBe(100);
  });

  test('need five samples on either side', () => {
    const known = (n: number) => measureRows([[duration(upTo(n))]]).map(({ quantile }) => quantile);
    expect(known(9)).toEqual([null]);
    expect(known(10)).toEqual([null, 0.5]);
    expect(known(499)).not.toContain(0.99);
    expect(known(500)).toContain(0.99);
    expect(known(5000)).toContain(0.999);
  });
});

describe('intervals', () => {
  test('contain the value, and are absent for a single run or if a run measured nothing', () => {
    const two = measureRows([[duration(upTo(40))], [duration(upTo(60))]]);
    const median = at(two, 0.5)!;
    expect(median.ciLow!).toBeLessThan(median.value!);
    expect(median.ciHigh!).toBeGreaterThan(median.value!);
    for (const runs of [[[duration(upTo(40))]], [[duration(upTo(40))], [duration([])]]])
      for (const row of measureRows(runs)) expect(row).toMatchObject({ ciLow: null, ciHigh: null });
  });

  test('have zero width if all runs agree', () => {
    const same = [duration(upTo(40))];
    expect(at(measureRows([same, same, same]), 0.5)).toMatchObject({ value: 20, ciLow: 20, ciHigh: 20 });
  });

  test('never extend below zero', () => {
    const rows = measureRows([[share([0, 0, 0, 1])], [share([0, 0, 0, 0])]]);
    expect(rows).toHaveLength(1);
    expect(rows[0]).toMatchObject({ quantile: null, unit: 'ratio', value: 0.125, samples: 8 });
    expect(rows[0]!.ciLow).toBeGreaterThan(0);
    expect(rows[0]!.ciLow).toBeLessThan(0.125);
  });
});

test('a measure without samples has no row; other groups and counts have separate rows', () => {
  expect(measureRows([[duration([])]])).toEqual([]);
  expect(measureRows([])).toEqual([]);
  const records = [
    duration([3]),
    duration([5], { group: 'log' }),
    { group: 'db', key: 'hops', name: 'hops', unit: 'count', values: [2, 4] } as const,
  ];
  expect(measureRows([records]).map(({ of, measure, unit, value }) => [of, measure, unit, value])).toEqual([
    ['db', 'time to elect a leader', 'ms', 3],
    ['log', 'time to elect a leader', 'ms', 5],
    ['db', 'hops', 'count', 3],
  ]);
});

test('the table has rows for the mean and three quantiles', () => {
  const rows = tableRows(measureRows([[duration(upTo(1000))]]), 1);
  expect(rows.map(({ quantile, value }) => [quantile, value])).toEqual([
    [undefined, 500.5],
    [0.5, 500],
    [0.9, 900],
    [0.99, 990],
  ]);
  expect(rows[0]).toEqual({
    metric: 'time to elect a leader',
    of: 'db',
    operation: 'all',
    value: 500.5,
    unit: 'ms',
    ciLow: null,
    ciHigh: null,
    runs: 1,
    measured: 'election',
  });
});

describe('theory', () => {
  test('is shown only for the mean, in its unit, averaged over the runs', () => {
    const runs = [1, 3].map((ms) => [duration(upTo(100), { theory: ms * MS })]);
    const rows = tableRows(measureRows(runs), 2);
    expect(rows.map(({ quantile, theory, measured }) => [quantile, theory, measured])).toEqual([
      [undefined, 2, 'election'],
      [0.5, undefined, 'election'],
      [0.9, undefined, 'election'],
    ]);
  });
  test('is omitted if any run has no theoretical value', () => {
    expect(measureRows([[duration([1], { theory: MS })], [duration([1])]])[0]).not.toHaveProperty('theory');
  });
});
