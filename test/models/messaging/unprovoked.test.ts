/** Only `run` warns that `no-duplicates` may pass by luck, so a hunt does not search for the reason. */
import { expect, test } from 'vitest';
import { linearizableObject } from '../../../src/analysis/check/linearizable-object.js';
import { evaluate } from '../../../src/scenario/expectations/index.js';
import { evaluated } from '../../support/evaluated.js';

test('a hunt does not list the effects that were never repeated', () => {
  const run = evaluated(`
duration: 1s
nodes:
  orders: { model: messaging/queue, params: { consumers: billing } }
  billing: { model: service, params: { operations: [call db.write] } }
  db: { model: database }
clients: { shop: { target: orders, arrivals: constant(5/s), operations: { publish: 100% } } }
expect: [no-duplicates(billing)]`);
  const found = (isHunt: boolean) =>
    evaluate(run.scenario.expect[0]!, { ...run, linearizable: linearizableObject, isHunt }).unprovoked;
  expect(found(false)).toHaveLength(1);
  expect(found(true)).toBeUndefined();
});
