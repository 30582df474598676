/**
 * Compares the WARS model with table 4 of Bailis et al., PVLDB 5(8), 2012: latencies and t-visibility.
 *
 * Their simulator draws 50,000 new trials for each t, in steps of 0.01, 0.1 or 1 ms, and takes the first t at which
 * 99.9 % of them are consistent. The share of inconsistent trials varies by 14 %, so the first passing step tends to be
 * early. The tests check that the published values lie below the quantile, and within the expected range of that first
 * step, at level 0.001 for each entry.
 */
import { describe, expect, test } from 'vitest';
import type { WarsResult } from '../../../../src/analysis/stats/theory/wars.js';
import { wars } from '../../../../src/analysis/stats/theory.js';
import { exp } from '../../../../src/kernel/math.js';
import type { Distribution } from '../../../../src/language/distributions/index.js';
import { FITS, type Fit } from './wars-fits.js';

const TRIALS = 300_000;
const drawn = new Map<string, WarsResult>();

function fitted({ paretoShare, minimumMs, shape, ratePerMs }: Fit): Distribution {
  return {
    kind: 'mixture',
    branches: [
      { weight: paretoShare, of: { kind: 'pareto', min: minimumMs, shape } },
      { weight: 1 - paretoShare, of: { kind: 'exponential', mean: 1 / ratePerMs } },
    ],
  };
}

/** The trials are drawn once and shared by all tests. */
function model(config: keyof typeof FITS | 'WAN', r: number, w: number): WarsResult {
  const key = `${config} ${r} ${w}`;
  const { write, others } = FITS[config === 'WAN' ? 'LNKD-DISK' : config];
  const fast = fitted(others);
  const legs = { write: fitted(write), ack: fast, read: fast, response: fast };
  const remote = config === 'WAN' ? 75 : 0;
  const result = drawn.get(key) ?? wars({ replicas: 3, r, w, ...legs, remote, trials: TRIALS });
  drawn.set(key, result);
  return result;
}

/** The columns are configuration, R, W, read p99.9, write p99.9, t-visibility and the step size of t. Times are in ms. */
const ENTRIES = [
  ['LNKD-SSD', 1, 1, 0.66, 0.66, 1.85, 0.01],
  ['LNKD-DISK', 1, 1, 0.66, 10.99, 45.5, 0.1],
  ['LNKD-DISK', 1, 2, 0.65, 20.97, 43.3, 0.1],
  ['YMMR', 1, 1, 5.58, 10.83, 1364, 1],
  ['WAN', 1, 1, 3.4, 55.12, 113, 1],
] as const;

/** P(at most 50 of 50,000 trials are stale), given the small probability that one trial is stale. */
function passes(stale: number): number {
  const mean = 50_000 * stale;
  let term = exp(-mean);
  let sum = 0;
  for (let k = 0; k <= 50; k++) {
    sum += term;
    term *= mean / (k + 1);
  }
  return sum;
}

/** The range of the first passing step, with this error probability on either side. */
function firstStep(
  stale: (t: number) => number,
  step: number,
  tailProbability: number,
): readonly [number, number] {
  let none = 1;
  let low = 0;
  for (let t = 0; ; t += step) {
    none *= 1 - passes(stale(t));
    if (low === 0 && 1 - none >= tailProbability) low = t;
    if (none <= tailProbability) return [low, t];
  }
}

describe('table 4', () => {
  test.each(ENTRIES)('%s, R = %i, W = %i', (config, r, w, read, write, t, step) => {
    const { readLatency, writeLatency, visibility, consistentAt } = model(config, r, w);
    // 1,000 of their million trials and 300 of our 300,000 lie beyond p99.9. 6.3 % is 3.3 combined standard errors.
    const beyond = (latency: (q: number) => { readonly value: number }, published: number) =>
      [0.001 * exp(-0.21), 0.001 * exp(0.21)].map((p) => latency(1 - p).value - published);
    for (const [latency, published] of [
      [readLatency, read],
      [writeLatency, write],
    ] as const) {
      const [above, below] = beyond(latency, published);
      // Their read latencies are rounded to 10 us. YMMR's W has the shape 3.5 in their program and 3.35 in their paper.
      const slack = 0.006 + (config === 'YMMR' ? 0.05 * published : 0);
      expect(above, `${published}`).toBeGreaterThan(-slack);
      expect(below, `${published}`).toBeLessThan(slack);
    }
    const [low, high] = firstStep((at) => 1 - consistentAt(at).value, step, 0.0005);
    expect(t).toBeGreaterThanOrEqual(low);
    expect(t).toBeLessThanOrEqual(high);
    // The true quantile is significantly larger than the published value.
    expect(visibility(0.999).value).toBeGreaterThan(t);
  });

  test('negative control: W without its heavy tail is detected', () => {
    const fast = fitted(FITS['LNKD-DISK'].others);
    const slow: Distribution = { kind: 'exponential', mean: 1 / 0.183 };
    const legs = { write: slow, ack: fast, read: fast, response: fast };
    const wrong = wars({ replicas: 3, r: 1, w: 1, ...legs, trials: 100_000 });
    const [low, high] = firstStep((at) => 1 - wrong.consistentAt(at).value, 0.1, 0.0005);
    expect(45.5 < low || 45.5 > high).toBe(true);
  });

  // §5.5 of the paper gives the consistent share 0 and 10 ms after a write, each from at least 10,000 writes.
  test.each([
    ['LNKD-SSD', 0.975, 1],
    ['LNKD-DISK', 0.439, 0.925],
    ['YMMR', 0.893, 0.939],
  ] as const)('%s immediately and after 10 ms', (config, atOnce, soon) => {
    const { consistentAt } = model(config, 1, 1);
    const four = 4 * Math.sqrt((atOnce * (1 - atOnce)) / 10_000) + 0.0005;
    const slack = config === 'YMMR' ? 0.007 : four; // its W has a different shape; see above
    expect(Math.abs(consistentAt(0).value - atOnce)).toBeLessThan(slack);
    expect(Math.abs(consistentAt(10).value - soon)).toBeLessThan(slack);
    expect(Math.abs(consistentAt(3).value - atOnce)).toBeGreaterThan(slack);
  });
});
