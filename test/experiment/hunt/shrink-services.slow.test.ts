/** Shrinking reduces a system to the services and steps that a failure needs. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSmaller, measureOf } from '../../../src/experiment/hunt/candidates/measure.js';
import { shrinkServices } from '../../../src/experiment/hunt/candidates/services.js';
import { DESIGN_PASSES, PASSES } from '../../../src/experiment/hunt/candidates.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { controlsOf } from '../../../src/experiment/hunt/controls.js';
import { minimise } from '../../../src/experiment/hunt/minimal.js';
import { shrink } from '../../../src/experiment/hunt/shrink.js';
import { groupsCalledBy } from '../../../src/scenario/called-groups.js';
import { printScenario } from '../../../src/scenario/print.js';
import { defaultSettings } from '../../../src/scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../../src/scenario/scenario.js';
import { printSteps } from '../../../src/sim/steps/index.js';
import { effective } from '../../support/effective.js';
import { scenarioOf, textOf } from '../../support/small-scenario.js';
import { casesOf, generated, models, read } from './systems.js';

const SHOP = `
duration: 20s
nodes:
  edge: { model: service, count: 2, params: { operations: [ compute 1ms, call shop ] }, calls: { shop: { timeout: 2s } } }
  shop:
    model: service
    count: 2
    params:
      threads: 60
      operations:
        browse: [ compute 2ms, call stock ]
        order:
          - parallel: [ call stock, [ compute 1ms, call prices ] ]
          - by chance: { 10%: [ call mail ], 90%: [ compute 2ms ] }
          - repeat 3: [ call payments.charge ]
          - if failed: [ call mail ]
    calls: { payments: { timeout: 137ms, attempts: 6, backoff: 'full-jitter(7ms, 90ms)', hedge: after(30ms) } }
  stock: { model: service, params: { operations: [ 'wait lognormal(p50=5ms, p99=40ms)' ] } }
  prices: { model: service }
  mail: { model: service }
  payments: { model: service, params: { operations: { charge: [ compute exponential(9ms), call bank ] } } }
  bank: { model: queueing/station }
clients:
  users: { target: edge, arrivals: poisson(137/s), operations: { browse: 50%, order: 50% }, attempts: 3 }
faults:
  - { at: 5s, for: 2s, pause: edge }
expect: [ recovers(users) within 2s ]
`;

const { scenario: START } = read(SHOP);
const group = ({ nodes }: Scenario, name: string): NodeGroup | undefined =>
  nodes.find((each) => each.name === name);
const stepsOf = (scenario: Scenario, name: string): string => {
  const setting = group(scenario, name)?.params.operations;
  return typeof setting === 'object' && 'steps' in setting
    ? JSON.stringify(setting.steps.map(({ steps }) => printSteps(steps)))
    : '';
};
const namesOf = ({ nodes }: Scenario) => nodes.map(({ name }) => name);
const isSame = controlsOf(START, models, 'none');
const smallest = (fails: (scenario: Scenario) => boolean): Scenario => {
  const failsAlike = (each: Scenario) => fails(each) && isSame(each);
  const frozen = shrink(START, failsAlike, { models }).scenario;
  const { scenario, finished } = shrink(frozen, failsAlike, { models, passes: DESIGN_PASSES });
  expect(finished).toBe(true);
  return scenario;
};

test('the services on the path to a required one remain, and no others', () => {
  const scenario = smallest((each) => group(each, 'payments') !== undefined);
  expect(namesOf(scenario)).toEqual(['edge', 'shop', 'payments']);
  expect(scenario.clients).toMatchObject([{ target: 'edge' }]);
  expect(scenario.faults).toEqual([]);
});

/** The calls of a scenario between the groups that `kept` has. */
function callsOf({ nodes, clients }: Scenario, kept: Scenario): readonly string[] {
  const names = [...kept.nodes, ...kept.clients].map(({ name }) => name);
  const calls = [
    ...clients.map(({ name, target }) => [name, target]),
    ...nodes.flatMap((each) => groupsCalledBy(each).map((callee) => [each.name, callee])),
  ];
  return calls.flatMap((ends) => (ends.every((name) => names.includes(name)) ? ends.join() : [])).sort();
}

