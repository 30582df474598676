/** The queue keeps its guarantees under generated faults, and drains some time after they have ended. */

import { expect, test } from 'vitest';
import { runCase } from '../../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../../src/experiment/hunt/generate.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { effort } from '../../../support/effort.js';
import { load, models, type Settings } from '../../../support/small-scenario.js';
import { flowsOf } from './rig.js';

const S = 1e9;

/** Seeds that fail, or whose first queue still holds messages after 20 s. */
function wrong(name: string, settings: Settings, seeds: number) {
  const parsed = load(`messaging/${name}-hunt.yaml`, settings);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const file = parsed.scenario;
  const cases = { variants: [file], hunting: { ...parsed.hunt, network: false } };
  return Array.from({ length: seeds }, (_, i) => `${i + 1}`).filter((seed) => {
    const generated = generateScenario(cases, models, seed);
    const clients = generated.clients.map((group) => ({ ...group, until: file.duration }));
    const { record } = simulate({ ...generated, clients, duration: 20 * S }, models, generated);
    const flows = flowsOf(record);
    const { faults } = record;
    const isStuck = faults.every(({ to }) => to < 6 * S) && flows[0]!.messages.some(({ held }) => held);
    return isStuck || runCase(generated, models).failures.length > 0;
  });
}

test.each<[string, Settings]>([
  ['queue', {}],
  [
    'quorum',
    { 'nodes.orders.params.connectTo': 'any', 'nodes.orders.params.visibilityTimeout': 'unlimited' },
  ],
  ['mirrors', {}],
  ['dead-letters', { 'nodes.jobs.count': '3', 'nodes.jobs.params.overflow': 'block' }],
  ['at-most-once', {}],
])('%s: generated faults cause no violation, and the queue drains', (name, settings) => {
  expect(wrong(name, { 'hunt.vary': '{}', ...settings }, effort(6, 300))).toEqual([]);
});

test('a queue whose consumers ignore failures without a timeout gets stuck', () => {
  const settings = {
    'hunt.vary': '{}',
    'nodes.orders.params.onFailure': 'ignore',
    'nodes.orders.params.visibilityTimeout': 'unlimited',
  };
  expect(wrong('queue', settings, 5)).not.toEqual([]);
});
