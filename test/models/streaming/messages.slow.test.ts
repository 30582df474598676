/** The messages about records that a consumer group cannot process. */
import { expect, test } from 'vitest';
import { evaluated, parsed } from '../../support/evaluated.js';
import { textOf } from '../../support/small-scenario.js';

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

const withNode = (node: string) => TEXT.replace('clients:', `  ${node}\nclients:`);

test('a call that passes the operation of a record to a database is an error in the file', () => {
  const withSteps = (steps: string) =>
    parsed(withNode('ledger: { model: database }'), { 'nodes.billing.params.operations': steps });
  expect(JSON.stringify(withSteps('[ call ledger ]'))).toContain('as in call ledger.write');
  expect(withSteps('[ call ledger.write ]').ok).toBe(true);
  expect(withSteps('{ orders: [ call ledger.write ], other: [ call ledger ] }').ok).toBe(true);
});

test('a record that retention has deleted is reported as such', () => {
  const { evaluations } = evaluated(textOf('streaming/catch-up.yaml'));
  expect(evaluations[0]).toMatchObject({
    verdict: 'fail',
    reason: expect.stringContaining('retention deleted it'),
  });
});
