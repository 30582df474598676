import { expect, test } from 'vitest';
import { createTurns, partOf } from './part.mjs';

test('every case is in exactly one part', () => {
  const cases = [...'abcde'];
  const parts = ['1/3', '2/3', '3/3'];
  expect(parts.map((part) => partOf(cases, part).join(''))).toEqual(['ad', 'be', 'c']);
  expect(parts.map((part) => cases.filter(createTurns(part)).join(''))).toEqual(['ad', 'be', 'c']);
});

test.each(['0/3', '4/3', '2', '1.5/3'])('the part %s is refused', (part) => {
  expect(() => partOf([], part)).toThrow('expected a part');
});
