/**
 * Where a scenario has a closed form, the simulation agrees with it. No theoretical value is shown
 * where the assumptions do not hold.
 */
import { describe, expect, test } from 'vitest';
import type { Row } from '../../../src/analysis/results/result.js';
import { theoryOf } from '../../../src/experiment/predict/theory.js';
import { ROW_QUANTILES } from '../../../src/experiment/verdict/statistics/statistics.js';
import { models, parsed, type QueueText, queueText, results, rowIn } from '../../support/queues.js';

const RUNS = 10;
/** Widens a 95 % interval of ten runs to 99.9 %. The factor is 4.781 / 2.262 (Student's t, 9 degrees of freedom). */
const WIDER = 2.114;

/** The error of the metric in 99.9 % half-widths. An interval of zero width must match exactly. */
function relativeError({ value, ciLow, ciHigh }: Row, theory: number): number {
  const half = Math.max(ciHigh! - value!, value! - ciLow!);
  const apart = Math.abs(theory - value!);
  return apart === 0 ? 0 : apart / (WIDER * half);
}

const QUEUES: readonly (readonly [string, QueueText])[] = [
  ['M/M/1', {}],
  ['M/M/3', { station: 'servers: 3, service: exponential(3ms)' }],
  [
    'M/M/2/5',
    { station: 'servers: 2, queueLimit: 3, service: exponential(2ms)', arrivals: 'poisson(900/s)' },
  ],
  ['M/D/1', { station: 'service: 1ms' }],
  ['M/D/3', { station: 'servers: 3, service: 3ms' }],
  ['M/G/1', { station: 'service: "lognormal(p50=500us, p99=4ms)"' }],
  ['GI/M/1', { arrivals: 'renewal(uniform(0ms, 2.8ms))' }],
  ['GI/M/1', { arrivals: 'constant(700/s)' }],
  [
    'M/M/5+M',
    {
      station: 'servers: 5, service: exponential(5ms), queueTimeout: exponential(10ms)',
      arrivals: 'poisson(1000/s)',
    },
  ],
  ['M/M/inf', { station: 'servers: unlimited, service: exponential(9ms)' }],
  ['M/G/4/4', { station: 'servers: 4, queueLimit: 0, service: "uniform(1ms, 5ms)"' }],
  ['M^X/M/1', { arrivals: 'poisson(120/s, batch=5)' }],
  [
    'M/M/2//8',
    {
      station: 'servers: 2, service: exponential(5ms)',
      arrivals: 'closed(think=exponential(20ms))',
      clients: ', count: 8',
    },
  ],
];

describe('metrics of a simulated queue match its closed form, at a level of 0.001 each', () => {
  test.each(QUEUES)('%s %j', (name, text) => {
    const { result, theories } = results(parsed(queueText(text)), RUNS);
    expect(theories).toMatchObject([{ of: 'server', name }]);
    const known = result.rows.filter(({ theory, ciLow }) => theory !== undefined && ciLow !== null);
    expect(known.length).toBeGreaterThan(5);
    for (const row of known) expect([row, relativeError(row, row.theory!) < 1]).toEqual([row, true]);
  });

  test('per class in a priority queue', () => {
    const text = {
      station: 'discipline: priority, priorities: [gold, silver], service: exponential(1ms)',
      operations: 'gold: 30%, silver: 70%',
    };
    const { result } = results(parsed(queueText(text)), RUNS);
    const [gold, silver] = ['gold', 'silver'].map(
      (operation) => rowIn(result.rows, 'wait', 'server', { operation })!,
    );
    // Cobham: W0 / (1 - 0.21) and W0 / ((1 - 0.21) (1 - 0.7)), with W0 = 0.7 ms.
    expect(gold!.theory).toBeCloseTo(0.7 / 0.79, 9);
    expect(silver!.theory).toBeCloseTo(0.7 / 0.79 / 0.3, 9);
    for (const row of [gold!, silver!]) expect(relativeError(row, row.theory!)).toBeLessThan(1);
  });

  test('control: they do not match a queue with slightly more work', () => {
    const { result } = results(parsed(queueText({ station: 'service: exponential(1.1ms)' })), RUNS);
    const predicted = theoryOf(parsed(queueText({})), models, ROW_QUANTILES);
    const rows = result.rows.flatMap((row) => {
      const theory = predicted.predict(row);
      return theory === undefined || row.ciLow === null ? [] : [{ row, theory }];
    });
    const utilisation = rows.find(({ row }) => row.metric === 'utilisation')!;
    expect(relativeError(utilisation.row, utilisation.theory)).toBeGreaterThan(1);
    expect(rows.filter(({ row, theory }) => relativeError(row, theory) > 1).length).toBeGreaterThan(
      rows.length / 2,
    );
  });
});

