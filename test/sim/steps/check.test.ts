/** Validation rejects call cycles, unknown operations and an `if` without a preceding call, and nothing else. */
import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../../models/index.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { run } from '../calls/running.js';

const models = new Map(builtinModels.map((model) => [model.name, model]));

/** The errors of a service `a` that runs these steps for `order`. Service `b` handles `pay` and calls `ship` on `a`. */
function problemsOf(steps: string): readonly string[] {
  const text = `
duration: 1s
nodes:
  a: { model: service, params: { operations: { order: ${steps}, ship: [ wait 1ms ] } } }
  b: { model: service, params: { operations: { pay: [ call a.ship ], back: [ call a.order ] } } }
  any: { model: service, params: { operations: [ call a ] } }
clients: { app: { target: a, arrivals: poisson(10/s), operations: { order: 100% } } }`;
  const parsed = parseScenario(text, { file: 'x', models });
  return parsed.ok ? [] : parsed.problems.map(({ received }) => received);
}

describe('call cycles', () => {
  test.each([
    ['[ call a ]', 'a.order → a.order'],
    ['[ call any ]', 'a.order → any.order → a.order'],
    ['[ compute 1ms, call b.back ]', 'a.order → b.back → a.order'],
    ['[ parallel: [ wait 1ms, call b.back ] ]', 'a.order → b.back → a.order'],
    ['[ repeat 2: [ call every a ] ]', 'a.order → a.order'],
    ['[ by chance: { 40%: [ call a ], 60%: [ wait 1ms, call b.back ] } ]', 'a.order → a.order'],
  ])('%s is refused', (steps, received) => {
    expect(problemsOf(steps)).toEqual([received]);
  });

  test.each([
    '[ call b.pay ]',
    '[ by chance: { 50%: [ call a ] } ]',
    '[ by chance: { 40%: [ call a ], 60%: [ wait 1ms ] } ]',
    '[ call b.pay, if failed: [ call a ] ]',
    '[ by chance: { 10%: respond no }, call a ]',
    '[ fail 50%, call a ]',
  ])('%s is accepted because it can terminate', (steps) => {
    expect(problemsOf(steps)).toEqual([]);
  });

  test('that validation cannot detect fail at the depth limit', () => {
    const { operations } = run(
      `
duration: 1s
network: { latency: 0s }
nodes:
  a: { model: queueing/dispatcher, params: { upstream: [ b, c ] } }
  b: { model: service, params: { operations: [ call a ] } }
  c: { model: service, params: { operations: [ call a ] } }
clients: { app: { target: a, arrivals: constant(10/s), operations: { order: 100% } } }`,
      {},
    );
    expect(operations.length).toBe(10);
    for (const operation of operations)
      expect(operation).toMatchObject({
        outcome: 'fail',
        error: 'calls are nested more than 100 deep, probably in a cycle',
      });
  });
});

test('a forwarded operation must exist at the callee', () => {
  expect(problemsOf('[ call b ]')).toEqual(['order']);
  expect(problemsOf('[ call b.pay ]')).toEqual([]);
});

describe('an if needs a call before it', () => {
  test.each([
    '[ if failed: [ wait 1ms ] ]',
    '[ wait 1ms, if failed: [ wait 1ms ] ]',
    '[ call b.pay, parallel: [ [ if failed: [ wait 1ms ] ] ] ]',
    '[ by chance: { 50%: [ if failed: [ wait 1ms ] ] } ]',
  ])('%s is refused', (steps) => {
    expect(problemsOf(steps)).toEqual(['if failed without a preceding call']);
  });

  test.each([
    '[ call b.pay, wait 1ms, if failed: [ if no: [ wait 1ms ] ] ]',
    '[ parallel: [ call b.pay ], if failed: [ wait 1ms ] ]',
    '[ by chance: { 50%: [ call b.pay ] }, if missing: [ wait 1ms ] ]',
    // From the second iteration on there is a preceding call.
    '[ repeat 2: [ if missing: [ wait 1ms ], call b.pay ] ]',
  ])('%s is accepted', (steps) => {
    expect(problemsOf(steps)).toEqual([]);
  });
});
