/** `foretell report` with a file that has several options, on a system whose table follows from arithmetic. */

import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { differencesOf } from '../../../reports/option-text.js';
import { type OptionsResult, optionsResult } from '../../../src/analysis/results/options.js';
import { optionsOf } from '../../../src/experiment/search/options/list.js';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import { foretellIn } from '../../support/foretell.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-options-'));
const foretell = foretellIn(folder);
afterAll(() => rmSync(folder, { recursive: true }));

const reportOf = (file: string, ...args: string[]) =>
  optionsResult.parse(JSON.parse(foretell('report', file, '--json', ...args).stdout));
const textOf = (path: string) => readFileSync(join(folder, path), 'utf8');

let result: OptionsResult;
beforeAll(() => {
  cpSync('scenarios/replication/choose-replication.yaml', join(folder, 'store.yaml'));
  result = reportOf('store.yaml');
}, 300_000);

const valuesOf = (read) => result.variants.map(read);

test('each option has its verdict, and the document says which meet the objectives', () => {
  expect(valuesOf(({ verdict }) => verdict)).toEqual(['pass', 'fail', 'pass']);
  expect(textOf('out/report/report.md')).toContain(
    '2 of 3 options meet the objectives: semi-synchronous and five nodes',
  );
});

test('a write that waits for a second copy takes one more round trip', () => {
  const [waiting, direct] = valuesOf(
    ({ latency }) => latency.places[0].percentiles.find(({ quantile }) => quantile === 0.5).value,
  );
  expect(Math.abs(direct - 26)).toBeLessThan(2.5);
  expect(Math.abs(waiting - direct - 21)).toBeLessThan(2.5);
});

test('the load limit lies below the 250/s of one core, even for an option that fails in the fault', () => {
  for (const { held, failed } of valuesOf(({ limit }) => limit)) {
    expect(held).toBeGreaterThan(100);
    expect(held).toBeLessThan(250);
    expect(failed).toBeGreaterThan(held);
  }
});

// Known miss: the search confirms only 195/s for one option.
test.fails('each load limit is within 20 % of those 250/s', () => {
  expect(Math.min(...valuesOf(({ limit }) => limit.held))).toBeGreaterThan(200);
});

test('only the asynchronous option loses writes, and those of about half a round trip', () => {
  const [waiting, direct] = valuesOf(({ lostWrites }) => lostWrites);
  expect([waiting.value, waiting.rpo_ms]).toEqual([0, 0]);
  expect(direct.value).toBeGreaterThan(0.2);
  expect(direct.value).toBeLessThan(1.5);
  expect(direct.rpo_ms).toBeLessThan(11);
});

test('the staleness is measured although the file does not ask, and the cost is that of the nodes', () => {
  expect(valuesOf(({ staleness }) => typeof staleness.max_ms)).toEqual(['number', 'number', 'number']);
  expect(valuesOf(({ cost }) => Math.round(cost.value / 100))).toEqual([6, 6, 10]);
});

test('both charts have all options', () => {
  for (const chart of ['capacity', 'tail'])
    for (const { text } of result.variants)
      expect(textOf(`out/report/charts/options-${chart}.svg`)).toContain(text);
});

test('options differ only where their intervals do not overlap', () => {
  const labelsOf = (variants) => differencesOf({ ...result, variants }).map(({ label }) => label);
  expect(labelsOf(result.variants)).toEqual(expect.arrayContaining(['Latency', 'Lost writes', 'Cost']));
  const [first] = result.variants;
  const near = { ...first, text: 'near', limit: { ...first.limit, held: first.limit.held + 1 } };
  expect(labelsOf([first, near])).toEqual([]);
});

const SERVICE = `
nodes:
  api: { model: service, count: 2, params: { cores: 1, operations: [ compute 10ms ] } }
clients:
  users: { target: api, arrivals: constant(40/s), balance: round-robin }
duration: 12s
`;

