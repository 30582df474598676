/** Compares the hit ratio of a warm start with that of a long run and with Che's approximation. */
import { expect, test } from 'vitest';
import { aside, CASES, proxy, through, webStack } from '../../../bench/warm-start/cases.js';
import { hitRatio } from '../../../bench/warm-start/measure.js';
import { che, zipfClasses } from '../../../src/analysis/stats/theory.js';
import { effort } from '../../support/effort.js';

// Each side has at least 36,000 reads, so the standard error of a difference is about a third of a point.
test.each([
  'LRU',
  'Cache-aside with 10 % writes',
  'HTTP proxy',
  ...effort(
    [],
    [
      'Four shards',
      'HTTP proxy whose entries do not expire',
      'Web stack with daily traffic, a fixed CDN hit ratio and a database',
    ],
  ),
])('a warm start is within one point of a long run, and a cold start is not: %s', (name) => {
  const system = CASES[name]!;
  const long = hitRatio(system, 'cold', 60, 150, 1);
  expect(Math.abs(hitRatio(system, 'warm', 0, 3, 20) - long)).toBeLessThan(1);
  expect(long - hitRatio(system, 'cold', 0, 3, 1)).toBeGreaterThan(10);
});

test.each([
  ['caching/cache', through],
  ['caching/http-proxy', (params: object, clients: object) => proxy({ ttl: '1000h', ...params }, clients)],
])("with 10 million keys, %s starts within one point of Che's approximation", (_, build) => {
  const system = build({ capacity: '1M' }, { keys: 'zipf(10M, 0.9)' });
  const expected = 100 * (1 - che(zipfClasses(1e7, 0.9), 1e6));
  expect(Math.abs(hitRatio(system, 'warm', 0, 3, 15) - expected)).toBeLessThan(1);
});

test('a key that was never written is cached as null, and hits', () => {
  const system = aside({ capacity: 'unlimited' });
  const db = { model: 'database' };
  expect(hitRatio({ ...system, nodes: { ...system.nodes, db } }, 'warm', 0, 1, 1)).toBe(100);
});

test('a cache starts warm behind a CDN that passes very few reads', () => {
  const system = webStack({ capacity: 'unlimited' }, { operations: { view: '100%' } }, '99.9%');
  expect(hitRatio(system, 'warm', 0, 20, 1)).toBe(100);
});

const WRITES = { operations: { read: '90%', write: '10%' }, keys: 'uniform(2000)' };

// A key has 0.05 writes a second, so 22 % of the keys are in their hold-off.
test.for<[string, object]>([
  ['no expiry', {}],
  ['a TTL', { ttl: '8s' }],
  ['LRU eviction', { capacity: 1000 }],
  ['a replay of FIFO', { capacity: 1400, eviction: 'fifo' }],
])('a warm start includes the hold-offs that earlier writes have begun, with %s', ([, params]) => {
  const system = through({ capacity: 'unlimited', holdOff: '5s', ...params }, WRITES);
  const long = hitRatio(system, 'cold', 30, 120, 1);
  expect(Math.abs(hitRatio(system, 'warm', 0, 3, 15) - long)).toBeLessThan(1);
});

test('the hit ratio with a hold-off is that without it, times the probability of no write in that time', () => {
  const system = through({ capacity: 'unlimited', holdOff: '5s' }, WRITES);
  expect(Math.abs(hitRatio(system, 'warm', 0, 1, 40) - 90 * Math.exp(-0.25))).toBeLessThan(1);
});
