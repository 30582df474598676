/** Reports on runs that are too short, queues that grow, and scenarios that change by design. */
import { describe, expect, test } from 'vitest';
import type { GrowingBacklog } from '../../../src/analysis/results/steadiness.js';
import { theoryOf } from '../../../src/experiment/predict/theory.js';
import { changeOf } from '../../../src/experiment/run/constant-load.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { ANY_LENGTH, trackSteadiness } from '../../../src/experiment/verdict/steadiness.js';
import { models, parsed, type QueueText, queueText, resultOf, rowIn } from '../../support/queues.js';

const SHORT = { duration: '10s', warmUp: '0s' };

/**
 * Returns the steadiness of some runs. Utilisation is calculated from the scenario if `stated`, and measured
 * otherwise.
 */
function steadinessOf(text: QueueText, { stated = true, runs = 1 } = {}) {
  const scenario = parsed(queueText({ ...SHORT, ...text }));
  const loads = stated ? theoryOf(scenario, models, []).loads : new Map();
  const tracker = trackSteadiness(scenario, loads);
  for (let seed = 1; seed <= runs; seed++) tracker.add(runOne(scenario, models, String(seed)).summary);
  return tracker.steadiness;
}

describe('a run', () => {
  test('is long enough at 50 % utilisation, and too short at 90 %', () => {
    expect(steadinessOf({ arrivals: 'poisson(500/s)' })).toEqual({ kind: 'steady' });
    // The required duration is 1,000 correlation times of 190 ms, plus a margin of 25 %.
    expect(steadinessOf({ arrivals: 'poisson(900/s)' })).toEqual({
      kind: 'too short',
      needs: 240e9,
      slowest: { group: 'server', resource: 'servers', servers: 1 },
    });
    const measured = steadinessOf({ arrivals: 'poisson(900/s)' }, { stated: false });
    expect(measured.kind).toBe('too short');
  });

  test('that is too short reports rates but no latencies, and its rows give the reason', () => {
    const result = resultOf(parsed(queueText({ ...SHORT, arrivals: 'poisson(900/s)' })), 1);
    expect(result.steadiness).toMatchObject({
      kind: 'too short',
      needs_s: 240,
      slowest: { group: 'server', resource: 'servers' },
    });
    for (const quantile of [0.5, 0.99])
      expect(rowIn(result.rows, 'latency', 'users', { quantile })).toMatchObject({
        value: null,
        missing: 'too short',
      });
    expect(rowIn(result.rows, 'latency mean', 'users')).toMatchObject({ value: null, missing: 'too short' });
    expect(rowIn(result.rows, 'throughput', 'users')!.value).toBeGreaterThan(800);
  });

  test('that is long enough has a confidence interval for every latency up to p99', () => {
    const result = resultOf(
      parsed(queueText({ duration: '20s', warmUp: '0s', arrivals: 'poisson(500/s)' })),
      1,
    );
    const rows = result.rows.filter(
      ({ metric, quantile = 0 }) => /latency|wait|sojourn/.test(metric) && quantile <= 0.99,
    );
    const withoutInterval = rows.filter(({ metric, ciLow }) => ciLow === null && metric !== 'latency max');
    expect(withoutInterval).toEqual([]);
  });
});

