/** Load balancers, queues and other models follow a group that changes size, or say that they cannot. */
import { describe, expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';
import { metered } from '../../support/metered.js';
import { arrivalsByNode } from '../../support/record.js';
import { S } from '../../support/scenario.js';
import { api, problemsOf, resized, users, verdictsOf } from './members.js';

const UP_AND_DOWN = { 5: 5, 15: 1, 23: 3 };
const WAITS = { operations: 'wait 200ms' };

const balanced = (params: object, lifecycle: object = {}, more: object = {}) =>
  resized(UP_AND_DOWN, {
    nodes: {
      lb: { model: 'traffic/load-balancer', params: { upstream: 'api', ...params } },
      api: api(WAITS, lifecycle),
    },
    clients: users('lb', 20),
    expect: ['availability(users) >= 100%'],
    ...more,
  });

const failuresIn = (text: string) =>
  evaluated(text).record.clients[0]!.operations.filter(({ outcome }) => outcome !== 'ok').length;

/** The number of requests that each node of `api` has received. */
const arrivalsIn = (text: string) => arrivalsByNode(evaluated(text).record.timeSeries, 'api', 'threads');

describe('a load balancer', () => {
  const ALGORITHMS = ['round-robin', 'least-connections', 'random', 'power-of-d', 'hash', 'consistent-hash'];
  test.each([
    ...['none', 'nginx', 'haproxy'].flatMap((like) => ALGORITHMS.map((balance) => ({ like, balance }))),
    ...['smooth-weighted', 'static-round-robin', 'peak-ewma'].map((balance) => ({ balance })),
    { balance: 'first', maxConnections: 1 },
    { balance: 'consistent-hash', loadBound: 125 },
    { maxConnections: 2, queueScope: 'per-server' },
    { check: 'connect', checkInterval: '1s', maxFails: 1, slowStart: '2s' },
    { balancePer: 'connection', keepAliveRequests: 5, connections: 'keep-alive' },
  ])('uses new servers and loses no request with %j', (params) => {
    const text = balanced(
      params,
      {},
      'maxConnections' in params ? { clients: users('lb', 13, { until: '16s' }) } : {},
    );
    expect(failuresIn(text)).toBe(0);
    expect(arrivalsIn(text).filter((each) => each > 0).length).toBeGreaterThan(2);
  });

  test('negative control: requests are refused if a server stops before the balancer learns of it', () => {
    expect(failuresIn(balanced({}, { preStop: '0s', discovery: '2s' }))).toBeGreaterThan(20);
  });

  test('a new server begins with a slow start', () => {
    const [plain, slow] = [{}, { slowStart: '20s' }].map(
      (params) =>
        arrivalsIn(balanced(params, {}, { duration: '14s', clients: users('lb', 20, { until: '14s' }) }))[2]!,
    );
    expect(slow).toBeLessThan(plain! / 2);
  });

  test('health checks take a new server out of rotation', () => {
    const faults = [{ at: '8s', pause: 'api/3', for: '6s' }];
    const slow = (params: object) =>
      evaluated(balanced(params, {}, { faults })).record.clients[0]!.operations.filter(
        ({ invokedAt, completedAt }) => completedAt! - invokedAt > S,
      ).length;
    expect(slow({ check: 'request', checkInterval: '500ms', fall: 1 })).toBeLessThan(slow({}) / 3);
  });

  test('the utilisation of connection slots refers to the servers that exist', () => {
    const text = resized(
      { 1: 4 },
      {
        duration: '26s',
        warmUp: '5s',
        nodes: {
          lb: { model: 'traffic/load-balancer', params: { upstream: 'api', maxConnections: 2 } },
          api: api(WAITS),
        },
        clients: users('lb', 20),
      },
    );
    expect(metered(text)['lb connection slots']!.utilisation).toBeCloseTo(0.5, 1);
  });
});

describe('a queue', () => {
  const queued = (lifecycle: object, broker: object = {}, more: object = {}) =>
    resized(UP_AND_DOWN, {
      nodes: {
        jobs: { model: 'messaging/queue', params: { consumers: 'api', prefetch: 2 }, ...broker },
        api: api({ threads: 1, operations: 'wait 700ms' }, lifecycle),
      },
      clients: users('jobs', 4, { until: '20s' }),
      ...more,
    });
  const counted = (text: string, counter: string) =>
    evaluated(text).record.counters.reduce((sum, { name, value }) => sum + (name === counter ? value : 0), 0);
  const redeliveries = (text: string) => counted(text, 'delivered') - counted(text, 'acked');

  test.each([1, 3])('with %i nodes delivers each message once while consumers come and go', (count) => {
    const text = queued({}, { count });
    expect([counted(text, 'published'), redeliveries(text)]).toEqual([counted(text, 'acked'), 0]);
    expect(arrivalsIn(text).length).toBe(5);
  });

  test('negative control: a consumer that is killed loses its deliveries', () => {
    expect(redeliveries(queued({ gracePeriod: '1ms' }))).toBeGreaterThan(0);
  });

  test('a consumer that refuses a delivery while it drains gets no further one', () => {
    const text = queued({ preStop: '0s', discovery: '3s' });
    expect(redeliveries(text)).toBeLessThanOrEqual(4 * 2);
  });

  test('a consumer joins only after discovery, and again after a crash', () => {
    expect(arrivalsIn(queued({ discovery: '1h' })).filter((each) => each > 0).length).toBe(2);
    const text = queued({}, {}, { faults: [{ at: '17s', crash: 'api/1', for: '100ms' }], duration: '23s' });
    expect(counted(text, 'acked')).toBeGreaterThan(counted(queued({}, {}, { duration: '23s' }), 'acked') - 3);
  });

  test.each([
    ['queue(jobs)', '5 per node'],
    ['backlog(jobs)', '5 per node'],
    ['lag(jobs)', '2s'],
  ])('an autoscaler starts consumers from zero on %s', (metric, target) => {
    const text = JSON.stringify({
      duration: '5min',
      nodes: {
        jobs: { model: 'messaging/queue', params: { consumers: 'api' } },
        api: { ...api(WAITS), count: 0 },
        scaler: { model: 'scaling/autoscaler', params: { group: 'api', min: 0, metric, target } },
      },
      clients: users('jobs', 8, { until: '1min' }),
    });
    expect(counted(text, 'acked')).toBe(counted(text, 'published'));
  });
});

test.each([
  ['traffic/gateway', { upstream: 'db' }],
  ['traffic/load-balancer', { upstream: 'db' }],
  ['queueing/dispatcher', { upstream: 'db' }],
  ['queueing/station', { servers: 100, service: '3s' }],
  ['caching/service', { upstream: 'db', operations: 'call db' }],
])('a group of %s finishes its requests when it shrinks', (model, params) => {
  const text = resized(UP_AND_DOWN, {
    nodes: {
      api: { model, count: 2, params, lifecycle: { preStop: '1100ms' } },
      db: { model: 'service', params: { operations: 'wait 900ms' } },
    },
    clients: users('api', 20, { balance: 'round-robin' }),
  });
  expect(failuresIn(text)).toBe(0);
});

test('a write invalidates the caches of all nodes that are running', () => {
  const cached = (invalidation: string) =>
    resized(UP_AND_DOWN, {
      nodes: {
        api: {
          model: 'caching/service',
          count: 2,
          params: { upstream: 'db', operations: 'call db', ttl: '1min', invalidation },
        },
        db: { model: 'database' },
      },
      clients: users('api', 20, {
        balance: 'round-robin',
        keys: 'uniform(2)',
        operations: { read: '80%', write: '20%' },
      }),
      expect: ['linearizable(users)'],
    });
  expect([verdictsOf(cached('sync')), verdictsOf(cached('ttl'))]).toEqual([['pass'], ['fail']]);
});

test.each([
  ['nodes.front.params.upstream', { model: 'queueing/fork-join', params: { upstream: 'api' } }],
  ['nodes.front.params.upstream', { model: 'partitioning/tenants', params: { upstream: 'api' } }],
  ['nodes.front.params.next', { model: 'queueing/station', params: { next: { api: '50%' } } }],
  ['nodes.front.params.deadLetters', { model: 'messaging/queue', params: { deadLetters: 'api' } }],
  [
    'nodes.front.params.copyPer',
    { model: 'messaging/queue', params: { subscribers: 'api', copyPer: 'node' } },
  ],
  [
    'nodes.front.params.weights',
    { model: 'traffic/load-balancer', params: { upstream: 'api', weights: [2, 1] } },
  ],
  ['nodes.front.params.operations', { model: 'service', params: { operations: 'call every api' } }],
  [
    'nodes.front.calls.api.balance',
    { model: 'service', params: { operations: 'call api' }, calls: { api: { balance: 'weighted(2, 1)' } } },
  ],
])('%s cannot refer to a group that changes size: %j', (path, front) => {
  const nodes = { front, api: { model: 'service', count: 2 } };
  const clients = users('front', 1);
  expect(problemsOf(resized({}, { nodes, clients }))).toMatchObject([{ path }]);
  expect(problemsOf(JSON.stringify({ duration: '30s', nodes, clients }))).toEqual([]);
});
