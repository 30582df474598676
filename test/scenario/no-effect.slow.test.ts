/** An explicit setting that can have no effect is an error, and defaults adapt to explicit values. */
import { describe, expect, test } from 'vitest';
import { printScenario } from '../../src/scenario/print.js';
import { shrinkPolicies } from '../../src/sim/calls/policy.js';
import { evaluated, parsed } from '../support/evaluated.js';
import { models, type Settings } from '../support/small-scenario.js';

const calling = (policy: string, rest = '') => `duration: 10s
nodes: { api: { model: service, count: 3 } }
clients: { users: { target: api, arrivals: constant(10/s), ${policy} } }
${rest}`;

const serving = (model: string, params: string, rest = '') => `duration: 1s
nodes:
  it: { model: ${model}, count: 3, params: { ${params} } }
  api: { model: service }
  db: { model: transactions/store }
  task: { model: transactions/task }
  redis: { model: caching/cache }
  counters: { model: traffic/limiter-store }
${rest}`;

function pathsOf(text: string, settings: Settings = {}): readonly string[] {
  const read = parsed(text, settings);
  return read.ok ? [] : read.problems.map(({ path }) => path);
}

function scenarioOf(text: string, settings: Settings = {}) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

test.each([
  ['backoff', 'backoff: constant(1s)', 'backoff: constant(1s), attempts: 2'],
  ['backoff', 'like: got, attempts: 1, backoff: constant(1s)', 'like: got, attempts: 1'],
  ['budget', 'budget: share(10%), attempts: 1', 'budget: share(10%), like: got'],
  ['hedge', 'hedge: after(1s), timeout: 1s', 'hedge: after(999ms), timeout: 1s'],
  ['hedge', 'hedge: after(2s), timeout: 2s, attempts: 3', 'hedge: after(2s), timeout: 3s'],
  ['hedge', 'hedge: after(200ms), deadline: 100ms', 'hedge: after(2s), deadline: 3s'],
  ['hedge', 'hedge: after(2s), timeout: 1s', 'hedge: after(2s, onFailure=true), timeout: 1s'],
  ['retry', 'retry: safe', 'retry: safe, attempts: 2'],
  ['limit', 'limit: pool(5, queueLimit=0, queueTimeout=1s)', 'limit: pool(5, queueLimit=1, queueTimeout=1s)'],
  ['pushback', 'pushback: exactly', 'pushback: ignore'],
  ['eject', 'eject: share(50%)', 'eject: share(50%, members=3)'],
  ['eject', 'eject: share(100%, members=3)', 'eject: share(99%, members=3)'],
  ['eject', 'eject: share(members=3, max=0%)', 'eject: share(members=3, max=1%)'],
  ['eject', 'eject: outliers(1.9, members=3)', 'eject: outliers(1.4, members=3)'],
  ['breaker', 'breaker: share(50%, last=5, min=10)', 'breaker: share(50%, last=5, min=5)'],
  ['breaker', 'breaker: share(50%, last=unlimited, min=auto)', 'breaker: share(50%, min=auto)'],
  ['breaker', 'like: opossum, breaker: share(100%)', 'breaker: share(100%)'],
  ['breaker', 'like: opossum, breaker: share(last=20)', 'like: opossum, breaker: share(min=20)'],
  ['breaker', 'breaker: share(50%, buckets=5)', 'like: opossum, breaker: share(buckets=5)'],
])('%s has no effect in { %s }, but { %s } is accepted', (key, bad, good) => {
  expect(pathsOf(calling(bad))).toEqual([`clients.users.${key}`]);
  expect(pathsOf(calling(good))).toEqual([]);
});

