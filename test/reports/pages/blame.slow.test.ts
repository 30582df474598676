/** The overview names the component that limits a system, and the failures that a fault does or does not explain. */
import { describe, expect, test } from 'vitest';
import { service } from '../../sim/spans/followed.js';
import { diagnose } from './diagnose.js';

describe('consumers that cannot keep up with 60 records a second', () => {
  const run = (handling: string, writing: string) =>
    diagnose(
      ['1'],
      {
        a: service(['publish log']),
        log: { model: 'streaming/log', params: { partitions: 8 } },
        w: {
          model: 'streaming/consumer',
          params: { log: 'log', handlers: 8, operations: [`wait ${handling}`, 'call db.write'] },
        },
        db: { model: 'database', params: { cores: 1, service: writing } },
      },
      { arrivals: 'poisson(60/s)', keys: 'uniform(1000)' },
      { duration: '30s', warmUp: '5s', expect: ['lag(w) < 2s'] },
    );

  test('are not the bottleneck if the store behind them is saturated', async () => {
    // The handlers are all busy before the first request reaches the store.
    const { lines, diagram } = await run('400ms', '100ms');
    expect(lines.Bottleneck).toContain('cores of db');
    expect(lines.Next).toContain('db');
    expect(diagram).toContain('db saturates');
  });

  test('are the bottleneck if the store has spare capacity', async () => {
    expect((await run('200ms', '2ms')).lines.Bottleneck).toContain('handlers of w');
  });
});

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

  test('is blamed if its rate limit rejects requests throughout the run', async () => {
    const { Impact, Recovery, Next } = await run(150);
    expect(Impact).toMatch(/users\.\w+ fail: over the rate limit \(a\)\. Also failing: \w+ \(2\d %\)/);
    expect(Recovery).toContain('Operations of users keep failing');
    expect(Next).toMatch(/^The rate limit of a rejects [34]\d/);
  });

  test('is not blamed if its rate limit suffices', async () => {
    const { Impact, Recovery } = await run(1000);
    expect([Impact, Recovery]).toEqual([undefined, expect.stringContaining('recovers without intervention')]);
  });
});

describe('a caller whose threads fill up when its store stops responding', () => {
  const run = async (calls: object) =>
    (
      await diagnose(
        ['1'],
        {
          a: service(['call db'], { calls: { db: { timeout: '300ms', ...calls } } }, { threads: 10 }),
          db: service(['wait 5ms']),
        },
        { arrivals: 'constant(50/s)' },
        {
          duration: '30s',
          faults: [{ at: '10s', for: '10s', partition: 'isolate(db)' }],
          expect: ['availability(users) > 99%'],
        },
      )
    ).lines;

  test('is not the bottleneck if a breaker soon frees the threads, and the outage goes on', async () => {
    const { Bottleneck, Later, Next } = await run({ breaker: 'failures(5, open=20s)' });
    expect([Bottleneck, Later]).toEqual([undefined, undefined]);
    expect(Next).toContain('how the design handles the fault');
  });

  test('is the bottleneck if the threads stay exhausted', async () => {
    expect((await run({})).Bottleneck).toContain('threads of a');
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
    const { Cause, Bottleneck } = await run({ faults: [{ at: '9s', for: '4s', fail: 'a', share: '70%' }] });
    expect(Cause).toContain('No fault is the cause');
    expect(Bottleneck).toContain('cores of b');
  });

  test('names a limit without a queue, although it is full only part of the time', async () => {
    const limited = async (threads: number) =>
      (await run({}, { cores: 8, threads, queueLimit: 0 })).Bottleneck;
    expect(await limited(2)).toContain('threads of b');
    expect(await limited(8)).toBeUndefined();
  });
});

test('a pool that throttles its callers does not present its own size as the demand', async () => {
  const { lines } = await diagnose(
    ['1'],
    {
      a: service(['call b'], { calls: { b: { limit: 'pool(3)' } } }, { threads: 10 }),
      b: service(['wait 298ms']),
    },
    { arrivals: 'constant(15/s)' },
    { duration: '30s', expect: ['p99(users) < 1s'] },
  );
  expect(lines.Bottleneck).toContain('for 300 ms, so the pool allows at most 10.0/s');
});

test('a node that is busy by chance when a fault slows it is still the bottleneck', async () => {
  const { lines } = await diagnose(
    ['1'],
    { a: service(['compute 150ms'], {}, { cores: 1 }) },
    { arrivals: 'profile(0s 1/s, 9s 1/s, 9s 6.5/s, 20s 6.5/s, 20s 1/s)', timeout: '60s' },
    { duration: '60s', faults: [{ at: '9.6s', for: '10s', slow: 'a', by: 5 }], expect: ['max(users) < 4s'] },
  );
  expect([lines.Cause, lines.Bottleneck]).toEqual([
    expect.stringContaining('slow a'),
    expect.stringContaining('cores of a'),
  ]);
});
