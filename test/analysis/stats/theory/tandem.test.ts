/** Compares the sojourn time through several queues in series with closed-form distributions. */
import { describe, expect, test } from 'vitest';
import { quantilesThrough } from '../../../../src/analysis/stats/theory/tandem.js';
import { mmc } from '../../../../src/analysis/stats/theory.js';
import { quantile } from '../../../../src/language/distributions/index.js';
import { expectClose, statistic } from './metrics.js';

const QUANTILES = [0.1, 0.5, 0.9, 0.99, 0.999];
const one = (arrivals: number, service: number, servers = 1) => ({ arrivals, service, servers });

describe('percentiles of the time through', () => {
  test('one station are those of M/M/c', () => {
    for (const servers of [1, 3]) {
      const station = one(0.8 * servers, 1, servers);
      const through = quantilesThrough([{ weight: 1, stops: [station] }])!;
      const theory = mmc(station, QUANTILES);
      for (const q of QUANTILES) expectClose(through(q), statistic(theory, 'sojourn', { quantile: q }), 1e-9);
    }
  });

  test('three equal queues are Erlang’s', () => {
    const stops = [one(0.5, 1), one(0.5, 1), one(0.5, 1)];
    const through = quantilesThrough([{ weight: 1, stops }])!;
    const erlang = quantile({ kind: 'erlang', shape: 3, mean: 6 });
    for (const q of QUANTILES) expectClose(through(q), erlang(q), 1e-8);
  });

  test('two unequal queues, where some customers leave after the first', () => {
    // Rates 1 and 1/4: P(T > t) of both together is (e^(-t/4) - e^(-t) / 4) / (3/4).
    const first = one(1, 0.5);
    const second = one(0.25, 2);
    const through = quantilesThrough([
      { weight: 0.75, stops: [first] },
      { weight: 0.25, stops: [first, second] },
    ])!;
    const tail = (t: number) => 0.75 * Math.exp(-t) + (0.25 * (Math.exp(-t / 4) - Math.exp(-t) / 4)) / 0.75;
    for (const q of QUANTILES) expectClose(tail(through(q)), 1 - q, 1e-9);
  });

  test('several servers in the middle are unknown, because customers can overtake there', () => {
    const stops = [one(1, 0.5), one(1, 1.5, 2), one(1, 0.5)];
    expect(quantilesThrough([{ weight: 1, stops }])).toBeUndefined();
    expect(quantilesThrough([{ weight: 1, stops: stops.slice(1) }])).toBeDefined();
  });
});
