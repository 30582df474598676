/** Replays our measurements of database/sql in Go 1.26.3, from December 2026. Counts agree within 15 %, percentiles within 20 %. */
import { expect, test } from 'vitest';
import { isNearCount, observed, steady } from './pools.js';

const run = (policy: object, app: object, service = '100ms', duration = 60) =>
  observed({
    duration,
    policy: { like: 'go-sql@1.26', ...policy },
    db: { service, cores: 64 },
    clients: { app },
  });

test('B1: 20 callers of 2 connections have a long tail', () => {
  const callers = { count: 20, arrivals: 'closed(think=0s)', operations: { read: '100%' } };
  const latencies = run({ limit: 'pool(2)' }, callers, '100ms', 120)
    .operations('app')
    .map(({ start, end }) => end - start)
    .sort((a, b) => a - b);
  for (const [percent, measured] of Object.entries({ 10: 0.2, 50: 0.72, 90: 2.1, 99: 4.5 }))
    expect(
      Math.abs(latencies[Math.floor((Number(percent) * latencies.length) / 100)]! / measured - 1),
    ).toBeLessThan(0.2);
});

test('B2: 1,158 of 2,400 queries succeed at twice the capacity', () => {
  const succeeded = (limit: string, duration = 60) =>
    run({ limit, deadline: '1s' }, steady(40), '100ms', duration)
      .operations('app')
      .filter(({ isOk }) => isOk).length;
  expect(succeeded('pool(2)')).toSatisfy((count: number) => isNearCount(count, 1158));
  expect(succeeded('pool(2, order=fifo)', 10)).toBeLessThan(50); // negative control
});

test('B3: 484 of 1,500 queries open a connection, because only 2 may be idle', () => {
  const opened = (policy: object) =>
    run(policy, steady(25, { arrivals: 'poisson(25/s)' }), 'exponential(400ms)').openedBy('api/1');
  expect(opened({})).toSatisfy((count: number) => isNearCount(count, 484));
  expect(opened({ connection: 'postgres(maxIdle=30)' })).toBeLessThan(30); // negative control
});
