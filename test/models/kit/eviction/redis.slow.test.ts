/** Compares the Redis policies with measurements of Redis 7.0.15. `toBeCloseTo(x, 2)` allows a difference of 0.005. */
import { expect, test } from 'vitest';
import { createKeyCache } from '../../../../models/kit/eviction/index.js';
import { byFrequency } from '../../../../models/kit/eviction/policies/redis/rankings.js';
import { Store } from '../../../../models/kit/eviction/store.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { countAt, hitRatios, kept, mean, range, zipfTrace } from './measured.js';

const between = (min: number, max: number) => (value: number) => value >= min && value <= max;

// Each request rate is the middle of the measured range. Each hit ratio is the median of three seeds.
test.each([
  ['redis-lru', 5, 95_500, 0.7054],
  ['redis-lru', 10, 134_500, 0.7031],
  ['redis-lru', 5, 9000, 0.7316],
  ['redis-lru', 10, 9000, 0.7327],
  ['redis-lfu', 5, 95_500, 0.7663],
  ['redis-random', 5, 95_500, 0.698],
] as const)('%s with %i samples at %i requests a second hits %f', (policy, samples, pace, measured) => {
  const cache = createKeyCache(policy, { capacity: 11_920_000, bytes: true, samples });
  expect(mean(hitRatios(cache, pace, 1000))).toBeCloseTo(measured, 2);
  expect(cache.count).toSatisfy(between(9886, 9925));
});

test('LFU recovers from a change of popularity', () => {
  const trace = zipfTrace().map((rank, i) => (i < 500_000 ? rank : (rank * 61_803 + 50_000) % 100_000));
  // Measured on Redis with this trace and no decay. With decay and another trace, it ended .664 .711 .724 .725 .730.
  const measured = [0.72, 0.7634, 0.7751, 0.7735, 0.7722, 0.6676, 0.7053, 0.7206, 0.7245, 0.7319];
  const ratios = hitRatios(createKeyCache('redis-lfu', { capacity: 9900 }), 95_500, 1, trace);
  expect(ratios).toEqual(measured.map((ratio) => expect.closeTo(ratio, 2)));
});

test('LRU distinguishes old keys from new ones only if they are a second apart', () => {
  const newerLost = (pause: number) => {
    const cache = createKeyCache('redis-lru', { capacity: 10_000 });
    for (const key of range(13_083)) {
      if (key === 5000) cache.advance(pause);
      cache.insert(key);
    }
    const [old, newer] = [0, 5000].map((from) => 5000 - kept(cache, range(5000, from)));
    return newer! / (old! + newer!);
  };
  expect(newerLost(0.9 * SECOND)).toBeCloseTo(0.48, 1);
  expect(newerLost(3 * SECOND)).toBeLessThan(0.01);
});

function counterAfter(store: Store, reads: number): () => number {
  const ranking = byFrequency(store);
  ranking.start!(1);
  for (let i = 0; i < reads; i++) ranking.hit!(1);
  return () => 255 - ranking.score(1);
}

test.each([
  [0, 5, 5],
  [1, 6, 6],
  [10, 6, 8],
  [100, 7, 11],
  [1000, 15, 23],
  [10_000, 43, 56],
  [100_000, 137, 159],
])('after %i reads the median counter is from %i to %i', (reads, min, max) => {
  const store = new Store({ capacity: 1 });
  const counters = range(21).map(() => counterAfter(store, reads)());
  expect(counters.sort((a, b) => a - b)[10]!).toSatisfy(between(min, max));
});

test('a counter loses 1 whenever the minute changes', () => {
  const store = new Store({ capacity: 1 });
  store.now = 50 * SECOND;
  const counter = counterAfter(store, 300);
  const first = counter();
  const lost = [8, 12, 69, 71, 131, 191].map((seconds) => {
    store.now = (50 + seconds) * SECOND;
    return first - counter();
  });
  expect(lost).toEqual([0, 1, 1, 2, 3, 4]);
});

test('keys that expire together take seconds to be reclaimed, but are never returned', () => {
  const cache = createKeyCache('redis-lru', { capacity: Infinity, ttl: 5 * SECOND });
  const keys = range(200_000);
  for (const key of keys) {
    cache.advance(key * 9000);
    cache.insert(key);
  }
  expect(countAt(cache, 1.8 + 5.1)).toSatisfy(between(78_862, 106_850));
  expect(kept(cache, keys)).toBe(0);
  expect(countAt(cache, 1.8 + 6)).toSatisfy(between(144, 18_032));
  expect(countAt(cache, 1.8 + 8)).toBe(0);
});

test('a few expired keys among many others leave at about 8 a second', () => {
  const cache = createKeyCache('redis-lru', { capacity: Infinity });
  for (const key of range(520_000)) cache.insert(key, 1, Infinity, (key < 20_000 ? 1 : 600) * SECOND);
  // Measured: 164 and 168 in 22 s. The count is about Poisson, and two standard deviations are 26.
  expect(520_000 - countAt(cache, 23)).toSatisfy(between(140, 192));
});

test.each([
  [5, 0.839],
  [10, 0.923],
])('volatile-ttl with %i samples keeps %f of the right keys', (samples, measured) => {
  const cache = createKeyCache('redis-volatile-ttl', { capacity: 4482, samples });
  const lasting = range(1000, 20_000);
  for (const key of lasting) cache.insert(key);
  for (const key of range(10_000).map((i) => (i * 6181) % 10_000))
    cache.insert(key, 1, Infinity, (1000 + key) * SECOND);
  // The measured runs differ by one percentage point.
  expect(kept(cache, range(3482, 10_000 - 3482)) / 3482).toSatisfy(between(measured - 0.01, measured + 0.01));
  for (const key of range(8000, 30_000)) cache.insert(key);
  expect([kept(cache, lasting), kept(cache, range(10_000)), cache.refused]).toEqual([1000, 0, 8000 - 3482]);
});
