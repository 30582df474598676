/**
 * Replays measurements of schema changes with PostgreSQL 18.6 and a pg pool of 10. Shares agree within 5 points, counts
 * within 15 %, and times within 0.4 s. A query counts as delayed if it takes more than 50 ms.
 */
import { describe, expect, test } from 'vitest';
import { evaluated, parsed } from '../../support/evaluated.js';
import { burst, isNearCount, isNearTime, observed, type System, steady } from './pools.js';

/** The pool is warm at this time, from which the measurements count. */
const START = 1;

function migrated(
  migration: object,
  clients: System['clients'],
  { db, faults = [], ...rest }: Partial<System> = {},
) {
  const run = observed({
    duration: 12,
    policy: { like: 'pg@8' },
    operations: { other: 'read' },
    ...rest,
    db: { ...db, migration },
    clients,
    faults: [{ at: `${START + 1}s`, migrate: 'db' }, ...faults],
  });
  const delayed = (client: string) => run.operations(client).filter(({ start, end }) => end - start > 0.05);
  return {
    ...run,
    delayed,
    stopsAt: (client: string) => Math.min(...delayed(client).map(({ start }) => start)) - START,
    longest: (client: string) => Math.max(...run.operations(client).map(({ start, end }) => end - start)),
    doneAt: run.record.faults[0]!.to / 1e9 - START,
  };
}

describe('an ALTER TABLE behind a reader that holds the table for 6.8 s', () => {
  const behindReader = (alter: object, more: Partial<System> = {}, target = 'db') =>
    migrated(
      { table: ['read', 'report'], alter: { time: '1ms', ...alter } },
      {
        reader: { ...burst(START, 1, 'report'), target },
        same: steady(50),
        others: steady(50, { operations: { product: '100%' } }),
      },
      {
        operations: { product: 'read', report: 'read' },
        ...more,
        db: { service: { report: '6.8s', other: '1ms' }, ...more.db },
      },
    );

  // The migration has no client that could leave, so this is also the measurement E3.
  test('E1: blocks later readers, which fill the pool and so block other tables', () => {
    const { stopsAt, longest, doneAt } = behindReader({});
    expect(stopsAt('same')).toBeCloseTo(1, 1);
    expect(stopsAt('others')).toBeCloseTo(1.2, 1);
    expect([isNearTime(longest('same'), 5.8), isNearTime(doneAt, 6.8)]).toEqual([true, true]);
  });

  test('E2: a lock timeout of 1 s bounds the delay', () => {
    const { delayed, longest, doneAt } = behindReader({ lockTimeout: '1s', retryAfter: '1s' });
    const percent = (client: string) => (100 * delayed(client).length) / (6 * 50);
    expect(Math.abs(percent('same') - 49)).toBeLessThan(5);
    expect(Math.abs(percent('others') - 40)).toBeLessThan(5);
    expect([isNearTime(longest('same'), 1), isNearTime(doneAt, 7)]).toEqual([true, true]);
  });

  test('delays nothing if the reader uses another table', () => {
    const { delayed, doneAt } = migrated(
      { table: ['read'], alter: { time: '1ms' } },
      { reader: burst(START, 1, 'long'), same: steady(50) },
      { operations: { long: 'read' } },
    );
    expect(delayed('same')).toEqual([]);
    expect(doneAt).toBeCloseTo(1, 1);
  });

  test.each([
    ['waitTimeout', 'waited too long for a lock'],
    ['statementTimeout', 'statement timeout'],
  ])('the queries behind it fail after their %s', (param, error) => {
    const { delayed } = migrated(
      { alter: { time: '3s' } },
      { same: steady(5, { target: 'db' }) },
      { operations: {}, db: { [param]: '1s' } },
    );
    const failed = delayed('same').filter(({ isOk }) => !isOk);
    expect(Math.abs(failed.length - 2 * 5)).toBeLessThanOrEqual(1);
    for (const each of failed)
      expect([each.error, each.end - each.start]).toEqual([error, expect.closeTo(1, 2)]);
  });

  test('also blocks a replica, if the reader runs there', () => {
    const onReplica = { target: 'db', balance: 'read-replicas' };
    const migration = { alter: { time: '1ms' } };
    const params = { service: { long: '6.8s', other: '1ms' }, migration };
    const { longest, doneAt } = migrated(
      migration,
      { reader: { ...burst(START, 1, 'long'), ...onReplica }, same: steady(5, onReplica), app: steady(1) },
      { operations: { long: 'read' }, nodes: { db: { model: 'database', count: 2, params } } },
    );
    // The fault lasts as long as the lock on the replica, so that `during faults` includes the blocked queries.
    expect([isNearTime(longest('same'), 5.8), isNearTime(doneAt, 6.8)]).toEqual([true, true]);
  });
});

