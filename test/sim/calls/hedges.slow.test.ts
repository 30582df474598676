/**
 * Compares the latency of hedged requests with its closed form. Members respond independently and nothing queues, so
 * a request takes min(X, d + Y). It exceeds t with probability S(t) S(t - d), where S is the survival function of the
 * service time.
 */
import { describe, expect, test } from 'vitest';
import {
  cdf,
  type Distribution,
  lognormalFromPercentiles,
} from '../../../src/language/distributions/index.js';
import type { AnyModel, Request } from '../../../src/model/index.js';
import { createHedge } from '../../../src/sim/calls/hedge.js';
import { kolmogorovSmirnov } from '../../kernel/goodness.js';
import type { Ctx } from '../../support/world.js';
import { latencies, run, server } from './running.js';

const MS = 1e6;
const LEVEL = 0.001;
/** Tolerance in standard errors. A correct value exceeds it once in 15,000 trials. */
const ERRORS = 4;

const laws: Readonly<Record<string, Distribution>> = {
  'exponential(10ms)': { kind: 'exponential', mean: 0.01 },
  'lognormal(p50=10ms, p99=50ms)': lognormalFromPercentiles({ p50: 0.01, p99: 0.05 }),
};

function hedged(service: string, hedge: string, more = '') {
  const { operations, counters } = run(
    `
duration: 12s
warmUp: 2s
network: { latency: 0s }
nodes: { db: { model: queueing/station, count: 3, params: { servers: unlimited, service: "${service}" } } }
clients: { app: { target: db, arrivals: poisson(1000/s), operations: { read: 100% }, timeout: 100s, hedge: "${hedge}", ${more} } }`,
    {},
  );
  const measured = latencies(operations, [2, 12]);
  const hedges = counters.find(({ name }) => name === 'hedges')?.value ?? 0;
  return { measured, hedges: hedges / measured.length };
}

describe.each(Object.entries(laws))('%s', (service, law) => {
  const tail = (t: number) => 1 - cdf(law)(t);
  /** The latency distribution of a request with the given number of hedges. */
  const latency = (delay: number, hedges: number) => (t: number) => {
    let longer = tail(t);
    for (let i = 1; i <= hedges && t > i * delay; i++) longer *= tail(t - i * delay);
    return 1 - longer;
  };

  test.each([1, 2])('latencies with at most %d hedges have the predicted distribution', (most) => {
    const delay = 0.005;
    const { measured, hedges } = hedged(service, `after(5ms, ${most})`);
    const pValue = (of: number, after = delay) => kolmogorovSmirnov(measured, latency(after, of));
    expect(pValue(most)).toBeGreaterThan(LEVEL);
    // Control: the test rejects the distributions for one hedge fewer and for another delay.
    expect(pValue(most - 1)).toBeLessThan(LEVEL);
    expect(pValue(most, 0.8 * delay)).toBeLessThan(LEVEL);
    // The k-th hedge is sent if there is no response after k delays. With at most two, the variance is at most twice the mean.
    const share = tail(delay) + (most === 2 ? 1 - latency(delay, 1)(2 * delay) : 0);
    expect(Math.abs(hedges - share)).toBeLessThan(ERRORS * Math.sqrt((2 * share) / measured.length));
  });

  test.each([0.5, 0.95])(
    'with a delay at the %d quantile of past latencies, the slower requests are sent twice',
    (quantile) => {
      const { hedges } = hedged(service, `percentile(${quantile * 100}%, last=1000)`);
      // The sampling error of the fraction beyond a quantile that is estimated from 1000 samples.
      const error = Math.sqrt((quantile * (1 - quantile)) / 1000);
      expect(Math.abs(hedges - (1 - quantile))).toBeLessThan(3 * error);
    },
  );
});

describe('a percentile of past latencies', () => {
  const delays = (quantile: number, last: number, latencies: readonly number[]) => {
    const hedge = createHedge({ kind: 'percentile', quantile, last, max: 1 })!;
    return latencies.map((latency) => {
      hedge.recordLatency(latency);
      return hedge.delay();
    });
  };
  const upTo = (n: number) => Array.from({ length: n }, (_, i) => i + 1);

  test.each([
    [0.95, 1000, 100],
    [0.99, 1000, 500],
    [0.9, 1000, 50],
    [0.05, 1000, 100],
    [0.99, 200, 200],
    [1, 300, 300],
  ])('quantile %d of the last %d latencies is available from response %d', (quantile, last, first) => {
    const hedgeDelays = delays(quantile, last, upTo(first));
    expect(hedgeDelays.findIndex((delay) => delay !== undefined)).toBe(first - 1);
    expect(hedgeDelays.at(-1)).toBe(quantile * first);
  });

  test('uses all latencies until the window is full, then only the most recent', () => {
    const hedgeDelays = delays(0.95, 1000, [...upTo(1000), ...upTo(1000).map((i) => i + 5000)]);
    for (const [responses, delay] of [
      [200, 190],
      [1000, 950],
      [2000, 5950],
    ] as const) {
      // The percentile is recomputed after each twentieth of the window.
      expect(hedgeDelays[responses - 1]).toBeLessThanOrEqual(delay);
      expect(hedgeDelays[responses - 1]).toBeGreaterThan(0.94 * delay);
    }
  });
});

test('an attempt in service is not cancelled for one that starts later', () => {
  const latency = (cancel: string, busy: string) => {
    // The first of two servers is busy from the start for the given time.
    const { operations } = run(
      `
duration: 10s
network: { latency: 0s }
nodes: { db: { model: queueing/station, count: 2, params: { service: { first: ${busy}, other: 25ms } } } }
clients:
  app: { target: db, arrivals: constant(1/s), from: 100ms, operations: { read: 100% }, balance: in-order, hedge: after(20ms), cancel: ${cancel} }
  others: { target: db, arrivals: constant(1/s), from: 90ms, operations: { first: 100% }, balance: in-order }`,
      {},
    );
    return new Set(latencies(operations, [0, 9]).map((s) => Math.round(s * 1000)));
  };
  for (const cancel of ['never', 'on-answer', 'on-start']) {
    expect(latency(cancel, '1ms')).toEqual(new Set([25]));
    expect(latency(cancel, '500ms')).toEqual(new Set([45]));
  }
});

test('an attempt that has failed is not hedged, and the next one has its own delay', () => {
  const refuse = (_: unknown, { request }: { request: Request }, ctx: Ctx) => ctx.fail(request, 'broken');
  const hedges = (delay: string) => {
    // Both attempts are open for 15 ms, one after the other.
    const db = server((request, ctx, nth) =>
      ctx.after(15 * MS, { kind: nth === 1 ? 'refuse' : 'answer', request }),
    );
    const model = { ...db, on: { ...db.on, refuse } } as AnyModel;
    const { operations, counters } = run(
      `
duration: 1s
nodes: { db: { model: db, count: 2 } }
clients: { app: { target: db, arrivals: constant(10/s), maxOperations: 1, operations: { read: 100% }, attempts: 2, hedge: after(${delay}) } }`,
      { db: model },
    );
    expect(operations).toMatchObject([{ outcome: 'ok' }]);
    return counters.filter(({ name }) => name === 'hedges').length;
  };
  expect(hedges('20ms')).toBe(0);
  expect(hedges('10ms')).toBe(1);
});
