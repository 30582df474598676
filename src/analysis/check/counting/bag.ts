/** Multisets of JSON values. */
import type { Json } from '../../history/history.js';
import { compareJson, jsonKey } from '../objects/value.js';

interface Held {
  readonly value: Json;
  count: number;
}

export type Bag = Map<string | number, Held>;

export function bagOf(values: Iterable<Json>): Bag {
  const bag: Bag = new Map();
  for (const value of values) put(bag, value, 1);
  return bag;
}

export function put(bag: Bag, value: Json, count: number): void {
  const key = jsonKey(value);
  const held = bag.get(key);
  if (held === undefined) bag.set(key, { value, count });
  else held.count += count;
}

export const countOf = (bag: Bag, value: Json): number => bag.get(jsonKey(value))?.count ?? 0;

/** The intersection of two multisets. */
export const intersection = (a: Bag, b: Bag): Bag => combine(a, b, (here, there) => Math.min(here, there));

/** Subtracts each value's count in `b` from its count in `a`. */
export const minus = (a: Bag, b: Bag): Bag => combine(a, b, (here, there) => here - there);

/** The values of the first multiset that do not occur in the second. */
export const absentFrom = (a: Bag, b: Bag): Bag => combine(a, b, (here, there) => (there > 0 ? 0 : here));

function combine(a: Bag, b: Bag, count: (here: number, there: number) => number): Bag {
  const result: Bag = new Map();
  for (const [key, { value, count: here }] of a) {
    const left = count(here, b.get(key)?.count ?? 0);
    if (left > 0) result.set(key, { value, count: left });
  }
  return result;
}

export function sizeOf(bag: Bag): number {
  let size = 0;
  for (const { count } of bag.values()) size += count;
  return size;
}

/** Lists the distinct values in order, each with its count. */
export const entriesOf = (bag: Bag): readonly Readonly<Held>[] =>
  [...bag.values()].filter(({ count }) => count > 0).sort((a, b) => compareJson(a.value, b.value));

/** Lists the values in order, repeating each as often as it occurs. */
export const valuesOf = (bag: Bag): Json[] =>
  entriesOf(bag).flatMap(({ value, count }) => Array.from({ length: count }, () => value));
