/** A request that waits for all n shards takes the maximum of n independent samples, with distribution F(x)^n. */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseDistribution, quantile } from '../../../src/language/distributions/index.js';
import { NOTHING_OUTSIDE } from '../../../src/language/outside.js';
import { models, scenarioOf } from '../../support/small-scenario.js';

const SHARDS = 50;
const shard = parseDistribution('lognormal(p50=5ms, p99=50ms)', { ...NOTHING_OUTSIDE, of: 'duration' });
if (!shard.ok) throw new Error(shard.problem.expected);
const quantileOf = quantile(shard.value);
/** The quantile of the maximum of n samples. */
const ofSlowest = (n: number, q: number) => quantileOf(Math.exp(Math.log(q) / n));

test('the latency of a page is the maximum of fifty shard latencies', () => {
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
    // A correct value exceeds this tolerance once in 15,000 trials.
    const error = 4 * Math.sqrt((q * (1 - q)) / latencies.length);
    expect(Math.abs(below(ofSlowest(SHARDS, q)) - q)).toBeLessThan(error);
  }
  // Control: the test distinguishes fifty shards from forty.
  expect(below(ofSlowest(40, 0.5))).toBeLessThan(0.46);
});
