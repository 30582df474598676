/** The rate of trips from a short sample is close to that of a long one. */
import { expect, test } from 'vitest';
import { tripRate } from '../../../src/analysis/stats/trip-rate.js';
import { createStreams } from '../../../src/kernel/random.js';
import { createBreaker } from '../../../src/sim/calls/breaker.js';

const COMMON = { open: 1, probes: 1, slow: Infinity, timeouts: true };

/** Sends one attempt per ns. A failure follows another with the probability `again`. */
function sampled(breaker: object, attempts: number, first: number, again: number) {
  const counts = { seen: 0, expected: 0, attempts: 0, failures: 0, peaks: new Map<number, number>() };
  const draw = createStreams('1').named('failures');
  let now = 0;
  let trip = {};
  const episode = (spec) => {
    trip = spec.threshold.trip;
    return {
      occurred() {},
      chanced() {},
      attempted(isOk) {
        counts.attempts++;
        counts.failures += Number(!isOk);
      },
      peaked: (lacking) => counts.peaks.set(lacking, (counts.peaks.get(lacking) ?? 0) + 1),
    };
  };
  const port = { group: 'db', now: () => now, onBreakerChange() {}, episode };
  const own = createBreaker({ ...COMMON, ...breaker }, port)!;
  for (let isOk = true; now < attempts; now++) {
    isOk = draw() >= (isOk ? first : again);
    const period = own.admits(now);
    if (period !== undefined) own.ended(period, isOk, now);
  }
  return { counts, rate: tripRate({ trip, lasts: 0 }, counts, 1, attempts) };
}

const IN_ROW = { kind: 'failures', inRow: 5 };

test('independent failures come five in a row as often as the formula says', () => {
  const { value, low, high } = sampled(IN_ROW, 100_000, 0.05, 0.05).rate;
  const exact = 0.95 * 0.05 ** 5;
  expect([low < exact, exact < high]).toEqual([true, true]);
  expect(value / exact).toBeCloseTo(1, 0);
});

test('failures in bursts trip far more often than their share says', () => {
  const { counts, rate } = sampled(IN_ROW, 100_000, 0.005, 0.2);
  const exact = 0.005 * 0.2 ** 4;
  expect(Math.abs(Math.log2(rate.value / exact))).toBeLessThan(1);
  expect((counts.failures / counts.attempts) ** 5).toBeLessThan(exact / 1000);
});

test.each([
  ['the last calls', { last: 20, within: Infinity }],
  ['a time', { last: Infinity, within: 20 }],
])('a window of %s trips about as often as in a long sample', (_, window) => {
  const breaker = { kind: 'share', share: 0.5, min: 20, ...window };
  const trips = sampled(breaker, 600_000, 0.15, 0.15).counts.peaks.get(0)!;
  const { value } = sampled(breaker, 20_000, 0.15, 0.15).rate;
  expect(trips).toBeGreaterThan(20);
  expect(Math.abs(Math.log2((value * 600_000) / trips))).toBeLessThan(1.2);
});

test('there are no trips without failures', () => {
  expect(sampled(IN_ROW, 1000, 0, 0).rate).toEqual({ value: 0, low: 0, high: 0 });
});