test.each([
  ['caching/cache', 'beta', 'beta: 1', 'stampede: xfetch, ttl: 1s'],
  ['caching/cache', 'jitter', 'jitter: 10%', 'ttl: 1s'],
  ['caching/service', 'jitter', 'jitter: 10%, upstream: api', 'negativeTtl: 1s'],
  ['service', 'queueLimit', 'queueLimit: 5', 'threads: 2'],
  ['service', 'priorities', 'threads: 2, priorities: [request]', 'discipline: priority'],
  ['traffic/load-balancer', 'queueTimeout', 'upstream: api, queueTimeout: 1s', 'maxConnections: 1'],
  ['caching/cache', 'flushAfter', 'flushAfter: 1s, upstream: api', 'writePolicy: behind'],
  ['traffic/load-balancer', 'retryErrors', 'upstream: api, retryErrors: true', 'like: haproxy'],
  ['traffic/load-balancer', 'choices', 'upstream: api, choices: 3, balance: random', 'like: haproxy'],
  ['traffic/gateway', 'storeTimeout', 'upstream: api, storeTimeout: 1s', 'limiterStore: counters'],
  ['messaging/queue', 'overflow', 'overflow: drop-head', 'queueLimit: 0'],
  ['replication/leader-follower', 'acks', 'acks: 2', 'replication: semi-sync'],
  ['traffic/load-balancer', 'priorityOffset', 'upstream: api, priorityOffset: 1ms', 'maxConnections: 1'],
  ['partitioning/hot-keys', 'processes', 'upstream: api, processes: 2', 'mitigation: coalesce'],
  ['transactions/store', 'heartbeat', 'heartbeat: 10ms', 'replicas: 3'],
  ['transactions/saga', 'onKeyConflict', 'steps: task, onKeyConflict: replay', 'reusedKeys: 1%'],
])('%s: %s has no effect in { %s } without { %s }', (model, param, params, needed) => {
  expect(pathsOf(serving(model, params))).toEqual([`nodes.it.params.${param}`]);
  expect(pathsOf(serving(model, `${params}, ${needed}`))).toEqual([]);
});

test.each([
  [
    'traffic/gateway',
    'limiterStore',
    'upstream: api, limiterStore: redis',
    'upstream: api, limiterStore: counters',
  ],
  ['traffic/gateway', 'limiterStore', 'upstream: api, limiterStore: api', 'upstream: api'],
  ['queueing/station', 'queueTimeout', 'queueTimeout: 1s, queueLimit: 0', 'queueTimeout: 1s, queueLimit: 1'],
  ['transactions/saga', 'steps', 'steps: [task, db]', 'steps: [task, api]'],
  ['transactions/saga', 'steps', 'style: choreographed, steps: api', 'style: choreographed, steps: task'],
  ['replication/leader-follower', 'heartbeat', 'heartbeat: 1s', 'heartbeat: 1s, replication: async'],
])('%s rejects %s in { %s }, but accepts { %s }', (model, param, bad, good) => {
  expect(pathsOf(serving(model, bad))).toEqual([`nodes.it.params.${param}`]);
  expect(pathsOf(serving(model, good))).toEqual([]);
});

