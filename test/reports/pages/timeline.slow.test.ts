/** The timeline of a report is in order, invents nothing, and keeps the most important events if there are too many. */
import { expect, test } from 'vitest';
import { composePage } from '../../../reports/pages/run-page.js';
import { summaryTables } from '../../../reports/pages/summary.js';
import { formatTimeline } from '../../../reports/pages/timeline.js';
import type { ReportData, Row, RunDetail } from '../../../src/analysis/results/result.js';
import { severalClients } from './fixture-edges.js';
import { emptyRun, healthyRun, staleRead } from './fixtures.js';

const texts = (data: ReportData): string[] => formatTimeline(data).lines.map((line) => line.text);

test('the timeline of the stale read is in chronological order', () => {
  const { lines, dropped } = formatTimeline(staleRead({ sample: 20_000 }));
  expect(dropped).toBe(0);
  expect(lines.map((line) => `${line.tone}: ${line.text}`)).toEqual([
    'plain: db/1 becomes leader.',
    'failing: app#2: write 3 := 471, until 9.9447 s, served by db/1. This operation is part of the failure.',
    'plain: No operation succeeds for 329 ms (9.985 s to 10.314 s): no write for 335 ms.',
    'fault: Fault: partition: isolate(leader(db)), 10–20 s. It hit db/1. Messages dropped: 1,604.',
    'plain: db/4 becomes leader, while db/1 still believes that it is leader until 20.02 s.',
    'failing: app#5: write 3 := 502, until 10.3574 s, served by db/4. This operation is part of the failure.',
    'failing: app#7: read 3 → 471, until 10.4131 s, served by db/1. This operation is part of the failure.',
    'fault: End of fault: partition: isolate(leader(db)).',
    'fault: Fault: crash: random(db), 35–37 s. It hit db/4. Nodes crashed: 1.',
    'plain: No operation succeeds for 283 ms (35 s to 35.283 s).',
    'plain: db/2 becomes leader.',
    'fault: End of fault: crash: random(db).',
    'plain: No cas succeeds for 900 ms (41.2 s to 42.1 s).',
  ]);
  const times = lines.map((line) => line.time_s);
  expect([...times].sort((a, b) => a - b)).toEqual(times);
});

test('outages name their client group, and the longest are kept', () => {
  const outage = (client: string, operation: string, from_s: number, to_s: number) => ({
    client,
    operation,
    from_s,
    to_s,
  });
  const linesFor = (outages: RunDetail['outages']) => {
    const empty = emptyRun();
    return texts({ ...empty, detail: { ...empty.detail, outages } });
  };
  expect(linesFor([outage('app', 'all', 1, 2), outage('web', 'read', 1.5, 2)])).toEqual([
    'No operation of app succeeds for 1,000 ms (1 s to 2 s).',
    'No read of web succeeds for 500 ms (1.5 s to 2 s).',
  ]);
  const many = Array.from({ length: 30 }, (_, i) => outage('app', 'all', i, i + 0.01 * (i + 1)));
  const kept = linesFor(many);
  expect(kept).toHaveLength(10);
  expect(kept[0]).toBe('No operation succeeds for 210 ms (20 s to 20.21 s).');
  expect(linesFor([])).toEqual([]);
});

test('a fault that affects thousands of nodes names only the first few', () => {
  const data = healthyRun();
  const nodes = Array.from({ length: 5000 }, (_, i) => `peer/${i + 1}`);
  const faults = [{ ...data.detail.faults[0]!, nodes }];
  expect(texts({ ...data, detail: { ...data.detail, faults } }).join(' ')).toContain(
    'It hit peer/1, peer/2, peer/3, peer/4, peer/5, peer/6 and 4,994 more.',
  );
});

test('leaders of different groups are not reported as rivals', () => {
  const empty = emptyRun();
  const leads = (node: string, from_s: number) => ({
    node,
    series: 'role',
    value: 'leader',
    from_s,
    to_s: 9,
  });
  const linesFor = (...nodes: string[]) =>
    texts({ ...empty, detail: { ...empty.detail, series: nodes.map((node, i) => leads(node, i)) } });
  expect(linesFor('a/1', 'b/1')[1]).toBe('b/1 becomes leader.');
  expect(linesFor('a/1', 'a/2')[1]).toBe(
    'a/2 becomes leader, while a/1 still believes that it is leader until 9 s.',
  );
});

test('a fault that affected nothing is marked', () => {
  const data = healthyRun();
  const faults = [{ ...data.detail.faults[0]!, affected: 0, nodes: [] }];
  expect(texts({ ...data, detail: { ...data.detail, faults } })).toContain(
    'Fault: partition: isolate(leader(db)), 10–20 s. It affected nothing.',
  );
});

