/** A waiting time counts the requests that did not wait. Otherwise each share below would be 100 %. */
import { expect, test } from 'vitest';
import { evaluated } from '../support/evaluated.js';

const valuesOf = (nodes: string, f: string, bounds: string) =>
  evaluated(`
duration: 30min
network: { latency: 0s }
nodes: { ${nodes} }
clients: { users: { target: front, arrivals: poisson(10/s), operations: { ${f}: 100% }, keys: uniform(1), history: false } }
expect: [ ${bounds} ]`).evaluations.map(({ value }) => value!);

const API = 'api: { model: service, count: 3, params: { operations: [ wait exponential(100ms) ] } }';

test('the queue of a load balancer follows Erlang C', () => {
  const front = 'front: { model: load-balancer, params: { upstream: api, maxConnections: 1 } }';
  const [delayed, wait] = valuesOf(`${front}, ${API}`, 'read', 'delayed(front) < 50%, mean(front.wait) < 1s');
  expect(Math.abs(delayed! - 1 / 11)).toBeLessThan(0.015);
  expect(Math.abs(wait! / 1e6 - 4.55)).toBeLessThan(1);
});

test('a leaky bucket at half of its rate delays half of the requests, as in M/D/1', () => {
  const front =
    'front: { model: gateway, params: { upstream: api, algorithm: leaky-bucket, limit: 20, period: 1s, burst: 100 } }';
  expect(valuesOf(`${front}, ${API}`, 'read', 'delayed(front) < 90%')[0]).toBeCloseTo(0.5, 1);
});

test('a proxy delays only the reads that arrive during a fetch', () => {
  // A fetch of 100 ms collects one read, and its response serves about nine more.
  const front = 'front: { model: caching/http-proxy, params: { upstream: api, ttl: 1s } }';
  expect(valuesOf(`${front}, ${API}`, 'read', 'delayed(front) < 50%')[0]).toBeCloseTo(0.09, 1);
});

test('the wait for a row lock is that of M/D/1', () => {
  const front = 'front: { model: database, params: { service: 20ms }, disk: { sync: 0ms } }';
  expect(valuesOf(front, 'write', 'mean(front.waited) < 1s')[0]! / 1e6).toBeCloseTo(2.5, 0);
});

test('the wait for a fetch is the share of the misses times the time of a fetch', () => {
  const front = 'front: { model: caching/cache, params: { upstream: api, hitRatio: 80% } }';
  expect(valuesOf(`${front}, ${API}`, 'read', 'mean(front.wait) < 1s')[0]! / 1e6).toBeCloseTo(20, -0.5);
});

test('the wait at a proxy counts its hits', () => {
  // Of eleven reads, one waits for the whole fetch of 100 ms, and about one more joins it.
  const front = 'front: { model: caching/http-proxy, params: { upstream: api, ttl: 1s } }';
  expect(valuesOf(`${front}, ${API}`, 'read', 'p50(front.wait) < 1s')[0]).toBe(0);
});

test('a sharded store in which no participant is in doubt for long blocks for no time', () => {
  const front = 'front: { model: transactions/store, count: 2 }';
  expect(valuesOf(front, 'write', 'mean(front.blocked) < 1s')[0]).toBe(0);
});