describe.each([
  ['service', 'discipline: lifo', 'threads', '2', 'unlimited'],
  ['service', 'codelTarget: 5ms, codelInterval: 1s', 'threads', '2', 'unlimited'],
  ['service', 'lifoAfter: 5ms, threads: 2', 'discipline', 'fifo', 'lifo'],
  ['queueing/station', 'shed: by-priority', 'queueLimit', '5', 'unlimited'],
  ['queueing/station', 'retries: 2, randomBackoff: 1s', 'queueLimit', '5', 'unlimited'],
  ['caching/cache', 'stampede: xfetch, beta: 2', 'ttl', '1s', 'unlimited'],
  ['caching/cache', 'refreshAhead: 1s, upstream: api', 'ttl', '9s', 'unlimited'],
  ['caching/cache', 'negativeTtl: 5s', 'ttl', '9s', '1s'],
  ['caching/cache', 'holdOff: 1s', 'invalidation', 'sync', 'ttl'],
  ['caching/cache', 'replicas: 2, warmFor: 1s', 'partitioner', 'ring', 'none'],
  ['traffic/gateway', 'burst: 3, upstream: api', 'algorithm', 'token-bucket', 'fixed-window'],
  ['traffic/load-balancer', 'slowStart: 1s, upstream: api', 'balance', 'round-robin', 'hash'],
  ['traffic/load-balancer', 'queueTimeout: 1s, maxConnections: 1, upstream: api', 'queueLimit', '1', '0'],
  [
    'traffic/load-balancer',
    'queueTimeout: 1s, maxConnections: 1, upstream: api',
    'queueScope',
    'common',
    'none',
  ],
  [
    'traffic/load-balancer',
    'queueLimit: 4, maxConnections: 1, upstream: api',
    'queueScope',
    'common',
    'none',
  ],
  ['service', 'discipline: lifo, threads: 2', 'queueLimit', '1', '0'],
  ['caching/cache', 'capacity: 5', 'memory', '0B', '1MB'],
  ['queueing/fork-join', 'hedgeAfter: 1s, upstream: api', 'timeout', '2s', '1s'],
  ['regions/dns', 'fall: 5, upstream: api', 'check', 'connect', 'none'],
  ['streaming/log', 'idempotence: true', 'requiredAcks', 'all', '1'],
  ['messaging/queue', 'preVote: false', 'replication', 'raft', 'mirrors'],
  ['messaging/queue', 'backoffFactor: 2', 'backoff', '1s', '0s'],
  ['messaging/queue', 'prefetch: 5', 'ack', 'manual', 'auto'],
  ['messaging/queue', 'maxDeliveries: 5', 'ack', 'manual', 'auto'],
  ['messaging/queue', 'onFailure: reject', 'ack', 'manual', 'auto'],
])('%s with { %s } needs %s: %s, not %s', (model, params, cause, good, bad) => {
  const path = `nodes.it.params.${cause}`;
  const textWith = (value: string, rest = '') => serving(model, `${params}, ${cause}: ${value}`, rest);

  test('in a file', () => {
    expect(pathsOf(textWith(good))).toEqual([]);
    expect(pathsOf(textWith(bad))).toEqual([`nodes.it.params.${params.split(':')[0]}`]);
  });

  test('but an experiment may vary the required setting, and the printed scenario parses', () => {
    expect(pathsOf(textWith(good, `sweep: { ${path}: [${good}, ${bad}] }`))).toEqual([]);
    expect(pathsOf(printScenario(scenarioOf(textWith(good), { [path]: bad }), models))).toEqual([]);
    expect(pathsOf(textWith(bad), { duration: '2s' })).toHaveLength(1);
  });
});

test('a parameter is reset only at the points where it has no effect', () => {
  const at = (threads: string) =>
    scenarioOf(serving('service', 'discipline: lifo'), { 'nodes.it.params.threads': threads }).nodes[0]!;
  expect(['2', 'unlimited'].map((threads) => at(threads).params.discipline)).toEqual(['lifo', 'fifo']);
});

test('contradictory settings are rejected even in an experiment', () => {
  const cache = serving('caching/cache', 'upstream: api, refreshAhead: 1s, ttl: 9s');
  expect(pathsOf(cache, { 'nodes.it.params.ttl': '1s' })).toEqual(['nodes.it.params.refreshAhead']);
});

test('the problem has a position, says what is needed, and has a hint', () => {
  expect(
    parsed(serving('service', 'operations: [call api] }, calls: { api: { backoff: constant(1s) }')),
  ).toMatchObject({
    problems: [
      {
        path: 'nodes.it.calls.api.backoff',
        line: 3,
        column: 96,
        expected: 'more than one attempt; otherwise this setting has no effect',
        hint: 'set attempts to 2 or more, or remove backoff',
      },
    ],
  });
});

test('each condition of a built-in model names values that its parameter can have', () => {
  for (const { name, params, appliesWhen = {} } of models.values())
    for (const conditions of Object.values(appliesWhen).flat())
      for (const [param, values] of Object.entries(conditions as object))
        if (Array.isArray(values))
          expect(params[param].options ?? [true, false], name).toEqual(expect.arrayContaining(values));
});

