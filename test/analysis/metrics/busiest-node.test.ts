/** The estimate of the busiest node, on loads whose true values are known. */
import { expect, test } from 'vitest';
import { busiestLoadOf, nodeLoadsOf } from '../../../src/analysis/metrics/busiest-node.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { normal, stream, times } from '../stats/experiments.js';

const RUNS = 40;
const STEPS = 8;

/** The true loads have the mean 1. `noise` is the standard deviation of a node's load in one run. */
function estimated(loadOf: (node: number, draw: number) => number, noise: number) {
  const random = stream('loads');
  const truths = times(RUNS, () => times(64, (node) => loadOf(node, normal(random))));
  const loads = truths.map((nodes) =>
    nodeLoadsOf(
      nodes.map((load) => times(STEPS, () => load / STEPS + (noise * normal(random)) / Math.sqrt(STEPS))),
    ),
  );
  return {
    truth: sumOf(truths, (nodes) => Math.max(...nodes)) / RUNS,
    value: busiestLoadOf({ loads }) / RUNS,
    low: sumOf(loads, ({ validated }) => validated) / RUNS,
    high: sumOf(loads, ({ highest }) => highest) / RUNS,
  };
}

test.each([0.01, 0.05, 0.15])('unequal shares have the same estimate with a noise of %f', (noise) => {
  const { truth, value } = estimated((_, draw) => 1 + 0.08 * draw, noise);
  // The standard error of 40 runs is about a quarter of the noise.
  expect(Math.abs(value - truth)).toBeLessThan(noise / 2);
});

test('the two simple estimates enclose the true value', () => {
  const { truth, low, high } = estimated((_, draw) => 1 + 0.08 * draw, 0.15);
  expect(low).toBeLessThan(truth - 0.05);
  expect(high).toBeGreaterThan(truth + 0.15);
});

test('equal nodes have no busiest one, although one is a quarter above the mean in each run', () => {
  const { value, high } = estimated(() => 1, 0.12);
  expect([value, high > 1.25]).toEqual([0, true]);
});

test('a leader is not drawn towards the mean', () => {
  expect(estimated((node) => (node === 0 ? 2 : 1), 0.1).value).toBeCloseTo(2, 1);
});

test('after a failover in the middle, the busiest node has led for half of the time', () => {
  const leading = (half: number) => times(STEPS, (step) => Number(Math.floor((2 * step) / STEPS) === half));
  const loads = [nodeLoadsOf([leading(0), leading(1), leading(2)])];
  expect(busiestLoadOf({ loads })).toBeCloseTo(STEPS / 2);
});

test('with coarse pieces, chance that carries over is no imbalance, but a hot node is', () => {
  const random = stream('coarse');
  const runs = (hot: number) =>
    times(10, () =>
      nodeLoadsOf(
        times(600, (node) => {
          const draws = times(STEPS + 1, () => 0.2 * normal(random));
          return times(STEPS, (i) => ((node === 0 ? hot : 1) + draws[i]! + draws[i + 1]!) / STEPS);
        }),
      ),
    );
  const even = runs(1);
  expect(busiestLoadOf({ loads: even }) / 10).toBeGreaterThan(1.1);
  expect(busiestLoadOf({ loads: even, isCoarse: true })).toBe(0);
  expect(busiestLoadOf({ loads: runs(2), isCoarse: true }) / 10).toBeCloseTo(2, 0.7);
});