describe('a backfill of 2,000 rows in 20 steps of 0.2 s', () => {
  const backfilled = (commit: string) =>
    migrated(
      {
        table: ['read', 'write'],
        alter: { time: '1ms' },
        backfill: { rows: 2000, batch: 100, perRow: '2ms', commit },
      },
      {
        reads: steady(20),
        writes: steady(20, { operations: { write: '100%' }, keys: 'uniform(2000)' }),
        others: steady(20, { operations: { product: '100%' } }),
      },
      { operations: { product: 'read' } },
    );
  const counts = ({ delayed }: ReturnType<typeof backfilled>) =>
    ['reads', 'writes', 'others'].map((client) => delayed(client).length);
  const areNear = (simulated: number[], measured: number[]) =>
    expect(
      simulated.map((count, i) => isNearCount(count, measured[i]!)),
      `${simulated}`,
    ).not.toContain(false);

  test('E4: in the transaction of the ALTER, it blocks the table for 4 s', () => {
    const run = backfilled('with-alter');
    areNear(counts(run), [80, 81, 75]);
    expect(isNearTime(run.longest('reads'), 4)).toBe(true);
  });

  test('E5: in a transaction of its own, it blocks writers, which fill the pool', () => {
    const run = backfilled('once');
    areNear(counts(run), [42, 52, 42]);
    expect([isNearTime(run.stopsAt('others'), 2.9), isNearTime(run.doneAt, 5)]).toEqual([true, true]);
  });

  test('E6: with a commit after each step, it delays a few writes by at most one step', () => {
    const run = backfilled('each-batch');
    const [reads, writes, others] = counts(run);
    expect([reads, others]).toEqual([0, 0]);
    expect(Math.abs(writes! - 4)).toBeLessThanOrEqual(3);
    expect(run.longest('writes')).toBeLessThan(0.21);
  });
});

describe('a migration', () => {
  const text = (migration: string, faults = '', count = 1) => `
duration: 12s
warmUp: 0s
nodes:
  db: { model: database, count: ${count}, params: { failoverAfter: 1s, migration: ${migration} } }
clients:
  app: { target: db, arrivals: poisson(20/s), keys: uniform(1000), timeout: 1s }
faults: [ { at: 1s, migrate: db }, ${faults} ]
expect: [ max(db.migration-time) < 20s ]`;
  const backfill = (commit: string) =>
    `{ backfill: { rows: 1000, batch: 100, perRow: 4ms, commit: ${commit} } }`;
  const secondsOf = ({ record }: ReturnType<typeof evaluated>) => record.faults[0]!.to / 1e9 - 1;

  // The batch that began at 3 s is lost. A restart takes 1 s, as does a failover.
  test.each([
    ['each-batch', 1, 2.2 + 1 + 2],
    ['once', 1, 2.2 + 1 + 4],
    ['each-batch', 3, 2.2 + 1 + 2],
    ['once', 3, 2.2 + 1 + 4],
  ])('with commit: %s on %i nodes, repeats only what a crash has rolled back', (commit, count, seconds) => {
    const crash = `{ at: 3.2s, crash: primary(db)${count === 1 ? ', for: 1s' : ''} }`;
    const run = evaluated(text(backfill(commit), crash, count));
    expect(Math.abs(run.evaluations[0]!.value! / 1e9 - seconds)).toBeLessThan(0.3);
    expect(run.verdicts).toEqual(['pass']);
  });

  test('that the run does not finish has no verdict, and lasts until the end', () => {
    const run = evaluated(text('{ alter: { time: 1min } }'));
    expect([run.verdicts, secondsOf(run)]).toEqual([['inconclusive'], 11]);
  });

  test.each([
    ['{ table: [raed], alter: { time: 1ms } }', /read/],
    ['{ table: [read] }', /alter, backfill or both/],
    ['{ backfill: { rows: 10, perRow: 1ms, commit: with-alter } }', /has no alter/],
    ['{ alter: { time: 1ms, lockTimeout: 0s } }', /more than 0s/],
  ])('%s is refused', (migration, message) => {
    const read = parsed(text(migration));
    expect(read.ok ? '' : JSON.stringify(read.problems)).toMatch(message);
  });
});
