/** The parameter `servicePerItem`: a bulk call to a store costs a + b n. */

import { expect, test } from 'vitest';
import { resourcesIn } from '../../src/analysis/metrics/resource.js';
import { fillOf } from '../../src/experiment/run/batch-resources.js';
import { evaluated } from '../support/evaluated.js';

/** The utilisation of the busiest node with 50 bulk calls per second, each of 10 items. */
function utilisation(model: string, count: number, f: string, times: string): number {
  const resource = model === 'partitioning/shard' ? 'threads' : 'cores';
  const { metrics } = evaluated(`
duration: 2s
warmUp: 1s
nodes:
  api: { model: service, params: { operations: [ batch(size=10, wait=unlimited): [ call db.${f} ] ] } }
  db: { model: ${model}, count: ${count}, params: { ${resource}: 1, ${times} } }
clients:
  app: { target: api, arrivals: constant(500/s), operations: { ${f}: 100% }, keys: uniform(1) }
`);
  const { busiest, time } = resourcesIn(metrics).find(
    ({ group, name }) => group === 'db' && name === resource,
  )!;
  return busiest / time;
}

test.each([
  ['database', 1, 'read'],
  ['database', 1, 'write'],
  ['consensus/raft', 1, 'write'],
  ['partitioning/shard', 1, 'write'],
  ['partitioning/sharded-store', 3, 'write'],
  ['replication/leaderless', 3, 'read'],
  ['transactions/store', 1, 'write'],
])('%s with %i nodes spends the time for each item of a %s', (model, count, f) => {
  expect(utilisation(model, count, f, 'service: 2ms, servicePerItem: 0.5ms')).toBeCloseTo(0.35, 1);
  expect(utilisation(model, count, f, 'service: 0ms, servicePerItem: 0.5ms')).toBeCloseTo(0.25, 1);
  expect(utilisation(model, count, f, 'service: 2ms')).toBeCloseTo(0.1, 1);
});

test.each(['database', 'consensus/raft', 'partitioning/sharded-store'])(
  'the cores of %s are busy but not saturated while batches can grow',
  (model) => {
    const at = (rate: number) => {
      const { scenario, metrics } = evaluated(`
duration: 3s
warmUp: 1s
nodes:
  api: { model: service, params: { operations: [ batch(size=10): [ call db.write ] ] } }
  db: { model: ${model}, count: ${model === 'database' ? 1 : 3}, params: { cores: 1, service: 50ms, servicePerItem: 5ms } }
clients:
  app: { target: api, arrivals: constant(${rate}/s), operations: { write: 100% }, keys: uniform(1), timeout: 5s }
`);
      const all = resourcesIn(metrics);
      const cores = all.find(({ group, name }) => group === 'db' && name === 'cores')!;
      expect(cores.busiest / cores.time).toBeGreaterThan(0.8);
      return (cores.busiest / cores.time) * fillOf(scenario, cores, all);
    };
    // Full batches serve 100 requests per second.
    expect(at(40)).toBeCloseTo(0.4, 1);
    expect(at(110)).toBeGreaterThan(0.9);
  },
);
