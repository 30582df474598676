/** Results account for consumers, which the log does not name. */
import { expect, test } from 'vitest';
import { behindQueues } from '../../../src/experiment/verdict/hazards/messages.js';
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
