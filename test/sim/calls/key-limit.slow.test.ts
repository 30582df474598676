/** The limit per key: its queues, its memory, and its combination with other policies. */
import { expect, test } from 'vitest';
import { mmck } from '../../../src/analysis/stats/theory.js';
import { KeyPools } from '../../../src/sim/calls/limit/per-key.js';
import { statistic } from '../../analysis/stats/theory/metrics.js';
import { average, misfits, share } from '../../models/queueing/simulated.js';
import { metered } from '../../support/metered.js';
import { latencies, over, run } from './running.js';

const system = (clients: string, service = 'exponential(10ms)', duration = '6s') => `
duration: ${duration}
network: { latency: 0s }
nodes: { db: { model: queueing/station, params: { servers: unlimited, service: ${service} } } }
clients: { app: { target: db, operations: { read: 100% }, ${clients} } }`;

test('each key is an M/M/c/K queue of its own', () => {
  const clients = 'arrivals: poisson(720/s), keys: uniform(3), keyLimit: "pool(2, queueLimit=3)"';
  const seen = over(8, system(clients), {}, ({ operations }) => {
    const admitted = operations.filter(({ outcome }) => outcome !== 'fail');
    return {
      refused: share(
        operations.filter(({ invokedAt }) => invokedAt > 1e9).map(({ outcome }) => outcome === 'fail'),
      ),
      wait: average(latencies(admitted, [1, 6])) - 0.01,
    };
  });
  const theory = (keys: number) => {
    const of = mmck({ arrivals: 240 * keys, service: 0.01, servers: 2 * keys, capacity: 5 * keys }, []);
    return { refused: statistic(of, 'loss probability'), wait: statistic(of, 'wait') };
  };
  expect(misfits(seen, theory(1))).toEqual([]);
  // Negative control: the keys share their slots and their queue.
  expect(misfits(seen, theory(3))).toHaveLength(2);
});

test('one meter reports the busiest key of any caller and the queues of all keys', () => {
  const of = (clients: string) => metered(system(clients, '45ms'))['app limit per key to db']!;
  const load = 'arrivals: constant(100/s), keys: scan(4)';
  expect(of(`${load}, keyLimit: pool(3)`).utilisation).toBeCloseTo((25 * 0.045) / 3, 1);
  const full = of(`${load}, keyLimit: "pool(1, queueLimit=2)"`);
  expect(full.utilisation).toBeCloseTo(1, 1);
  expect(full.completed / (4 / 0.045)).toBeCloseTo(1, 1);
  expect(full.waiting).toBeGreaterThan(4);
});

test('calls that wait for their key take no connections from other keys', () => {
  const failures = (policy: string) => {
    const clients = `arrivals: constant(400/s), keys: "hot(101, 1, 90%)", limit: "pool(8, queueLimit=0)", ${policy}`;
    const { operations } = run(system(clients, '50ms', '2s'), {});
    return operations.filter(({ key, outcome }) => key !== 0 && outcome === 'fail').length;
  };
  expect(failures('keyLimit: "pool(1, queueTimeout=200ms)"')).toBeLessThan(2);
  expect(failures('keyLimit: none')).toBeGreaterThan(20);
});

test.each([
  'keyLimit: "pool(1, queueTimeout=15ms)", attempts: 3',
  'keyLimit: pool(2), limit: "pool(3, queueLimit=0)", hedge: after(5ms), cancel: on-answer, deadline: 30ms',
  'keyLimit: pool(2), limit: "pool(2, queueTimeout=5ms)", hedge: after(5ms), attempts: 2, deadline: 20ms',
  'keyLimit: "pool(1, queueLimit=2)", limit: aimd, timeout: 10ms, attempts: 2',
])('no slot is lost with %s', (policy) => {
  const load = 'arrivals: "profile(0s 500/s, 1s 500/s, 1s 0/s, 1.5s 0/s, 1.5s 20/s)", keys: uniform(3)';
  const { operations } = run(system(`${load}, ${policy}`, 'uniform(1ms, 12ms)', '3s'), {});
  const ok = (from: number, to: number) =>
    share(
      operations.filter(({ invokedAt: at }) => at >= from && at < to).map(({ outcome }) => outcome === 'ok'),
    );
  expect(ok(0, 1e9)).toBeLessThan(1);
  expect(ok(1.5e9, 3e9)).toBeGreaterThan(0.85);
});

test('only keys with calls in progress have a pool', () => {
  const ignore = () => {};
  const meter = {
    offered: ignore,
    completed: ignore,
    rejected: ignore,
    queued: ignore,
    inUse: ignore,
    held: ignore,
    spent: ignore,
  };
  const pools = new KeyPools<object>(
    { kind: 'pool', size: 1, queueLimit: 1, queueTimeout: Infinity },
    { group: 'db', place: 0, now: () => 0, keyClass: () => undefined, meter: () => meter },
  );
  const calls = Array.from({ length: 10_000 }, () => [{}, {}, {}] as const);
  calls.forEach((own, key) => {
    expect(own.map((call) => pools.enter(call, key))).toEqual(['in', 'waits', 'refused']);
    if (key < 10) return;
    const [first, second] = calls[key - 10]!;
    // The waiting call either gives up or gets the slot.
    for (const call of key % 2 === 0 ? [first, second] : [second, first]) pools.leave(call, key - 10, true);
    expect(pools.size).toBe(10);
  });
});
