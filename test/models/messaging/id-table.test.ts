/** The table of messages against a plain map. */
import { expect, test } from 'vitest';
import { IdTable } from '../../../models/messaging/plugin/observer/id-table.js';

test('it keeps the last value of each id, in the order of the first', () => {
  const table = new IdTable<number>();
  const map = new Map<number, number>();
  // Small ids, and ids that differ only in their high bits.
  const idOf = (i: number) => (i % 2 === 0 ? i % 700 : (i % 900) * 2 ** 40);
  for (let i = 0; i < 3000; i++) {
    expect(table.get(idOf(i))).toBe(map.get(idOf(i)));
    table.set(idOf(i), i);
    map.set(idOf(i), i);
  }
  expect(table.values).toEqual([...map.values()]);
});
