/** Whole reports of sweeps, comparisons and sizings: their files, their bytes, and what they say. */
import { expect, test } from 'vitest';
import { renderComparison, renderSizing } from '../../../reports/pages/index.js';
import { columnsOf } from '../../../src/analysis/results/definition.js';
import { row } from '../../../src/analysis/results/result.js';
import { renderReport, renderSweep } from '../../../src/host/builtin.js';
import { reportText } from '../../support/report-text.js';
import {
  comparison,
  refusingCompared,
  sizing,
  sizingWithoutAnswer,
  tooFewCompared,
} from './fixture-decisions.js';
import { guaranteesSweep } from './fixture-informational.js';
import { stationRun } from './fixture-stations.js';
import { grid, hockeyStick, range } from './fixture-sweeps.js';

test('a sweep shows question, verdict and answer first, then charts, points and the command to reproduce it', async () => {
  const report = await renderSweep(hockeyStick(), { charts: ['latency-against-load'] });
  expect([...report.files.keys()].sort()).toEqual([
    'blocks.json',
    'charts/latency-against-load.svg',
    'charts/latency-against-load.vl.json',
    'report.html',
    'report.md',
    'rows.csv',
  ]);
  const text = reportText(report);
  const order = [
    'How busy can a server be before its users notice?',
    '**PASS** The p99 response time of server doubles at users arrivals ≈ 54 per s',
    'How to read this chart',
    '| 95/s |',
    'No expectation failed. Completed 11 of 11 points in 220 runs.',
    '## Points',
    '## Reproduce',
    'foretell sweep scenarios/queueing/example.yaml --set clients.users.arrivals=10/s,20/s',
    '| digest | b7c09d2e41f3a865 |',
  ].map((part) => text.indexOf(part));
  expect(order).not.toContain(-1);
  expect([...order].sort((a, b) => a - b)).toEqual(order);
  expect(text).toMatch(/\| 10\/s \|.*\| too few \|/);
});

test('the same sweep gives the same bytes, and PNGs only on request', async () => {
  const small = hockeyStick({ loads: [50, 90] });
  const first = await renderSweep(small);
  const again = await renderSweep(small);
  expect([...again.files]).toEqual([...first.files]);
  const withPng = await renderSweep(small, { png: true, charts: ['latency-against-load'] });
  expect(withPng.files.get('charts/latency-against-load.png')).toBeInstanceOf(Uint8Array);
});

test('a sweep with missing points reports them at the top', async () => {
  const text = reportText(await renderSweep(grid()));
  expect(text).toContain('Expectations failed at 26 points. Completed 71 of 72 points in 350 runs.');
  expect(text).toContain('Warning: Only 71 of 72 points were run.');
  expect(text).toContain('Lost runs');
  expect(text).toContain('out of memory');
});

test('two hundred points are collapsed, and all of them are in rows.csv', async () => {
  const { files } = await renderSweep(hockeyStick({ loads: range(0.5, 0.49, 200) }));
  expect(String(files.get('report.html'))).toContain('<details><summary>All 200 points</summary>');
  const lines = String(files.get('rows.csv')).trim().split('\n');
  // A rare mark has a column only if some row has that mark.
  const unused = ['isKeyClass', 'isLowerBound'];
  expect(lines[0]).toBe(
    ['users_arrivals_per_s', 'verdict', ...columnsOf(row).filter((each) => !unused.includes(each))].join(','),
  );
  expect(new Set(lines.slice(1).map((line) => line.split(',')[0])).size).toBe(200);
  expect(String(files.get('report.html')).length).toBeLessThan(1_000_000);
});

test('chart names of other commands are accepted, and unknown names are reported', async () => {
  const small = hockeyStick({ loads: [50, 90] });
  const other = await renderSweep(small, { charts: ['dashboard'] });
  expect(other.unknownCharts).toEqual([]);
  expect([...other.files.keys()]).toContain('charts/latency-against-load.svg');
  expect((await renderSweep(small, { charts: ['latency-agianst-load'] })).unknownCharts).toHaveLength(1);
});

test('a comparison names both sides and every metric', async () => {
  const report = await renderComparison(comparison());
  const text = reportText(report);
  for (const part of [
    '**ANSWER** B, one queue, has the lower p99 latency of users: 146 ms versus 225 ms',
    'nodes.desk.params.queues=one for all',
    '| p99 latency of users | 225 ms | 146 ms | −79.6 ms (−86.5 to −72.8 ms) | lower |',
    'digest of B',
  ])
    expect(text, part).toContain(part);
  expect(String(report.files.get('rows.csv')).split('\n')[0]).toBe(
    'metric,of,operation,quantile,unit,a,b,difference,ciLow,ciHigh,verdict,a_missing,a_at_least_ms,a_succeeded,a_isRough,b_missing,b_at_least_ms,b_succeeded,b_isRough',
  );
});