describe('networks', () => {
  const network = (arrivals: string, clients = '') =>
    queueText({
      station: 'service: exponential(1ms), next: { disk: 40%, server: 10% }',
      arrivals,
      clients,
    }).replace(
      'clients:\n',
      '  disk: { model: queueing/station, params: { service: exponential(2ms), next: { server: 100% } } }\nclients:\n',
    );

  test('an open network matches the Jackson solution', () => {
    const { result, theories } = results(parsed(network('poisson(300/s)')), RUNS);
    expect(theories[0]!.name).toBe('Jackson network');
    // Half of the requests leave after the server, so the server receives 600/s and the disk 240/s.
    expect(rowIn(result.rows, 'utilisation', 'server')!.theory).toBeCloseTo(0.6, 9);
    expect(rowIn(result.rows, 'utilisation', 'disk')!.theory).toBeCloseTo(0.48, 9);
    for (const of of ['server', 'disk'])
      for (const metric of ['utilisation', 'queue length', 'sojourn', 'throughput']) {
        const row = rowIn(result.rows, metric, of)!;
        expect([row, relativeError(row, row.theory!) < 1]).toEqual([row, true]);
      }
  });

  test('a closed network matches mean value analysis', () => {
    const scenario = parsed(
      network('closed(think=constant(5ms))'.replace('constant(5ms)', '5ms'), ', count: 10'),
    );
    const { result, theories } = results(scenario, RUNS);
    expect(theories[0]!.name).toBe('closed network');
    for (const of of ['server', 'disk'])
      for (const metric of ['utilisation', 'in system', 'sojourn']) {
        const row = rowIn(result.rows, metric, of)!;
        expect([row, relativeError(row, row.theory!) < 1]).toEqual([row, true]);
      }
  });
});

/** A YAML fragment that ends the first client group and starts a second group with a lower priority. */
const OTHERS =
  ' }\n  others: { target: server, priority: 1, arrivals: poisson(50/s), operations: { request: 100% }';

describe('no theory is shown', () => {
  const theoriesOf = (text: QueueText) => theoryOf(parsed(queueText(text)), models, ROW_QUANTILES).theories;
  test.each([
    ['under faults', { more: 'faults: [ { at: 5s, for: 1s, crash: server/1 } ]\n' }],
    ['with message loss', { latency: '0ms, loss: 1%' }],
    ['for an unstable queue', { arrivals: 'poisson(1100/s)' }],
    ['with retries', { station: 'queueLimit: 2, retries: 3, service: exponential(1ms)' }],
    ['with balking', { station: 'balking: discouraged, service: exponential(1ms)' }],
    ['where clients start late', { clients: ', from: 1s' }],
    ['with sticky routing', { count: 2, clients: ', balance: sticky' }],
    [
      'for renewal arrivals with network jitter',
      { arrivals: 'constant(700/s)', latency: 'exponential(1ms)' },
    ],
    [
      'for batch arrivals with network jitter',
      { arrivals: 'poisson(100/s, batch=5)', latency: 'exponential(1ms)' },
    ],
    ['with a load profile', { arrivals: 'profile(0s: 100/s, 20s: 500/s)' }],
    ['with a connection pool', { clients: ', limit: pool(2)' }],
    ['with hedged requests', { count: 2, clients: ', balance: random, hedge: after(1ms)' }],
    ['for client groups with different priorities', { station: 'discipline: priority', clients: OTHERS }],
  ] satisfies readonly (readonly [string, QueueText])[])('%s', (_, text) => {
    expect(theoriesOf(text)).toEqual([]);
  });

  test('control: the same queue without these features has a theory', () => {
    expect(theoriesOf({})).toHaveLength(1);
    expect(theoriesOf({ count: 2, clients: ', balance: random' })).toHaveLength(1);
    expect(theoriesOf({ clients: OTHERS })).toHaveLength(1);
  });

  test('for percentiles beyond the client timeout, or for the mean', () => {
    const longTimeout = theoryOf(parsed(queueText({})), models, ROW_QUANTILES);
    const shortTimeout = theoryOf(
      parsed(queueText({}).replace('timeout: 1000s', 'timeout: 10ms')),
      models,
      ROW_QUANTILES,
    );
    const row = { metric: 'latency', of: 'users', operation: 'all', quantile: 0.5 };
    expect(longTimeout.predict(row)).toBeCloseTo(Math.log(2) / 0.3, 9);
    // Timeouts rank as slower than all successes. That changes the 99th percentile but not the median.
    expect(shortTimeout.predict(row)).toBeCloseTo(Math.log(2) / 0.3, 9);
    for (const [theory, known] of [
      [longTimeout, true],
      [shortTimeout, false],
    ] as const) {
      expect(theory.predict({ ...row, quantile: 0.99 }) !== undefined).toBe(known);
      expect(theory.predict({ metric: 'latency mean', of: 'users', operation: 'all' }) !== undefined).toBe(
        known,
      );
    }
  });
});

test('client latency is the time in the station plus the network round trip', () => {
  const predicted = theoryOf(parsed(queueText({ latency: '3ms' })), models, ROW_QUANTILES);
  const name = { of: 'users', operation: 'all' };
  expect(predicted.predict({ metric: 'latency mean', ...name })).toBeCloseTo(6 + 1 / 0.3, 9);
  expect(predicted.predict({ metric: 'latency', quantile: 0.99, ...name })).toBeCloseTo(
    6 + Math.log(100) / 0.3,
    9,
  );
});

test('nodes that share the clients at random are independent queues', () => {
  const text = queueText({ count: 2, clients: ', balance: random', arrivals: 'poisson(1400/s)' });
  const predicted = theoryOf(parsed(text), models, ROW_QUANTILES);
  const of = (metric: string) => predicted.predict({ metric, of: 'server', operation: 'all' });
  expect(of('utilisation')).toBeCloseTo(0.7, 9);
  expect(of('queue length')).toBeCloseTo((2 * 0.49) / 0.3, 9); // the total of both nodes, as in the results
  expect(of('throughput')).toBeCloseTo(1400, 6);
});
