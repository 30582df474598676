/** The two system hunts in `scenarios/services` find their intended bugs, and find nothing once those are fixed. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { minimalText, minimise } from '../../../src/experiment/hunt/minimal.js';
import { effort } from '../../support/effort.js';
import { textOf } from '../../support/small-scenario.js';
import { casesOf, models } from './systems.js';

/** The shrunk first failure among the given number of seeds, or `undefined` if none fails. */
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
    return {
      ...minimised,
      text,
      lines: text.split('\n').filter((line) => !/^(#|continue:)/.test(line)).length,
    };
  }
  return undefined;
}

const SHOP = 'services/shop-hunt.yaml';
const CHARGED = 'services/charged-hunt.yaml';

test('a retry storm is found by varying load and timeouts, and shrinks to the services on its path', {
  timeout: 300_000,
}, () => {
  const { scenario, lines } = smallestOf(SHOP, 5)!;
  expect(scenario.nodes.map(({ name }) => name)).toEqual(['gateway', 'shop', 'payments']);
  expect(scenario.faults).toHaveLength(1);
  expect(scenario.nodes[1]!.calls.payments).toMatchObject({ attempts: 2 });
  expect(lines).toBeLessThan(45);
});

test('control: nothing is found if the shop does not retry', { timeout: 300_000 }, () => {
  expect(smallestOf(SHOP, effort(5, 12), { 'nodes.shop.calls.payments.attempts': '1' })).toBeUndefined();
});

test('a customer is charged twice if one service has no idempotency keys', { timeout: 300_000 }, () => {
  const { scenario, minimal, lines } = smallestOf(CHARGED, 10, {
    'nodes.payments.calls.accounts.idempotencyKeys': 'false',
  })!;
  expect(scenario.nodes.map(({ name }) => name)).toContain('accounts');
  expect(minimal.after.operations).toBeLessThan(8);
  expect(lines).toBeLessThan(55);
});

test('control: with idempotency keys no customer is charged twice', { timeout: 300_000 }, () => {
  expect(smallestOf(CHARGED, effort(20, 100))).toBeUndefined();
});