test('a comparison with too little data says so in place of a value', async () => {
  const text = reportText(await renderComparison(tooFewCompared()));
  expect(text).toContain('**ANSWER** Too few operations to compare the p99 latency of users');
  expect(text).toContain('| p99 latency of users | too few | too few | – | too few |');
  expect(text).not.toContain('How to read this chart');
});

test('a comparison names the side whose operations failed, and ranks it higher', async () => {
  const text = reportText(await renderComparison(refusingCompared()));
  expect(text).toMatch(
    /\*\*ANSWER\*\* B, one queue, has the higher p99 latency of users: failed .*versus [\d.]+ ms/,
  );
  expect(text).toMatch(/\| p99 latency of users \| [\d.]+ ms \| failed \| – \| higher \|/);
});

test('a sizing gives the size, its confidence, and why a smaller one fails', async () => {
  const report = await renderSizing(sizing());
  const text = reportText(report);
  expect(text).toContain(
    '**ANSWER** The smallest value that meets p99(users) < 90ms is desk servers = 4 (95 % confidence)',
  );
  expect(text).toContain('3, the next cheaper value, fails: 99.3 ms (95.3 to 103 ms)');
  expect(text).toMatch(
    /\| 3 \| 4 \| 51\.1 ms \(49\.0 to 53\.1 ms\) \| 62\.5 % \| 10 \| \*\*PASS\*\* \(chosen\) \|/,
  );
  expect(String(report.files.get('rows.csv')).split('\n')).toHaveLength(7);
});

test('a sizing without an answer does not make one up', async () => {
  const text = reportText(await renderSizing(sizingWithoutAnswer()));
  expect(text).toContain('**ANSWER** None of the 5 values tested is shown to meet p99(users) < 20ms');
  expect(text).toContain('too few operations');
  expect(text).not.toContain('chosen');
});

test('a run with stations shows their metrics with theory, and lists no station among the clients', async () => {
  const report = await renderReport(stationRun(), { charts: ['dashboard'] });
  const text = reportText(report);
  expect(text).toMatch(/\| server \| utilisation \| [\d.]+ % \(.*\) \| 80\.0 % \|/);
  expect(text).toMatch(/\| server \| response time p99 \| .* ms \(.*\) \| 230 ms \|/);
  expect(text).toContain('server: M/M/1, exact (Kleinrock, Queueing Systems I (1975), §3.2)');
  expect(text).not.toMatch(/\| Counter \|[\s\S]*queue length/);
  const few = stationRun();
  const rows = few.result.rows.map((row) =>
    row.quantile === 0.999
      ? { ...row, value: null, ciLow: null, ciHigh: null, missing: 'too few' as const }
      : row,
  );
  const short = reportText(
    await renderReport({ ...few, result: { ...few.result, rows } }, { charts: ['dashboard'] }),
  );
  expect(short).toMatch(/\| server \| response time p99\.9 \| too few \|/);
});

test('many stations are collapsed', async () => {
  const run = stationRun();
  const rows = Array.from({ length: 20 }, (_, i) =>
    run.result.rows.map((row) => (row.of === 'server' ? { ...row, of: `server-${i}` } : row)),
  ).flat();
  const { files } = await renderReport(
    { ...run, result: { ...run.result, rows } },
    { charts: ['dashboard'] },
  );
  expect(String(files.get('report.html'))).toContain('<details><summary>Metrics of 20 resources</summary>');
});

test('a sweep with observations shows where each is violated, what it costs and how to reproduce it', async () => {
  const text = reportText(await renderSweep(guaranteesSweep(), { charts: ['guarantees'] }));
  for (const line of [
    '| mode | linearizable | read-your-writes | converges | p99 read, healthy | p99 write, healthy | lowest success |',
    '| consensus | **pass** | **pass** | **pass** | 10.0 ms | 30.0 ms | 90.0 % (partition) |',
    '| reads anywhere | **fail** (always; seed 3) | **fail** (partition; seed 3) | **pass** | 11.0 ms |',
    '| quorum | **pass** | **pass** | **not checked** | 12.0 ms |',
    'condition: partition\n',
    '| quorum | **pass** | **pass** | **inconclusive** | 13.0 ms (',
    "foretell run x.yaml --seed 3 --runs 1 --set 'mode=a b'",
    'which is not a proof',
  ])
    expect(text).toContain(line);
  expect(reportText(await renderSweep(hockeyStick(), { charts: [] }))).not.toContain(
    '## Observed expectations',
  ); // control
});
