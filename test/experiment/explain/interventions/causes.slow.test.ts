/** Pairs of systems that look alike by their utilisation, but have different causes. */
import { expect, test } from 'vitest';
import { resourceAt, service, users } from '../../../sim/spans/followed.js';
import { advised, remedyPaths } from '../../../support/advice.js';

type System = readonly [nodes: object, client?: object, rest?: object];

const store = (model: string, count: number) => ({
  a: service(['call db']),
  db: { model, count, params: { cores: 1, service: '40ms' } },
});

const threads = (count: number, compute: string) => ({
  a: service([`compute ${compute}`, 'call db'], {}, { threads: count, cores: 1 }),
  db: service(['wait 30ms']),
});

const consumers = (handlers: number, handling: string, writing: string): System => [
  {
    a: service(['publish log']),
    log: { model: 'streaming/log', params: { partitions: 8 } },
    w: {
      model: 'streaming/consumer',
      params: { log: 'log', handlers, operations: [`wait ${handling}`, 'call db.write'] },
    },
    db: { model: 'database', params: { cores: 1, service: writing } },
  },
  { arrivals: 'constant(20/s)' },
  { duration: '20s', warmUp: '5s', expect: ['lag(w) < 2s'] },
];

const retrying = (arrivals: string): System => [
  { a: service(['compute 20ms'], {}, { cores: 1 }) },
  { arrivals, timeout: '300ms', attempts: 3 },
  { duration: '30s', expect: ['availability(users) > 50%'] },
];

const peak = (params: object, faults: readonly object[]): System => [
  { a: service(['call b']), b: service(['compute 20ms'], {}, params) },
  { arrivals: 'profile(0s 10/s, 4s 10/s, 4s 90/s, 9s 90/s, 9s 10/s)' },
  { faults },
];

const worker = service(['wait 100ms'], {}, { threads: 1 });
const twoPaths = (client: string): System => [
  { a: worker, b: worker },
  {},
  {
    duration: '60s',
    clients: {
      users: users({ arrivals: 'poisson(7/s)' }),
      batch: users({ target: 'b', arrivals: 'poisson(7/s)' }),
    },
    expect: [`p90(${client}) < 200ms`],
  },
];

const locked = (steps: unknown[], count: number): System => [
  { a: service(steps, {}, { threads: count }), locks: { model: 'coordination/locks' } },
  { arrivals: 'constant(15/s)' },
];

const queue = (prefetch: number, threads: number): System => [
  {
    a: { model: 'messaging/queue', params: { consumers: 'w', prefetch } },
    w: service(['wait 200ms'], {}, { threads }),
  },
  { arrivals: 'constant(19.5/s)', operations: { publish: '100%' } },
  { expect: ['lag(w) < 2s'] },
];

const GATEWAY: System = [
  {
    a: { model: 'traffic/gateway', params: { upstream: 'api', limit: 40 } },
    api: service(['call cache.read', { 'if failed': ['respond ok'] }]),
    cache: { model: 'caching/cache' },
  },
  {},
  { faults: [{ at: '5s', for: '1s', crash: 'cache' }], expect: ['availability(users) > 99%'] },
];

const search = ([nodes, client, rest]: System) => {
  const clients = { users: users({ arrivals: 'constant(60/s)', keys: 'uniform(1000)', ...client }) };
  return advised(
    JSON.stringify({
      duration: '12s',
      warmUp: '1s',
      nodes,
      clients,
      expect: ['p90(users) < 300ms'],
      ...rest,
    }),
  );
};

