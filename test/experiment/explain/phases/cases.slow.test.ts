/** The table of phases shows the mechanism of cases whose answers follow from arithmetic. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { advised } from '../../../support/advice.js';
import { foretellIn } from '../../../support/foretell.js';
import { cellsOf, periodsOf, valuesOf } from '../../../support/phases.js';
import type { Settings } from '../../../support/small-scenario.js';

const resultOf = async (text: string, settings: Settings = {}, runs = 1) =>
  (await advised(text, settings, { advice: false, runs })).result;

const question = (name: string) =>
  readFileSync(new URL(`../../../corpus/${name}.yaml`, import.meta.url), 'utf8');

test('stacked retries multiply the requests that a fault rejects', async () => {
  const result = await resultOf(`
duration: 90s
nodes:
  app:
    model: service
    params: { operations: [ call sdk ] }
    calls: { sdk: { attempts: 4, backoff: exponential(1s), timeout: 120s } }
  sdk:
    model: service
    params: { operations: [ call provider ] }
    calls: { provider: { attempts: 3, backoff: "exponential(500ms, 8s)", timeout: 60s } }
  provider: { model: service, params: { operations: [ wait 500ms ] } }
clients:
  users: { target: app, arrivals: poisson(2/s), operations: { chat: 100% }, timeout: 120s }
faults:
  - { at: 10s, for: 60s, fail: provider, as: throttled }
expect:
  - throughput(provider) < 10/s`);
  expect(periodsOf(result)).toEqual(['before 0-10', 'fault 10-70', 'after 70-90']);
  expect(valuesOf(result, 'app → sdk calls attempts')).toEqual([1, expect.closeTo(4, 0), 1]);
  expect(valuesOf(result, 'sdk → provider calls attempts')).toEqual([1, expect.closeTo(3, 1), 1]);
  // The last operations of the fault make some of their 4 × 3 attempts after it.
  const [before, during] = valuesOf(result, 'provider requests amplification')!;
  expect(before).toBe(1);
  expect(during).toBeGreaterThan(10);
  expect(during).toBeLessThanOrEqual(12);
  expect(valuesOf(result, 'provider requests rate')![1]).toBeCloseTo(24, -1);
});

test('a bounded queue is full, and the work that it rejects counts as offered', async () => {
  const result = await resultOf(`
duration: 90s
warmUp: 0s
nodes:
  sdk:
    model: service
    params:
      threads: 320
      queueLimit: 0
      operations: [ "batch(size=64, wait=5s)": [ call backend ] ]
    calls: { backend: { timeout: 30s } }
  backend: { model: service, params: { operations: [ wait 500ms + 56ms per item ] } }
clients:
  spans: { target: sdk, arrivals: poisson(25/s), operations: { export: 100% }, timeout: 60s }
expect:
  - error-rate(spans) < 1%`);
  expect(valuesOf(result, 'sdk batcher queue-max')).toEqual([320 - 64, 320 - 64]);
  expect(valuesOf(result, 'sdk batcher busiest')![1]).toBeCloseTo(1);
  expect(valuesOf(result, 'spans operations rate')![0]).toBeCloseTo(25, 0);
  const { failures } = result.phases!;
  expect(failures).toMatchObject([{ of: 'spans', reasons: [{ reason: 'no thread is free' }] }]);
  expect(valuesOf(result, 'sdk threads rejected')![0]).toBeCloseTo(failures[0]!.failed / 90);
});

test('the two old pods hold all connections, in a run that has the timeouts of the verdict', async () => {
  const text = `
duration: 8min
warmUp: 4min
nodes:
  ingest:
    model: service
    count: 2
    lifecycle: { start: 10s }
    params: { cores: 1, operations: [ compute exponential(50ms) ] }
  hpa: { model: scaling/autoscaler, params: { group: ingest, min: 2, max: 10, target: 40% } }
clients:
  producers:
    target: ingest
    count: 40
    arrivals: "profile(0s 10/s, 60s 10/s, 90s 34/s)"
    connection: tcp(streams=100)
    timeout: 5s
expect:
  - p99(producers) < 800ms`;
  const result = await resultOf(text, {}, 2);
  expect(result.phases).toMatchObject({
    seed: '2',
    failures: [{ of: 'producers', reasons: [{ reason: 'timeout' }] }],
  });
  expect(cellsOf(result, 'ingest nodes idle')![0]).toEqual({ value: 2, population: 4 });
  expect(cellsOf(result, 'ingest cores busiest')![0]).toMatchObject({ idlest: 0, value: expect.closeTo(1) });
  const { idlest, value } = cellsOf(result, 'ingest connections mean')![0]!;
  expect(idlest).toBe(0);
  expect(value).toBeGreaterThanOrEqual(40 / 2);
  // Negative control: the first run also misses the bound, but without a timeout.
  expect(await resultOf(text)).toMatchObject({ verdict: 'fail', phases: { seed: '1', failures: [] } });
});

test('a cron job exhausts a database that is mostly idle', async () => {
  const result = await resultOf(question('databases/cron-report'));
  expect(result.phases!.columns[1]!.from_s % 60).toBe(0);
  for (const resource of ['cores', 'connections']) {
    const [whole, worst] = valuesOf(result, `db ${resource} busiest`)!;
    expect(whole).toBeLessThan(0.2);
    expect(worst).toBeGreaterThan(0.95);
  }
  expect(valuesOf(result, 'cron operations rate')).toEqual([600 / 240, 200 / 5]);
  expect(result.phases!.failures[0]).toMatchObject({
    of: 'users',
    reasons: [{ reason: 'too many connections' }],
  });
});

test('a query waits for the slowest of 20 shards, none of which is busy', async () => {
  const result = await resultOf(question('queueing/search-fan-out'));
  expect(valuesOf(result, 'shards requests amplification')![0]).toBeCloseTo(20, 1);
  expect(valuesOf(result, 'shards cores busiest')![0]).toBeCloseTo((15 * 0.02) / 4, 1);
  expect(result.phases!.failures).toEqual([]);
});

test('four of eight consumers get no partition', async () => {
  const result = await resultOf(question('streaming/kafka-partitions'));
  expect(cellsOf(result, 'consumers nodes idle')![0]).toEqual({ value: 4, population: 8 });
  expect(cellsOf(result, 'consumers handlers busiest')![0]).toMatchObject({
    idlest: 0,
    value: expect.closeTo(1),
  });
  expect(valuesOf(result, 'consumers partitions queue-max')![0]! / (4800 / 4)).toBeCloseTo(1, 1);
  expect(result.phases!.events.filter(({ value }) => value === 'no partition')).toHaveLength(4);
});

const SMALL = `
duration: 20s
warmUp: 2s
nodes: { db: { model: database, params: { cores: 1, service: exponential(10ms) } } }
clients: { users: { target: db, arrivals: constant(20/s), operations: { read: 100% } } }
expect: [ max(users) < 500ms ]`;

describe('the columns', () => {
  const WORST = expect.stringMatching(/^worst window/);
  const pauses = (first: string, second: string) =>
    `{ at: 5s, for: ${first}, pause: db }, { at: 12s, for: ${second}, pause: db }`;

  test.each([
    ['no fault', '', ['whole run 2-20', WORST]],
    [
      'a fault',
      '{ at: 5.03s, for: 2s, pause: db }',
      ['before 2-5.03', 'fault 5.03-7.03', 'recovery 7.03-8', 'after 8-20'],
    ],
    ['a permanent fault', '{ at: 5s, crash: db }', ['before 2-5', 'fault 5-20', WORST]],
    ['an instant fault', '{ at: 5s, request: db, f: drop-table }', ['before 2-5', 'recovery 5-20', WORST]],
    ['a worse first fault', pauses('2s', '1s'), ['before 2-5', 'fault 5-7', 'recovery 7-8', 'after 8-12']],
    [
      'a worse second fault',
      pauses('1s', '2s'),
      ['before 6-12', 'fault 12-14', 'recovery 14-15', 'after 15-20'],
    ],
    [
      'overlapping faults',
      '{ at: 5s, for: 2s, pause: db }, { at: 6s, for: 3s, slow: db, by: 2 }',
      ['before 2-5', 'fault 5-9', 'after 9-20'],
    ],
  ])('with %s', async (_, faults, columns) => {
    expect(periodsOf(await resultOf(SMALL, { faults: `[${faults}]` }))).toEqual(columns);
  });

  test.each([
    ['a burst', '8s 60/s, 11s 60/s, 11s 10/s', ['before 2-8', 'burst 8-11', 'after 11-20']],
    ['a lasting rise', '8s 60/s', ['before 2-8', 'burst 8-20', WORST]],
  ])('with %s', async (_, points, columns) => {
    const load = { 'clients.users.arrivals': `profile(0s 10/s, 8s 10/s, ${points})` };
    expect(periodsOf(await resultOf(SMALL, load))).toEqual(columns);
  });
});

test('the screen of a failure is the same with and without a report', () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-phases-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'a.yaml'), `${SMALL}\nfaults: [ { at: 5s, for: 2s, pause: db } ]`);
  const screenWith = (...options: string[]) =>
    foretellIn(folder)('run', 'a.yaml', '--runs', '2', ...options).stdout.replace(
      /^ *(Report|Result): .*\n/gm,
      '',
    );
  const screen = screenWith();
  expect(screen).toMatch(/^FAIL.*before +fault +recovery +after.*Events:.*Time:.*Cause:/s);
  expect(screenWith('--no-report')).toBe(screen);
  expect(screenWith('--no-report', '--verbose')).toMatch(/before +fault +recovery +after/);
});