test.each([
  ['a shop', START],
  ['a pipeline', scenarioOf('designs/metrics-pipeline.yaml')],
])('whichever candidates of %s fail, the remaining groups call each other as before', async (_, first) => {
  const keepsCalls = (answers: readonly boolean[]) => {
    let count = 0;
    const fails = (candidate: Scenario) => {
      expect(callsOf(candidate, candidate)).toEqual(callsOf(first, candidate));
      return answers[count++]!;
    };
    shrink(first, fails, { models, passes: DESIGN_PASSES, goOn: (tried) => tried < answers.length });
    expect(count).toBeGreaterThan(5);
  };
  await fc.assert(fc.property(fc.array(fc.boolean(), { minLength: 40, maxLength: 40 }), keepsCalls), {
    seed: 1,
    numRuns: 10,
  });
});

test('control: removing steps freely would disconnect groups', () => {
  const all = [...shrinkServices(START, models)].map(({ scenario }) => callsOf(scenario, START).length);
  expect(Math.min(...all)).toBeLessThan(callsOf(START, START).length);
});

test.each([
  ['call prices', '[[],["call prices"]]'],
  ['call mail', '[[],["call mail"]]'],
  ['call payments', '[[],["call payments.charge"]]'],
  ['repeat 3', '[[],[{"repeat 3":["call payments.charge"]}]]'],
])('the steps shrink to %s if the failure needs only that step', (step, left) => {
  const scenario = smallest((each) => stepsOf(each, 'shop').includes(step));
  expect(stepsOf(scenario, 'shop')).toBe(left);
});

test('a policy keeps only the settings that the failure needs', () => {
  const attempts = (each: Scenario) => group(each, 'shop')?.calls.payments?.attempts ?? 1;
  const scenario = smallest((each) => attempts(each) > 2);
  expect(group(scenario, 'shop')!.calls).toEqual({ payments: { attempts: 3 } });
});

test('control: every required service remains', () => {
  const scenario = smallest(
    (each) => namesOf(each).length === START.nodes.length && stepsOf(each, 'shop').length > 200,
  );
  expect(namesOf(scenario)).toEqual(namesOf(START));
});

test('every candidate is smaller and prints as a file that reads back', () => {
  const defaults = ({ model }: NodeGroup) => defaultSettings(models.get(model)!);
  const candidates = [...PASSES, ...DESIGN_PASSES].flatMap(({ propose }) => [
    ...propose(START, { models, first: START }),
  ]);
  expect(candidates.length).toBeGreaterThanOrEqual(70);
  for (const { scenario } of candidates)
    expect(isSmaller(measureOf(scenario, defaults), measureOf(START, defaults))).toBe(true);
  // Behind another service, only the controls of the shrinker reject the removal of an operation that is sent.
  const systems = candidates.filter(({ what }, i) => i % 5 === 0 && !what.startsWith('shop: no '));
  for (const { scenario } of systems)
    expect(effective(read(printScenario(scenario, models)).scenario, scenario)).toEqual(effective(scenario));
});

test('a smaller system that fails an expectation without any fault counts as a different failure', () => {
  const file = textOf('services/charged-hunt.yaml');
  const settings = [{ path: 'nodes.payments.calls.accounts.idempotencyKeys', value: 'false' }];
  const cases = casesOf(file, settings);
  const found = generated(cases, 20)
    .map((each) => runCase(each, models))
    .find(({ failures }) => failures.length > 0)!;
  const [failure] = found.failures;
  const { scenario, minimal } = minimise(cases, models, { ...failure!, seeds: [found.seed] });
  // Without the accounts service, every read would be wrong even without a fault.
  expect(namesOf(scenario)).toContain('accounts');
  expect(minimal.explanation).toContain('the changes attempted by then');
  expect(minimal.after.faults).toBeLessThanOrEqual(1);
  // Control: the shrinker alone treats it as the same failure.
  const start = { ...generated(cases, Number(found.seed)).at(-1)!, expect: failure!.expect };
  const fails = (each: Scenario) =>
    runCase(each, models).failures.some(({ signature }) => signature === failure!.signature);
  expect(namesOf(shrink(start, fails, { models, passes: DESIGN_PASSES }).scenario)).not.toContain('accounts');
});
