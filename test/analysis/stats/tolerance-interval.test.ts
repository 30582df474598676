import { expect, test } from 'vitest';
import { toleranceLimits } from '../../../src/analysis/stats/tolerance-interval.js';
import { normal, slack, stream, times } from './experiments.js';

const EXPERIMENTS = 2000;
/** The 90th percentile of the standard normal distribution. */
const P90 = 1.2816;

function shareBeyondP90(n: number, confidence: number): number {
  const next = stream(`tolerance ${n}`);
  const limits = times(
    EXPERIMENTS,
    () =>
      toleranceLimits(
        times(n, () => normal(next)),
        0.1,
        confidence,
      )!,
  );
  return (
    limits.reduce((sum, { low, high }) => sum + Number(high > P90) + Number(low < -P90), 0) / 2 / EXPERIMENTS
  );
}

test.each([6, 16, 64])('each limit of %d normal values covers 90 % of all, with its confidence', (n) => {
  expect(Math.abs(shareBeyondP90(n, 0.95) - 0.95)).toBeLessThan(slack(EXPERIMENTS));
});

test('the limits of three values err on the safe side', () => {
  expect(shareBeyondP90(3, 0.95)).toBeGreaterThan(0.95);
});

test('negative control: a lower confidence covers them less often', () => {
  expect(shareBeyondP90(16, 0.6)).toBeLessThan(0.7);
});

test('two values are too few for a confidence of 95 %', () => {
  expect(toleranceLimits([1, 2], 0.1, 0.95)).toBeUndefined();
});
