/** The overview reports what was saturated, and which failures a fault does or does not explain. */
import { describe, expect, test } from 'vitest';
import { explained } from '../../experiment/explain/chain/explained.js';
import { service } from '../../sim/spans/followed.js';
import { periodsOf, valuesOf } from '../../support/phases.js';
import { diagnose } from './diagnose.js';

describe('a gateway in front of a service whose cache crashes without harm', () => {
  const run = (limit: number) =>
    diagnose(
      ['1'],
      {
        a: { model: 'traffic/gateway', params: { upstream: 'api', limit } },
        api: service(['call cache.read', { 'if failed': ['respond ok'] }]),
        cache: { model: 'caching/cache' },
      },
      { arrivals: 'poisson(200/s)', operations: { read: '90%', write: '10%' } },
      { faults: [{ at: '5s', for: '1s', crash: 'cache' }], expect: ['availability(users) > 99%'] },
    );

  test('is named if its rate limit rejects requests throughout the run', async () => {
    const { result, lines } = await run(150);
    expect(lines.Failed).toMatch(/^users, \d+ of [\d,]+ operations: over the rate limit\./);
    expect(valuesOf(result, 'users operations errors')!.map((share) => share! > 0.1)).toEqual([
      true,
      true,
      true,
    ]);
    expect(valuesOf(result, 'a rate limit rejected')!.map((rate) => rate! > 20)).toEqual([true, true, true]);
  });

  test('is not named if its rate limit suffices', async () => {
    const { result } = await run(1000);
    expect(valuesOf(result, 'a rate limit rejected')).toBeUndefined();
    expect(valuesOf(result, 'users operations errors')).toEqual([0, 0, 0]);
    expect(valuesOf(result, 'api → cache calls failed-attempts')!.slice(1)).toEqual([1, 0]);
  });
});

test('the late timeouts of abandoned attempts are not presented as the end of the outage', async () => {
  const { result } = await diagnose(
    ['1'],
    { a: service(['call db'], { calls: { db: { timeout: '8s' } } }), db: service(['wait 5ms']) },
    { arrivals: 'constant(50/s)', timeout: '200ms' },
    { duration: '30s', faults: [{ at: '10s', for: '3s', degrade: 'db', loss: '100%' }] },
  );
  expect(periodsOf(result)[2]).toBe('after 13-30');
  expect(valuesOf(result, 'users operations errors')).toEqual([0, 1, 0]);
  expect(valuesOf(result, 'a → db calls failed-attempts')).toEqual([0, 1, 0]);
});

describe('a load peak that overloads a service from 10 s to 20 s', () => {
  const run = (rest: object, params: object = { cores: 1 }) =>
    diagnose(
      ['1'],
      {
        a: service(['call b']),
        b: service(['compute 20ms'], {}, params),
      },
      { arrivals: 'profile(0s 10/s, 10s 10/s, 10s 70/s, 20s 70/s, 20s 10/s)' },
      { duration: '30s', expect: ['p99(users) < 500ms'], ...rest },
    );

  test('is diagnosed although an unrelated fault delays the overload', async () => {
    const { result, lines } = await run({ faults: [{ at: '9s', for: '4s', fail: 'a', share: '70%' }] });
    expect(lines.Cause).toMatch(/No fault is the cause: with seed \d+, \w+\(.* fails without faults too/);
    expect(valuesOf(result, 'b cores queue-max')![1]).toBeGreaterThan(100);
    expect(lines.Time).toMatch(/: 9[\d.]+ % queue for cores at b/);
  });

  test('names a limit without a queue, although it is full only part of the time', async () => {
    const limited = async (threads: number) =>
      valuesOf((await run({}, { cores: 8, threads, queueLimit: 0 })).result, 'b threads rejected')?.[1];
    expect(await limited(2)).toBeGreaterThan(15);
    expect(await limited(8)).toBeUndefined();
  });
});

test('a node that is busy by chance when a fault slows it is still reported as saturated', async () => {
  const { result, lines } = await diagnose(
    ['1'],
    { a: service(['compute 150ms'], {}, { cores: 1 }) },
    { arrivals: 'profile(0s 1/s, 9s 1/s, 9s 6.5/s, 20s 6.5/s, 20s 1/s)', timeout: '60s' },
    { duration: '60s', faults: [{ at: '9.6s', for: '10s', slow: 'a', by: 5 }], expect: ['max(users) < 4s'] },
  );
  expect(lines.Cause).toContain('slow a');
  expect(valuesOf(result, 'a cores busiest')![1]).toBeGreaterThan(0.95);
});

test('a client that sends one operation is not called a load peak, unlike one that sends for a time', async () => {
  const run = async (extra: object) => {
    const group = { target: 'a', operations: { read: '100%' } };
    const clients = {
      users: { ...group, arrivals: 'constant(20/s)' },
      extra: { ...group, from: '4s', ...extra },
    };
    const faults = [{ at: '5s', for: '1s', pause: 'a' }];
    const rest = { clients, faults, duration: '20s', expect: ['max(users) < 500ms'] };
    return periodsOf(
      (await diagnose(['1'], { a: service(['compute 20ms'], {}, { cores: 1 }) }, {}, rest)).result,
    );
  };
  const single = await run({ arrivals: 'closed(think=0s)', maxOperations: 1 });
  expect(single.slice(1)).toEqual(['fault 5-6', 'recovery 6-6.5', 'after 6.5-20']);
  expect((await run({ arrivals: 'constant(50/s)', until: '8s' })).slice(1)).toEqual([
    'fault 4-8',
    'recovery 8-12.5',
    'after 12.5-20',
  ]);
});

test('the diagram calls a pooler a proxy, and a load balancer a balancer', async () => {
  const nodes = {
    a: { model: 'traffic/load-balancer', params: { upstream: 'pooler' } },
    pooler: { model: 'databases/pooler', params: { upstream: 'db' } },
    db: { model: 'database' },
  };
  const { report } = await diagnose(['1'], nodes, { arrivals: 'constant(5/s)' }, { duration: '3s' });
  const kinds = Object.fromEntries(report.diagram!.groups.map(({ name, kind }) => [name, kind]));
  expect(kinds).toMatchObject({ a: 'balancer', pooler: 'proxy' });
});

test('without a traced run, the busiest resource is named with the work that it rejected', async () => {
  const busiest = async (limit: number) => {
    const { result } = await explained(`
duration: 20s
warmUp: 5s
nodes:
  gw: { model: traffic/gateway, params: { upstream: api, limit: ${limit} } }
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients:
  users: { target: gw, arrivals: constant(20/s) }`);
    return ['busiest', 'rejected'].map((statistic) => valuesOf(result, `gw rate limit ${statistic}`)?.[0]);
  };
  expect(await busiest(10)).toEqual([expect.closeTo(1, 1), expect.closeTo(10, 0)]);
  expect(await busiest(40)).toEqual([expect.closeTo(0.5, 1), undefined]);
});
