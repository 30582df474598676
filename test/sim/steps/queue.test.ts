/** A service with a few threads and no calls matches the queue of queueing theory. */
import { expect, test } from 'vitest';
import { erlangC } from '../../../src/analysis/stats/theory.js';
import { run } from '../calls/running.js';

test.each([
  'threads: 4, operations: { other: wait exponential(10ms) }',
  'cores: 4, operations: { other: compute exponential(10ms) }',
])('%s is an M/M/4', (params) => {
  const { operations } = run(
    `
duration: 200s
network: { latency: 0s }
nodes: { api: { model: service, params: { ${params} } } }
clients: { app: { target: api, arrivals: poisson(300/s), operations: { read: 100% }, timeout: 10s } }`,
    {},
  );
  // Requests that arrived after the end may have no response.
  const latencies = operations.flatMap(({ completedAt, invokedAt }) =>
    completedAt === undefined ? [] : [(completedAt - invokedAt) / 1e9],
  );
  const mean = latencies.reduce((sum, each) => sum + each, 0) / latencies.length;
  const expected = (servers: number) => 0.01 + (erlangC(servers, 3) * 0.01) / (servers - 3);
  expect(mean / expected(4)).toBeGreaterThan(0.92);
  expect(mean / expected(4)).toBeLessThan(1.08);
  expect(mean / expected(5)).toBeGreaterThan(1.2); // control: M/M/5 does not match
});