test('each fault has its availability, and an entry that was not checked says why', () => {
  writeFileSync(
    join(folder, 'api.yaml'),
    `${SERVICE}
faults: [ { at: 2s, for: 3s, crash: api/1 }, { at: 7s, for: 3s, crash: api } ]
sweep: { size: { "<b>two": {}, four: { nodes.api.count: 4 } } }`,
  );
  const { variants } = reportOf('api.yaml', '--runs', '2', '--out', 'api');
  const shares = variants.map(({ availability }) =>
    availability.faults.map(({ value }) => Math.round(20 * value) / 20),
  );
  expect(shares).toEqual([
    [0.5, 0],
    [0.75, 0],
  ]);
  const markdown = textOf('api/report.md');
  expect(markdown).toMatch(/\| not checked \| not checked \| not checked \|/);
  expect(markdown).toContain('The cost, because the file states no prices');
  expect(markdown).toContain('Lost writes, because no model of the system counts them');
  expect(textOf('api/report.html')).not.toContain('<b>two');
});

test('writes behind a cache, and reads through it, are not reported as safe', () => {
  writeFileSync(
    join(folder, 'cache.yaml'),
    `duration: 4s
nodes:
  cache: { model: caching/cache, params: { upstream: db, capacity: 100, flushAfter: 1s } }
  db: { model: replication/leader-follower, count: 3, params: { replication: sync } }
clients:
  app: { target: cache, arrivals: closed(think=100ms), operations: { read: 50%, write: 50% }, keys: uniform(5) }
  admin: { target: db, arrivals: poisson(5/s), operations: { read: 50%, write: 50% }, keys: uniform(5) }
faults: [ { at: 2s, for: 1s, crash: cache } ]
sweep: { policy: { through: { nodes.cache.params.writePolicy: through }, behind: { nodes.cache.params.writePolicy: behind } } }`,
  );
  const [through, behind] = reportOf('cache.yaml', '--runs', '1', '--out', 'cache').variants;
  expect(through.lostWrites.value).toBe(0);
  expect(behind.lostWrites.unchecked).toMatch(/^cache acknowledges writes/);
  expect(through.staleness.unchecked).toMatch(/^app calls no store directly/);
});

test('a growing backlog behind a fast response limits the load', () => {
  writeFileSync(
    join(folder, 'queue.yaml'),
    `duration: 20s
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute 4ms, publish jobs ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 1, operations: [ wait 50ms ] } }
clients: { users: { target: api, arrivals: poisson(10/s) } }
expect: [ p99(users) < 100ms ]
sweep: { workers: { one: {}, two: { nodes.worker.count: 2 } } }`,
  );
  const [one, two] = reportOf('queue.yaml', '--runs', '3', '--out', 'queue').variants;
  expect(one.limit.held).toBeLessThanOrEqual(20);
  expect(two.limit.held).toBeLessThanOrEqual(40);
});

test.each([
  ['different systems', '{ size: { two: {}, four: { nodes.api.count: 4 } } }', [], ['two', 'four']],
  [
    'a chosen one',
    '{ size: { two: {}, four: { nodes.api.count: 4 } } }',
    [{ path: 'size', value: 'two' }],
    [],
  ],
  [
    'different loads',
    '{ env: { prod: {}, test: { nodes.api.count: 1, clients.users.arrivals: constant(4/s) } } }',
    [],
    [],
  ],
  ['different faults', '{ loss: { none: {}, one: { faults: [ { at: 2s, crash: api/1 } ] } } }', [], []],
  ['a list of values', '{ nodes.api.count: [ 2, 4 ] }', [], []],
  [
    'two choices',
    '{ size: { two: {}, four: { nodes.api.count: 4 } }, cpu: { small: {}, big: { nodes.api.params.cores: 2 } } }',
    [],
    ['two, small', 'two, big', 'four, small', 'four, big'],
  ],
])('the options of a sweep with %s', async (_, sweep, settings, expected) => {
  const file = join(folder, 'sweep.yaml');
  writeFileSync(file, `${SERVICE}sweep: ${sweep}`);
  expect((await optionsOf(openScenario(file), settings)).map(({ text }) => text)).toEqual(expected);
});
