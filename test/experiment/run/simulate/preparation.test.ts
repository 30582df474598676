/** Scenarios share a preparation unless they differ in something on which the initial state can depend. */
import { expect, test } from 'vitest';
import { preparationOf } from '../../../../src/experiment/run/simulate/preparation.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { models, parsed } from '../../../support/queues.js';

function prepared(keys: number, more = '') {
  const scenario = parsed(`
duration: 2s
nodes:
  cache: { model: caching/cache, params: { upstream: db, start: warm } }
  db: { model: service, params: { kind: store, operations: [ wait 1ms ] } }
clients:
  users: { target: cache, arrivals: poisson(50/s), operations: { read: 100% }, keys: uniform(${keys}) }
${more}`);
  return preparationOf(scenario, models, simulate)!;
}

test('faults and expectations cause no new pilot runs, but other keys do', () => {
  const plain = prepared(10);
  expect(plain.initial('cache', 0, '1')).toBeDefined();
  expect(prepared(10, 'faults: [ { at: 1s, crash: cache } ]\nexpect: [ p99(users) < 1s ]')).toBe(plain);
  expect(prepared(20)).not.toBe(plain);
});
