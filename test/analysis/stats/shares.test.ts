/** When one share is larger than another by more than chance explains. */
import { expect, test } from 'vitest';
import { hasMore } from '../../../src/analysis/stats/shares.js';
import { createStreams } from '../../../src/kernel/random.js';

/** The first `count` of so many. */
const hits = (count: number, all: number) => Array.from({ length: all }, (_, i) => i < count);
/** Every so many. */
const spread = (every: number, all: number) => Array.from({ length: all }, (_, i) => i % every === 0);

test('a few more are chance, many are not', () => {
  expect(hasMore(hits(3, 500), hits(0, 500))).toBe(false);
  expect(hasMore(hits(40, 500), hits(0, 500))).toBe(true);
  expect(hasMore(hits(1, 1), hits(0, 1000))).toBe(false);
  expect(hasMore(hits(10, 10), hits(0, 1000))).toBe(true);
  expect(hasMore(hits(0, 1000), hits(500, 1000))).toBe(false);
  expect(hasMore([], hits(0, 1000))).toBe(false);
});

test('where hits come in bursts anyway, it takes more of them', () => {
  expect(hasMore(spread(20, 10_000), spread(50, 10_000))).toBe(true);
  expect(hasMore(spread(20, 10_000), hits(200, 10_000))).toBe(false);
});

test('two runs of the same are told apart in hardly any of 2,000 cases', () => {
  const draw = createStreams('shares').named('hits');
  const some = (all: number) => Array.from({ length: all }, () => draw() < 0.01);
  const wrong = Array.from({ length: 2000 }, () => hasMore(some(600), some(600))).filter(Boolean);
  expect(wrong.length).toBeLessThanOrEqual(1);
});
