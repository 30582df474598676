/** Reports name the cause of a consumer group's failure. */
import { expect, test } from 'vitest';
import { consumerCause } from '../../../models/streaming/plugin/causes.js';
import { linearizableObject } from '../../../src/analysis/check/linearizable-object.js';
import { simulate } from '../../../src/experiment/simulate.js';
import { summarise } from '../../../src/experiment/summary.js';
import { evaluated } from '../../support/evaluated.js';
import { models, type Settings, textOf } from '../../support/small-scenario.js';

const TEXT = `
name: test
question: Why is the group slow?
duration: 20s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 1 } } }
  billing: { model: streaming/consumer, count: 4, params: { log: kafka, operations: [ wait 100ms ] } }
clients:
  shop: { target: kafka, arrivals: constant(15/s), operations: { publish: 100% }, keys: uniform(1000) }
expect:
  - lag(billing) < 4s
`;

function causeWith(settings: Settings) {
  const { scenario, record, verdicts } = evaluated(TEXT, settings);
  expect(verdicts).toEqual(['fail']);
  return consumerCause({
    scenario,
    record,
    expectation: scenario.expect[0]!,
    isPreventedBy(nodes) {
      const changed = { ...scenario, nodes };
      const again = simulate(changed, models, { seed: '1' }).record;
      return summarise(changed, again, linearizableObject).evaluations[0]!.verdict === 'pass';
    },
  })?.text;
}

test('too few partitions are the cause only if more partitions help', () => {
  expect(causeWith({})).toContain('only 1 can have a partition of orders');
  expect(causeWith({ 'clients.shop.keys': 'uniform(1)' })).toBeUndefined();
});

test('a record that retention has deleted is reported as such', () => {
  const { evaluations } = evaluated(textOf('streaming/catch-up.yaml'));
  expect(evaluations[0]).toMatchObject({
    verdict: 'fail',
    reason: expect.stringContaining('retention deleted it'),
  });
});