describe('a backlog', () => {
  test.each([
    ['150 % of its capacity, by calculation', 'poisson(1500/s)', true],
    ['150 % of its capacity, by measurement', 'poisson(1500/s)', false],
    ['101 % of its capacity, which only calculation can detect', 'poisson(1010/s)', true],
  ])('grows if a server receives %s', (_, arrivals, stated) => {
    expect(steadinessOf({ arrivals }, { stated })).toMatchObject({
      kind: 'growing',
      backlog: { group: 'server' },
    });
  });

  test.each([
    ['a queue limit', 'service: exponential(1ms), queueLimit: 20', 'poisson(1500/s)'],
    ['a queue timeout', 'service: exponential(1ms), queueTimeout: exponential(20ms)', 'poisson(1500/s)'],
    ['a closed loop', 'service: exponential(1ms)', 'closed(think=exponential(1ms))'],
  ])('does not grow with %s', (_, station, arrivals) => {
    for (const stated of [true, false])
      expect(steadinessOf({ station, arrivals, clients: ', count: 20' }, { stated }).kind).toBe('steady');
  });

  test('does not grow if the clients are a closed loop or the queue is bounded', () => {
    const closedLoop = { arrivals: 'closed(think=exponential(20s))', clients: ', count: 30000' };
    const lossy = { latency: '0ms, loss: 0.01%', arrivals: 'poisson(1500/s)' };
    const limited = { ...lossy, station: 'service: exponential(1ms), queueLimit: 100000' };
    for (const text of [closedLoop, limited]) expect(steadinessOf(text).kind).toBe('too short');
    // Control: without the closed loop or the queue limit, the measured backlog counts as growing.
    expect(steadinessOf(lossy)).toMatchObject({ kind: 'growing', backlog: { isCertain: false } });
  });

  test('grows under processor sharing, where every job is in service', () => {
    const station = 'service: exponential(1ms), discipline: processor-sharing';
    const kindAt = (arrivals: string) => steadinessOf({ station, arrivals }, { stated: false }).kind;
    expect([kindAt('poisson(1200/s)'), kindAt('poisson(300/s)')]).toEqual(['growing', 'steady']);
  });

  test('grows at one node of many, though the others are idle', () => {
    const text = { count: 4, arrivals: 'poisson(1500/s)' };
    expect(steadinessOf({ ...text, clients: ', balance: sticky' }).kind).toBe('growing');
    expect(steadinessOf({ ...text, clients: ', balance: random' }).kind).toBe('steady');
  });

  test('of a low-priority class does not affect the high-priority class', () => {
    const station = 'service: exponential(1ms), discipline: priority, priorities: [ urgent ]';
    const text = { ...SHORT, station, arrivals: 'poisson(1500/s)', operations: 'urgent: 30%, other: 70%' };
    const { rows } = resultOf(parsed(queueText(text)), 2);
    const wait = (operation: string) => rowIn(rows, 'wait', 'server', { operation })!;
    expect(wait('other')).toMatchObject({ value: null, missing: 'growing' });
    expect(wait('urgent').value).toBeGreaterThan(0.5);
    expect(wait('urgent').value).toBeLessThan(5);
    expect(rowIn(rows, 'latency mean', 'users', { operation: 'urgent' })!.value).toBeLessThan(6);
    expect(rowIn(rows, 'latency mean', 'users', { operation: 'other' })!.missing).toBe('growing');
  });

  test('that grows is reported with its size, and response times are omitted', () => {
    const result = resultOf(parsed(queueText({ ...SHORT, arrivals: 'poisson(1500/s)' })), 2);
    expect(result.steadiness).toMatchObject({
      kind: 'growing',
      backlog: { group: 'server' },
    });
    const { from, to, queueLimit } = (result.steadiness as { backlog: GrowingBacklog }).backlog;
    expect(to).toBeGreaterThan(from);
    expect(queueLimit).toBeUndefined();
    expect(rowIn(result.rows, 'sojourn', 'server')).toMatchObject({ value: null, missing: 'growing' });
  });
});

describe('a station that begins empty', () => {
  const text = {
    ...SHORT,
    station: 'service: exponential(4s), servers: unlimited',
    arrivals: 'poisson(50/s)',
  };
  const rowsOf = (more: QueueText) => resultOf(parsed(queueText({ ...text, ...more })), 2).rows;
  test('reports the response time, but not the number in the system, until it has filled', () => {
    const rows = rowsOf({});
    expect(rowIn(rows, 'sojourn', 'server')!.value).toBeGreaterThan(3500);
    for (const metric of ['in system', 'throughput'])
      expect(rowIn(rows, metric, 'server')).toMatchObject({ value: null, missing: 'too short' });
  });

  test('control: after a warm-up it is full', () => {
    const rows = rowsOf({ duration: '50s', warmUp: '30s' });
    expect(Math.abs(rowIn(rows, 'in system', 'server')!.value! / 200 - 1)).toBeLessThan(0.15);
    expect(Math.abs(rowIn(rows, 'throughput', 'server')!.value! / 50 - 1)).toBeLessThan(0.15);
  });
});

