/** The declared changes and the proposals of each family lead to the remedies for its typical failures. */
import { expect, test } from 'vitest';
import { furtherMetrics } from '../../models/scaling/plugin/proposals.js';
import { advised, remedyPaths } from '../support/advice.js';
import { evaluated } from '../support/evaluated.js';

const LOG = `
duration: 20s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 1 } } }
  billing: { model: streaming/consumer, params: { log: kafka, operations: [ wait 100ms ] } }
clients:
  shop: { target: kafka, arrivals: constant(15/s), operations: { publish: 100% }, keys: uniform(1000) }
expect: [ lag(billing) < 4s ]`;

const QUEUE = `
duration: 20s
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers, visibilityTimeout: 6s, onDisconnect: wait } }
  workers: { model: service, count: 3, params: { operations: [ wait 500ms ] } }
clients:
  app: { target: jobs, arrivals: constant(3/s), operations: { publish: 100% } }
faults: [ { at: 5s, pause: workers/1 } ]
expect: [ lag(workers) < 3s ]`;

const REGIONS = `
duration: 20s
regions: { east: { rtt: { west: 60ms } }, west: {} }
nodes:
  db: { model: database, count: 5, placement: [east, east, west, west, west], params: { failoverAfter: 1s } }
clients:
  app: { target: db, placement: east, arrivals: constant(10/s), operations: { write: 100% }, balance: primary }
faults: [ { at: 3s, for: 3s, partition: 'split(region(east), region(west))' } ]
expect: [ p50(app) < 30ms ]`;

const CRASHING = `
duration: 20s
nodes:
  api: { model: service, params: { operations: [ if concurrency above 5: [ crash for 1s ], wait 10ms ] } }
clients:
  users: { target: api, arrivals: "constant(30/s, batch=6)" }
expect: [ availability(users) > 70% ]`;

const SCALED = `
duration: 60s
nodes:
  api: { model: service, lifecycle: { start: 0s, discovery: 0s }, params: { threads: 1, queueLimit: 5, operations: wait 400ms } }
  hpa:
    model: scaling/autoscaler
    params: { group: api, max: 2, metric: rate(users), target: 1.5/s per node, window: 2s, delay: 0s, decisionInterval: 1s }
clients:
  users: { target: api, balance: round-robin, arrivals: "profile(0s 1/s, 10s 1/s, 20s 9/s)", timeout: 5s }
expect: [ availability(users) > 75% ]`;
const ON_CPU = {
  'nodes.hpa.params.max': '10',
  'nodes.hpa.params.metric': 'cpu(api)',
  'nodes.hpa.params.target': '50%',
};
const BEHIND_QUEUE = {
  'nodes.jobs': '{ model: messaging/queue, params: { consumers: api } }',
  'clients.users.target': 'jobs',
  'clients.users.operations': '{ publish: 100% }',
  expect: '[ lag(api) < 10s ]',
};

const RELEASE = `
duration: 100s
nodes:
  api: { model: service, count: 4, lifecycle: { start: 20s, preStop: 5s }, versions: { v2: {} }, params: { threads: 1, queueLimit: 1, operations: wait 780ms } }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 10s, maxUnavailable: 50% } }
clients:
  users: { target: api, balance: round-robin, arrivals: constant(5/s), timeout: 5s }
expect: [ availability(users) > 95% ]`;
const DEFECTIVE = {
  duration: '7min',
  expect: '[ availability(users) > 85% ]',
  'clients.users.arrivals': 'constant(1/s)',
  'nodes.api.versions.v2.errors': '100%',
  'nodes.prom': '{ model: releases/monitoring, params: { targets: api } }',
};

const TWO_TIERS = `
nodes:
  edge: { model: caching/http-proxy, params: { like: nginx, upstream: shield } }
  shield: { model: caching/http-proxy, params: { like: nginx, upstream: origin } }
  origin: { model: caching/http-origin, params: { headers: [ public, max-age=20 ], service: 20ms } }
clients:
  users: { target: edge, arrivals: poisson(5/s), keys: uniform(3) }
expect: [ max(edge.age) < 15s ]`;

test.each([
  ['origin.params.headers', TWO_TIERS],
  ['kafka.params.topics.orders', LOG],
  ['jobs.params.visibilityTimeout', QUEUE],
  ['db.params.promotable', REGIONS],
  ['api.params.queueLimit', CRASHING],
  ['hpa.params.max', SCALED],
  ['deploy.params.maxUnavailable', RELEASE],
])('a remedy sets %s', async (path, text) => {
  expect(remedyPaths(await advised(text)).flat()).toContain(`nodes.${path}`);
});

test('more partitions are no remedy if all records have the same key', async () => {
  const paths = remedyPaths(await advised(LOG, { 'clients.shop.keys': 'uniform(1)' }));
  expect(paths).toEqual([['nodes.billing.params.operations.0']]);
});

test('the remedy for a defective version is a gate, and not another version', async () => {
  const report = await advised(RELEASE, DEFECTIVE);
  expect(remedyPaths(report).flat()).toContain('nodes.deploy.params.gate');
  expect(remedyPaths(report).flat()).not.toContain('nodes.api.versions.v2');
});

test.each([
  ['busy threads', ON_CPU],
  ['queue', { ...ON_CPU, ...BEHIND_QUEUE }],
])('an autoscaler that misses the load passes with the proposed metric of its %s', (_, settings) => {
  const { scenario, verdicts } = evaluated(SCALED, settings);
  expect(verdicts).toEqual(['fail']);
  expect(evaluated(SCALED, { ...settings, ...furtherMetrics(scenario)[0]!.set }).verdicts).toEqual(['pass']);
});
