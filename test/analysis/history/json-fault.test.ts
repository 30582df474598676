/** Positions of syntax errors in JSON, and what was expected there. */
import { expect, test } from 'vitest';
import { findJsonFault } from '../../../src/analysis/history/json-fault.js';

test.each([
  ['{type: 1}', 1, 'a name in double quotes'],
  ['{"a" 1}', 5, 'a colon'],
  ['{"a": "b', 6, 'a valid string with a closing quote on the same line'],
  ['[1,]', 3, 'a JSON value'],
  ['[1 // one', 3, 'a comma or ]'],
  ['{} x', 3, 'nothing more'],
])('%s is wrong at offset %d, where %s was expected', (text, offset, expected) => {
  expect(findJsonFault(text)).toEqual({ offset, expected });
});

test('deep nesting does not exhaust the stack', () => {
  expect(findJsonFault('['.repeat(100_000))?.expected).toBe('at most 200 levels of nesting');
});
