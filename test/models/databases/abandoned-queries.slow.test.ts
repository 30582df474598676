/**
 * Replays measurements of queries whose clients give up, with PostgreSQL 18.6, pg 8.23.1 and PgBouncer 1.18.0. Counts
 * agree within 15 %, and times within 0.4 s.
 */
import { describe, expect, test } from 'vitest';
import { burst, isNearCount, isNearTime, observed, type System } from './pools.js';

const ROW = { keys: 'uniform(1)', history: true };
/** A transaction locks the row at 1 s, and is then idle for the `roundTrip` of the database. */
const holder = {
  ...burst(1, 1, 'hold'),
  ...ROW,
  target: 'db',
  transactions: { hold: 'exactly(r-for-update(0))' },
};
const appends = { ...ROW, object: 'list-append' };

/** Runs callers that append to a locked row, and then counts the appends that were committed. */
function locked(seconds: number, callers: object, { db, policy, ...rest }: Partial<System> = {}) {
  const run = observed({
    duration: seconds + 4,
    policy: { like: 'pg@8', limit: 'pool(5)', timeout: '500ms', ...policy },
    db: { roundTrip: `${seconds}s`, ...db },
    clients: {
      holder,
      app: { ...appends, operations: { append: '100%' }, ...callers },
      audit: { ...burst(seconds + 3, 1), ...appends, target: 'db' },
    },
    ...rest,
  });
  const times = Array.from({ length: 10 * (seconds + 3) }, (_, i) => i / 10);
  return {
    ...run,
    backends: Math.max(...times.map((time) => Number(run.backendsAt(time) ?? 0))),
    acknowledged: run.operations('app').filter(({ isOk }) => isOk).length,
    committed: ((run.operations('audit')[0]!.value ?? []) as unknown[]).length,
  };
}

describe.each([
  ['directly', {}],
  ['through PgBouncer', { pooler: {} }],
])('a write whose client leaves after 0.3 s, sent %s', (_, route) => {
  const once = (db: object) =>
    locked(2, burst(1.01, 1, 'append'), { policy: { timeout: '300ms' }, db, ...route });

  test('D1: runs on, and commits when it gets its lock', () => {
    const { acknowledged, committed, backendsAt } = once({});
    expect({ acknowledged, committed }).toEqual({ acknowledged: 0, committed: 1 });
    expect([backendsAt(2.8), backendsAt(3.2)]).toEqual([2, 0]);
  });

  test('D2: ends at the next connection check, and does not commit', () => {
    const { committed, backendsAt } = once({ connectionCheck: '1s' });
    expect(committed).toBe(0);
    expect([backendsAt(1.9), backendsAt(2.2)]).toEqual([2, 1]);
  });
});

describe('five callers with a timeout of 0.5 s update a locked row', () => {
  const callers = (seconds: number) => ({
    count: 5,
    arrivals: 'closed(think=0s)',
    from: '1.1s',
    until: `${1 + seconds}s`,
  });

  test('D3: a pool of 5 leaves 45 backends, and all their writes commit', () => {
    const { backends, acknowledged, committed } = locked(5, callers(5));
    expect(isNearCount(backends - 1, 45), `${backends} backends`).toBe(true);
    expect(isNearCount(committed, 45), `${committed} commits`).toBe(true);
    expect(acknowledged).toBeGreaterThanOrEqual(2);
    expect(acknowledged).toBeLessThanOrEqual(5);
  });

  test('D4: a PgBouncer pool of 5 does not limit them', () => {
    const { backends, committed } = locked(5, callers(5), { pooler: { poolSize: 5 } });
    expect(isNearCount(backends - 1, 50), `${backends} backends`).toBe(true);
    expect(isNearCount(committed, 50), `${committed} commits`).toBe(true);
  });

  test('D5: with a statement timeout, there are 5 backends, and only acknowledged writes commit', () => {
    const { backends, acknowledged, committed } = locked(5, callers(5), {
      db: { statementTimeout: '400ms' },
    });
    expect({ backends: backends - 1, acknowledged, committed }).toEqual({
      backends: 5,
      acknowledged: 5,
      committed: 5,
    });
  });

  test('D6: the backends reach max_connections, until the lock is released', () => {
    const { backendsAt, operations } = locked(12, callers(13), { db: { maxConnections: 96 } });
    expect([backendsAt(1 + 8.5), backendsAt(1 + 11)].map((count) => count === 96)).toEqual([false, true]);
    const all = operations('app');
    expect(all.some(({ error }) => String(error).includes('too many connections'))).toBe(true);
    expect(isNearTime(all.findLast(({ isOk }) => !isOk)!.end - 1, 12.3)).toBe(true);
  });
});

describe('a statement timeout', () => {
  const timed = (clients: System['clients'], db: object) =>
    observed({ duration: 5, db: { statementTimeout: '1s', cores: 1, ...db }, clients });

  test.each(['long', 'write'])('frees the core of the operation %s', (operation) => {
    const service = { [operation]: '8s', other: '1ms' };
    const { operations } = timed({ slow: burst(1, 1, operation), app: burst(1.5, 1) }, { service });
    expect(operations('slow')).toMatchObject([{ error: 'statement timeout', end: expect.closeTo(2, 1) }]);
    expect(operations('app')).toMatchObject([{ isOk: true, end: expect.closeTo(2, 1) }]);
  });

  test.each([
    ['900ms', true],
    ['1100ms', false],
  ])('applies to each statement of a transaction: with %s each, success is %s', (service, isOk) => {
    const app = { ...burst(0.5, 1, 'two'), target: 'db', transactions: { two: 'exactly(r(0), append(1))' } };
    expect(timed({ app }, { service, roundTrip: '500ms' }).operations('app')).toMatchObject([{ isOk }]);
  });
});
