import { describe, expect, test } from 'vitest';
import {
  correlationTime,
  type LoadedQueue,
  observationsFor,
} from '../../../src/analysis/stats/correlation.js';
import { lindley, steadyWait, stream, times } from './experiments.js';

const queue = (parts: Partial<LoadedQueue>): LoadedQueue => ({
  load: 0.8,
  service: 1,
  servers: 1,
  variability: 1,
  room: Infinity,
  patience: Infinity,
  ...parts,
});

describe('correlation time', () => {
  test('predicts the variance of the means of long runs', () => {
    // The variance of a mean over T is 2 tau / T times that of one observation. Waits at load 0.8 have variance 24, and
    // their correlation time is 14 % longer than that of the queue length (Whitt 1989).
    const next = stream('correlation time');
    const load = 0.8;
    const customers = 8000;
    const runs = 300;
    const means = times(runs, () => {
      const wait = lindley(next, load, steadyWait(next, load));
      let sum = 0;
      for (let i = 0; i < customers; i++) sum += wait();
      return sum / customers;
    });
    const variance = means.reduce((sum, mean) => sum + (mean - 4) * (mean - 4), 0) / runs;
    const expected = (1.14 * 24 * 2 * correlationTime(queue({ load }))) / (customers / load);
    // 3.29 standard errors of a variance from 300 values.
    expect(Math.abs(variance / expected - 1)).toBeLessThan(3.29 * Math.sqrt(2 / runs));
  });

  test('is inversely proportional to the squared idle share and to the number of servers', () => {
    const busy = correlationTime(queue({ load: 0.99 }));
    expect(busy / correlationTime(queue({ load: 0.9 }))).toBeCloseTo((100 * 1.99) / 1.9, 6);
    expect(correlationTime(queue({ load: 0.99, servers: 4 }))).toBeCloseTo(busy / 4, 6);
  });

  test('is finite only for a stable or bounded queue', () => {
    expect(correlationTime(queue({ load: 1 }))).toBe(Infinity);
    expect(correlationTime(queue({ load: 2, room: 5 }))).toBeLessThan(10);
    expect(correlationTime(queue({ load: 1, room: 5 }))).toBeLessThan(30);
    expect(correlationTime(queue({ load: 40, servers: Infinity }))).toBe(0);
  });
});

test('is shortened by abandonment, as in the M/M/50+M queue of a call centre', () => {
  // The exact correlation time of a birth-death process is the sum over j of
  // (sum of (i - mean) p_i up to j)^2 / (rate p_j), divided by the variance.
  const rate = 48;
  const service = 1;
  const servers = 50;
  const patience = 2;
  const weights = [1];
  for (let n = 1; n < 100; n++)
    weights.push(
      (weights[n - 1]! * rate) / (Math.min(n, servers) / service + Math.max(0, n - servers) / patience),
    );
  const total = weights.reduce((sum, w) => sum + w, 0);
  const mean = weights.reduce((sum, w, n) => sum + (n * w) / total, 0);
  const variance = weights.reduce((sum, w, n) => sum + ((n - mean) ** 2 * w) / total, 0);
  let left = 0;
  let sum = 0;
  weights.forEach((w, n) => {
    left += ((n - mean) * w) / total;
    sum += (left * left) / (rate * (w / total));
  });
  const exact = sum / variance;
  const estimate = correlationTime(queue({ load: rate / servers, servers, patience }));
  expect(estimate / exact).toBeGreaterThan(1);
  expect(estimate / exact).toBeLessThan(3);
  expect(correlationTime(queue({ load: rate / servers, servers })) / exact).toBeGreaterThan(10); // without abandonment
});

test('extreme quantiles need more observations than means', () => {
  expect(observationsFor()).toBe(200);
  expect(observationsFor(0.9)).toBe(200);
  expect(observationsFor(0.99)).toBeCloseTo(500, 6);
  expect(observationsFor(0.999)).toBeCloseTo(5000, 6);
});
