/** Compares the optimisations of miss-ratio curves, such as single-pass LRU and sampling, with plain simulation. */
import { expect, test } from 'vitest';
import { createKeyCache } from '../../../models/kit/eviction/index.js';
import { che, zipfClasses } from '../../../src/analysis/stats/theory.js';
import { Future } from '../../../src/host/cli/cache/future.js';
import { Census } from '../../../src/host/curves/census.js';
import { type CurveOptions, Curves } from '../../../src/host/curves/curves.js';
import { Requests } from '../../../src/host/traces/requests.js';
import { createStreams } from '../../../src/kernel/random.js';
import { zipfLaw } from '../../../src/language/distributions/zipf.js';
import { effort } from '../../support/effort.js';

const KEYS = 100_000;
const EXPONENT = 0.9;
const LENGTH = 50_000;
const draw = createStreams('1').named('trace');
const { quantile } = zipfLaw(KEYS, EXPONENT);
// Object sizes vary between requests. Later batches contain a few very large sizes that need wider integers.
const batches = [2e2, 2e2, 2e2, 2e2, 6e4, 1e6, 1e10].map((largest) => {
  const batch = new Requests();
  for (; batch.length < LENGTH; batch.length++) {
    batch.keys[batch.length] = quantile(draw());
    batch.sizes[batch.length] = Math.ceil(draw() * (draw() < 0.001 ? largest : 200));
  }
  return batch;
});
const keys = batches.flatMap((batch) => [...batch.keys.subarray(0, LENGTH)]);
const sizes = batches.flatMap((batch) => [...batch.sizes.subarray(0, LENGTH)]);

function rowsOf(options: Partial<CurveOptions> & Pick<CurveOptions, 'sizes'>, trace = batches) {
  const curves = new Curves(
    { policies: ['lru'], settings: {}, seed: '1', sample: 1, operations: false, warmUp: 0, ...options },
    trace[0]!,
  );
  for (const batch of trace) curves.add(batch);
  return curves.rows(zipfClasses(KEYS, EXPONENT), true);
}

test.each([
  [false, [1, 1000, 30_000]],
  [true, [150, 1e5, 3e6, 2e10]],
])(
  'single-pass LRU counts the same misses as separate caches (capacity in bytes: %s)',
  (bytes, capacities) => {
    const warmUp = LENGTH + 7;
    const separate = capacities.map((capacity) => {
      const cache = createKeyCache('lru', { capacity });
      const missed = sizes.filter((size, i) => !cache.request(keys[i]!, bytes ? size : 1) && i >= warmUp);
      return {
        requests: keys.length - warmUp,
        misses: missed.length,
        bytesMissed: missed.reduce((a, b) => a + b),
        refused: cache.refused,
      };
    });
    expect(rowsOf({ sizes: capacities, settings: { bytes }, warmUp })).toMatchObject(separate);
  },
);

test('Che’s approximation matches the formula evaluated for each key', () => {
  const weights = Array.from({ length: 20_000 }, (_, i) => 1 / (i + 1));
  const total = weights.reduce((a, b) => a + b);
  const time = 12_345;
  const capacity = weights.reduce((sum, weight) => sum + 1 - Math.exp((-weight / total) * time), 0);
  const missRatio = weights.reduce(
    (sum, weight) => sum + (weight / total) * Math.exp((-weight / total) * time),
    0,
  );
  expect(che(zipfClasses(20_000, 1), capacity)).toBeCloseTo(missRatio, 6);
  expect(che([{ keys: 100, share: 0.01, size: 1000 }], 250)).toBeCloseTo(0.75, 12);
  expect(che([{ keys: 100, share: 0.01, size: 1000 }], 9)).toBe(1);
  expect(che(zipfClasses(100, 1), 100)).toBe(0);
});

test('a warm LRU cache is within 0.3 percentage points of Che’s approximation, but a FIFO cache is not', () => {
  const rows = rowsOf({ policies: ['lru', 'fifo'], sizes: [100, 10_000], warmUp: LENGTH });
  expect(rows.map((row) => Math.abs(row.missRatio - row.che!) < 0.003)).toEqual([true, true, false, false]);
});

test('95 % intervals of samples contain the exact ratio for at least 85 % of the seeds, and are narrow', () => {
  const policies = effort<CurveOptions['policies']>(
    ['lru', 's3-fifo'],
    ['lru', 'fifo', 'lfu', 'arc', 'lirs', 'w-tinylfu', 'sieve', 's3-fifo'],
  );
  const options = { policies, sizes: [16_000] };
  const trace = batches.slice(0, effort(2, 7));
  const seeds = effort(20, 200);
  const samples = Array.from({ length: seeds }, (_, seed) =>
    rowsOf({ ...options, sample: 0.1, seed: `${seed}` }, trace),
  );
  for (const [i, { missRatio }] of rowsOf(options, trace).entries()) {
    const coverageOf = (ratio: number) =>
      samples.filter((rows) => rows[i]!.low! <= ratio && ratio <= rows[i]!.high!).length / seeds;
    expect(coverageOf(missRatio)).toBeGreaterThanOrEqual(0.85);
    expect(coverageOf(missRatio + 0.05)).toBeLessThan(0.15);
  }
});

test('small caches get a larger sample', () => {
  const rows = rowsOf({ sizes: [1000, 16_000, 800_000], sample: 0.01 }, batches.slice(0, 1));
  expect(rows).toMatchObject([{ sample: 1, low: null }, { sample: 0.1 }, { sample: 0.01 }]);
});

test('the count of distinct keys is exact, or within three standard errors if keys are sampled', () => {
  const whole = new Census();
  const small = new Census(10_000);
  for (const batch of batches) for (const census of [whole, small]) census.add(batch);
  expect(whole.keys).toBe(new Set(keys).size);
  expect(small.rate).toBe(1 / 8);
  expect(Math.abs(small.keys / whole.keys - 1)).toBeLessThan(3 / Math.sqrt(whole.keys / 8));
  expect(che(small.classes(), 1e6)).toBeCloseTo(che(whole.classes(), 1e6), 1);
});

test('the next request for each key is found across batches, in several passes', () => {
  const some = batches.slice(0, 3);
  const later = new Map<number, number>();
  const expected: number[] = [];
  for (let i = 3 * LENGTH - 1; i >= 0; later.set(keys[i]!, i--))
    expected.push(later.get(keys[i]!) ?? Infinity);
  const future = new Future();
  for (const batch of some) future.add(batch, false);
  expect([...future.link(3)].at(-1)).toBe(1);
  for (const batch of some) future.fill(batch);
  expect(some.map(({ next }) => next.subarray(0, LENGTH).join()).join()).toBe(expected.reverse().join());
  expect(() => future.fill(batches[3]!)).toThrow('changed');
  future.close();
});
