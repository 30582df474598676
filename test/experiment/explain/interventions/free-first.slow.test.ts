/** The first remedy is free, removes the failure, and is no larger than needed. The cases follow public incident reports. */
import { describe, expect, test } from 'vitest';
import { causeRemarks } from '../../../../reports/pages/advice.js';
import { candidatesOf } from '../../../../src/experiment/explain/interventions/candidates.js';
import { advised, decided, remedyPaths, sourceOfText } from '../../../support/advice.js';

test('a scheduled dump that ends just before the migration is no remedy', async () => {
  const text = `
duration: 12s
warmUp: 0s
operations: { profile: read, dump: read }
nodes:
  db: { model: database, params: { cores: 4, service: { dump: 8s, other: 2ms }, migration: { alter: { time: 20ms } } } }
clients:
  users: { target: db, arrivals: poisson(8/s), operations: { profile: 100% }, timeout: 12s }
  backup: { target: db, timeout: unlimited, schedule: [ { at: 1s, f: dump } ] }
faults: [ { at: 5s, migrate: db } ]
expect: [ max(users) < 400ms ]`;
  const shorter = { 'nodes.db.params.service.dump': '3s' };
  expect((await decided(text, shorter)).followUp).toMatchObject({ moved: { to_s: 1.02 } });
  expect((await decided(text, { ...shorter, 'faults.0.pinned': 'true' })).verdict).toBe('pass');
  expect(remedyPaths(await advised(text))).toEqual([['nodes.db.params.migration.alter.lockTimeout']]);
});

test('a queue limit that passes narrowly comes before nodes that pass clearly', async () => {
  const report = await advised(`
duration: 50s
warmUp: 5s
continue: false
nodes:
  api: { model: service, params: { cores: 2, threads: 4, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: api, arrivals: "spike(120/s, 300/s, at=10s, for=30s)", timeout: 1s }
expect: [ availability(users) > 58% in every 10s ]`);
  expect(remedyPaths(report)[0]).toEqual(['nodes.api.params.queueLimit']);
});

test('a reconnection storm gets a backoff before more threads', async () => {
  const report = await advised(`
duration: 120s
continue: false
nodes:
  chat: { model: service, params: { operations: { connect: [ call site.auth ] } }, calls: { site: { timeout: 2s } } }
  site: { model: service, params: { threads: 1, queueLimit: 20, operations: [ wait 250ms ] } }
clients:
  chatters: { target: chat, sessions: 30, timeout: 10s, reconnect: "exponential(1750ms, 1750ms, jitter=71%)" }
  visitors: { target: site, arrivals: poisson(1/s), operations: { page: 100% }, timeout: 10s }
faults: [ { at: 10s, for: 2s, crash: chat, pinned: true } ]
expect: [ availability(visitors) > 90% ]`);
  expect(remedyPaths(report)[0]).toEqual(['clients.chatters.reconnect']);
  expect(report.result.diagnosis!.causes[0]).toMatchObject([{ group: 'chatters', callee: 'chat' }]);
});

test.each([
  ['60s', '80s'],
  ['400s', '500s'],
  ['1s', '2500ms'],
])('if a caller keeps idle connections for %s, the server is offered at least %s', async (idle, least) => {
  const source = sourceOfText(`
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: web }, calls: { web: { connection: tcp(idle=${idle}) } } }
  web: { model: service, connections: { idle: 2s } }
clients:
  users: { target: lb, arrivals: poisson(0.5/s) }`);
  await source.load();
  const smallest = candidatesOf({ source, settings: [] }).flatMap(({ steps }) => steps[0]!.settings);
  expect(smallest.filter(({ path }) => path === 'nodes.web.connections.idle')).toMatchObject([
    { value: least },
  ]);
});

test('throttled threads are reduced first, and their CPU limit is not raised beyond what they can use', async () => {
  const { result } = await advised(`
duration: 1s
warmUp: 200ms
continue: false
nodes:
  proxy: { model: service, resources: { limits: { cpu: 2 } }, params: { cores: 6, operations: [ compute 10ms ] } }
network: { latency: 50us }
clients:
  bench: { target: proxy, count: 6, arrivals: closed(think=0s) }
expect: [ max(bench) < 40ms ]`);
  expect(result.advice![0]!.set).toEqual({ 'nodes.proxy.params.cores': '2' });
  // A limit of 5 stops the threads for 100 ms × (1 - 5/6) = 17 ms, and one of 4 for 33 ms.
  expect(result.advice!.map(({ set }) => set)).toContainEqual({ 'nodes.proxy.resources.limits.cpu': '5' });
});

describe('the path without queueing', () => {
  const PATH = `
duration: 10s
warmUp: 1s
continue: false
nodes:
  api: { model: service, params: { cores: 2, threads: 50, operations: [ compute 6ms, call db ] } }
  db: { model: service, params: { threads: 20, operations: [ wait 90ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), operations: { get: 100% } }
expect: [ p50(users) < 60ms ]`;

  test('is named with its largest part if it exceeds the bound, and no capacity is searched', async () => {
    const { result } = await advised(PATH);
    const { unloaded, tried } = result.diagnosis!;
    expect(unloaded).toMatchObject({ among: 'all', largest: { hop: 'work at db' } });
    expect(unloaded!.mean_ms).toBeCloseTo(6 + 90 + 4);
    expect(tried.join()).not.toMatch(/cores|threads|node count/);
    expect(Object.keys(result.advice![0]!.set)).toEqual(['nodes.db.params.operations.0']);
    expect(causeRemarks(result).map(({ label }) => label)).toContain('Path');
  });

  test.each([
    [
      'a queue',
      'nodes.db.params.threads',
      { 'nodes.db.params.threads': '1', 'clients.users.arrivals': 'constant(10/s, batch=5)' },
    ],
    [
      'a slow link',
      'network.bandwidth',
      { 'network.bandwidth': '1kB/s', 'clients.users.arrivals': 'constant(1/s)' },
    ],
  ])('negative control: it is not blamed for %s', async (_, path, set) => {
    const report = await advised(PATH, { ...set, expect: '[ mean(users) < 170ms ]' });
    expect(report.result.diagnosis!.unloaded).toBeUndefined();
    expect(remedyPaths(report)).toContainEqual([path]);
  });
});
