/** Every printed scenario reads back as the same scenario. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { printScenario, withTimeouts } from '../../src/scenario/print.js';
import { effort } from '../support/effort.js';
import { valuesOf } from '../support/scenario.js';
import { base, parsed, scenarios } from './arbitrary.js';
import { models } from './models.js';

test('the example survives printing', () => {
  expect(parsed(printScenario(base, models))).toStrictEqual(base);
});

test('any scenario survives printing', async () => {
  await fc.assert(
    fc.property(scenarios, (one) => {
      const text = printScenario(one, models);
      const nodes = one.nodes.map((group) => withTimeouts(group, models));
      expect(valuesOf(parsed(text))).toEqual(valuesOf({ ...one, nodes }));
    }),
    { numRuns: effort(30, 80), seed: 20 },
  );
});

test('control: a printed file with one value changed is another scenario', () => {
  const text = printScenario(base, models).replace('300ms', '301ms');
  expect(parsed(text)).not.toEqual(base);
});

test.each([
  ['1y', 365],
  ['2w', 14],
  ['10y', 3650],
])('a fault every %s is read and printed', (every, days) => {
  const faults = `faults: [{ at: 1s, crash: db, every: ${every} }]`;
  const scenario = parsed(`${printScenario({ ...base, faults: [], expect: [] }, models)}\n${faults}`);
  expect(scenario.faults[0]!.repeats!.every).toBe(days * 86_400e9);
  expect(valuesOf(parsed(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
});
