/** The cache of a shard: which keys it holds, its hit ratio, and that its responses are fresh. */
import { describe, expect, test } from 'vitest';
import { createMemory, load, recall } from '../../../models/partitioning/shard/memory.js';
import { createStreams } from '../../../src/kernel/random.js';
import { runHotKeys } from './hot-keys.js';

test('the least recently read key is evicted', () => {
  const memory = createMemory(2);
  const read = (key: string) => {
    const found = recall(memory, key);
    load(memory, key);
    return found;
  };
  expect(['a', 'b', 'a', 'c', 'a', 'b'].map(read)).toEqual([false, false, true, false, true, false]);
  expect(recall(createMemory(0), 'a')).toBe(false);
});

// With n equally likely keys and capacity c, the hit ratio is c / n. Hits are nearly independent, so a tolerance of
// 4 standard errors gives a significance level below 1e-4.
test.each([5, 20])(
  'with 40 equally likely keys, a capacity of %i gives a proportional hit ratio',
  (capacity) => {
    const draw = createStreams('memory').named('keys');
    const memory = createMemory(capacity);
    const share = (count: number) => {
      let hits = 0;
      for (let i = 0; i < count; i++) {
        const key = `${Math.floor(draw() * 40)}`;
        if (recall(memory, key)) hits += 1;
        load(memory, key);
      }
      return hits / count;
    };
    share(1000);
    const apart = (p: number, found: number) => Math.abs(found - p) / Math.sqrt((p * (1 - p)) / 20_000);
    const found = share(20_000);
    expect(apart(capacity / 40, found)).toBeLessThan(4);
    expect(apart((capacity + 2) / 40, found)).toBeGreaterThan(4);
  },
);

describe('in a run', () => {
  const run = (memory: number) =>
    runHotKeys({
      params: 'mitigation: none',
      shard: `threads: 1, cacheKeys: ${memory}${memory > 0 ? ', cacheService: exponential(50us)' : ''}`,
      keys: 'hot(1000, 5, 60%)',
    });
  test('responses are fresh, and reads are faster', () => {
    const without = run(0);
    const with20 = run(20);
    for (const { linearizable, invariant } of [without, with20])
      expect({ linearizable, invariant }).toEqual({ linearizable: 'pass', invariant: 'pass' });
    expect(without.statistic('reads served from the cache', 'shard')).toBe(0);
    expect(with20.statistic('reads served from the cache', 'shard')).toBeGreaterThan(0.55);
    // The shard does less work for the same number of requests.
    expect(with20.statistic('utilisation', 'shard')).toBeLessThan(
      0.8 * without.statistic('utilisation', 'shard'),
    );
    expect(with20.statistic('load of the busiest shard relative to the mean')).toBeCloseTo(
      without.statistic('load of the busiest shard relative to the mean'),
      1,
    );
  });
});
