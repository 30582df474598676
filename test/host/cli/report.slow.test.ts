/** `foretell report` joins the results of several commands, and flags those of different versions of a scenario. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { foretellIn } from '../../support/foretell.js';

const SCENARIO = `name: Shop
question: Is the shop fast enough?
duration: 20s
warmUp: 2s
nodes:
  api: { model: service, params: { threads: 8, operations: [ call db ] } }
  db: { model: service, params: { cores: 1, operations: [ compute 5ms ] } }
clients:
  users: { target: api, arrivals: poisson(40/s), operations: { get: 100% } }
expect: [ p90(users) < 50ms ]
`;

const folder = mkdtempSync(join(tmpdir(), 'foretell-report-'));
const foretell = foretellIn(folder);
const read = (path: string) => readFileSync(join(folder, path), 'utf8');
const write = (path: string, text: string) => writeFileSync(join(folder, path), text);
const resultOf = (...args: string[]): string =>
  JSON.parse(foretell(...args, '--jobs', '1', '--json').stdout).files.report;
const countIn = (text: string, part: string) => text.split(part).length - 1;

let results: string[] = [];
beforeAll(() => {
  write('shop.yaml', SCENARIO);
  results = [
    resultOf('run', 'shop.yaml'),
    resultOf('compare', 'shop.yaml', '--set', 'nodes.db.params.cores=2'),
    resultOf('run', 'shop.yaml', '--set', 'clients.users.arrivals=poisson(60/s)'),
  ];
});
afterAll(() => rmSync(folder, { recursive: true }));

test('a document has each answer, one diagram, each assumption once, and the commands', () => {
  const { status, stdout } = foretell('report', ...results);
  expect([status, stdout.includes('Warning')]).toEqual([0, false]);
  const markdown = read('out/report/report.md');
  expect(markdown.match(/^## \d.*/gm)).toEqual([
    '## 1\\. Is the shop fast enough?',
    expect.stringContaining('(B) differ from'),
    '## 3\\. Is the shop fast enough? (with users arrivals = poisson(60/s))',
  ]);
  const charts = Array.from(markdown.matchAll(/\]\((charts\/.*)\)/g), ([, path]) => path!);
  expect(charts.map((path) => /system-graph|critical-path/.exec(path)?.[0] ?? 'proof')).toEqual([
    'system-graph',
    'proof',
    'critical-path',
    'proof',
    'proof',
    'critical-path',
  ]);
  for (const path of charts) expect(read(`out/report/${path}`)).toMatch(/^<svg/);
  expect(markdown.match(/(?<=^\| )(Load|Nodes).*?(?= \|)/gm)).toEqual([
    'Load from users',
    'Load from users (answer 3)',
    'Nodes of api',
    'Nodes of db',
    'Nodes of db (answer 2 in design B)',
  ]);
  expect(markdown.match(/^foretell \w+/gm)).toEqual(['foretell run', 'foretell compare', 'foretell run']);
  expect(countIn(read('out/report/report.html'), '<img alt')).toBe(charts.length);
  expect(countIn(read('out/report/report.html'), '<img class="phone"')).toBe(charts.length);
});

test('the folder of a scenario stands for all its results, in the order in which they were made', () => {
  foretell('report', ...results, '--out', 'named');
  foretell('report', 'out/shop', '--out', 'all');
  expect(read('all/report.md')).toBe(read('named/report.md'));
});

test('a changed value makes another version of a scenario, but a comment does not', () => {
  const warnings = (...paths: string[]) => foretell('report', ...paths).stdout.match(/^Warning: .*/gm);
  write('shop.yaml', `# A comment.\n${SCENARIO}`);
  expect(warnings(...results)).toBeNull();
  write('shop.yaml', SCENARIO.replace('5ms', '6ms'));
  expect(warnings(results[0]!)).toEqual(['Warning: shop.yaml has changed since it gave answer 1.']);
  expect(warnings(results[0]!, resultOf('run', 'shop.yaml'))).toEqual([
    expect.stringContaining('2 versions of shop.yaml: answer 1; answer 2'),
  ]);
  const markdown = read('out/report/report.md');
  expect(markdown.match(/^## \d.*/gm)!.map((line) => line.includes('earlier version'))).toEqual([
    true,
    false,
  ]);
  expect(markdown.match(/charts\/\d-system-graph/g)).toEqual(['charts/2-system-graph']);
  for (const file of ['report.md', 'report.html']) expect(read(`out/report/${file}`)).toContain('2 versions');
});

test('a missing, edited or unreported result is an error in the command', () => {
  foretell('run', 'shop.yaml', '--no-report', '--out', 'bare');
  const saved = results[1]!.replace('report.html', 'blocks.json');
  write(saved, read(saved).replace('Shop', 'Store'));
  for (const args of [
    ['nowhere'],
    ['bare/shop/latest'],
    [results[1]!],
    [results[0]!, '--out', 'out/shop/latest'],
  ])
    expect(foretell('report', ...args)).toMatchObject({ status: 64, stdout: '' });
});
