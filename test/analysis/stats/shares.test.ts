/** Tests whether one share is significantly larger than another. */
import { expect, test } from 'vitest';
import { hasMore } from '../../../src/analysis/stats/shares.js';
import { createStreams } from '../../../src/kernel/random.js';

/** Outcomes in which the first `count` are hits. */
const hits = (count: number, all: number) => Array.from({ length: all }, (_, i) => i < count);
/** Outcomes with evenly spaced hits. */
const spread = (every: number, all: number) => Array.from({ length: all }, (_, i) => i % every === 0);

test('a small excess is not significant, and a large one is', () => {
  expect(hasMore(hits(3, 500), hits(0, 500))).toBe(false);
  expect(hasMore(hits(40, 500), hits(0, 500))).toBe(true);
  expect(hasMore(hits(1, 1), hits(0, 1000))).toBe(false);
  expect(hasMore(hits(10, 10), hits(0, 1000))).toBe(true);
  expect(hasMore(hits(0, 1000), hits(500, 1000))).toBe(false);
  expect(hasMore([], hits(0, 1000))).toBe(false);
});

test('a larger excess is needed if hits come in bursts', () => {
  expect(hasMore(spread(20, 10_000), spread(50, 10_000))).toBe(true);
  expect(hasMore(spread(20, 10_000), hits(200, 10_000))).toBe(false);
});

test('two runs of the same process differ significantly in almost none of 2,000 cases', () => {
  const draw = createStreams('shares').named('hits');
  const some = (all: number) => Array.from({ length: all }, () => draw() < 0.01);
  const wrong = Array.from({ length: 2000 }, () => hasMore(some(600), some(600))).filter(Boolean);
  expect(wrong.length).toBeLessThanOrEqual(1);
});
