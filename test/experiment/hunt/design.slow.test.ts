/** The last stage of shrinking simplifies a system without replacing its bug. */
import { expect, test } from 'vitest';
import { settingsTexts } from '../../../reports/pages/hunt-text.js';
import type { Minimal } from '../../../src/analysis/results/hunt.js';
import { DESIGN_PASSES, PASSES } from '../../../src/experiment/hunt/candidates.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { designChanges, removedGroups } from '../../../src/experiment/hunt/changed-settings.js';
import { controlsOf } from '../../../src/experiment/hunt/controls.js';
import { simplerDesign } from '../../../src/experiment/hunt/design.js';
import { shrink } from '../../../src/experiment/hunt/shrink.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models, read } from './systems.js';

const SIGNATURE = 'staleness(app) < 4s';

const system = (ttl: string, faults: string) =>
  read(`
duration: 12s
nodes:
  edge: { model: service, params: { operations: [ compute 1ms, call api ] } }
  audit: { model: service }
  api: { model: service, params: { operations: { read: [ call cache ], write: [ publish log ] } } }
  log: { model: streaming/log }
  appliers: { model: streaming/consumer, params: { log: log, operations: [ call store.write ] } }
  cache: { model: caching/cache, params: { upstream: store, ttl: ${ttl} } }
  store: { model: database }
clients:
  app: { target: edge, arrivals: poisson(4/s), operations: { read: 50%, write: 50% }, keys: uniform(1) }
faults: ${faults}
expect: [ ${SIGNATURE} ]
`).scenario;

const PAUSED = system('1s', '[ { at: 1s, for: 10s, pause: appliers } ]');

const fails = (scenario: Scenario) =>
  runCase(scenario, models).failures.find(({ signature }) => signature === SIGNATURE) ?? false;

const goOn = (tried: number) => tried < 60;

function smallest(first: Scenario): Scenario {
  const isSame = controlsOf(first, models, SIGNATURE);
  expect(fails(first)).toBeTruthy();
  const failsAlike = (each: Scenario) => {
    const failure = fails(each);
    return failure && isSame(each) && failure;
  };
  const frozen = { ...shrink(first, failsAlike, { models, goOn }), tried: 0 };
  return simplerDesign(frozen, first, models, SIGNATURE, { goOn, isSame }).scenario;
}

test('a design that needs a fault to fail keeps the fault and the path of its writes', () => {
  const scenario = smallest(PAUSED);
  expect(scenario.faults).toHaveLength(1);
  expect(fails({ ...scenario, faults: [] })).toBe(false);
  expect(removedGroups(PAUSED, scenario)).toContain('audit');
  expect(removedGroups(PAUSED, scenario)).not.toContain('store');
  expect(fails({ ...PAUSED, faults: scenario.faults })).toBeTruthy();
  const changes = designChanges(PAUSED, scenario, models);
  expect(settingsTexts(changes as Minimal)[0]).toMatch(/omits audit/);
});

test('control: in a single stage, shrinking ends at a design that fails without a fault', () => {
  expect(fails({ ...PAUSED, faults: [] })).toBe(false);
  expect(
    shrink(PAUSED, fails, { models, goOn, passes: [...DESIGN_PASSES, ...PASSES] }).scenario.faults,
  ).toEqual([]);
});

test('a design that fails without faults and without concurrency stays as it is', () => {
  const first = system('1h', '[]');
  expect(designChanges(first, smallest(first), models)).toEqual({});
});
