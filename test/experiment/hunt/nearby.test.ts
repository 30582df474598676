/** The cases near a past failure. */
import { expect, test } from 'vitest';
import { aimedAtAnyMessage } from '../../../src/experiment/hunt/generate/nearby.js';
import type { Scenario } from '../../../src/scenario/scenario.js';

test('a fault for one kind of message is aimed at any, and others stay as they are', () => {
  const nodes = { kind: 'group', group: 'db' };
  const crash = { at: 1e6, duration: 1e6, action: { kind: 'crash', nodes }, text: 'crash db' };
  const hold = { at: 2e6, duration: 1e6, action: { kind: 'hold-next', nodes, message: 'store' }, text: '' };
  const { faults } = aimedAtAnyMessage({ faults: [crash, hold] } as unknown as Scenario);
  expect(faults[0]).toBe(crash);
  expect(faults[1]!.action).toEqual({ kind: 'hold-next', nodes });
});
