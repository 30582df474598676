/** `backlog`, `hit-ratio`, `error-rate` and `request-rate` agree with arithmetic, also in overload. */
import { expect, test } from 'vitest';
import { parsed as read } from '../../../support/evaluated.js';
import { parsed, results } from '../../../support/queues.js';

const textOf = (nodes: string, client: string, bounds: readonly string[], more = '') => `
duration: 10s
nodes: { ${nodes} }
clients: { app: { target: it, keys: uniform(100k), timeout: 60s, operations: { read: 100% }, ${client} } }
expect: ${JSON.stringify(bounds)}
${more}`;

/** Each bound has its verdict, and a value within 3 % of the given one. */
function expectBounds(
  nodes: string,
  client: string,
  bounds: Record<string, [verdict: string, value: number]>,
  more = '',
) {
  const { expectations } = results(parsed(textOf(nodes, client, Object.keys(bounds), more)), 3).result;
  Object.entries(bounds).forEach(([text, [verdict, value]], i) => {
    expect(expectations[i]!.verdict, text).toBe(verdict);
    expect(Math.abs((expectations[i]!.metric?.value ?? NaN) - value), text).toBeLessThanOrEqual(0.03 * value);
  });
}

const SERVICE = 'it: { model: service, params: { cores: 2, operations: [ compute 20ms ] } }';
const OVERLOAD = 'arrivals: constant(150/s)';

test.each([
  'service, params: { threads: 4, cores: 2, operations: [ compute 100us ] }',
  'postgres, count: 2, params: { cores: 2, maxConnections: 100, service: 100us }',
])('the backlog is the peak of the waiting requests, however short: %s', (model) => {
  expectBounds(`it: { model: ${model} }`, 'arrivals: "every(3001ms, batch=20)", balance: in-order', {
    'backlog(it) < 30': ['pass', 18],
    'backlog(it) < 10': ['fail', 18],
  });
});

test('in overload, a backlog fails a bound that it has not reached yet, and the request rate is the offered load', () => {
  expectBounds(SERVICE, OVERLOAD, {
    'backlog(it) < 5000': ['fail', 500],
    'request-rate(it) < 120/s': ['fail', 150],
    'request-rate(it) < 200/s': ['pass', 150],
    'request-rate(app) > 120/s': ['pass', 150],
  });
});

test.each(['1', 'unlimited'])('messages wait until their processing begins, with prefetch %s', (prefetch) => {
  const group = (count: number) =>
    `{ model: service, count: ${count}, params: { threads: 1, queueLimit: unlimited, operations: [ wait 198ms ] } }`;
  const nodes = `it: { model: queue, params: { subscribers: [ slow, fast ], prefetch: ${prefetch} } }, slow: ${group(10)}, fast: ${group(40)}`;
  expectBounds(nodes, OVERLOAD, {
    'backlog(it) < 5000': ['fail', 1000],
    'backlog(slow) < 5000': ['fail', 1000],
    'backlog(fast) < 5': ['pass', 0],
  });
});

test('the backlog of a log and of its consumers is the lag of all partitions', () => {
  const nodes = `it: { model: log, params: { partitions: 2 } },
    readers: { model: consumer, count: 4, params: { log: it, operations: [ compute 40ms ] } }`;
  expectBounds(nodes, OVERLOAD, {
    'backlog(it) < 5000': ['fail', 1000],
    'backlog(readers) < 500': ['fail', 1000],
  });
});

test('the request rate of a node group includes retries and refused requests', () => {
  expectBounds(
    SERVICE,
    'arrivals: constant(50/s), attempts: 3, retry: any, backoff: none',
    {
      'request-rate(app) < 60/s': ['pass', 50],
      'request-rate(it) < 100/s': ['pass', 70],
      'request-rate(it) < 100/s in every 1s': ['fail', 150],
      'error-rate(app) < 1%': ['fail', 0.2],
    },
    'faults: [ { at: 4s, for: 2s, fail: it } ]',
  );
});

test('the request rate of clients covers the measured time in which they are active', () => {
  expectBounds(
    SERVICE,
    'arrivals: constant(50/s), until: 6s',
    { 'request-rate(app) > 40/s': ['pass', 50], 'request-rate(it) > 40/s': ['fail', 25] },
    'warmUp: 2s',
  );
});

test('the misses of a cache are the load of its database', () => {
  const nodes =
    'it: { model: redis, params: { like: redis, hitRatio: 40%, upstream: db } }, db: { model: postgres }';
  expectBounds(nodes, 'arrivals: constant(500/s)', {
    'hit-ratio(it) > 30%': ['pass', 0.4],
    'hit-ratio(it) > 50%': ['fail', 0.4],
    'request-rate(db) < 400/s': ['pass', 300],
  });
});

test.each(['hit-ratio(it) > 90%', 'backlog(app) < 1', 'backlog(it) < 1s', 'request-rate(it.read) < 1/s'])(
  '%s is refused',
  (bound) => {
    expect(read(textOf(SERVICE, OVERLOAD, [bound]))).toMatchObject({ problems: [{ path: 'expect[0]' }] });
  },
);
