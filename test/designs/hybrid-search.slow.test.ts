/** Checks the fan-out of the hybrid search against order statistics. Without queues, its branches are independent. */
import { expect, test } from 'vitest';
import { evaluated } from '../support/evaluated.js';
import { MS } from '../support/scenario.js';
import { type Settings, textOf } from '../support/small-scenario.js';

const run = (settings: Settings) => evaluated(textOf('designs/hybrid-search.yaml'), settings);

/** The probability that one index responds within this time. */
const within = (ms: number) => 1 - Math.exp(-ms / 10);

test('a query waits for the slowest index, and is incomplete if that misses the deadline', () => {
  const [degraded, median, p99] = run({
    'network.latency': '0ms',
    'nodes.embedder.params.operations': '[wait 10ms]',
    ...Object.fromEntries(
      ['vectors', 'keywords', 'reranker'].map((name) => [`nodes.${name}.params.cores`, 'unlimited']),
    ),
    'nodes.api.calls.vectors.timeout': '30ms',
    'nodes.api.calls.keywords.timeout': '30ms',
    expect: '[degraded(users) < 50%, p50(users) < 1s, p99(users) < 1s]',
  }).evaluations.map(({ value }) => value!);
  // With 4,200 queries, this is 3 standard errors of a share. One index more or less changes either share by more than 0.03.
  const TOLERANCE = 0.023;
  expect(Math.abs(degraded! - (1 - within(30) ** 9))).toBeLessThan(TOLERANCE);
  // The keyword index has met or missed its deadline by then, because it does not wait for the embedding.
  expect(Math.abs(within(median! / MS - 10 - 20) ** 8 - 0.5)).toBeLessThan(TOLERANCE);
  expect(p99! / MS).toBeCloseTo(10 + 30 + 20, 0);
});

test('two replicas per shard miss both bounds', () => {
  expect(run({ 'nodes.vectors.params.cores': '2', duration: '12s' }).verdicts).toEqual(['fail', 'fail']);
});
