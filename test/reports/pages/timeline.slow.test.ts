/** The timeline of a report is in order, invents nothing, and keeps the most important events if there are too many. */

import { expect, test } from 'vitest';
import { composePage } from '../../../reports/pages/run-page.js';
import { summaryTables } from '../../../reports/pages/summary.js';
import { formatTimeline } from '../../../reports/pages/timeline.js';
import type { RunEvent } from '../../../src/analysis/results/phases.js';
import type { ReportData, Row } from '../../../src/analysis/results/result.js';
import { emptyRun, healthyRun, staleRead } from './fixtures.js';

function timelineWith(...events: RunEvent[]) {
  const data = staleRead();
  const phases = { seed: '1', columns: [], rows: [], failures: [], events };
  return formatTimeline({ ...data, result: { ...data.result, phases } });
}

const FAULT = {
  time_s: 10,
  until_s: 20,
  kind: 'fault',
  of: 'db/1',
  name: 'pause',
  value: 'pause leader(db)',
} as const;
const FAILOVER = { time_s: 10.3, kind: 'failover', of: 'db/4', name: 'role', value: 'leader' } as const;

test('the timeline of the stale read is in chronological order', () => {
  const { lines, dropped } = timelineWith(FAULT, FAILOVER);
  expect(dropped).toBe(0);
  expect(lines.map((line) => `${line.tone}: ${line.text}`)).toEqual([
    'failing: app#2: write 3 := 471, until 9.9447 s, served by db/1. This operation is part of the failure.',
    'fault: Fault: pause leader(db). It hit db/1.',
    'plain: db/4 becomes leader.',
    'failing: app#5: write 3 := 502, until 10.3574 s, served by db/4. This operation is part of the failure.',
    'failing: app#7: read 3 → 471, until 10.4131 s, served by db/1. This operation is part of the failure.',
    'fault: End of fault: pause leader(db).',
  ]);
});

test('a fault that affects thousands of nodes names only the first few', () => {
  const of = Array.from({ length: 5000 }, (_, i) => `peer/${i + 1}`).join(', ');
  expect(timelineWith({ ...FAULT, of }).lines[1]!.text).toContain('peer/5, peer/6 and 4,994 more.');
});

test('the failing operations and the faults are kept when the timeline is truncated', () => {
  const { lines, dropped } = timelineWith(...Array(50).fill({ ...FAILOVER, time_s: 1 }), FAULT, {
    ...FAILOVER,
    omitted: 7,
  });
  expect([lines.length, dropped]).toEqual([40, 16 + 7]);
  expect(lines.filter(({ tone }) => tone !== 'plain')).toHaveLength(5);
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
