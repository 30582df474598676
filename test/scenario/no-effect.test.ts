/** Written settings that cannot take effect are errors, and defaults give way to written values. */
import { describe, expect, test } from 'vitest';
import { printScenario } from '../../src/scenario/print.js';
import { simplerPolicies } from '../../src/sim/calls/policy.js';
import { judged, parsed } from '../support/judged.js';
import { models, type Settings } from '../support/small-scenario.js';

const calling = (policy: string, rest = '') => `duration: 10s
nodes: { api: { model: service, count: 3 } }
clients: { users: { target: api, arrivals: constant(10/s), ${policy} } }
${rest}`;

const serving = (model: string, params: string, rest = '') => `duration: 1s
nodes:
  it: { model: ${model}, params: { ${params} } }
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
  ['pushback', 'pushback: exactly', 'pushback: ignore'],
  ['eject', 'eject: share(50%)', 'eject: share(50%, members=3)'],
  ['eject', 'eject: share(100%, members=3)', 'eject: share(99%, members=3)'],
  ['eject', 'eject: share(members=3, most=0%)', 'eject: share(members=3, most=1%)'],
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
  ['caching/cache', 'flushAfter', 'flushAfter: 1s, store: api', 'writes: behind'],
  ['traffic/load-balancer', 'retryErrors', 'servers: api, retryErrors: true', 'like: haproxy'],
  ['traffic/load-balancer', 'choices', 'servers: api, choices: 3, balance: random', 'like: haproxy'],
  ['traffic/gateway', 'storeTimeout', 'servers: api, storeTimeout: 1s', 'store: counters'],
  ['messaging/queue', 'overflow', 'overflow: drop-head', 'maxLength: 0'],
  ['replication/leader-follower', 'acks', 'acks: 2', 'replication: semi-sync'],
])('%s: %s has no effect in { %s } without { %s }', (model, param, params, needed) => {
  expect(pathsOf(serving(model, params))).toEqual([`nodes.it.params.${param}`]);
  expect(pathsOf(serving(model, `${params}, ${needed}`))).toEqual([]);
});

test.each([
  ['traffic/gateway', 'store', 'servers: api, store: redis', 'servers: api, store: counters'],
  ['traffic/gateway', 'store', 'servers: api, store: api', 'servers: api'],
  ['transactions/saga', 'steps', 'steps: [task, db]', 'steps: [task, api]'],
  ['transactions/saga', 'steps', 'style: choreographed, steps: api', 'style: choreographed, steps: task'],
  ['replication/leader-follower', 'heartbeat', 'heartbeat: 1s', 'heartbeat: 1s, replication: async'],
])('%s rejects %s in { %s }, but accepts { %s }', (model, param, bad, good) => {
  expect(pathsOf(serving(model, bad))).toEqual([`nodes.it.params.${param}`]);
  expect(pathsOf(serving(model, good))).toEqual([]);
});

test('the problem has a position, says what is needed, and has a hint', () => {
  expect(parsed(serving('service', '}, calls: { api: { backoff: constant(1s) }'))).toMatchObject({
    problems: [
      {
        path: 'nodes.it.calls.api.backoff',
        line: 3,
        column: 63,
        expected: 'more than one attempt, without which it has no effect',
        hint: 'write attempts: 3, for example, or remove backoff',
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

  test('by a setting, which excuses nothing else', () => {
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
    const simpler = [...simplerPolicies(scenario.clients[0]!)];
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
    ['deadline: 5s, attempts: 3', { timeout: 1e9 }],
    ['deadline: 5s, timeout: 1s', { timeout: 1e9 }],
  ])('%s, also after printing', (policy, expected) => {
    const scenario = scenarioOf(calling(policy));
    expect(scenario.clients[0]).toMatchObject(expected);
    expect(scenarioOf(printScenario(scenario, models)).clients).toEqual(scenario.clients);
  });

  test.each([
    ['share(50%, within=60s)', 'pass'],
    ['share(50%, within=60s, last=10)', 'fail'],
  ])('one bad second with %s', (breaker, verdict) => {
    const rest = 'faults: [{ at: 5s, for: 1s, fail: api }]\nexpect: [availability(users) > 70%]';
    expect(judged(calling(`breaker: '${breaker}'`, rest)).verdicts).toEqual([verdict]);
  });

  test.each([
    ['deadline: 5s', 'ok'],
    ['deadline: 5s, timeout: 1s', 'info'],
  ])('a call of two seconds with %s', (policy, outcome) => {
    const { record } = judged(`duration: 10s
nodes:
  web: { model: service, params: { operations: [call db] }, calls: { db: { ${policy} } } }
  db: { model: service, params: { operations: [wait 2s] } }
clients: { users: { target: web, arrivals: 'trace([0s])', operations: { write: 100% }, timeout: 9s } }`);
    expect(record.clients[0]!.operations).toMatchObject([{ outcome }]);
  });
});
