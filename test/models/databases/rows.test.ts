/** The rows of a compiled node. */
import { expect, test } from 'vitest';
import { Rows } from '../../../models/databases/compiled/rows.js';

test('a read sees the last write of its key, however many writes no read has followed', () => {
  const rows = new Rows();
  rows.set('early', 1);
  for (let i = 0; i < 600_000; i++) rows.set(i % 10, i);
  expect(['early', 3, 10].map((key) => rows.get(key))).toEqual([1, 599_993, null]);
  rows.set(3, 'later');
  expect(rows.get(3)).toBe('later');
});
