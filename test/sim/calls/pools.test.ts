/** A connection pool in front of idle servers behaves as a queue. Tests its waiting times and rejections. */
import { expect, test } from 'vitest';
import { mmck } from '../../../src/analysis/stats/theory.js';
import { statistic } from '../../analysis/stats/theory/metrics.js';
import { average, misfits, share } from '../../models/queueing/simulated.js';
import { every, replay, times } from './programs/replay.js';
import { latencies, over } from './running.js';

const SIZE = 5;
const SERVICE = 0.01;

/** Statistics of operations from 1 to 10 s into the run. Waits are in seconds, for operations that got a connection. */
const pooled = (rate: number, pool: string) =>
  over(
    8,
    `
duration: 10s
network: { latency: 0s }
nodes: { db: { model: queueing/station, params: { servers: unlimited, service: exponential(10ms) } } }
clients: { app: { target: db, arrivals: poisson(${rate}/s), operations: { read: 100% }, timeout: 100s, limit: "pool(${pool})" } }`,
    {},
    ({ operations }) => {
      const admitted = operations.filter(({ outcome }) => outcome !== 'fail');
      return {
        refused: share(
          operations.filter(({ invokedAt }) => invokedAt > 1e9).map(({ outcome }) => outcome === 'fail'),
        ),
        wait: average(latencies(admitted, [1, 10])) - SERVICE,
      };
    },
  );

test('a pool with a bounded queue matches M/M/c/K', () => {
  const seen = pooled(600, `${SIZE}, queueLimit=4`);
  const theory = (queue: number) => {
    const of = mmck({ arrivals: 600, service: SERVICE, servers: SIZE, capacity: SIZE + queue }, []);
    return { refused: statistic(of, 'loss probability'), wait: statistic(of, 'wait') };
  };
  expect(misfits(seen, theory(4))).toEqual([]);
  expect(misfits(seen, theory(8))).toHaveLength(2);
});

test('a pool with a queue timeout matches M/M/c+D', () => {
  const seen = pooled(600, `${SIZE}, queueTimeout=10ms`);
  expect(misfits(seen, impatient(600, 0.01))).toEqual([]);
  expect(misfits(seen, impatient(600, 0.02))).toHaveLength(2);
});

/**
 * The virtual waiting time x of an arrival has density v(x) = rate p exp(-c x / S + rate min(x, timeout)), where p is the
 * chance that one connection is free. F. Baccelli and G. Hebuterne, "On queues with impatient customers", Performance 1981.
 */
function impatient(rate: number, queueTimeout: number) {
  const load = rate * SERVICE;
  /** Unnormalised probabilities that 0 to c - 1 connections are in use. */
  const free = [1];
  for (let n = 1; n < SIZE; n++) free.push((free[n - 1]! * load) / n);
  const leaving = SIZE / SERVICE;
  const density = (x: number) =>
    rate * free[SIZE - 1]! * Math.exp(-leaving * x + rate * Math.min(x, queueTimeout));
  const timedOut = density(queueTimeout) / leaving;
  // Midpoint rule up to the queue timeout.
  const steps = 10_000;
  let waits = 0;
  let time = 0;
  for (let i = 0; i < steps; i++) {
    const x = ((i + 0.5) * queueTimeout) / steps;
    waits += (density(x) * queueTimeout) / steps;
    time += (x * density(x) * queueTimeout) / steps;
  }
  const served = free.reduce((sum, chance) => sum + chance, waits);
  return { refused: timedOut / (served + timedOut), wait: time / served };
}

test('order=lifo serves the newest call that still waits', () => {
  const sent = (order: string) =>
    replay(
      `limit: "pool(1, queueTimeout=250ms, order=${order})"`,
      every(1, times(5, { is: 'ok', after: 100 })),
    ).map((call) => call.sent);
  expect(sent('lifo')).toEqual([[0], [], [], [200], [100]]);
  expect(sent('fifo')).toEqual([[0], [100], [200], [], []]);
});
