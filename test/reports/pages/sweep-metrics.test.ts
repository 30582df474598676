/** The tables of a sweep show the utilisation of the resource that explains its results. */
import { expect, test } from 'vitest';
import { mainResource, mainResourceTitle } from '../../../reports/pages/sweep-metrics.js';
import { numbersOf } from '../../../reports/pages/sweep-tables.js';
import { AT_PEAK } from '../../../src/analysis/metrics/metrics.js';
import type { SweepPoint, SweepResult } from '../../../src/analysis/results/sweep.js';
import { followed, service } from '../../sim/spans/followed.js';
import { hockeyStick, row } from './fixture-sweeps.js';

function point(
  verdict: 'pass' | 'fail',
  means: Record<string, number>,
  peaks: Record<string, number> = {},
): SweepPoint {
  const rowsOf = (metric: string, values: Record<string, number>) =>
    Object.entries(values).map(([of, value]) => row({ metric, of, unit: 'ratio' }, value, 0, 1));
  const rows = [...rowsOf('utilisation', means), ...rowsOf(AT_PEAK, peaks)];
  const variant = { text: '', verdict, reasons: [], expectations: [], runs: 1 };
  return { ...variant, at: [0], digest: '', seeds: ['1'], lost: [], informational: [], rows };
}

test('the resource is the one that varies most, or the busiest one if none varies', () => {
  const first = point('pass', { db: 0.5, worker: 0.6 });
  expect(mainResource([first, point('pass', { db: 0.3, worker: 0.6 })])).toBe('db');
  expect(mainResource([first, point('pass', { db: 0.49, worker: 0.6 })])).toBe('worker');
});

test('a resource that saturates at a failing point comes first', () => {
  const points = (verdict: 'pass' | 'fail') => [
    point(verdict, { db: 0.5, api: 0.6 }, { db: 1 }),
    point('pass', { db: 0.4, api: 0.2 }),
  ];
  expect([mainResource(points('fail')), mainResource(points('pass'))]).toEqual(['db', 'api']);
});

test('a group is represented by its busiest resource, and the title names that resource', () => {
  const system = followed({ a: service(['compute 1ms'], {}, { threads: 5, cores: 2 }) });
  const title = (...cores: number[]) =>
    mainResourceTitle(
      [0.49, 0.08].map((a, i) => ({
        ...point('fail', { a, 'a cores': cores[i]! }, { a: 1, 'a cores': 1 }),
        system,
      })),
    );
  expect(title(0.72, 0.7)).toBe('a cores');
  expect(title(0.1, 0.1)).toBe('a threads');
});

test('with several client groups, the columns name the group that they describe', () => {
  const titlesOf = (result: SweepResult) => JSON.stringify(numbersOf(result)!.table.columns);
  const one = hockeyStick();
  const other = row({ metric: 'availability', of: 'admins', unit: 'ratio' }, 1, 0, 1);
  const two = { ...one, points: one.points.map((each) => ({ ...each, rows: [...each.rows, other] })) };
  expect(titlesOf(two)).toMatch(/"p50\(\w+\)".*"p99\(\w+\)"/);
  expect(titlesOf(one)).toMatch(/"p50".*"p99"/);
});
