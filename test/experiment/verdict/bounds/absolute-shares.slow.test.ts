/** The evidence for a bound of exactly 0 or 100 % on a share. */

import { expect, test } from 'vitest';
import { runOne } from '../../../../src/experiment/run-one.js';
import { createEvaluator, type EvaluatorOptions } from '../../../../src/experiment/verdict/evaluator.js';
import { parsed } from '../../../support/evaluated.js';
import { models } from '../../../support/small-scenario.js';

/** Applies the stopping rule. Without failures all runs are alike, so only one is simulated. */
function decided(bound: string, { rate = 100, failing = '' }, options: EvaluatorOptions = {}) {
  const read = parsed(`
duration: 2s
warmUp: 0s
nodes:
  api: { model: service, params: { threads: 8, operations: [ wait 1ms${failing && `, fail ${failing}`} ] } }
clients:
  users: { target: api, arrivals: constant(${rate}/s), history: false }
expect: [ "${bound}" ]`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const evaluator = createEvaluator(read.scenario, options);
  const first = runOne(read.scenario, models, '1');
  for (let seed = 1; seed <= evaluator.wanted; seed++)
    evaluator.add(failing ? runOne(read.scenario, models, String(seed)) : first);
  return { ...evaluator.expectations()[0]!, runs: evaluator.runs.length };
}

const NO_ERRORS = 'errors(users) <= 0%';
const BOUNDS = [NO_ERRORS, 'availability(users) >= 100% in every 1s'];

test.each(BOUNDS)('a pass of %s has the operations of the floor', (bound) => {
  expect(decided(bound, { rate: 5000 })).toMatchObject({ verdict: 'pass', runs: 20 });
});

test('a pass states the share that it could miss', () => {
  const { verdict, checked, undetectedShare } = decided(NO_ERRORS, {});
  expect(verdict).toBe('pass');
  expect(undetectedShare).toBeCloseTo(1 - 0.05 ** (1 / checked), 9);
});

test.each(BOUNDS)('%s fails on rare errors, as a weaker bound does', (bound) => {
  const system = { rate: 25, failing: '0.2%' };
  expect(decided('errors(users) < 0.001%', system).verdict).toBe('fail');
  expect(decided(bound, system).verdict).toBe('fail');
  expect(decided(bound, system, { runsMax: 100 }).verdict).toBe('fail');
  // Negative control: the few runs of a search miss the errors.
  expect(decided(bound, system, { isScreening: true }).verdict).toBe('pass');
});

test.each(['errors(users) <= 100%', 'utilisation(api) <= 100%'])(
  '%s has no share that it could miss',
  (bound) => {
    const { verdict, undetectedShare } = decided(bound, {});
    expect([verdict, undetectedShare]).toEqual(['pass', undefined]);
  },
);
