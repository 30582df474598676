/** A table by small numbers, such as the index of an operation. V8 keeps it dense, and reads it without leaving optimised code. */

import { objectList } from '../../kernel/collect.js';

export type ByIndex<Item> = (Item | undefined)[];

export const byIndex = <Item>(): ByIndex<Item> => objectList();

export const itemAt = <Item>(table: ByIndex<Item>, index: number): Item | undefined =>
  index < table.length ? table[index] : undefined;

/** Returns the item. */
export function putAt<Item>(table: ByIndex<Item>, index: number, item: Item): Item {
  while (table.length <= index) table.push(undefined);
  table[index] = item;
  return item;
}
