/** Tests how lists are formatted in sentences. */
import { expect, test } from 'vitest';
import { firstFew, listed } from '../../src/kernel/text.js';

test('a list has a conjunction before its last item, and semicolons if items contain commas', () => {
  expect([[], ['a'], ['a', 'b', 'c']].map((items) => listed(items))).toEqual(['', 'a', 'a, b and c']);
  expect(listed(['a, 1 s', 'b', 'c'], 3, 'or')).toBe('a, 1 s; b or c');
});

test('a truncated list says how many items are left out', () => {
  expect(firstFew(['a', 'b'], 2)).toBe('a, b');
  expect(firstFew(Array(1002).fill('a'), 2)).toBe('a, a and 1,000 more');
});
