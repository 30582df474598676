/** The overview reports what was saturated, and which failures a fault does or does not explain. */
import { describe, expect, test } from 'vitest';
import { findingsOf } from '../../../reports/pages/run-findings.js';
import { explained } from '../../experiment/chain/explained.js';
import { service } from '../../sim/spans/followed.js';
import { diagnose } from './diagnose.js';

describe('a gateway in front of a service whose cache crashes without harm', () => {
  const run = async (limit: number) =>
    (
      await diagnose(
        ['1'],
        {
          a: { model: 'traffic/gateway', params: { upstream: 'api', limit } },
          api: service(['call cache.read', { 'if failed': ['respond ok'] }]),
          cache: { model: 'caching/cache' },
        },
        { arrivals: 'poisson(200/s)', operations: { read: '90%', write: '10%' } },
        { faults: [{ at: '5s', for: '1s', crash: 'cache' }], expect: ['availability(users) > 99%'] },
      )
    ).lines;

  test('is named if its rate limit rejects requests throughout the run', async () => {
    const { Impact, Recovery, Saturated } = await run(150);
    expect(Impact).toMatch(/users\.\w+ fail: over the rate limit \(a\)\. Also failing: \w+ \(2\d %\)/);
    expect(Recovery).toContain('Operations of users keep failing');
    expect(Saturated).toContain('rate limit');
  });

  test('is not named if its rate limit suffices', async () => {
    const { Impact, Recovery } = await run(1000);
    expect([Impact, Recovery]).toEqual([undefined, expect.stringContaining('The system recovers')]);
  });
});

test('the late timeouts of abandoned attempts are not presented as the end of the outage', async () => {
  const { lines } = await diagnose(
    ['1'],
    { a: service(['call db'], { calls: { db: { timeout: '8s' } } }), db: service(['wait 5ms']) },
    { arrivals: 'constant(50/s)', timeout: '200ms' },
    { duration: '30s', faults: [{ at: '10s', for: '3s', partition: 'isolate(db)' }] },
  );
  expect(lines.Recovery).toMatch(/Clients are affected only until 13\.\d+ s/);
});

describe('a load peak that overloads a service from 10 s to 20 s', () => {
  const run = async (rest: object, params: object = { cores: 1 }) =>
    (
      await diagnose(
        ['1'],
        {
          a: service(['call b']),
          b: service(['compute 20ms'], {}, params),
        },
        { arrivals: 'profile(0s 10/s, 10s 10/s, 10s 70/s, 20s 70/s, 20s 10/s)' },
        { duration: '30s', expect: ['p99(users) < 500ms'], ...rest },
      )
    ).lines;

  test('is diagnosed although an unrelated fault delays the overload', async () => {
    const { Cause, Saturated } = await run({ faults: [{ at: '9s', for: '4s', fail: 'a', share: '70%' }] });
    expect(Cause).toContain('No fault is the cause');
    expect(Saturated).toContain('cores of b');
  });

  test('names a limit without a queue, although it is full only part of the time', async () => {
    const limited = async (threads: number) =>
      (await run({}, { cores: 8, threads, queueLimit: 0 })).Saturated;
    expect(await limited(2)).toContain('threads of b');
    expect(await limited(8)).toBeUndefined();
  });
});

test('a node that is busy by chance when a fault slows it is still reported as saturated', async () => {
  const { lines } = await diagnose(
    ['1'],
    { a: service(['compute 150ms'], {}, { cores: 1 }) },
    { arrivals: 'profile(0s 1/s, 9s 1/s, 9s 6.5/s, 20s 6.5/s, 20s 1/s)', timeout: '60s' },
    { duration: '60s', faults: [{ at: '9.6s', for: '10s', slow: 'a', by: 5 }], expect: ['max(users) < 4s'] },
  );
  expect([lines.Cause, lines.Saturated]).toEqual([
    expect.stringContaining('slow a'),
    expect.stringContaining('cores of a'),
  ]);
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
    return (await diagnose(['1'], { a: service(['compute 20ms'], {}, { cores: 1 }) }, {}, rest)).lines;
  };
  const single = await run({ arrivals: 'closed(think=0s)', maxOperations: 1 });
  expect(single.Load).toBe('The only operation of extra begins at 4 s.');
  expect(single.Recovery).toContain('after the fault that began at 5 s ended');
  expect((await run({ arrivals: 'constant(50/s)', until: '8s' })).Recovery).toContain('after the load peak');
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
    const { report } = await explained(`
duration: 20s
warmUp: 5s
nodes:
  gw: { model: traffic/gateway, params: { upstream: api, limit: ${limit} } }
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients:
  users: { target: gw, arrivals: constant(20/s) }`);
    return findingsOf(report, '').find(({ label }) => label === 'Busiest')!.text;
  };
  expect(await busiest(10)).toMatch(/^Rate limit of gw, .*It rejected 50 % of its work/i);
  expect(await busiest(40)).not.toContain('rejected');
});
