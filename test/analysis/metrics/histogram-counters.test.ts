/** The counters of a histogram have 32 bits until it has many values. */

import { expect, test } from 'vitest';
import {
  bucketsOf,
  createHistogram,
  type Histogram,
  mergeHistogram,
  recordEqualValues,
  recordValue,
  recordValues,
} from '../../../src/analysis/metrics/histogram.js';

const INT32_MAX = 2 ** 31 - 1;

function withEqualValues(count: number): Histogram {
  const histogram = createHistogram();
  recordEqualValues(histogram, 100, count);
  return histogram;
}

const countsOf = (histogram: Histogram) => bucketsOf(histogram).map(({ count }) => count);

test('a bucket counts beyond 2^31, however the values are recorded', () => {
  const histogram = withEqualValues(INT32_MAX);
  recordValue(histogram, 100);
  recordValues(histogram, [100, 5000], 2);
  expect(countsOf(histogram)).toEqual([INT32_MAX + 2, 1]);
  expect(countsOf(withEqualValues(2 ** 40))).toEqual([2 ** 40]);
});

test('merged histograms count beyond 2^31, although each has narrow counters', () => {
  const part = withEqualValues(2 ** 29);
  const all = createHistogram();
  for (let i = 0; i < 9; i++) mergeHistogram(all, part);
  expect(part.counters).toBeInstanceOf(Int32Array);
  expect(countsOf(all)).toEqual([9 * 2 ** 29]);
});
