/** A refresh that takes longer than `lockTimeout` is not started again. */
import { expect, test } from 'vitest';
import { run, server } from '../../sim/calls/running.js';

/** The whole seconds at which the store is called. A call takes four seconds. */
function fetches(params: string): readonly number[] {
  const db = server((request, ctx) => void ctx.after(4e9, { kind: 'answer', request }));
  run(
    `duration: 12s
nodes:
  cache: { model: caching/cache, params: { upstream: db, start: cold, ${params} }, calls: { db: { timeout: 10s } } }
  db: { model: db }
clients:
  users: { target: cache, arrivals: constant(10/s), operations: { read: 100% }, keys: uniform(1), timeout: 10s }`,
    { db },
  );
  return db.got.map(({ at }) => Math.floor(at / 1e9));
}

test('with single flight, one refresh is in progress at a time', () => {
  expect(fetches('stampede: single-flight, ttl: 8s, refreshAhead: 7s')).toEqual([0, 5, 10]);
});

test('with single flight, a miss joins the refresh', () => {
  expect(fetches('stampede: single-flight, ttl: 2s, refreshAhead: 1s')).toEqual([0, 5, 10]);
});

test('control: with a lock, further fetches start after lockTimeout', () => {
  expect(fetches('stampede: lock, ttl: 8s, refreshAhead: 7s, lockTimeout: 10s')).toEqual([0, 5, 10]);
  expect(fetches('stampede: lock, ttl: 8s, refreshAhead: 7s').length).toBeGreaterThan(3);
});
