/** Critical paths and metrics of systems with constant service times, computed by hand. */
import { expect, test } from 'vitest';
import { edgeTo, followed, hopsOf, resourceAt, service, station } from './followed.js';

const calling = (policy: object, steps: unknown[] = ['call b']) => service(steps, { calls: { b: policy } });
const USERS = { 'network users → a': 2 };

test('the critical path has only the slowest of parallel calls, and only the winner of a race', () => {
  const leaves = { b: service(['wait 10ms']), c: service(['wait 30ms']) };
  const all = followed({ a: service(['compute 3ms', { parallel: ['call c', 'call b'] }]), ...leaves });
  expect(hopsOf(all)).toEqual({ ...USERS, 'work at a': 3, 'network a → c': 2, 'work at c': 30 });
  expect(all.nodes[0]!.times).toMatchObject({ working_ms: 3, calling_ms: 32 });
  const race = followed({ a: service([{ 'first 1 of': ['call b', 'call c'] }]), ...leaves });
  expect(hopsOf(race)).toEqual({ ...USERS, 'network a → b': 2, 'work at b': 10 });
  expect(edgeTo(race, 'c').failed).toBe(0);
  expect(race.nodes.map(({ times }) => times!.abandoned)).toEqual([0, 0, 1]);
});

test('timeouts are charged to the callee, followed by backoff and fallback', () => {
  const a = calling({ timeout: '10ms', attempts: 2, backoff: 'constant(5ms)', fallback: 'call(c)' });
  const seen = followed({ a, b: service(['wait 50ms']), c: service(['wait 4ms']) });
  expect(hopsOf(seen)).toEqual({
    ...USERS,
    'network a → b': 2,
    'work at b': 18,
    'backoff a → b': 5,
    'network a → c': 2,
    'work at c': 4,
  });
  expect(edgeTo(seen, 'b')).toMatchObject({ retriesPerCall: 1, attemptsFailed: 1, degraded: 1, failed: 0 });
  expect(seen.nodes[1]!.times).toMatchObject({ working_ms: 50, abandoned: 1 });
});

test('a call that the model repeats after a failure is a retry; one after a success is not', () => {
  const a = service(['call b', { 'if failed': ['call b'] }, 'call b']);
  expect(edgeTo(followed({ a, b: service(['fail']) }), 'b').retriesPerCall).toBe(1);
  expect(edgeTo(followed({ a, b: service(['wait 1ms']) }), 'b').retriesPerCall).toBe(0);
});

test('a hedge that wins takes over from the first attempt, which is cancelled', () => {
  const a = calling({ hedge: 'after(5ms)', balance: 'in-order', cancel: 'on-answer' });
  const faults = [{ at: '0s', slow: 'b/1', by: 5 }];
  const seen = followed({ a, b: service(['wait 10ms'], { count: 2 }) }, { from: '50ms' }, { faults });
  expect(hopsOf(seen)).toEqual({ ...USERS, 'network a → b': 3, 'work at b': 14 });
  expect(edgeTo(seen, 'b')).toMatchObject({ hedgesPerCall: 1, retriesPerCall: 0, attemptsFailed: 0 });
  expect(seen.nodes[1]!.times).toMatchObject({ working_ms: (17 + 10) / 2, abandoned: 17 / 27 });
});

test('waiting for a connection differs from waiting at the callee', () => {
  const twice = [{ parallel: ['call b', 'call b'] }];
  const pooled = followed({ a: calling({ limit: 'pool(1)' }, twice), b: service(['wait 10ms']) });
  const rest = { ...USERS, 'network a → b': 2, 'work at b': 10 };
  expect(hopsOf(pooled)).toEqual({ ...rest, 'wait for a connection a → b': 12 });
  expect(resourceAt(pooled, 'a', 'connections to b')).toMatchObject({
    utilisation: expect.closeTo(0.24),
    queue: expect.closeTo(0.12),
    queueMax: 1,
  });
  const queued = followed({ a: service(twice), b: station({ service: '10ms' }) });
  expect(hopsOf(queued)).toEqual({ ...rest, 'queue for servers at b': 10 });
  expect(queued.nodes[1]!.times).toMatchObject({ waiting_ms: 5, working_ms: 10 });
});

test('requests are traced through a dispatcher and through forwarding stations', () => {
  const seen = followed(
    {
      a: { model: 'queueing/dispatcher', params: { upstream: ['b', 'c'], balance: 'round-robin' } },
      b: station({ service: '4ms', next: { c: '100%' } }),
      c: station({ service: '6ms' }),
    },
    { maxOperations: 50 },
  );
  expect(hopsOf(seen)).toEqual({
    ...USERS,
    'network a → b': 1,
    'network a → c': 1,
    'network b → c': 0.5,
    'work at b': 2,
    'work at c': 6,
  });
  expect(
    seen.edges.map((edge) => `${edge.from} ${edge.to} ${edge.rate_per_s} ${edge.oneWay_per_s}`).sort(),
  ).toEqual(['a b 2.5 0', 'a c 2.5 0', 'b c 0 2.5', 'users a 5 0']);
});