test('the failing operations are kept when the timeline is truncated', () => {
  const crowded = severalClients();
  const failing = staleRead().detail.operations.filter((row) => row.failing);
  const { lines, dropped } = formatTimeline({
    ...crowded,
    detail: { ...crowded.detail, operations: failing },
  });
  expect(dropped).toBeGreaterThan(0);
  expect(lines.length).toBeLessThanOrEqual(40);
  expect(lines.filter((line) => line.tone === 'failing')).toHaveLength(3);
});

test('the timeline of an empty run is empty', () => {
  expect(formatTimeline(emptyRun())).toEqual({ lines: [], dropped: 0 });
});

const tablesOf = (data: ReportData) =>
  summaryTables(data).flatMap((block) => (block.kind === 'table' ? [block] : []));

test('metrics are listed side by side for each operation, then measures, then counters', () => {
  const tables = tablesOf(healthyRun());
  expect(tables.map((table) => table.columns.map((column) => column.title))).toEqual([
    [
      'Clients',
      'per s',
      'success',
      'mean',
      'p50',
      'p90',
      'p99',
      'p99.9',
      'max',
      'outage',
      'worst',
      'ok / negative / failed / unknown',
    ],
    ['Model metric', 'Group', 'mean or share', 'p50', 'p90', 'p99', 'Samples'].filter(
      // 120 samples are too few for a p99.
      (title) => title !== 'p99',
    ),
    ['Counter', 'Group', 'per run'],
  ]);
  const [all] = tables[0]!.rows;
  expect(all!.map((it) => it.text)).toEqual([
    'app',
    '197',
    '99.4 %',
    '–',
    '–',
    '–',
    '–',
    '–',
    '–',
    '329 ms',
    '412 ms',
    '11,840 / – / 41 / 29',
  ]);
  expect(all![2]!.interval).toBe('99.3 to 99.5 %');
  expect(tables[1]!.rows.map((row) => row.map((it) => it.text))).toEqual([
    ['time to elect a leader', 'db', '200 ms', '200 ms', '280 ms', '120'],
    ['time to elect a leader', 'log', '400 ms', '300 ms', '460 ms', '120'],
    ['votes split', 'db', '5.00 %', '–', '–', '120'],
    ['votes split', 'log', '10.0 %', '–', '–', '120'],
  ]);
  expect(tables[2]!.rows.map((row) => row.map((it) => it.text))).toEqual([['elections', 'db', '2.20']]);
});

const statistic = (metric: string, parts: Partial<Row> = {}): Row => ({
  metric,
  of: 'app',
  operation: 'all',
  value: null,
  unit: '1/s',
  ciLow: null,
  ciHigh: null,
  runs: 1,
  ...parts,
});

test('a single run has no intervals, missing values are dashes, and truncated tables have a note', () => {
  const empty = emptyRun();
  const rows = Array.from({ length: 70 }, (_, i) => statistic('throughput', { operation: `${i}` }));
  const data = { ...empty, result: { ...empty.result, rows } };
  const [table] = tablesOf(data);
  expect(table!.rows).toHaveLength(60);
  expect(table!.rows[0]![1]).toEqual({ text: '–' });
  const notes = summaryTables(data).flatMap((block) => (block.kind === 'note' ? [block.text] : []));
  expect(notes[0]).toBe('Showing the first 60 of 70 rows.');
  expect(notes.at(-1)).toBe('rows.csv lists every metric with its confidence interval.');
});

test('a line for each client group', () => {
  const empty = emptyRun();
  const rows = [statistic('throughput'), statistic('throughput', { of: 'web', value: 3 })];
  const [table] = tablesOf({ ...empty, result: { ...empty.result, rows } });
  expect(table!.rows.map((row) => row.slice(0, 2).map((it) => it.text))).toEqual([
    ['app', '–'],
    ['web', '3.00'],
  ]);
});

test('the page says how long the longest outage was, and how to run it again', () => {
  const page = JSON.stringify(composePage(healthyRun(), { charts: [], missing: [] }));
  expect(page).toContain(
    'Longest outage (no successful operation): 329 ms on average over the runs, 412 ms at worst.',
  );
  expect(page).toContain('foretell run scenarios/consensus/raft-leader-partition.yaml --seed 1 --runs 20');
  expect(JSON.stringify(composePage(emptyRun(), { charts: [], missing: [] }))).not.toContain(
    'Longest outage',
  );
});