test('clients get no warning about queues that their requests never reach', () => {
  const other = 'busy: { model: queueing/station, params: { service: exponential(1ms) } }';
  const more =
    '  others: { target: busy, arrivals: "poisson(950/s)", operations: { request: 100% }, timeout: 1000s }';
  const text = queueText({ ...SHORT, arrivals: 'poisson(500/s)', more }).replace(
    'clients:',
    `  ${other}\nclients:`,
  );
  const { rows } = resultOf(parsed(text), 1);
  expect(rowIn(rows, 'latency mean', 'others')).toMatchObject({ value: null, missing: 'too short' });
  expect(Math.abs(rowIn(rows, 'latency mean', 'users')!.value! / 2 - 1)).toBeLessThan(0.3);
});

test.each([
  ['publish jobs', 'pass'],
  ['publish jobs, call worker', 'inconclusive'],
])('a busy worker makes client latency uncertain only if clients wait for it: %s', (steps, verdict) => {
  const text = `
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait lognormal(p50=5ms, p99=60ms), ${steps} ] } }
  jobs: { model: messaging/queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 1, operations: [ wait exponential(${steps.includes('call') ? 8 : 16}ms) ] } }
clients:
  users: { target: api, arrivals: poisson(55/s), timeout: 10s }
expect: [ p99(users) < ${steps.includes('call') ? 400 : 100}ms ]
`;
  expect(resultOf(parsed(text), 1).expectations[0]!.verdict).toBe(verdict);
});

describe('a scenario that changes by design', () => {
  const change = (clients: string) => changeOf(parsed(queueText({ clients })))?.why;
  test('is reported with the reason for the change', () => {
    expect(change('')).toBeUndefined();
    expect(change(', from: 10s')).toEqual({ kind: 'late start', group: 'users' });
    expect(change(', until: 10s')).toEqual({ kind: 'early stop', group: 'users' });
  });

  test('still reports a backlog that grows at the end, but not a backlog caused by a fault that has ended', () => {
    const steps = (rate: number) => ({
      duration: '20s',
      warmUp: '0s',
      arrivals: `profile(0s 500/s, 5s 500/s, 6s ${rate}/s)`,
    });
    expect(steadinessOf(steps(1300))).toMatchObject({
      kind: 'growing',
      backlog: { group: 'server' },
    });
    expect(steadinessOf(steps(700)).kind).toBe('changing');
    const slow = { duration: '20s', warmUp: '0s', arrivals: 'poisson(700/s)' };
    const fault = (how: string) => ({ ...slow, more: `faults: [ { at: 2s, ${how}slow: server, by: 3 } ]` });
    expect(steadinessOf(fault('for: 4s, ')).kind).toBe('changing');
    expect(steadinessOf(fault('')).kind).toBe('growing');
  });

  test('has metrics, but no interval from a single run', () => {
    const result = resultOf(
      parsed(queueText({ ...SHORT, clients: ', until: 9s', arrivals: 'poisson(900/s)' })),
      1,
    );
    expect(result.steadiness).toMatchObject({
      kind: 'changing',
      change: { kind: 'early stop', group: 'users' },
    });
    expect(rowIn(result.rows, 'latency', 'users', { quantile: 0.5 })).toMatchObject({ ciLow: null });
    expect(rowIn(result.rows, 'latency', 'users', { quantile: 0.5 })!.value).not.toBeNull();
  });
});

test('there is no warning for short runs that are only compared with equally short ones', () => {
  expect(ANY_LENGTH.reliability('users')).toMatchObject({ growing: false, independent: undefined });
});

test('a run that is stopped in its warm-up has no verdict', () => {
  const text = `
duration: 10s
warmUp: 5s
maxEvents: 100
nodes: { api: { model: service, params: { threads: 2 } } }
clients: { users: { target: api, arrivals: poisson(100/s) } }`;
  expect(resultOf(parsed(text), 1).verdict).toBe('inconclusive');
});
