/** Results account for consumers, which the log does not name, and for their partitions. */
import { expect, test } from 'vitest';
import { resourcesIn } from '../../../src/analysis/metrics/resource.js';
import { behindQueues } from '../../../src/experiment/evaluate/steadiness/clients.js';
import { busiestOf } from '../../../src/experiment/explain/bottleneck.js';
import { evaluated } from '../../support/evaluated.js';

const TEXT = `
duration: 25s
nodes:
  kafka: { model: streaming/log, params: { partitions: 3 } }
  billing: { model: streaming/consumer, count: 3, params: { log: kafka, operations: [ wait 200ms, call db.write ] } }
  counts: { model: streaming/processor, params: { upstream: kafka } }
  producer: { model: service, params: { operations: [ publish kafka ] } }
  db: { model: service }
clients:
  shop: { target: kafka, arrivals: poisson(40/s), operations: { publish: 100% }, keys: uniform(1000) }
warmUp: 5s
`;

test('groups that pull from a log are behind it, and groups that publish to it are not', () => {
  const { scenario } = evaluated(TEXT);
  expect([...behindQueues(scenario, scenario.clients[0]!)].sort()).toEqual(['billing', 'counts', 'db']);
});

test.each(['uniform(1000)', 'uniform(50)', 'uniform(20)'])(
  'of several saturated partitions, the busiest is the one that is offered the most, with keys %s',
  (keys) => {
    const { scenario, metrics } = evaluated(TEXT, { 'clients.shop.keys': keys });
    const resources = resourcesIn(metrics);
    const offered = resources.filter(({ isInput }) => isInput).map((each) => each.offered);
    expect(busiestOf(scenario, resources)?.offered).toBe(Math.max(...offered));
  },
);
