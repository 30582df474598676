/** The hand-written contender in `bench/` must simulate the same system as `scenarios/services/orders.yaml`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { agree, ordersLoop } from '../../bench/orders/loop.js';
import { resultOf } from '../support/result-of.js';

test('the hand-written loop measures the same p50 and p99 as the scenario, unless it has too few threads', () => {
  const text = readFileSync(new URL('../../scenarios/services/orders.yaml', import.meta.url), 'utf8');
  const { rows } = resultOf(text.replace('duration: 60s', 'duration: 205s'));
  const latency = (share: number) =>
    rows.find(({ quantile, of }) => quantile === share && of === 'shoppers')!.value!;
  const simulated = { requests: 50_000, p50Ms: latency(0.5), p99Ms: latency(0.99) };
  expect(agree(simulated, ordersLoop(1000))).toBe(true);
  expect(agree(simulated, ordersLoop(1000, 13))).toBe(false);
});
