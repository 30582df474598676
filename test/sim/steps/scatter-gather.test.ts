/** Who waits for all shards waits for the slowest of so many independent draws: F(x)^n. */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/simulate.js';
import { parseDistribution, quantile } from '../../../src/language/distributions/index.js';
import { NOTHING_OUTSIDE } from '../../../src/language/outside.js';
import { models, scenarioOf } from '../../support/small-scenario.js';

const SHARDS = 50;
const shard = parseDistribution('lognormal(p50=5ms, p99=50ms)', { ...NOTHING_OUTSIDE, of: 'duration' });
if (!shard.ok) throw new Error(shard.problem.expected);
const quantileOf = quantile(shard.value);
/** The quantile of the slowest of so many. */
const ofSlowest = (n: number, q: number) => quantileOf(Math.exp(Math.log(q) / n));

test('pages of the scenario are as slow as the slowest of fifty draws', () => {
  const scenario = scenarioOf('services/scatter-gather.yaml', {
    'network.latency': '0ms',
    'clients.readers.history': 'true',
    duration: '12s',
  });
  const { record } = simulate(scenario, models, { seed: '1' });
  const latencies = record.clients[0]!.operations.flatMap(({ completedAt, invokedAt }) =>
    completedAt === undefined ? [] : [completedAt - invokedAt],
  );
  expect(latencies.length).toBeGreaterThan(1000);
  const below = (time: number) => latencies.filter((each) => each <= time).length / latencies.length;
  for (const q of [0.5, 0.99]) {
    // One in 15,000 is further off by chance.
    const error = 4 * Math.sqrt((q * (1 - q)) / latencies.length);
    expect(Math.abs(below(ofSlowest(SHARDS, q)) - q)).toBeLessThan(error);
  }
  // It tells fifty from forty.
  expect(below(ofSlowest(40, 0.5))).toBeLessThan(0.46);
});
