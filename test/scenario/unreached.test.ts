/** A bound on something that no work can reach does not pass, and one on something that merely stays idle does. */
import { expect, test } from 'vitest';
import { runOne } from '../../src/experiment/run-one.js';
import { decided } from '../support/decided.js';
import { parsed } from '../support/evaluated.js';
import { models } from '../support/small-scenario.js';

const service = (operations: string, more = '') =>
  `{ model: service, params: { cores: 2, operations: ${operations} }${more} }`;

const SEARCH = `search: ${service('[ compute 5ms ]', ', runtime: { memory: { base: 64Mi } }')}`;
const WEB = `web: ${service('[ compute 1ms ]')}`;
const TWO_WAYS = `web: ${service('{ read: [ compute 1ms ], find: [ call search ] }')}`;
const LOG = 'kafka: { model: streaming/log, params: { topics: { orders: 1, refunds: 1 } } }';
const consumer = (topic: string) =>
  `worker: { model: streaming/consumer, params: { log: kafka, subscribe: [ ${topic} ], cores: 1, operations: [ compute 1ms ] } }`;

function scenarioOf(nodes: readonly string[], bound: string, operations = '{ read: 100% }') {
  const read = parsed(`
duration: 6s
warmUp: 1s
continue: false
nodes: { ${nodes.join(', ')} }
clients:
  users: { target: web, arrivals: poisson(50/s), keys: uniform(10), operations: ${operations} }
expect: [ "${bound}" ]
`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const resultOf = (...file: Parameters<typeof scenarioOf>) => decided(scenarioOf(...file), 3).expectations[0]!;
const failsWith = (why: string) => ({ verdict: 'fail', observed: `nothing was checked: ${why}` });

test.each([
  'utilisation(search) < 70%',
  'utilisation(search) < 70% in every 2s',
  'queue(search) < 5',
  'backlog(search) < 100',
  'backlog(search) < 100 in every 2s',
  'request-rate(search) < 500/s',
  'rate(search) < 500/s',
  'amplification(search) < 3',
  'attempts(web -> search) < 2',
  'restarts(search) < 1',
  'memory(search) < 1Gi',
])('%s fails if nothing calls the group, and passes if something does', (bound) => {
  expect(resultOf([WEB, SEARCH], bound)).toMatchObject(failsWith('nothing calls search'));
  expect(resultOf([`web: ${service('[ call search ]')}`, SEARCH], bound).verdict).toBe('pass');
});

test('a single run fails too', () => {
  const { summary } = runOne(scenarioOf([WEB, SEARCH], 'utilisation(search) < 70%'), models, '1');
  expect(summary.evaluations).toMatchObject([failsWith('nothing calls search')]);
});

test('a group that nobody calls does not affect other bounds', () => {
  expect(resultOf([WEB, SEARCH], 'utilisation(web) < 70%').verdict).toBe('pass');
});

test('an operation that no client sends leads nowhere, unlike a rare one', () => {
  const bound = 'request-rate(search) < 1/s';
  expect(resultOf([TWO_WAYS, SEARCH], bound)).toMatchObject(
    failsWith('nothing sends the operations of web that call search'),
  );
  expect(resultOf([TWO_WAYS, SEARCH], bound, '{ read: 99.9999%, find: 0.0001% }').verdict).toBe('pass');
});

test('a caller that nobody calls leads nowhere', () => {
  expect(
    resultOf([WEB, SEARCH, `admin: ${service('[ call search ]')}`], 'backlog(search) < 9'),
  ).toMatchObject(failsWith('search is called only by admin, which no request reaches'));
});

test('cores are not reached by operations that only wait', () => {
  const web = [`web: ${service('{ read: [ wait 1ms ], export: [ compute 1ms ] }')}`];
  expect(resultOf(web, 'utilisation(web) < 70%')).toMatchObject(
    failsWith('no operation that reaches web has a compute step'),
  );
  expect(resultOf(web, 'utilisation(web) < 70%', '{ export: 100% }').verdict).toBe('pass');
});

test('a consumer is reached only through its own topics', () => {
  const web = `web: ${service('[ call kafka.orders ]')}`;
  const verdictFor = (topic: string) => resultOf([web, LOG, consumer(topic)], 'utilisation(worker) < 70%');
  expect(verdictFor('refunds')).toMatchObject(
    failsWith('nothing is published to kafka that worker consumes'),
  );
  expect(verdictFor('orders').verdict).toBe('pass');
});

test.each<[string, string, string[]]>([
  [
    'a standby',
    'request-rate(search) < 1/s',
    [
      'web: { model: traffic/load-balancer, params: { upstream: api, backup: search } }',
      `api: ${service('[ compute 1ms ]')}`,
      SEARCH,
    ],
  ],
  [
    'a fallback',
    'utilisation(search) < 1%',
    [
      `web: ${service('[ call api ]', ', calls: { api: { fallback: call(search) } }')}`,
      `api: ${service('[ compute 1ms ]')}`,
      SEARCH,
    ],
  ],
  [
    'a dead-letter queue',
    'backlog(dead) < 1',
    [
      `web: ${service('[ publish jobs ]')}`,
      'jobs: { model: messaging/queue, params: { consumers: search, deadLetters: dead, maxDeliveries: 3 } }',
      'dead: { model: messaging/queue }',
      SEARCH,
    ],
  ],
  [
    'a database behind a cache',
    'request-rate(db) < 1/s',
    ['web: { model: caching/cache, params: { upstream: db, hitRatio: 100% } }', 'db: { model: database }'],
  ],
  [
    'the callee of scheduled work',
    'utilisation(search) < 70%',
    [
      WEB,
      SEARCH,
      'cron: { model: service, params: { schedule: { job: 1s }, operations: { job: [ call search ] } } }',
    ],
  ],
])('a bound on %s can pass', (_, bound, nodes) => {
  expect(resultOf(nodes, bound)).toMatchObject({ verdict: 'pass' });
});

test('a bound on an election needs no requests, unlike one on the cores of its candidates', () => {
  const nodes = [
    WEB,
    'locks: { model: coordination/locks }',
    `workers: ${service('[ { if leader(locks): [ compute 1ms ] } ]', ', count: 2')}`,
  ];
  expect(resultOf(nodes, 'mean(workers.false-failovers) < 1').verdict).toBe('pass');
  expect(resultOf(nodes, 'utilisation(workers) < 70%')).toMatchObject(failsWith('nothing calls workers'));
});
