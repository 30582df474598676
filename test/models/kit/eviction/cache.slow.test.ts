/** Tests the invariants of every eviction policy under operations that libCacheSim’s traces do not contain. */
import assert from 'node:assert';
import { expect, test } from 'vitest';
import {
  createKeyCache,
  POLICIES,
  type PolicyName,
  REDIS_EMPTY_BYTES,
  type Settings,
} from '../../../../models/kit/eviction/index.js';
import { Store } from '../../../../models/kit/eviction/store.js';
import { createStreams } from '../../../../src/kernel/random.js';
import { MILLISECOND, SECOND } from '../../../../src/kernel/time.js';
import { effort } from '../../../support/effort.js';
import { kept, range } from './measured.js';

const NAMES = POLICIES.map(({ name }) => name);

/** Runs random operations and mirrors the cache's results and callbacks in a map. Returns the peak usage. */
function exercise(policy: PolicyName, settings: Settings, keys: number, sizeMax: number): number {
  const random = createStreams(policy).named(String(settings.capacity));
  const below = (limit: number) => Math.floor(random() * random() * limit);
  const held = new Map<number, { size: number; until: number }>();
  let now = 0;
  let peak = 0;
  const cache = createKeyCache(policy, {
    ...settings,
    onEvict(key, cause) {
      assert(cause === 'evicted' || held.get(key)!.until <= now);
      assert(held.delete(key));
    },
  });
  for (let i = 0; i < effort(2500, 50_000); i++) {
    now += below(100 * MILLISECOND);
    cache.advance(now);
    const key = (below(keys) - 3) * 2 ** 40;
    const fresh = (held.get(key)?.until ?? 0) > now;
    const kind = random();
    if (kind < 0.5) {
      assert.equal(cache.lookup(key, below(1000)), fresh);
      assert.equal(cache.has(key), fresh);
    } else if (kind < 0.55) {
      assert.equal(cache.remove(key), fresh);
      held.delete(key);
    } else {
      const size = 1 + below(sizeMax);
      const ttl = kind < 0.7 ? below(20 * SECOND) : Infinity;
      if (cache.insert(key, size, below(1000), ttl)) held.set(key, { size, until: now + ttl });
      else held.delete(key);
    }
    assert.equal(cache.count, held.size);
    peak = Math.max(peak, cache.used);
  }
  expect(cache.used).toBe([...held.values()].reduce((sum, { size }) => sum + size, 0));
  return peak;
}

test.each(NAMES)('%s contains what it reports, and fills its capacity but no more', (policy) => {
  for (const capacity of [0, 1, 2, 3, 10, 120])
    expect(exercise(policy, { capacity, repair: true }, 5 + 4 * capacity, 1)).toBe(capacity);
  expect(exercise(policy, { capacity: Infinity, repair: true }, 20, 1)).toBeGreaterThan(15);
  const [capacity, sizeMax] = policy.startsWith('memcached') ? [2 ** 26, 1_200_000] : [3000, 60];
  const empty = policy.startsWith('redis') ? REDIS_EMPTY_BYTES : 0;
  expect(
    exercise(policy, { capacity: capacity + empty, bytes: true, repair: true }, 1000, sizeMax),
  ).toBeLessThanOrEqual(capacity);
});

test('control: without repair, lirs exceeds its capacity and a tiny s3-fifo stores nothing', () => {
  for (const capacity of [3, 10]) expect(exercise('lirs', { capacity }, 45, 1)).toBeGreaterThan(capacity);
  expect(exercise('s3-fifo', { capacity: 19 }, 45, 1)).toBe(0);
});

test.each(POLICIES)('$name reuses its slots', ({ create }) => {
  const store = new Store({ capacity: 100 });
  const eviction = create(store, { capacity: 100 });
  for (const key of range(2000)) {
    const slot = eviction.insert(key, 1, 0, Infinity);
    if (slot > 0) eviction.written?.(slot);
    assert(slot <= 202);
  }
});

test('s3-fifo-fill keeps the keys that filled it through a scan', () => {
  const survivors = (policy: PolicyName) => {
    const cache = createKeyCache(policy, { capacity: 100 });
    for (const key of range(1000)) cache.request(key);
    return kept(cache, range(100));
  };
  expect([survivors('s3-fifo'), survivors('s3-fifo-fill')]).toEqual([0, 90]);
});

test('the largest keys and sizes are exact, and prefetching changes nothing', () => {
  const cache = createKeyCache('lru', { capacity: 2 ** 41 + 2 });
  const keys = range(3, Number.MAX_SAFE_INTEGER - 2);
  for (const key of keys) cache.request(key, 2 ** 40 + 1);
  cache.prefetch(keys, 0);
  expect([...keys.map((key) => cache.has(key)), cache.used]).toEqual([false, true, true, 2 ** 41 + 2]);
});

test('the time to live of one request does not pass to the next entry', () => {
  const cache = createKeyCache('lru', { capacity: 1 });
  cache.request(1, 1, Infinity, 5);
  cache.advance(5);
  expect(cache.request(1)).toBe(false);
  cache.advance(100);
  expect(cache.request(1)).toBe(true);
});

test('jitter spreads expiry evenly, and never beyond the time to live', () => {
  const cache = createKeyCache('lru', { capacity: Infinity, ttl: 100 * SECOND, jitter: 0.2 });
  const keys = range(2000);
  for (const key of keys) cache.request(key);
  const shares = [80, 85, 95, 100].map((seconds) => {
    cache.advance(seconds * SECOND);
    return kept(cache, keys) / keys.length;
  });
  expect(shares).toEqual([1, expect.closeTo(0.75, 1), expect.closeTo(0.25, 1), 0]);
});

test('admission can depend on recent misses, probability and size', () => {
  const third = createKeyCache('lru', { capacity: 2, admitAfter: 3 });
  expect([1, 1, 1, 2, 2, 3, 4, 2, 1].map((key) => +third.insert(key)).join('')).toBe('001000001');
  const some = createKeyCache('lru', { capacity: 2000, admitShare: 0.25, admitSize: 1 });
  for (const key of range(4000)) some.request(key, key < 2000 ? 1 : 2);
  expect(some.used / 2000).toBeCloseTo(0.25, 1);
});

test('an invalid setting is named in the error', () => {
  expect(() => createKeyCache('mru' as PolicyName, { capacity: 1 })).toThrow(/one of lru, .* found mru/);
  expect(() => createKeyCache('lru', { capacity: NaN })).toThrow('expected capacity from 0');
  expect(() => createKeyCache('lru', { capacity: 1, jitter: 20 })).toThrow(
    'expected jitter from 0 to 1, found 20',
  );
});
