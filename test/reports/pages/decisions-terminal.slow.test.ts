/** Terminal output of sweeps, comparisons, sizings and stations: the answer first, in 80 columns, with nothing hidden. */
import { describe, expect, test } from 'vitest';
import { comparisonSummary } from '../../../reports/pages/comparison-page.js';
import { summary } from '../../../reports/pages/run-page.js';
import { sizingSummary } from '../../../reports/pages/search-pages.js';
import type { ReportData, Row } from '../../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../../src/analysis/results/sweep.js';
import { sweepSummary } from '../../../src/host/builtin.js';
import { effort } from '../../support/effort.js';
import { unmet } from '../../support/reasons.js';
import { comparison, sizing, sizingWithoutAnswer, tooFewCompared } from './fixture-decisions.js';
import { guaranteesSweep } from './fixture-informational.js';
import {
  grid,
  hockeyStick,
  manyVariants,
  point,
  pooling,
  range,
  stationRows,
  sweepOf,
  threads,
  words,
} from './fixture-sweeps.js';
import { emptyRun } from './fixtures.js';

const plain = { width: 80, color: false, verbose: true };

/** A run with one client group and `count` stations behind it. */
function stations(count: number, upTo = 1): ReportData {
  const empty = emptyRun();
  const each = range(1, 1, count).flatMap((n) => {
    const station = n === 1 ? 'server' : `server-${n}`;
    const it = { client: 'users', station, arrivals: 80, rate: 100, servers: 1, runs: 20 };
    const rows = stationRows({ ...it, seed: n, theory: n % 2 === 1, upTo });
    return n === 1 ? rows : rows.filter(({ of }) => of === station);
  });
  const dropped: Row = {
    metric: 'dropped: full',
    of: 'server',
    operation: 'all',
    value: 12.4,
    unit: 'count',
    ciLow: 9.1,
    ciHigh: 15.7,
    runs: 20,
  };
  const throughput: Row = {
    ...dropped,
    metric: 'throughput',
    value: 79.8,
    unit: '1/s',
    ciLow: 79.1,
    ciHigh: 80.5,
  };
  const theories: ReportData['theories'] = [
    { of: 'server', name: 'M/M/1', exact: true, source: 'Kleinrock (1975), §3.2' },
  ];
  const rows = [...each, dropped, throughput];
  const verdict = 'pass' as const;
  const scenario = 'One server';
  return { ...empty, theories, result: { ...empty.result, scenario, verdict, reasons: [], rows } };
}

const shown: readonly (readonly [
  string,
  (options: { width: number; color: boolean; verbose: boolean }) => string,
])[] = [
  ['sweep', (options) => sweepSummary(hockeyStick(), options)],
  ['sweep-of-two', (options) => sweepSummary(grid(), options)],
  ['sweep-judged', (options) => sweepSummary(guaranteesSweep(), options)],
  ['comparison', (options) => comparisonSummary(comparison(), options)],
  ['sizing', (options) => sizingSummary(sizing(), options)],
  ['stations', (options) => summary(stations(1, 0.99), options)],
];

describe('in 80 columns', () => {
  for (const [name, print] of shown) {
    test(`the ${name} matches its golden file`, async () => {
      await expect(print(plain)).toMatchFileSnapshot(`../../golden/summary-${name}.txt`);
    });
  }
});

const all: typeof shown = [
  ...shown,
  ['sweep of non-numeric values', (options) => sweepSummary(pooling(), options)],
  ['sweep of many non-numeric values', (options) => sweepSummary(manyVariants(), options)],
  ['sweep of threads', (options) => sweepSummary(threads(), options)],
  ['long sweep', (options) => sweepSummary(hockeyStick({ loads: range(0.5, 0.49, 200) }), options)],
  ['sweep without a metric', (options) => sweepSummary(hockeyStick({ upTo: () => 0 }), options)],
  ['sweep without a point', (options) => sweepSummary({ ...hockeyStick(), points: [], seeds: [] }, options)],
  ['comparison with too few samples', (options) => comparisonSummary(tooFewCompared(), options)],
  ['sizing without an answer', (options) => sizingSummary(sizingWithoutAnswer(), options)],
  ['many stations', (options) => summary(stations(40), options)],
];

