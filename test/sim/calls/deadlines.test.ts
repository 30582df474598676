/** A deadline is propagated through three services. No work starts at the last one after it, even with slow clocks. */
import { describe, expect, test } from 'vitest';
import { maxOf } from '../../../src/analysis/metrics/histogram.js';
import { run, server } from './running.js';

const DEADLINE_MS = 100;

/**
 * Returns the longest time, in ms, from a client's request until one of its calls reaches the store. The store never
 * responds, so the last service retries every 5 ms. Links have no latency.
 */
function latest(drifts: Readonly<Record<string, number>>, client = ''): number {
  const db = server(() => undefined);
  const faults = Object.entries(drifts).map(
    ([group, drift]) => `{ at: 1s, for: 3s, clock: ${group}, drift: ${drift}% }`,
  );
  const service = (next: string, policy = '') =>
    `{ model: service, params: { operations: { other: [ "wait uniform(0ms, 30ms)", call ${next} ] } }, calls: { ${next}: { timeout: 1s${policy} } } }`;
  const { operations } = run(
    `
duration: 5s
network: { latency: 0s }
nodes:
  a: ${service('b')}
  b: ${service('c')}
  c: ${service('db', ', timeout: 5ms, attempts: 100').replace('timeout: 1s, ', '')}
  db: { model: db }
clients: { app: { target: a, arrivals: constant(100/s), operations: { read: 100% }, keys: uniform(10000000), deadline: ${DEADLINE_MS}ms, ${client} } }
faults: [ ${faults.join(', ')} ]`,
    { db },
  );
  const sentAt = new Map(operations.map(({ key, invokedAt }) => [key, invokedAt]));
  expect(sentAt.size).toBe(operations.length);
  return Math.max(...db.got.map(({ key, at }) => (at - sentAt.get(key)!) / 1e6));
}

describe('no call reaches the store after the deadline with clocks', () => {
  test.each([
    ['that are accurate', {}, 1],
    ['that are all slow', { a: -20, b: -20, c: -20 }, 0.8],
    ['of which one is slow', { b: -20 }, 0.8],
    ['that differ', { a: -10, b: 30, c: -20 }, 0.8],
    ['that are fast', { a: 20, b: 20, c: 20 }, 1],
  ])('%s', (_, drifts, slowest) => {
    const last = latest(drifts);
    expect(last).toBeLessThanOrEqual(DEADLINE_MS / slowest);
    expect(last).toBeGreaterThan(0.9 * DEADLINE_MS);
  });
});

test('control: without propagation, the store receives requests long after the deadline', () => {
  expect(latest({}, 'passDeadline: false')).toBeGreaterThan(3 * DEADLINE_MS);
});

test('a queue does not serve requests whose deadline has passed', () => {
  /** The longest wait of a served request, when the arrival rate is twice the capacity. */
  const longest = (more = '') => {
    const { stations } = run(
      `
duration: 2s
network: { latency: 0s }
nodes: { db: { model: queueing/station, params: { service: 2ms } } }
clients: { app: { target: db, arrivals: poisson(1000/s), operations: { read: 100% }, deadline: 50ms, ${more} } }`,
      {},
    );
    return maxOf(stations[0]!.all.wait)! / 1e6;
  };
  expect(longest()).toBeLessThanOrEqual(50);
  expect(longest()).toBeGreaterThan(45);
  expect(longest('passDeadline: false')).toBeGreaterThan(500);
});
