/** Shrinking does not replace the bug of a design by a bug that shrinking itself introduced. */
import { expect, test } from 'vitest';
import { settingsTexts } from '../../../reports/pages/hunt-text.js';
import type { Minimal } from '../../../src/analysis/results/hunt.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { changedSettings, removedGroups } from '../../../src/experiment/hunt/changed-settings.js';
import { controlsOf } from '../../../src/experiment/hunt/controls.js';
import { shrink } from '../../../src/experiment/hunt/shrink.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { models, read } from './systems.js';

const SIGNATURE = 'staleness(app) < 4s';

const system = (ttl: string, faults: string) =>
  read(`
duration: 12s
nodes:
  edge: { model: service, params: { operations: [ compute 1ms, call api ] } }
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

function smallest(first: Scenario, isSame = controlsOf(first, models, SIGNATURE)): Scenario {
  expect(fails(first)).toBeTruthy();
  const failsAlike = (each: Scenario) => {
    const failure = fails(each);
    return failure && isSame(each) && failure;
  };
  return shrink(first, failsAlike, { models, goOn: (tried) => tried < 60 }).scenario;
}

test('a design that needs a fault to fail keeps the fault and the path of its writes', () => {
  const scenario = smallest(PAUSED);
  expect(scenario.faults).toHaveLength(1);
  expect(fails({ ...scenario, faults: [] })).toBe(false);
  expect(removedGroups(PAUSED, scenario)).toContain('edge');
  expect(removedGroups(PAUSED, scenario)).not.toContain('store');
});

test('control: without control runs, shrinking ends at a design that fails without a fault', () => {
  expect(fails({ ...PAUSED, faults: [] })).toBe(false);
  expect(smallest(PAUSED, () => true).faults).toEqual([]);
});

test('a design that fails without faults loses only the service that forwards, and the output says so', () => {
  const first = system('1h', '[]');
  const scenario = smallest(first);
  const changes = {
    removed: removedGroups(first, scenario),
    settings: changedSettings(first, scenario, models),
  };
  expect(changes.removed).toEqual(['edge']);
  expect(changes.settings[0]).toMatch(/^app\.target .*edge to api$/);
  expect(settingsTexts(changes as unknown as Minimal)[0]).toMatch(/omits edge\..* app\.target /);
});
