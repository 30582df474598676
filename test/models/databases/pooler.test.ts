/** Replays measurements of PgBouncer 1.18.0. Counts agree within 15 % and times within 0.4 s, unless a test states less. */
import { describe, expect, test } from 'vitest';
import { parsed } from '../../support/evaluated.js';
import { burst, isNearCount, isNearTime, observed, restarted, type System, steady } from './pools.js';

describe('measurements', () => {
  test('B4: if a login takes 1 s, five transactions begin at 0, 1.0, 2.0, 3.1 and 4.1 s', () => {
    const isAsMeasured = (caller: string, system: Partial<System>) => {
      // A login is four round trips.
      const links = [{ from: caller, to: 'db', latency: '125ms' }];
      const clients = { first: burst(1, 1), app: burst(4, 5, 'long') };
      const all = observed({ ...system, links, clients }).operations('app');
      // The long transactions take the same time, so they end as far apart as they begin.
      return [0, 1, 2, 3.1, 4.1].map((measured, i) => isNearTime(all[i]!.end - all[0]!.end, measured));
    };
    expect(isAsMeasured('pooler', { pooler: {} })).toEqual([true, true, true, true, true]);
    // Negative control: pg opens its connections side by side.
    expect(isAsMeasured('api', { policy: { like: 'pg@8' } })).toEqual([true, true, false, false, false]);
  });

  test('B5: a pool of 2 with a reserve of 3 has 5 backends from 5.4 s, and keeps them', () => {
    const backends = (pooler: object) => {
      const { backendsAt } = observed({ duration: 35, pooler, clients: { app: burst(1.1, 8, 'long') } });
      // The last transaction of the pool with a reserve ends after 21.3 s.
      return [5, 5.8, 31].map((time) => backendsAt(1.1 + time));
    };
    expect(backends({ poolSize: 2, reserveSize: 3 })).toEqual([2, 5, 5]);
    expect(backends({ poolSize: 2, reserveSize: 3, serverIdleTimeout: '5s' })).toEqual([2, 5, 0]);
    expect(backends({ poolSize: 2 })).toEqual([2, 2, 2]);
  });

  test('B6: a query_wait_timeout of 1 s expires after 1.00 to 1.32 s, and 1.16 s on average, within 0.05 s', () => {
    const waits = (queryWaitTimeout: string) =>
      observed({
        pooler: { poolSize: 1, queryWaitTimeout },
        clients: { first: burst(1, 1, 'long'), app: steady(40, { from: '2s', maxOperations: 40 }) },
      })
        .operations('app')
        .flatMap(({ isOk, start, end }) => (isOk ? [] : end - start));
    const all = waits('1s');
    expect(all).toHaveLength(40);
    expect(Math.min(...all)).toBeCloseTo(1, 1);
    expect(Math.max(...all)).toBeCloseTo(1.32, 1);
    expect(all.reduce((sum, wait) => sum + wait) / 40).toBeCloseTo(1.16, 1);
    expect(waits('2min')).toEqual([]); // negative control
  });

  test('C2: after an outage of 2.3 s, 300 queries fail, and the first succeeds 15.1 s after the stop', () => {
    const { failed, firstSuccess } = restarted(2.3, { policy: { like: 'pg@8' }, pooler: {} });
    expect(failed).toSatisfy((count: number) => isNearCount(count, 300));
    expect(firstSuccess).toSatisfy((time: number) => isNearTime(time, 15.1));
    expect(restarted(2.3, { pooler: { loginRetry: '1s' } }).failed).toBeLessThan(70); // negative control
  });

  test('C3: no query fails if none is sent during the outage', () => {
    const clients = { before: steady(20, { maxOperations: 80 }), app: steady(20, { from: '7.5s' }) };
    const { failed, firstSuccess } = restarted(2.3, { duration: 9, pooler: {}, clients });
    expect(failed).toBe(0);
    expect(firstSuccess).toBeLessThan(2.7);
  });
});

const errors = (system: System) =>
  observed(system)
    .operations('app')
    .flatMap(({ isOk, error }) => (isOk ? [] : String(error)));

test('server connections take the slots of the database, and those that are open serve on after a failed login', () => {
  const { operations, backendsAt } = observed({
    pooler: { poolSize: 4 },
    db: { maxConnections: 2 },
    clients: { first: burst(1, 4, 'long'), app: burst(2, 1) },
  });
  expect(backendsAt(5)).toBe(2);
  expect(operations('first').map(({ end }) => Math.round(end))).toEqual([9, 9, 17, 17]);
  expect(operations('app')[0]!.isOk).toBe(true);
});

test('idle client connections count towards max_client_conn', () => {
  const refused = (from: number) =>
    errors({
      policy: { like: 'pg@8' },
      pooler: { maxConnections: 10 },
      clients: { first: burst(1, 10), app: { ...burst(from, 1), target: 'pooler', like: 'pg@8' } },
    });
  expect(refused(5)).toEqual(['too many connections']);
  expect(refused(12)).toEqual([]);
});