test('calls from a model’s own messages belong to the request that it was handling', () => {
  const a = { model: 'partitioning/secondary-index', params: { upstream: 'b', index: 'global', rows: 1 } };
  const seen = followed({ a, b: station({ service: '5ms' }) }, { operations: { query: '100%' } });
  expect(hopsOf(seen)).toEqual({ ...USERS, 'network a → b': 4, 'work at b': 10 });
});

test('a crash loses the work in progress and refuses the rest; a pause holds requests', () => {
  const nodes = { a: calling({ timeout: '80ms' }), b: service(['wait 50ms']) };
  const crashed = followed(nodes, {}, { faults: [{ at: '1022ms', for: '200ms', crash: 'b' }] });
  expect(edgeTo(crashed, 'b').errors).toEqual([
    { error: 'connection refused', count: 2 },
    { error: expect.stringContaining('reset'), count: 1 },
  ]);
  expect(hopsOf(crashed, 'failed')).not.toHaveProperty(['no response a → b']);
  const silent = followed(nodes, {}, { faults: [{ at: '1022ms', for: '1ms', outage: 'b' }] });
  expect(hopsOf(silent, 'failed')['no response a → b']).toBeCloseTo(59);
  expect(crashed.traces.find(({ roles }) => roles.includes('first failed'))!.start_s).toBe(1);
  const paused = followed(nodes, {}, { faults: [{ at: '990ms', for: '32ms', pause: 'b' }] });
  expect(hopsOf(paused, 'slowest')).toMatchObject({ 'pause or delay of b': 20, 'work at b': 50 });
});

test('a breaker is open until a probe succeeds, or its node crashes', () => {
  const nodes = { a: calling({ breaker: 'failures(1, open=2950ms)' }), b: service(['wait 1ms']) };
  const open = (...faults: object[]) => edgeTo(followed(nodes, {}, { faults }), 'b').breakerOpen_s;
  const down = { at: '950ms', for: '100ms', crash: 'b' };
  expect(open()).toBe(0);
  expect(open(down)).toBeCloseTo(3);
  expect(open(down, { at: '2s', for: '1s', crash: 'a' })).toBeCloseTo(1);
});

test('operations that are shed or never end count as unsuccessful', () => {
  const client = { timeout: '1h', maxInFlight: 5, maxOperations: 20 };
  const seen = followed({ a: service(['wait 30min']) }, client);
  expect(seen.paths.find(({ among }) => among === 'failed')!.operations).toBe(20);
});

test('a wide fan-out is shown with only its first calls and the critical one, but is exported in full', () => {
  const seen = followed({
    a: service(['call every b']),
    b: service(['wait exponential(5ms)'], { count: 30 }),
  });
  const { spans } = seen.traces[0]!;
  expect(spans.filter(({ parent }) => parent === 2).length + spans[2]!.omitted!).toBe(30);
  const critical = (all: typeof spans) => all.flatMap((span) => span.critical);
  expect(critical(spans)).toEqual(critical(seen.exported[0]!.spans));
  expect(seen.exported[0]!.spans.filter(({ parent }) => parent === 2)).toHaveLength(30);
});

test.each([
  ['on one node', 1, {}],
  ['at another shard', 3, {}],
  ['over several attempts', 1, { timeout: '45ms', attempts: 9, retry: 'any' }],
])('waiting for a lock does not count as work %s', (_, count, policy) => {
  const params = { isolation: 'two-phase-locking', service: '10ms' };
  const system = followed(
    { a: { model: 'transactions/store', count, params } },
    {
      arrivals: `trace([${Array(12).fill('1s')}])`,
      operations: undefined,
      transactions: { update: 'list-append' },
      keys: 'uniform(4)',
      timeout: '9s',
      balance: 'by-key',
      ...policy,
    },
    { network: { latency: '0s' } },
  );
  const { values } = system.record.measures.find(({ key }) => key === 'waited')!;
  const meanMs = values.reduce((sum, ns) => sum + ns) / 12e6;
  expect(hopsOf(system)['wait for a lock at a']).toBeCloseTo(meanMs, 2);
});

test.each([
  ['a write', { write: '100%' }, true],
  ['a read', { read: '100%' }, false],
])('only the service time of %s at a replicated database counts as work', (_, operations, waits) => {
  const b = { model: 'database', count: 3, params: { service: '10ms', replication: 'sync' } };
  const system = followed({ a: service(['call b']), b }, { operations }, { warmUp: '2s' });
  expect(hopsOf(system)['work at b']).toBe(10);
  const blocked = system.paths[0]!.hops.filter(({ part }) => part === 'blocked');
  // A commit takes at least one round trip to the replicas.
  expect(blocked.map(({ at, mean_ms }) => [at, mean_ms >= 2])).toEqual(waits ? [['b', true]] : []);
});

test.each(['lock', 'single-flight'])('waiting at a cache with %s does not count as work', (stampede) => {
  const a = { model: 'caching/cache', params: { upstream: 'b', stampede, start: 'cold' } };
  const arrivals = 'trace([1s, 1.01s, 1.02s])';
  const system = followed({ a, b: station({ service: '100ms' }) }, { arrivals, keys: 'uniform(1)' });
  const atCache = system.paths[0]!.hops.filter(({ at, mean_ms }) => at === 'a' && mean_ms > 1);
  expect(atCache.map(({ part }) => part)).toEqual(['blocked']);
});