test.each<[string, System, string]>([
  ['a single database', [store('database', 1)], 'nodes.db.params.cores'],
  [
    'a sharded store with a hot key',
    [store('partitioning/sharded-store', 3), { arrivals: 'constant(35/s)', keys: 'hot(1000, 1, 80%)' }],
    'nodes.db.params.cores',
  ],
  [
    'a sticky client',
    [{ a: service(['wait 30ms'], { count: 4 }, { threads: 1 }) }, { count: 1, balance: 'sticky' }],
    'clients.users.balance',
  ],
  ['exhausted threads beside idle cores', [threads(1, '2ms')], 'nodes.a.params.threads'],
  // A second node doubles both resources, but only for clients that use it.
  ['exhausted threads beside busy cores', [threads(4, '20ms')], 'nodes.a.count'],
  ['the same with a sticky client', [threads(4, '20ms'), { balance: 'sticky' }], 'nodes.a.params.cores'],
  ['slow consumers', consumers(1, '80ms', '2ms'), 'nodes.w.params.handlers'],
  ['consumers that wait for their store', consumers(8, '20ms', '80ms'), 'nodes.db.params.cores'],
  ['an overload by first attempts', retrying('constant(90/s)'), 'nodes.a.params.cores'],
  [
    'retries that sustain an overload',
    retrying('profile(0s 25/s, 4s 25/s, 4s 90/s, 6s 90/s, 6s 25/s)'),
    'clients.users.budget',
  ],
  [
    'a peak beside an unrelated fault',
    peak({ cores: 1 }, [{ at: '2s', for: '1s', fail: 'a', share: '70%' }]),
    'nodes.b.params.cores',
  ],
  ['a limit without a queue', peak({ cores: 8, threads: 1, queueLimit: 0 }, []), 'nodes.b.params.threads'],
  ['a rate limit beside a harmless crash', GATEWAY, 'nodes.a.params.limit'],
  [
    'a small pool',
    [
      {
        a: service(['call b'], { calls: { b: { limit: 'pool(3)' } } }, { threads: 10 }),
        b: service(['wait 80ms']),
      },
    ],
    'nodes.a.calls.b.limit',
  ],
  [
    'threads that wait for a busy lock',
    locked([{ 'with lock(locks, name=x)': 'wait 100ms' }], 4),
    'nodes.a.params.operations.0.with lock(locks, name=x)',
  ],
  [
    'threads beside a free lock',
    locked([{ 'with lock(locks, name=x)': 'wait 1ms' }, 'wait 100ms'], 1),
    'nodes.a.params.threads',
  ],
  [
    'shards that all receive each request',
    [{ a: service(['call every b']), b: service(['compute 25ms'], { count: 2 }, { cores: 1 }) }],
    'nodes.b.params.cores',
  ],
  ['a prefetch that starves idle consumers', queue(1, 8), 'nodes.a.params.prefetch'],
  ['the first of two busy paths', twoPaths('users'), 'nodes.a.params.threads'],
  ['the second of two busy paths', twoPaths('batch'), 'nodes.b.params.threads'],
])('the best remedy for %s', async (_, system, path) => {
  expect(remedyPaths(await search(system))[0]).toEqual([path]);
});

test('threads that fill up while their store is cut off are not the bottleneck', async () => {
  const { result } = await search([
    {
      a: service(['call db'], { calls: { db: { timeout: '300ms' } } }, { threads: 4 }),
      db: service(['wait 5ms']),
    },
    { arrivals: 'constant(20/s)' },
    { faults: [{ at: '3s', for: '6s', partition: 'isolate(db)' }] },
  ]);
  expect(resourceAt(result.system!, 'a', 'threads').queueMax).toBeGreaterThan(0);
  expect([result.cause!.faults.length, result.diagnosis!.causes, result.advice]).toEqual([1, [], []]);
});

test('two limits of the same size are raised together, and far enough to leave headroom', async () => {
  // The workers hold 3.9 messages, so 4 would pass at 98 % utilisation.
  expect((await search(queue(2, 2))).result.advice![0]!.set).toEqual({
    'nodes.a.params.prefetch': '5',
    'nodes.w.params.threads': '5',
  });
});

test.each([
  [{}, true],
  [{ upstream: 'db' }, false],
])('a fallback is advice only if the data has a way around the cache: %j', async (params, isAdvice) => {
  const report = await search([
    {
      a: service(['call cache.read', { 'if missing': ['call db'] }]),
      cache: { model: 'caching/cache', params },
      db: { model: 'database' },
    },
    { arrivals: 'constant(20/s)' },
    { faults: [{ at: '3s', for: '6s', crash: 'cache' }] },
  ]);
  expect(remedyPaths(report).flat().includes('nodes.a.calls.cache.fallback')).toBe(isAdvice);
});
