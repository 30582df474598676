/**
 * Replays measurements of pg 8.23.1 and PostgreSQL 18.6. Counts agree within 15 %, times within 0.4 s, and times in ms
 * within a factor of 2. The tests of HikariCP here follow its documentation; `hikari.slow.test.ts` replays its measurements.
 */
import { describe, expect, test } from 'vitest';
import { resourcesIn, utilisationOf } from '../../../src/analysis/metrics/resource.js';
import { POSTGRES_CONNECTION } from '../../../src/sim/calls/connection.js';
import { burst, isNearCount, isNearTime, observed, restarted, steady } from './pools.js';

const pg = (more: object = {}) => ({ like: 'pg@8', ...more });

test('POSTGRES_CONNECTION has the defaults of connection: postgres', () => {
  const { scenario } = observed({ policy: { connection: 'postgres' }, clients: { app: burst(1, 1) } });
  expect(scenario.nodes[0]!.calls.db!.connection).toEqual(POSTGRES_CONNECTION);
});

describe('pg', () => {
  test('A2: a login takes 9.6 ms, with 7.9 ms of CPU at the server and 5.4 ms at the client', () => {
    const costs = (idle: string) => {
      const { operations, metrics } = observed({
        duration: 10,
        db: { cores: 1, service: '0ms' },
        nodes: {
          api: {
            model: 'service',
            params: { cores: 1, operations: 'call db' },
            calls: { db: pg({ connection: `postgres(idle=${idle})` }) },
          },
        },
        clients: { app: steady(10) },
      });
      const all = operations('app');
      const cpu = (group: string) => {
        const cores = resourcesIn(metrics).find((each) => each.group === group && each.name === 'cores')!;
        return (10_000 * utilisationOf(cores)!) / all.length;
      };
      return [(1000 * (all[50]!.end - all[50]!.start)) / 9.6, cpu('db') / 7.9, cpu('api') / 5.4];
    };
    for (const ratio of costs('0s')) expect(Math.abs(Math.log2(ratio))).toBeLessThan(1);
    for (const ratio of costs('10s')) expect(ratio).toBeLessThan(0.05); // negative control
  });

  test('B1: under light load, 9 of 10 connections close after 10 s', () => {
    const backends = (rest: object) => {
      const { backendsAt } = observed({
        policy: pg(rest),
        clients: { first: burst(1, 10), app: steady(5, { from: '1.1s' }) },
      });
      return [backendsAt(10.7), backendsAt(11.4)];
    };
    expect(backends({})).toEqual([10, 1]);
    expect(backends({ connection: 'postgres(idle=30s)' })).toEqual([10, 10]); // negative control
  });

  test('B2: pool.query opens a connection for each of 100 errors, and a checked-out client opens one', () => {
    const opened = (policy: object) =>
      observed({
        policy,
        clients: { app: { ...burst(1, 1), maxOperations: 100 } },
        faults: [{ at: '0s', fail: 'db', as: 'permanent' }],
      }).openedBy('api/1');
    expect(opened(pg())).toBe(100);
    expect(opened(pg({ connection: 'postgres(closeOnError=false)' }))).toBe(1);
  });

  test('B3: a query waits 1.03 s for the connection that it opened, although another is freed after 0.05 s', () => {
    const latency = (max: number) => {
      const [second] = observed({
        policy: pg({ limit: `pool(${max})`, connection: 'postgres(cpu=1s)' }),
        clients: { first: burst(1, 1, 'long'), second: burst(9.95, 1) },
      }).operations('second');
      return second!.end - second!.start;
    };
    expect(isNearTime(latency(10), 1.03)).toBe(true);
    expect(latency(1)).toBeLessThan(0.1); // negative control
  });

  test('C1: 45 queries fail in an outage of 2.2 s, and the next succeeds', () => {
    const { failed, firstSuccess } = restarted(2.2, { duration: 9, policy: pg() });
    expect(failed).toSatisfy((count: number) => isNearCount(count, 45));
    expect(firstSuccess).toSatisfy((time: number) => isNearTime(time, 2.22));
  });

  test('connectionTimeoutMillis ends the wait for a slot, which otherwise has no limit', () => {
    const second = (limit: string) =>
      observed({ policy: pg({ limit }), clients: { app: burst(1, 2, 'long') } }).operations('app');
    expect(second('pool(1, queueTimeout=2s)')[0]).toMatchObject({ isOk: false, end: expect.closeTo(3, 1) });
    expect(second('pool(1)')[1]).toMatchObject({ isOk: true, end: expect.closeTo(17, 1) });
  });

  test('each instance of a function holds its own connection, and frees it when it is removed', () => {
    const backends = (idleTimeout: string) => {
      const { backendsAt } = observed({
        nodes: {
          api: { model: 'scaling/function', params: { upstream: 'instances', idleTimeout } },
          instances: {
            model: 'service',
            count: 0,
            lifecycle: { start: '100ms' },
            params: { operations: 'call db' },
            calls: { db: pg() },
          },
        },
        clients: { app: burst(1, 30) },
      });
      return [backendsAt(2), backendsAt(5), backendsAt(12)];
    };
    expect(backends('2s')).toEqual([30, 0, 0]);
    expect(backends('1min')).toEqual([30, 30, 0]);
  });
});

describe('HikariCP', () => {
  const hikari = (more: object) =>
    observed({ duration: 2000, policy: { like: 'hikari@4', ...more }, clients: { app: burst(1, 1) } });

  test('keeps 10 connections, and replaces each within 30 min', () => {
    const { backendsAt, openedBy } = hikari({});
    expect([backendsAt(5), backendsAt(1999), openedBy('api/1')]).toEqual([10, 10, 20]);
  });

  test('keeps no more connections than the size of the pool', () =>
    expect(hikari({ limit: 'pool(4)' }).backendsAt(5)).toBe(4));

  const waiting = (connection: string) => ({ like: 'hikari@4', connection: `postgres(${connection})` });

  test('keepTrying is refused without a handshake', () =>
    expect(() => hikari({ connection: 'postgres(min=0, roundTrips=0)' })).toThrow('when keepTrying is set'));

  test('gives up after connectionTimeout', () => {
    const { operations } = observed({
      policy: waiting('connectTimeout=3s'),
      clients: { app: burst(1, 1) },
      faults: [{ at: '0s', crash: 'db' }],
    });
    expect(operations('app')).toMatchObject([{ isOk: false, end: expect.closeTo(4, 1) }]);
  });

  test('shares the connections that it has if the database has no slot for more', () => {
    const failures = (policy: object) =>
      observed({ policy, db: { maxConnections: 2 }, clients: { app: burst(1, 8) } })
        .operations('app')
        .filter(({ isOk }) => !isOk).length;
    expect(failures({ like: 'hikari@4' })).toBe(0);
    expect(failures(waiting('keepTrying=false'))).toBe(6);
  });
});

test.each(['pg@8', 'hikari@4'])('%s sends the writes of services and clients to the primary', (like) => {
  const writes = steady(10, { from: '4s', operations: { write: '100%' } });
  const failures = (more: object) => {
    const { operations } = observed({
      duration: 6,
      policy: { like, ...more },
      nodes: { db: { model: 'database', count: 3, params: { failoverAfter: '1s' } } },
      clients: { app: writes, direct: { ...writes, target: 'db', like, ...more } },
      faults: [{ at: '1s', crash: 'db/1' }],
    });
    return ['app', 'direct'].map((name) => operations(name).some(({ isOk }) => !isOk));
  };
  expect(failures({})).toEqual([false, false]);
  expect(failures({ balance: 'round-robin' })).toEqual([true, true]); // negative control
});
