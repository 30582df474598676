/** Holds the events and the allocated bytes of a request, as `bench/requests.ts` measures them. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../support/repository.js';

const ORDERS = 'scenarios/services/orders.yaml';
const BUDGETS = {
  [ORDERS]: { events: 10.5, bytes: 6200 },
  'scenarios/designs/web-stack.yaml': { events: 11, bytes: 9500 },
};

const costOf = (...args: string[]): { events: number; bytes: number } =>
  JSON.parse(
    execFileSync(process.execPath, ['--single-threaded', 'dist/bench/requests.js', ...args], {
      cwd: ROOT,
      encoding: 'utf8',
    }),
  );

test.each(Object.entries(BUDGETS))('a request stays within its budget: %s', (file, budget) => {
  const { events, bytes } = costOf(file);
  expect(events).toBeLessThanOrEqual(budget.events);
  expect(bytes).toBeLessThanOrEqual(budget.bytes);
});

test('one more call exceeds the budget', () => {
  const { events, bytes } = costOf(ORDERS, 'nodes.api.params.operations.0=call database');
  expect(events).toBeGreaterThan(BUDGETS[ORDERS].events);
  expect(bytes).toBeGreaterThan(BUDGETS[ORDERS].bytes);
});
