/** A custom distribution, expectation and fault, one file each, can be run, hunted, shrunk and printed. */

import { expect, test } from 'vitest';
import { builtinFamilies } from '../../models/index.js';
import { runCase } from '../../src/experiment/hunt/case.js';
import { createCases, generateScenario } from '../../src/experiment/hunt/generate.js';
import { shrink } from '../../src/experiment/hunt/shrink.js';
import { runOne } from '../../src/experiment/run-one.js';
import { parseScenario } from '../../src/host/builtin.js';
import { builtinModels } from '../../src/index.js';
import { withKeywords, withoutKeywords } from '../../src/language/outside.js';
import type { AnyModel } from '../../src/model/index.js';
import { defineFamily, keywordsOf } from '../../src/scenario/family.js';
import { printScenario } from '../../src/scenario/print.js';
import { valuesOf } from '../support/scenario.js';
import deaf from './deaf.js';
import quiet from './quiet.js';
import rising from './rising.js';

const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));
const families = [...builtinFamilies, defineFamily({ name: 'own', keywords: [rising, quiet, deaf] })];

const TEXT = `name: words of its own
duration: 5s
plugins: [./rising.js, ./quiet.js, ./deaf.js]
nodes:
  db: { model: consensus/raft, count: 3 }
network: { latency: 1ms + rising(3ms) }
clients:
  app: { target: db, arrivals: poisson(50/s) }
faults:
  - { at: 1s, for: 3s, deaf: db }
expect: [ quiet(app) ]
hunt: { kinds: [deaf, crash] }
`;

const read = (text: string) => {
  const parsed = parseScenario(text, { file: 'own.yaml', models, families });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems, undefined, 1));
  return parsed;
};
const { scenario, hunt } = read(TEXT);

test('custom keywords are run and checked', () => {
  const { summary } = runOne(scenario, models, '1');
  expect(summary.evaluations[0]).toMatchObject({
    verdict: 'fail',
    observed: expect.stringMatching(/^\d+ open$/),
  });
  expect(summary.faults[0]).toMatchObject({ kind: 'deaf', unit: 'messages not heard' });
  expect(summary.faults[0]!.affected).toBeGreaterThan(100);
  // Without the fault every request succeeds.
  const { summary: calm } = runOne({ ...scenario, faults: [] }, models, '1');
  expect(calm.evaluations[0]!.verdict).toBe('pass');
});

test('custom keywords are printed, and are passed between threads by name', () => {
  const printed = printScenario(scenario, models);
  expect(printed).toContain('{ at: 1s, for: 3s, deaf: db }');
  expect(printed).toContain('latency: 1ms + rising(3ms)');
  expect(valuesOf(read(printed).scenario)).toEqual(valuesOf(scenario));
  const sent = structuredClone(withoutKeywords(scenario));
  expect(withKeywords(sent, keywordsOf(families))).toEqual(scenario);
});

test('custom keywords are generated and shrunk by hunts', () => {
  const cases = createCases([{ ...scenario, faults: [] }], hunt, models);
  const drawn = Array.from({ length: 20 }, (_, i) => generateScenario(cases, models, String(i + 1)));
  const failing = drawn.find(
    (each) =>
      each.faults.some(({ action }) => action.kind === 'own') && runCase(each, models).failures.length > 0,
  )!;
  expect(failing).toBeDefined();
  const fails = (each: typeof failing) => runCase(each, models).failures[0] ?? false;
  const { scenario: minimal } = shrink(failing, fails, { models });
  expect(minimal.faults.length).toBeLessThanOrEqual(failing.faults.length);
  expect(minimal.faults.length).toBeLessThanOrEqual(1);
});

test('control: using them without the plugin is an error', () => {
  const parsed = parseScenario(TEXT, { file: 'own.yaml', models });
  expect(parsed.ok).toBe(false);
  const unknown = parsed.ok ? [] : parsed.problems.map(({ received }) => received);
  expect(unknown).toEqual(expect.arrayContaining(['rising', 'quiet', 'deaf']));
});