describe('an experiment may change the other setting', () => {
  const BACKOFF = 'backoff: constant(1s)';
  const ATTEMPTS = 'clients.users.attempts';

  test.each([
    `sweep: { ${ATTEMPTS}: [1, 3] }`,
    `sweep: { mode: { once: {}, thrice: { ${ATTEMPTS}: 3 } } }`,
    `hunt: { vary: { ${ATTEMPTS}: [1, 3] } }`,
  ])('%s', (section) => {
    expect(pathsOf(calling(BACKOFF, section))).toEqual([]);
    expect(pathsOf(calling(BACKOFF, section), { duration: '1s' })).toEqual([]);
  });

  test('through a setting, which suppresses no other error', () => {
    expect(pathsOf(calling(`${BACKOFF}, attempts: 3`), { [ATTEMPTS]: '1' })).toEqual([]);
    expect(pathsOf(calling('eject: share(members=3)'), { 'nodes.api.count': '2' })).toEqual([]);
    expect(pathsOf(calling(BACKOFF), { duration: '1s' })).toEqual(['clients.users.backoff']);
    expect(pathsOf(calling('count: 1'), { 'clients.users.backoff': 'constant(1s)' })).toHaveLength(1);
  });

  test('and the printed scenario parses', () => {
    const cache = serving('caching/cache', 'beta: 2, stampede: xfetch, ttl: 1s');
    for (const scenario of [
      scenarioOf(calling(`${BACKOFF}, attempts: 3`), { [ATTEMPTS]: '1' }),
      scenarioOf(calling('eject: share(members=3)'), { 'nodes.api.count': '2' }),
      scenarioOf(cache, { 'nodes.it.params.stampede': 'none' }),
    ])
      expect(pathsOf(printScenario(scenario, models))).toEqual([]);
  });

  test('and shrinking keeps a breaker that can open', () => {
    const scenario = scenarioOf(calling('breaker: share(50%, last=5, open=1s)'));
    const simpler = [...shrinkPolicies(scenario.clients[0]!)];
    expect(simpler.length).toBeGreaterThan(0);
    for (const { policy } of simpler) {
      const clients = [{ ...scenario.clients[0]!, ...policy }];
      expect(scenarioOf(printScenario({ ...scenario, clients }, models)).clients).toEqual(clients);
    }
  });
});

describe('defaults do not override written values', () => {
  test.each([
    ['breaker: share(50%, within=60s)', { breaker: { last: Infinity, min: 10 } }],
    ['breaker: share(50%, within=60s, last=100)', { breaker: { last: 100 } }],
    ['breaker: share(50%, last=5)', { breaker: { min: 5 } }],
    ['breaker: share(50%, min=200)', { breaker: { last: 200 } }],
    ['attempts: 2, backoff: exponential(1min)', { backoff: { cap: 60e9 } }],
    ['attempts: 2, backoff: exponential(1min, 30s)', { backoff: { cap: 30e9 } }],
    ['limit: aimd(min=300)', { limit: { min: 300, max: 300 } }],
    ['limit: aimd(initial=5)', { limit: { min: 5, max: 200 } }],
    ['limit: gradient(max=10)', { limit: { min: 1, max: 10 } }],
    ['deadline: 5s', { timeout: 5e9 }],
    ['deadline: 5s, attempts: 3', { timeout: 10e9 }],
    ['deadline: 5s, timeout: 1s', { timeout: 1e9 }],
  ])('%s, also after printing', (policy, expected) => {
    const scenario = scenarioOf(calling(policy));
    expect(scenario.clients[0]).toMatchObject(expected);
    expect(scenarioOf(printScenario(scenario, models)).clients).toEqual(scenario.clients);
  });

  test.each([
    ['share(50%, within=60s)', 'pass'],
    ['share(50%, within=60s, last=10)', 'fail'],
  ])('with %s, a fault of one second gives the verdict %s', (breaker, verdict) => {
    const rest = 'faults: [{ at: 5s, for: 1s, fail: api }]\nexpect: [availability(users) > 70%]';
    expect(evaluated(calling(`breaker: '${breaker}'`, rest)).verdicts).toEqual([verdict]);
  });

  test.each([
    ['deadline: 5s', 'ok'],
    ['deadline: 5s, timeout: 1s', 'info'],
  ])('with %s, a call of two seconds has the outcome %s', (policy, outcome) => {
    const { record } = evaluated(`duration: 10s
nodes:
  web: { model: service, params: { operations: [call db] }, calls: { db: { ${policy} } } }
  db: { model: service, params: { operations: [wait 2s] } }
clients: { users: { target: web, arrivals: 'trace([0s])', operations: { write: 100% }, timeout: 9s } }`);
    expect(record.clients[0]!.operations).toMatchObject([{ outcome }]);
  });
});
