import { describe, expect, test } from 'vitest';
import { mean } from '../../../src/analysis/stats/interval.js';
import { decide, normal, slack, stream, times } from './experiments.js';

const EXPERIMENTS = 2000;

describe('a bound', () => {
  test('passes, fails or is inconclusive, as computed by hand', () => {
    // Mean 3, s / sqrt(n) = 0.7071068; t(4) at 0.95 is 2.131847: one-sided limits 3 ± 1.50744.
    const values = [1, 2, 3, 4, 5];
    expect(decide(values, '<', 4.6)).toBe('pass');
    expect(decide(values, '<', 4.4)).toBe('inconclusive');
    expect(decide(values, '<', 1.6)).toBe('inconclusive');
    expect(decide(values, '<', 1.4)).toBe('fail');
    expect(decide(values, '>', 1.4)).toBe('pass');
    expect(decide(values, '>=', 4.6)).toBe('fail');
  });

  test('at the true value wrongly passes, and wrongly fails, 5 % of the time (level 0.001)', () => {
    const next = stream('level');
    const verdicts = times(EXPERIMENTS, () =>
      decide(
        times(8, () => 10 + normal(next)),
        '<',
        10,
      ),
    );
    for (const wanted of ['pass', 'fail']) {
      const share = verdicts.filter((verdict) => verdict === wanted).length / EXPERIMENTS;
      expect(Math.abs(share - 0.05)).toBeLessThan(slack(EXPERIMENTS));
    }
  });

  test('negative control: the point estimate alone passes half of the time', () => {
    const next = stream('level');
    const called = times(EXPERIMENTS, () => mean(times(8, () => 10 + normal(next))) < 10).filter(
      (met) => met,
    );
    expect(called.length / EXPERIMENTS).toBeGreaterThan(0.4);
  });

  test('is checked against the pooled statistic if there is one', () => {
    const values = [9, 10, 11, 10];
    expect(decide(values, '<', 11)).toBe('pass');
    expect(decide(values, '<', 11, 12)).toBe('inconclusive');
  });

  test('cannot be tested with a single value', () => {
    expect(decide([3], '<', 4)).toBeUndefined();
  });

  test('on identical runs distinguishes < from <=', () => {
    const same = times(5, () => 3);
    expect(decide(same, '<', 3)).toBe('fail');
    expect(decide(same, '<=', 3)).toBe('pass');
    expect(decide(same, '>', 3)).toBe('fail');
    expect(decide(same, '>=', 3)).toBe('pass');
  });
});
