/** The system view in the output, files and charts of `run`, `sweep` and `compare`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { systemCharts } from '../../../reports/charts/system.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { verboseForetellIn } from '../../support/foretell.js';
import { htmlText } from '../../support/report-text.js';
import { followed, recorded, resourceAt, service, station, users } from './followed.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-spans-'));
afterAll(() => rmSync(folder, { recursive: true }));
const foretell = verboseForetellIn(folder);
const json = (...args: string[]) => JSON.parse(foretell(...args, 'two.yaml', '--json').stdout);
const read = (path: string) => readFileSync(join(folder, path), 'utf8');
const nodes = { a: service(['call b']), b: station({ service: '120ms' }) };
writeFileSync(
  join(folder, 'two.yaml'),
  JSON.stringify({ duration: '3s', nodes, clients: { users: users() }, report: ['dashboard'] }),
);

test('run shows the system in its report, and exports it with --spans', () => {
  expect(foretell('run', 'two.yaml').stdout).toMatch(/a → b/);
  expect(read('out/two/latest/report.md')).toContain('(charts/system-graph.svg)');
  expect(read('out/two/latest/report.html')).toContain('The highest utilisation');
  const plain = json('run', '--no-report');
  const spans = json('run', '--no-report', '--spans');
  expect([plain.system, plain.digest]).toEqual([spans.system, spans.digest]);
  expect(JSON.parse(read(spans.files.otlp)).resourceSpans).toHaveLength(3);
  expect(read(spans.files.perfetto)).toContain('read at b/1');
});

test('the record shows when health checks remove and restore a server', () => {
  const params = { upstream: 'b', check: 'connect', checkInterval: '100ms' };
  const group = { a: { model: 'traffic/load-balancer', params }, b: service(['wait 1ms'], { count: 2 }) };
  const faults = [{ at: '1s', for: '1s', crash: 'b/1' }];
  const seen = followed(group, {}, { duration: '3s', faults });
  expect([0.5, 1.5, 2.5].map((at) => recorded(seen, 'a servers in rotation mean', at, at + 0.5))).toEqual([
    2, 1, 2,
  ]);
});

test('sweep and compare show each variant, independently of the thread that ran it', () => {
  const swept = json('sweep', '--set', 'nodes.b.params.servers=1,3', '--jobs', '2');
  const { a, b } = json('compare', '--set', 'nodes.b.params.servers=3', '--jobs', '1', '--runs', '1');
  expect([a, b].map(({ system }) => resourceAt(system, 'b', 'servers').queueMax > 0)).toEqual([true, false]);
  expect([swept.points[0].system, swept.points[1].system]).toEqual([a.system, b.system]);
  expect(read(swept.files.report)).toContain('<figure id="system-graph-2">');
  expect(htmlText(read(swept.files.report))).toMatch(
    /1 of 2 points: .*servers 1\. .*backlog of b \(\w+\) grows/,
  );
});

const loops = {
  a: station({ service: '1ms', next: { a: '20%', b: '50%' } }),
  b: station({ service: '1ms', next: { a: '50%' } }),
};

test.each([
  ['cycles', () => followed(loops)],
  [
    'operations of zero duration',
    () => followed({ a: service(['fail']) }, {}, { network: { latency: '0ms' } }),
  ],
  ['a run that stops immediately', () => followed(nodes, {}, { maxEvents: 3 })],
])('the charts for %s contain no invalid numbers', async (_, run) => {
  const renderer = await createRenderer();
  const source = { scenario: 'test', version: '0', seeds: ['1'] };
  for (const chart of systemCharts([{ name: '', system: run() }]))
    expect(await renderer.svg(chart.name, chart.spec(source))).not.toMatch(/NaN|Infinity|undefined/);
});
