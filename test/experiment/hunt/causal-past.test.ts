import { expect, test } from 'vitest';
import { causalPast } from '../../../src/experiment/hunt/explicit/causal-past.js';
import { LOST, type Sent } from '../../../src/experiment/hunt/explicit/steered-case.js';

const sent = (from: string, to: string, at: number, until?: number): Sent => ({
  from,
  to,
  at,
  until,
  copyUntil: undefined,
  message: { kind: 'data' },
  channel: '',
});

/** The times at which the messages were sent that can have influenced `c` until the time 10. */
const pastOf = (...messages: Sent[]) => [...causalPast(messages, ['c'], 10)].map(({ at }) => at).sort();

test('a chain of messages leads to the witness, and a message after its link in the chain does not', () => {
  expect(pastOf(sent('a', 'b', 1), sent('b', 'c', 2), sent('a', 'b', 3), sent('c', 'd', 4))).toEqual([1, 2]);
});

test('a message after the failure is no cause', () => {
  expect(pastOf(sent('a', 'b', 1), sent('b', 'c', 11))).toEqual([]);
});

test.each([LOST, 12])('a message that is held until %d is a cause, but what led to it is not', (until) => {
  expect(pastOf(sent('a', 'b', 1), sent('b', 'c', 2, until))).toEqual([2]);
});

test('without witnesses, every message before the failure is a cause', () => {
  expect(causalPast([sent('a', 'b', 1), sent('c', 'd', 2), sent('a', 'b', 11)], [], 10).size).toBe(2);
});
