/** The timers and limits of the models are listed as assumed exactly when they are unstated and act. */
import { describe, expect, test } from 'vitest';
import { statsOf } from '../../src/analysis/metrics/metrics.js';
import { assumedIn } from '../../src/experiment/explain/assumed-values.js';
import { runOne } from '../../src/experiment/run-one.js';
import { parsed } from '../support/evaluated.js';
import { models, type Settings } from '../support/small-scenario.js';

/** The group `it` is the one under test. */
const FILE = `
duration: 10s
warmUp: 1s
nodes:
  it: { model: database }
clients:
  users: { target: it, arrivals: constant(2/s) }
`;

function run(settings: Settings) {
  const result = parsed(FILE, settings);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const { scenario } = result;
  const outcome = runOne(scenario, models, '1');
  if (outcome.kind !== 'finished') throw new Error('the run was lost');
  return {
    scenario,
    summary: outcome.summary,
    assumed: assumedIn(scenario, [outcome.summary]).assumed ?? [],
  };
}

const listed = (param: string, settings: Settings) =>
  run(settings).assumed.find(({ setting }) => setting === `nodes.it.params.${param}`);

const it = (model: string, params = '', count = 1) => ({
  'nodes.it': `{ model: ${model}, count: ${count}, params: { ${params} } }`,
});
const own = (param: string, value: string) => ({ [`nodes.it.params.${param}`]: value });
const users = (key: string, value: string) => ({ [`clients.users.${key}`]: value });
const api = (step: string, params = '') => ({
  'nodes.api': `{ model: service, params: { operations: [ ${step} ], ${params} } }`,
});
const db = (service: string) => ({ 'nodes.db': `{ model: database, params: { service: ${service} } }` });
const fault = (action: string, seconds: number) => ({
  faults: `[ { at: 5s, for: ${seconds}s, ${action} } ]`,
  duration: `${seconds + 6}s`,
});
const burst = (size: number) => ({ ...users('arrivals', `"every(3s, batch=${size})"`), duration: '5s' });
const once = (duration: string) => ({ ...users('arrivals', 'trace([2s])'), duration });
const workers = (count: number) => ({
  'nodes.api': `{ model: consumer, count: ${count}, params: { log: it, operations: [ wait 1ms ] } }`,
});

const READS = { ...db('1ms'), ...users('operations', '{ read: 100% }'), ...users('keys', 'uniform(2)') };
const CACHE = { ...READS, ...it('cache', 'upstream: db') };
const PROXY = { ...READS, ...it('caching/http-proxy', 'upstream: db') };
const MANY_KEYS = users('keys', 'uniform(1000000)');
const QUEUE = { ...it('queue', 'consumers: api'), ...api('wait 1ms') };
const CONSUMER = {
  ...it('consumer', 'log: log, operations: [ wait 1ms ]'),
  'nodes.log': '{ model: log }',
  ...users('target', 'log'),
};
const BUSY_CONSUMER = { ...CONSUMER, ...own('operations', '[ wait 1s ]') };
const PARTITIONS = { 'nodes.log.params.partitions': '8' };
const BALANCER = { ...it('load-balancer', 'upstream: api, connections: close'), ...api('wait 1ms') };
const POOLER = { ...it('databases/pooler', 'upstream: db'), ...db('1ms') };
const SAGA = { ...it('transactions/saga', 'steps: [ api ]'), ...api('wait 1ms') };

