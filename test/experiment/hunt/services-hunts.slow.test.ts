/** The two hunts on whole systems in `scenarios/services` find what they are there for, and nothing where it is not. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { minimalText, minimise } from '../../../src/experiment/hunt/minimal.js';
import { effort } from '../../support/effort.js';
import { textOf } from '../../support/small-scenario.js';
import { casesOf, models } from './systems.js';

/** The first of so many seeds that fails, made small; `undefined` if none does. */
function smallestOf(file: string, seeds: number, set: Readonly<Record<string, string>> = {}) {
  const cases = casesOf(
    textOf(file),
    Object.entries(set).map(([path, value]) => ({ path, value })),
  );
  for (let seed = 1; seed <= seeds; seed++) {
    const [failure] = runCase(generateScenario(cases, models, String(seed)), models).failures;
    if (failure === undefined) continue;
    const { signature } = failure;
    const minimised = minimise(cases, models, { ...failure, seeds: [String(seed)] });
    const text = minimalText(minimised, models, { foundBy: 'a test', version: 'test', signature });
    return { ...minimised, text, lines: text.split('\n').filter((line) => !line.startsWith('#')).length };
  }
  return undefined;
}

const SHOP = 'services/shop-hunt.yaml';
const CHARGED = 'services/charged-hunt.yaml';

test('a retry storm is found by other loads and timeouts, and told with one service of five', {
  timeout: 300_000,
}, () => {
  const { scenario, lines } = smallestOf(SHOP, 5)!;
  expect(scenario.nodes).toHaveLength(1);
  expect(scenario.faults).toHaveLength(1);
  const [users] = scenario.clients;
  expect(users).toMatchObject({ target: scenario.nodes[0]!.name, attempts: 2 });
  expect(lines).toBeLessThan(30);
});

test('control: nothing is found where the shop asks once', { timeout: 300_000 }, () => {
  expect(smallestOf(SHOP, effort(5, 12), { 'nodes.shop.calls.payments.attempts': '1' })).toBeUndefined();
});

test('somebody is charged twice without the keys of one service', { timeout: 300_000 }, () => {
  const { scenario, lines } = smallestOf(CHARGED, 10, {
    'nodes.payments.calls.accounts.idempotencyKeys': 'false',
  })!;
  expect(scenario.nodes.map(({ name }) => name)).toContain('accounts');
  expect(scenario.nodes.length).toBeLessThanOrEqual(2);
  expect(scenario.clients[0]!.maxOperations).toBeLessThan(8);
  expect(lines).toBeLessThan(35);
});

test('control: nobody is with them', { timeout: 300_000 }, () => {
  expect(smallestOf(CHARGED, effort(20, 100))).toBeUndefined();
});
