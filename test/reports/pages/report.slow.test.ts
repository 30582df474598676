/** A whole report: its files, its bytes, its size, and what it says. */
import { beforeAll, expect, test } from 'vitest';
import type { Report } from '../../../reports/pages/index.js';
import { renderReport } from '../../../src/host/builtin.js';
import { reportText } from '../../support/report-text.js';
import { smallRun } from './fixture-edges.js';
import { emptyRun, healthyRun, staleRead } from './fixtures.js';

let healthy: Report;
let failing: Report;
beforeAll(async () => {
  healthy = await renderReport(healthyRun());
  failing = await renderReport(staleRead({ sample: 20_000 }));
});

const text = (report: Report, file: string): string => {
  const content = report.files.get(file);
  if (typeof content !== 'string') throw new Error(`${file} is missing`);
  return content;
};

test('the files of a report', async () => {
  const { files } = await renderReport(smallRun(), { charts: ['dashboard'], png: true });
  expect([...files.keys()].sort()).toEqual(
    [
      'blocks.json',
      ...['operations', 'space-time', 'dashboard'].flatMap((name) =>
        ['png', 'svg', 'vl.json'].map((end) => `charts/${name}.${end}`),
      ),
      'report.html',
      'report.md',
      'rows.csv',
    ].sort(),
  );
  expect(files.get('charts/dashboard.png')).toBeInstanceOf(Uint8Array);
});

test('the same data gives the same bytes', async () => {
  const again = await renderReport(healthyRun());
  expect([...again.files]).toEqual([...healthy.files]);
});

test('other data gives other bytes', () => {
  expect(text(healthy, 'report.html')).not.toBe(text(failing, 'report.html'));
});

test('a failing report gives the cause, operations, faults and the command to reproduce it', () => {
  const page = reportText(failing);
  for (const part of [
    'linearizable(app): fails in 1 of 5 runs (seed 3)',
    'Stale read of key 3',
    'which had been cut off from the others since 10.000 s',
    'foretell run scenarios/consensus/raft-lease.yaml --seed 3',
    'read 3 → 471',
    '8,020 messages dropped',
    'seeds 1–5 (5 runs)',
    '9f3c01d2a4b5e677',
  ]) {
    expect(page, part).toContain(part);
  }
});

test('a passing report shows no failure', () => {
  const page = reportText(healthy);
  expect(page).toMatch(/\*\*PASS\*\* (\d) of \1 expectations pass\./);
  expect(page).not.toMatch(/## Failure|\*\*FAIL\*\*|failing|outlined in red/i);
});

test('report.md has the answer, at most three pictures, the assumptions and the command, in this order', async () => {
  const assumptions = [{ topic: 'Faults', lines: ['none'] }];
  const report = await renderReport(smallRun(), { assumptions });
  const page = text(report, 'report.md');
  expect(page).toMatch(
    /^## .*\*\*Answer \(FAIL\):\*\* .*\(charts\/operations\.svg\).*### Assumptions\n\n.*\| Faults \| none \|.*### How to reproduce.*foretell run /s,
  );
  expect(page.match(/^!\[/gm)).toHaveLength(3);
  expect([...report.files.keys()].filter((path) => path.endsWith('.svg')).length).toBeGreaterThan(3);
  expect(reportText(report)).toContain('| Faults | none |');
});

test('the notes of a chart are in its collapsed help text', () => {
  const { usermeta } = JSON.parse(text(healthy, 'charts/dashboard.vl.json'));
  expect(usermeta.notes.length).toBeGreaterThan(0);
  for (const note of usermeta.notes) expect(reportText(healthy)).toContain(note);
});

test('a report of an empty run says that it is empty', async () => {
  const page = reportText(await renderReport(emptyRun()));
  expect(page).toContain('**INCONCLUSIVE**');
  expect(page).not.toMatch(/omitted|How to read this chart/);
  expect(reportText(await renderReport(emptyRun(), { charts: ['dashboard'] }))).toContain(
    'Dashboard: omitted, because there are no series that were measured.',
  );
  expect(page).toContain('No faults were injected.');
});

test('charts that do not exist are reported, not ignored', async () => {
  const report = await renderReport(emptyRun(), { charts: ['thruput'] });
  expect(report.unknownCharts).toEqual(['thruput']);
  expect(reportText(report)).toContain('There is no chart named thruput.');
});

test('fifty thousand operations stay a page of less than 3 MB', async () => {
  const data = healthyRun({ rate_per_s: 850, sample: 100_000 });
  expect(data.detail.operations.length).toBeGreaterThan(45_000);
  const report = await renderReport(data);
  expect(text(report, 'report.html').length).toBeLessThan(3_000_000);
});

test('rows become CSV, quoted where they must be', async () => {
  const data = emptyRun();
  const row = {
    metric: 'latency',
    of: 'a,"b"',
    operation: 'read',
    quantile: 0.99,
    value: 1.5,
    unit: 'ms',
    ciLow: null,
    ciHigh: null,
    runs: 1,
  };
  const report = await renderReport({ ...data, result: { ...data.result, rows: [row] } });
  expect(text(report, 'rows.csv')).toBe(
    'metric,of,operation,quantile,value,unit,ciLow,ciHigh,runs,theory,theory_is,missing,at_least_ms,succeeded,after_ms,measured,successful_ms,unfinished\nlatency,"a,""b""",read,0.99,1.5,ms,,,1,,,,,,,,,\n',
  );
});
