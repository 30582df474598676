/** The cache that models use: JSON keys, values, and its parameters. */
import { expect, test } from 'vitest';
import { type CacheSettings, checkCacheParams, createCache, policyOf } from '../../../models/kit/cache.js';
import { SECOND } from '../../../src/kernel/time.js';

function setUp(settings: CacheSettings) {
  const clock = { now: 0 };
  const gone: string[] = [];
  const host = { monotonicClock: () => clock.now, random: () => 0.5 };
  return {
    clock,
    gone,
    cache: createCache(settings, host, ({ key }, cause) => gone.push(`${key} ${cause}`)),
  };
}

test('keys are equal if their JSON is', () => {
  const { cache } = setUp({});
  const keys = [
    1,
    '1',
    [1],
    '[1]',
    1.5,
    null,
    'null',
    '',
    { a: 1 },
    ...Array.from({ length: 5000 }, (_, i) => `k${i}`),
  ];
  for (const key of keys) cache.set(key, key);
  expect(structuredClone(keys).map((key) => cache.get(key)?.value)).toEqual(keys);
  expect([cache.delete([1]), cache.delete([1]), cache.count()]).toEqual([true, false, keys.length - 1]);
});

test.each([
  ['get', 'b'],
  ['peek', 'a'],
] as const)('after %s of a, %s is evicted', (read, victim) => {
  const { cache, gone } = setUp({ capacity: 2 });
  cache.set('a', 1);
  cache.set('b', 2);
  cache[read]('a');
  cache.set('c', 3);
  expect(gone).toEqual([`${victim} evicted`]);
});

test.each([{ memory: 2000 }, { admitSize: 2000 }])(
  'a value that is too large for %o removes the old value',
  (settings) => {
    const { cache } = setUp(settings);
    expect([cache.set('a', 1), cache.set('a', 2, { size: 2001 })]).toEqual([true, false]);
    expect([cache.get('a'), cache.used(), cache.entries()]).toEqual([undefined, 0, []]);
  },
);

test.each([
  ['none', 2],
  ['redis@7.0', 1],
  ['memcached@1.6', 1],
] as const)('like %s, %i entries take memory after one has expired', (like, count) => {
  const { cache, clock, gone } = setUp({ like, ttl: 10 * SECOND, jitter: 0.2 });
  cache.set('a', 1);
  cache.set('b', 2, { ttl: 20 * SECOND });
  clock.now = 10 * SECOND;
  expect(cache.entries()).toEqual([{ key: 'b', value: 2, expiresAt: 18 * SECOND }]);
  expect([cache.count(), cache.get('a'), gone]).toEqual([count, undefined, ['a expired']]);
});

test('a stated eviction policy wins over a preset, and Redis needs memory for its overhead', () => {
  expect(policyOf({ like: 'redis@7.0', eviction: 'lfu' })).toBe('redis-lfu');
  expect(policyOf({ like: 'memcached@1.6', eviction: 'arc' })).toBe('arc');
  expect(checkCacheParams({ like: 'redis@7.0', memory: 1e6 })[0]!.param).toBe('memory');
});
