/** Compares the memcached policies with measurements of memcached 1.6.18. `toBeCloseTo(x, 2)` allows a difference of 0.005. */
import { expect, test } from 'vitest';
import { createKeyCache, type PolicyName } from '../../../../models/kit/eviction/index.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { countAt, hitRatios, kept, mean, range } from './measured.js';

const server = (mebibytes: number, policy: PolicyName = 'memcached-lru') =>
  createKeyCache(policy, { capacity: mebibytes * 2 ** 20, bytes: true });

test.each([
  ['memcached-lru', 200_000, 0.8245],
  ['memcached-lru', 50_000, 0.825],
  ['memcached-old-lru', 200_000, 0.7866],
] as const)('%s at %i requests a second hits %f', (policy, pace, measured) => {
  const cache = server(2, policy);
  expect(mean(hitRatios(cache, pace))).toBeCloseTo(measured, 2);
  expect(cache.count).toBe(21_844);
});

/** How many of 4,000 hot keys survive a scan. */
function survivors(writes: number, pace: number, readsPerWrite: number, policy?: PolicyName): number {
  const cache = server(8, policy);
  const hot = range(4000);
  let now = 0;
  for (const i of range(7 * 4000)) {
    now += SECOND / 100_000;
    cache.advance(now);
    cache.request(i % 4000, 1000);
  }
  now += 0.4 * SECOND;
  for (const i of range(writes)) {
    now += SECOND / pace;
    cache.advance(now);
    cache.insert(4000 + i, 1000);
    for (let read = 0; read < readsPerWrite; read++) cache.lookup((i * readsPerWrite + read) % 4000);
  }
  expect(cache.count).toBe(Math.min(7080, 4000 + writes));
  return kept(cache, hot);
}

test.each([
  [3000, 40_000, 0, 4000],
  [4000, 40_000, 0, 3080],
  [5000, 40_000, 0, 2080],
  [7000, 40_000, 0, 1600],
  [10_000, 40_000, 0, 1599],
  [100_000, 40_000, 0, 0],
  [100_000, 25_000, 4, 2833],
  [100_000, 50_000, 4, 2833],
  [100_000, 10_000, 4, 4000],
])(
  'a scan of %i writes at %i a second, with %i reads each, leaves %i hot keys',
  (writes, pace, reads, measured) => {
    expect(survivors(writes, pace, reads) / 4000).toBeCloseTo(measured / 4000, 2);
  },
);

test('the old LRU protects hot keys only from a scan that takes minutes', () => {
  expect(survivors(20_000, 40_000, 4, 'memcached-old-lru')).toBe(0);
  expect(survivors(20_000, 20, 4, 'memcached-old-lru')).toBe(4000);
});

/** Fills a server with small values, then writes 8,000 large ones every 1.5 s. Returns the number kept in each round. */
function largeFound(small: number, policy?: PolicyName): number[] {
  const cache = server(64, policy);
  for (const key of range(small, 8000)) cache.insert(key, 200);
  const large = range(8000);
  return range(33).map((round) => {
    cache.advance((2 + 1.5 * round) * SECOND);
    for (const key of large) cache.insert(key, 4000);
    return kept(cache, large);
  });
}

test('after value sizes change, slab pages are reassigned with a delay and at one page per second', () => {
  const found = largeFound(220_000);
  const at = (seconds: number) => found[seconds / 1.5]!;
  // Measured: one page of 230 for 10 to 25 s; 12 pages at 24 s, 28 at 36 s, all values at 48 s.
  expect(at(10.5)).toBe(230);
  expect(Math.abs(at(24) / 230 - 12)).toBeLessThanOrEqual(3);
  expect(Math.abs(at(36) / 230 - 28)).toBeLessThanOrEqual(3);
  expect(at(48)).toBe(8000);
  expect(largeFound(0)[0]).toBe(8000);
  expect(largeFound(220_000, 'memcached-old-lru').at(-1)).toBe(230);
});

test('expired items are reclaimed quickly, unless they are a small fraction of all items', () => {
  const alone = server(64);
  for (const key of range(50_000)) alone.insert(key, 100, Infinity, 6 * SECOND);
  expect([countAt(alone, 5.9), countAt(alone, 7.5)]).toEqual([50_000, 0]);
  const mixed = server(64);
  for (const key of range(210_000)) mixed.insert(key, 100, Infinity, (key % 21 === 20 ? 6 : 3600) * SECOND);
  expect([countAt(mixed, 45), countAt(mixed, 60)]).toEqual([210_000, 200_000]);
});
