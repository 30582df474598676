/** The validation of replies. */
import { expect, test } from 'vitest';
import { flawOf, INTEGER, LIST, mapOf } from '../../../../src/sim/workload/maelstrom/bodies.js';

const FIELDS = { messages: LIST, offsets: mapOf(INTEGER) };
const good = { type: 'read_ok', messages: [1], offsets: { a: 1 } };

test('a reply with its fields is accepted, also with null for an empty list', () => {
  expect(flawOf(good, 'read', FIELDS)).toBeUndefined();
  expect(flawOf({ ...good, messages: null }, 'read', FIELDS)).toBeUndefined();
});

test.each([
  [7, 'expected the type read_ok'],
  [{ ...good, type: 'read' }, 'expected the type read_ok'],
  [{ type: 'read_ok' }, 'expected the field messages, with a list'],
  [{ ...good, messages: 3 }, 'expected a list in the field messages, not 3'],
  [{ ...good, offsets: null }, 'for each key in the field offsets, not null'],
  [{ ...good, offsets: { a: 1.5 } }, 'an object with an integer for each key'],
  [{ ...good, message: 1 }, 'read_ok must not have the field message'],
])('%j is malformed', (reply, flaw) => {
  expect(flawOf(reply, 'read', FIELDS)).toContain(flaw);
});
