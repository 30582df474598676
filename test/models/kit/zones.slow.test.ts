/** Replicas are spread over zones, so a log or a store survives the loss of one. */
import { describe, expect, test } from 'vitest';
import { disjointSets, spreadOverZones } from '../../../models/kit/partitioners/zones.js';
import { replicasOf } from '../../../models/streaming/log/cluster.js';
import { evaluated } from '../../support/evaluated.js';

const zonesOf = (nodes: number, zones: number): string[] =>
  Array.from({ length: nodes }, (_, i) => `${i % zones}`);
const sizes = (positions: readonly number[], zones: readonly string[]): number[] =>
  [...Map.groupBy(positions, (at) => zones[at]).values()].map(({ length }) => length).sort();

test('five replicas in three zones leave a majority after the loss of any zone', () => {
  const zones = [...'aaaabbbccc'];
  expect(sizes(spreadOverZones(zones.keys(), 5, zones), zones)).toEqual([1, 2, 2]);
});

test('a zone with too few nodes leaves its share to the others', () => {
  expect(spreadOverZones([0, 1, 2, 3], 9, [...'aaab'])).toEqual([0, 3, 1, 2]);
});

test('each partition of a log has a replica in each zone, and each broker has as many replicas', () => {
  const zones = zonesOf(12, 3);
  const sets = Array.from({ length: 96 }, (_, partition) => replicasOf(partition, 12, 3, zones));
  for (const set of sets) expect(sizes(set, zones)).toEqual([1, 1, 1]);
  expect(sizes(sets.flat(), zonesOf(12, 12))).toEqual(Array(12).fill(24));
});

test.each([1, 2, 3, 4, 6, 9])('each of %i disjoint shards has a replica in each zone', (shards) => {
  const zones = zonesOf(3 * shards, 3);
  const sets = disjointSets([...zones.keys()], shards, zones);
  for (const set of sets) expect(sizes(set, zones)).toEqual([1, 1, 1]);
  expect(new Set(sets.flat()).size).toBe(zones.length);
});

describe.each([
  ['log', 12, 'partitions: 24, replicas: 3, minInsyncReplicas: 2', 'write'],
  ['replication/leaderless', 4, 'replicas: 3', 'write'],
  ['transactions/store', 9, 'replicas: 3', 'write'],
  ['caching/cache', 6, 'replicas: 2', 'read'],
])('%s', (model, count, params, operation) => {
  const text = `
warmUp: 12s
duration: 16s
nodes:
  it: { model: ${model}, count: ${count}, params: { ${params} } }
clients:
  app: { target: it, arrivals: poisson(50/s), keys: uniform(1000), operations: { ${operation}: 100% }, timeout: 300ms, attempts: 8 }
expect: [ availability(app) > 99% ]
`;
  const outage = `${text}regions: { us: {} }\nfaults: [ { at: 1s, outage: zone(us-a) } ]`;
  const blind = { 'nodes.it.params.zoneAware': 'false' };

  test('serves all keys after the loss of a zone, unless it ignores zones', () => {
    expect(evaluated(outage).evaluations[0]!.value).toBeGreaterThan(0.99);
    expect(evaluated(outage, blind).evaluations[0]!.value).toBeLessThan(0.95);
  });

  test('runs the same with either placement if it has no zones', () => {
    const short = { warmUp: '1s', duration: '2s' };
    expect(evaluated(text, short).record.digest).toBe(evaluated(text, { ...short, ...blind }).record.digest);
  });
});
