/** Hunts generate faults of zones. */
import { expect, test } from 'vitest';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { printScenario } from '../../../src/scenario/print.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import { models } from '../../support/small-scenario.js';
import { problemsOf, scenarioOf } from './support.js';

const FILE = `
duration: 10s
regions: { us: { zones: 3 } }
nodes:
  api: { model: service, count: 3, params: { operations: [compute 1ms] } }
  other: { model: service, count: 3, params: { operations: [compute 1ms] } }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 1s }
`;

function zoneFaults(file: string) {
  const scenario = scenarioOf(file);
  const cases = { variants: [scenario], hunting: { ...huntingOf(scenario), targets: ['api'] } };
  return Array.from({ length: 100 }, (_, seed) => generateScenario(cases, models, String(seed))).filter(
    ({ faults }) => faults.some(({ text }) => text.includes('zone(')),
  );
}

test('faults of zones hit only the targets, and can be written to a file', () => {
  const drawn = zoneFaults(FILE);
  const faults = drawn.flatMap((each) => each.faults);
  expect(faults.map(({ action }) => action.kind)).toEqual(expect.arrayContaining(['outage', 'partition']));
  for (const { text } of faults) expect(text).not.toContain('other');
  for (const each of drawn) expect(problemsOf(printScenario(each, models))).toEqual([]);
});

test('a scenario without regions has none', () => {
  expect(zoneFaults(FILE.replace(/regions.*\n/, ''))).toEqual([]);
});
