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
