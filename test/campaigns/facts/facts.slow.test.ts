/** A failing system does not pass once its deciding fact is removed from the file, nor once a second fact is. */
import { expect, test } from 'vitest';
import { runOne } from '../../../src/experiment/run-one.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { decidedBy } from '../../support/decided.js';
import { effort } from '../../support/effort.js';
import { partOf } from '../../support/part.mjs';
import { models } from '../../support/small-scenario.js';
import { type System, systemOf } from './systems.js';

/** @param removed how many of the facts the file leaves out */
function verdictOf({ text, facts }: System, removed: number, check: 'checked' | 'given' = 'checked') {
  const settings = facts.slice(removed).map(([path, value]) => ({ path, value }));
  const parsed = parseScenario(text, { file: 'facts.yaml', models, settings });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed));
  const run = (scenario, seed) => runOne(scenario, models, seed, { histories: 'needed' });
  return decidedBy(run, parsed.scenario, 3, models, undefined, check).verdict;
}

const SYSTEMS = Array.from({ length: effort(6, 200) }, (_, i) => i);

test.each(partOf(SYSTEMS))('system %i fails, and does not pass without one or two facts', (index) => {
  const system = systemOf(index);
  expect(verdictOf(system, 0), system.text).toBe('fail');
  expect([verdictOf(system, 1), verdictOf(system, 2)], JSON.stringify(system)).not.toContain('pass');
});

test('control: without the check, a system passes once its cores are removed', () => {
  expect(verdictOf(systemOf(0), 1, 'given')).toBe('pass');
});
