/** Compares the summary of a measure that has too many values to store exactly with the full list of values. */
import { expect, test } from 'vitest';
import {
  EXACT_MAX,
  orderStatistic,
  sampleMean,
  sizeOf,
  sorted,
} from '../../../src/analysis/metrics/sample.js';
import { createGrid } from '../../../src/analysis/record/grid.js';
import { SeriesRecorder } from '../../../src/analysis/record/recorder.js';
import { createStreams } from '../../../src/kernel/random.js';
import { count } from '../../../src/model/index.js';
import { MeasureRegistry } from '../../../src/sim/world/measures.js';

test('a long run keeps count, mean and maximum exactly, and quantiles within 0.8 %', () => {
  const random = createStreams('1').named('values');
  // The range of the values grows over time, so keeping only the first values would give different statistics.
  const all = Array.from({ length: 3 * EXACT_MAX }, (_, i) => (random() - 0.2) * i);
  const grid = createGrid({ warmUp: 0, duration: 1 });
  const metrics = new MeasureRegistry(new SeriesRecorder(grid.borders, { now: 0 }));
  metrics.declare('db', { length: count('a length') });
  for (const value of all) metrics.note('db', 'length', value);
  const sample = sorted(metrics.read(grid)[0]!);
  const exact = sorted({ values: all });

  expect(sample.values.length + sample.bins!.length).toBeLessThan(EXACT_MAX + 5000);
  expect(sizeOf(sample)).toBe(all.length);
  expect(sampleMean(sample)).toBeCloseTo(sampleMean(exact), 5);
  expect(orderStatistic(sample, 1)).toBe(exact.values.at(-1));
  for (const q of [0.001, 0.1, 0.25, 0.5, 0.9, 0.999]) {
    const truth = exact.values[Math.ceil(q * all.length) - 1]!;
    const error = (orderStatistic(sample, q) - truth) / Math.abs(truth);
    expect(error).toBeGreaterThanOrEqual(0);
    expect(error).toBeLessThan(0.008);
  }
});
