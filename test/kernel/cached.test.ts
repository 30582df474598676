import { expect, test } from 'vitest';
import { cached } from '../../src/kernel/cached.js';

test('a result is reused only for identical arguments', () => {
  const scaled = cached((list: readonly number[], by: number) => list.map((each) => each * by));
  const list = [1, 2];
  const first = scaled(list, 2);
  expect(scaled([1, 2], 2)).not.toBe(first);
  expect(scaled(list, 2)).toBe(first);
  expect(scaled(list, 3)).toEqual([3, 6]);
  expect(scaled(list, 2)).toEqual([2, 4]);
});