test('a login at the pooler does not cost what a backend costs, unless the caller states a cost', () => {
  const loginMs = (connection: string, pooler?: object) => {
    const clients = { app: steady(1, { maxOperations: 2 }) };
    const policy = { connection };
    const { start, end } = observed({ policy, clients, ...(pooler && { pooler }) }).operations('app')[1]!;
    // The query takes 1 ms, and the caller spends 5.4 ms.
    return Math.floor(1000 * (end - start) - 6.4);
  };
  expect(loginMs('postgres(idle=0s)')).toBe(8);
  expect(loginMs('postgres(idle=0s)', {})).toBe(1);
  expect(loginMs('postgres(idle=0s, cpu=20ms)', {})).toBe(20);
});

test('a query whose client has left the queue is not run', () => {
  const endOfNext = (timeout: string) =>
    observed({
      duration: 30,
      policy: { timeout },
      pooler: { poolSize: 1 },
      clients: {
        first: { ...burst(1, 1, 'long'), target: 'pooler' },
        second: burst(1.1, 1, 'long'),
        app: { ...burst(2, 1), target: 'pooler' },
      },
    }).operations('app')[0]!.end;
  expect(endOfNext('500ms')).toBeCloseTo(9, 1);
  expect(endOfNext('1min')).toBeCloseTo(17, 1);
});

test('a query whose client has left runs on, and the pooler opens another server connection', () => {
  const { operations, backendsAt } = observed({
    policy: { timeout: '500ms', cancel: 'on-answer' },
    pooler: { poolSize: 1 },
    clients: { first: burst(1, 1, 'long'), app: { ...burst(2, 1), target: 'pooler' } },
  });
  expect(operations('app').map(({ isOk, end }) => isOk && isNearTime(end, 2))).toEqual([true]);
  expect([backendsAt(8), backendsAt(10)]).toEqual([2, 1]);
});

test('server connections are replaced at the end of their lifetime', () => {
  const opened = (pooler: object) => observed({ pooler, clients: { app: steady(5) } }).openedBy('pooler/1');
  expect([opened({ serverLifetime: '6s' }), opened({})]).toEqual([4, 1]);
});

test('a login to a silent database times out, and the pooler tries again', () => {
  const [first] = observed({
    pooler: { loginRetry: '1s' },
    clients: { app: burst(2, 1) },
    faults: [{ at: '1s', partition: 'isolate(db)', for: '16s' }],
  }).operations('app');
  expect(first!.isOk).toBe(true);
  expect(first!.end).toSatisfy((time: number) => isNearTime(time, 2 + 15 + 1));
});

test('the pooler follows the primary, and the history stays linearizable', () => {
  const run = (promotionDelay: string) =>
    observed({
      duration: 8,
      pooler: { loginRetry: '100ms', promotionDelay },
      nodes: { db: { model: 'database', count: 3, params: { failoverAfter: '1s', replication: 'sync' } } },
      clients: { app: steady(20, { operations: { read: '50%', write: '50%' } }) },
      faults: [{ at: '2s', crash: 'db/1' }],
      expect: ['linearizable(app)'],
    });
  const { operations, verdicts } = run('0s');
  expect(operations('app').filter(({ start, isOk }) => start > 5 && !isOk)).toEqual([]);
  expect(verdicts[1]).toBe('pass');
  expect(
    run('1min')
      .operations('app')
      .filter(({ start, isOk }) => start > 5 && isOk),
  ).toEqual([]);
});

test.each([
  ['serializable', 'pass'],
  ['read-committed', 'fail'],
])('transactions through the pooler keep the isolation level %s', (isolation, verdict) => {
  const app = {
    target: 'pooler',
    count: 8,
    arrivals: 'closed(think=1ms)',
    maxOperations: 300,
    keys: 'uniform(4)',
  };
  const { verdicts } = observed({
    duration: 3,
    pooler: { poolSize: 4 },
    db: { isolation },
    nodes: { api: { model: 'service' } },
    clients: { app: { ...app, transactions: { txn: 'list-append' } } },
    expect: ['serializable(app)'],
  });
  expect(verdicts[1]).toBe(verdict);
});

test.each([
  ['params: { upstream: api }', 'with the model database'],
  ['params: { upstream: db }, calls: { db: { connection: tls } }', 'makes no calls that use a policy'],
])('a pooler with %s is rejected', (settings, message) => {
  const text = `duration: 1s
nodes: { api: { model: service }, db: { model: database }, pooler: { model: databases/pooler, ${settings} } }
clients: { app: { target: pooler } }`;
  expect(JSON.stringify(parsed(text))).toContain(message);
});