const escapes = new RegExp(`${String.fromCharCode(27)}\\[\\d+m`, 'g');

for (const [name, print] of all) {
  test(`${name}: fits the width, has no trailing spaces, and has the same text in colour`, () => {
    for (let width = 40; width <= 120; width += effort(40, 8)) {
      const text = print({ width, color: false, verbose: true });
      for (const line of text.split('\n'))
        if (!line.startsWith('report') && !line.includes('foretell run'))
          expect(line.length, line).toBeLessThanOrEqual(width);
      expect(text).not.toMatch(/ \n|NaN|Infinity|undefined|null/);
      expect(text.endsWith('\n')).toBe(true);
      expect(print({ width, color: true, verbose: true }).replace(escapes, '')).toBe(text);
    }
  });
}

test('a value with too few samples is labelled so, and is never a dash or a number', () => {
  const table = summary(stations(1, 0.5), plain).split('\n');
  const line = (start: string) => table.find((text) => text.trim().startsWith(start));
  expect(line('all other metrics')).toMatch(/too few/);
  expect(line('response time p50')).not.toMatch(/too few/);
  expect(line('users')).toMatch(/too few/);
  expect(sweepSummary(hockeyStick({ loads: [10, 20], upTo: () => 0.5 }), plain)).toContain('too few');
});

test('a station is not listed as a client, although both have a rate', () => {
  const lines = summary(stations(1), plain).split('\n');
  const latency = lines.slice(lines.findIndex((line) => line.startsWith('  Clients')));
  const clients = latency.slice(1, latency.indexOf(''));
  expect(clients.filter((line) => line.startsWith('  server'))).toEqual([]);
  expect(clients.filter((line) => line.startsWith('  users'))).toHaveLength(1);
});

test('theory is shown next to the measurement where it exists', () => {
  const lines = summary(stations(1), plain).split('\n');
  expect(lines.find((line) => line.includes('utilisation'))).toMatch(/80\.\d % .*80\.0 %$/);
  expect(lines.find((line) => line.includes('dropped: full'))).toMatch(/15\.7$/);
  expect(lines.join('\n')).toContain('theory for server: M/M/1, exact (Kleinrock (1975), §3.2)');
});

/** A sweep whose first `failed` points fail for two reasons each, and whose next point has no verdict. */
function failing(count: number, failed: number): SweepResult {
  const names = range(0, 1, count).map((i) => `name ${i}`);
  const points = names.map((name, i): SweepPoint => {
    const good = point([i], [], ['1']);
    if (i < failed) return { ...good, verdict: 'fail', reasons: [unmet('slow', name), unmet('lossy', name)] };
    return i === failed
      ? { ...good, verdict: 'inconclusive', reasons: [unmet('p99', 'too short', 'inconclusive')] }
      : good;
  });
  const result = sweepOf('Names', '', [words('day', 'day', names)], points);
  return { ...result, verdict: 'fail' };
}

test('each of a few failing points has at least its first reason, and a point without a verdict has not failed', () => {
  const text = sweepSummary(failing(12, 8), plain);
  expect(text).toMatch(
    /Expectations failed at 8 points; 1 point is inconclusive\.\s+Completed\s+12\s+of\s+12\s+points/,
  );
  expect(text).toContain('Reason: p99: too short; at day name 8.\n');
  for (const i of range(0, 1, 8)) expect(text).toContain(`- slow: name ${i}; at day name ${i}\n`);
  expect(text).toContain('- and 8 more reasons\n');
  // Control: of many failing points, only some are named.
  const many = sweepSummary(failing(60, 50), plain);
  expect(many).toContain('- slow: name 5; at day name 5\n');
  expect(many).not.toContain('slow: name 6;');
});

test('a sweep that lost points says so first', () => {
  const text = sweepSummary(grid(), plain);
  expect(text.startsWith('FAIL')).toBe(true);
  expect(text).toContain('lost: out of memory (seed 1)');
  expect(text).toMatch(/320\/s .* lost /);
  expect(text).toContain('not run');
  expect(text).toContain('71 of 72');
});