/** The model, the parameter, a scenario in which it does not act, and the changes that make it act. */
const CASES: [string, string, Settings, Settings][] = [
  ['database', 'failoverAfter', it('database', '', 2), fault('crash: it/1', 35)],
  ['database', 'queueLimit', burst(110), own('maxConnections', '5')],
  [
    'database',
    'deadlockTimeout',
    { ...burst(20), ...users('transactions', '{ pay: transfer }') },
    users('keys', 'uniform(2)'),
  ],
  [
    'database with idle connections',
    'maxConnections',
    { ...users('connection', 'tcp(idle=60s)'), ...users('arrivals', 'constant(50/s)') },
    users('count', '150'),
  ],
  ['warm cache', 'capacity', CACHE, MANY_KEYS],
  [
    'cold cache',
    'capacity',
    { ...CACHE, ...MANY_KEYS, ...own('start', 'cold') },
    users('arrivals', 'constant(1050/s)'),
  ],
  ['proxy', 'capacity', { ...PROXY, ...own('ttl', 'unlimited') }, MANY_KEYS],
  ['proxy', 'ttl', { ...PROXY, ...own('start', 'cold') }, { duration: '70s' }],
  ['queue', 'prefetch', QUEUE, api('wait 1s')],
  ['queue', 'visibilityTimeout', { ...QUEUE, ...once('31min') }, api('wait 40min')],
  ['queue', 'heartbeatTimeout', { ...QUEUE, ...fault('crash: api', 100) }, fault('pause: api', 100)],
  ['log', 'partitions', { ...it('log'), ...workers(1) }, workers(2)],
  ['log', 'nodeTimeout', { ...it('log', '', 3), ...fault('pause: it/1', 2) }, fault('pause: it/1', 12)],
  ['consumer', 'handlers', BUSY_CONSUMER, PARTITIONS],
  [
    'consumer',
    'sessionTimeout',
    { ...CONSUMER, 'nodes.it.count': '2', ...fault('pause: it/1', 5) },
    fault('crash: it/1', 50),
  ],
  ['consumer', 'maxPollInterval', { ...CONSUMER, ...once('310s') }, own('operations', '[ wait 6min ]')],
  ['balancer', 'check', { ...BALANCER, ...fault('crash: api', 1) }, fault('crash: api', 8)],
  [
    'balancer',
    'connectTimeout',
    { ...BALANCER, ...fault('crash: api', 3) },
    fault('partition: isolate(api)', 3),
  ],
  [
    'gateway',
    'storeTimeout',
    {
      ...it('gateway', 'upstream: api, limit: 100, limiterStore: store'),
      ...api('wait 1ms'),
      'nodes.store': '{ model: traffic/limiter-store }',
      ...fault('crash: store', 2),
    },
    fault('pause: store', 2),
  ],
  [
    'autoscaler',
    'max',
    {
      ...it('autoscaler', 'group: api, target: 60%'),
      ...api('compute 1ms', 'cores: 1'),
      'nodes.api.count': '10',
      ...users('target', 'api'),
      duration: '100s',
    },
    { 'nodes.api.params.operations': '[ compute 4.9s ]' },
  ],
  [
    'function',
    'maxConcurrency',
    { ...it('scaling/function', 'upstream: api, instanceConcurrency: 50'), ...api('wait 1s') },
    burst(110),
  ],
  ['pooler', 'poolSize', { ...POOLER, ...burst(5) }, { ...db('1s'), ...users('arrivals', 'constant(25/s)') }],
  [
    'pooler',
    'queryWaitTimeout',
    { ...POOLER, ...own('poolSize', '1'), ...users('maxOperations', '3'), duration: '130s' },
    db('200s'),
  ],
  ['leaderless store', 'timeout', it('replication/leaderless', 'r: 3, w: 3', 3), fault('pause: it/3', 8)],
  [
    'lock service',
    'lease',
    { ...it('coordination/locks'), ...api('{ with lock(it): [ wait 5s ] }'), ...users('target', 'api') },
    fault('crash: api', 20),
  ],
  ['saga', 'stepDeadline', SAGA, fault('pause: api', 4)],
];

test.each(CASES)('%s: %s is listed only if it is unstated and acts', (_, param, calm, changes) => {
  const acting = { ...calm, ...changes };
  const assumed = listed(param, acting);
  expect(assumed?.amount).toBeGreaterThan(0);
  expect(listed(param, { ...acting, ...own(param, assumed!.value) })).toBeUndefined();
  expect(listed(param, calm)).toBeUndefined();
});

test.each<[string, string, Settings]>([
  ['capacity', 'a memory limit', { ...CACHE, ...MANY_KEYS, ...own('memory', '1MB') }],
  [
    'ttl',
    'max-age',
    { ...PROXY, 'nodes.db': '{ model: caching/http-origin, params: { headers: [ max-age=1 ] } }' },
  ],
  ['prefetch', 'the number of threads', { ...QUEUE, ...api('wait 2s', 'threads: 2') }],
  [
    'visibilityTimeout',
    'a list of timeouts',
    { ...QUEUE, ...api('wait 2s'), ...own('visibilityTimeouts', '[ 1s ]') },
  ],
  ['handlers', 'the number of threads', { ...BUSY_CONSUMER, ...PARTITIONS, ...own('threads', '1') }],
  ['partitions', 'a list of topics', { ...it('log', 'topics: { orders: 1 }'), ...workers(2) }],
  ['poolSize', 'a failed database', { ...POOLER, ...fault('crash: db', 3) }],
  ['throughput', 'the cost of a batch', it('log', 'batchCost: 1s')],
  ['maxBatch', 'a slow follower', { ...it('consensus/raft', '', 3), ...fault('pause: it/3', 2) }],
])('%s is not listed for the effects of %s', (param, _, settings) => {
  expect(listed(param, settings)).toBeUndefined();
});

test('a limit with a stated queue makes work wait, and the queue rejects it', () => {
  const effectWith = (length: string) =>
    listed('maxConnections', { ...burst(120), ...own('queueLimit', length) })?.effect;
  expect([effectWith('5'), effectWith('0')]).toEqual(['waited', 'rejected']);
});

describe('calls to a slow, healthy group', () => {
  test.each<[string, Settings]>([
    ['saga', { ...SAGA, ...api('wait 15s') }],
    ['read model', { ...it('messaging/read-model', 'upstream: db'), ...db('15s') }],
    ['origin server', { ...it('caching/http-origin', 'upstream: db'), ...db('15s') }],
  ])('the %s waits for the response', (_, settings) => {
    const { summary } = run({ ...settings, ...once('20s'), ...users('operations', '{ write: 100% }') });
    expect(statsOf(summary.metrics, 'users', undefined, 'always').ok).toBe(1);
  });

  test('the clients of a saga do not send the operations of its steps', () => {
    const { scenario } = run({ ...SAGA, 'nodes.api': '{ model: transactions/task }' });
    expect(scenario.clients[0]!.operations.map(({ f }) => f)).toEqual(['read', 'write']);
  });
});

test.each(['r', 'w'])(
  'the consistency level %s of Cassandra is listed unless the file states it',
  (param) => {
    expect(listed(param, it('cassandra', '', 3))).toMatchObject({ value: '2' });
    expect(listed(param, it('cassandra', `${param}: 1`, 3))).toBeUndefined();
  },
);
