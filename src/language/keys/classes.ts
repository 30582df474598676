/**
 * Classes of keys, such as the 2% of customers that are down. The class depends only on the key, so it is the same in
 * every run and variant, and needs no table.
 */

import { cached } from '../../kernel/cached.js';
import { countHolding, numbersFrom, put, sumOf } from '../../kernel/collect.js';
import { hashOf, mix } from '../../kernel/hash.js';
import type { Json } from '../../kernel/json.js';
import { didYouMean, oneOf } from '../suggest.js';
import type { KeyBand } from './key-choice.js';
import { isOwnKey, ownKey } from './own.js';

export type KeyClass = { readonly name: string } & (
  | { readonly kind: 'top'; readonly count: number }
  /** A share of the keys that belong to no `top` class. */
  | { readonly kind: 'share'; readonly share: number }
  | { readonly kind: 'rest' }
);

/** Returns the name of a key's class, or `undefined` if there is no key or there are no classes. */
export type Classifier = (key: Json | undefined) => string | undefined;

/** The pattern of classes is rotated in each block of keys, so that a class does not coincide with `key % n`. */
const BLOCK = 100;

const unclassified: Classifier = () => undefined;

/** The `top` classes take the first keys. Each share then takes a part of the keys that are left, and `last` gets the rest. */
function layoutOf(classes: readonly KeyClass[]) {
  let topCount = 0;
  let left = 1;
  const tops: { readonly name: string; readonly end: number }[] = [];
  const shares: { readonly name: string; readonly ofLeft: number }[] = [];
  for (const each of classes) {
    if (each.kind === 'top') {
      topCount += each.count;
      tops.push({ name: each.name, end: topCount });
    } else if (each.kind === 'share') {
      shares.push({ name: each.name, ofLeft: Math.min(1, each.share / left) });
      left -= each.share;
    }
  }
  const last = (classes.find(({ kind }) => kind === 'rest') ?? shares.pop())!.name;
  return { topCount, tops, shares, last };
}

/** The shares must add up to 1, unless one class is the rest. */
export function classifier(classes: readonly KeyClass[]): Classifier {
  if (classes.length === 0) return unclassified;
  const { topCount, tops, shares, last } = layoutOf(classes);
  return (key) => {
    if (key === undefined || key === null) return undefined;
    const number = numberOf(key) ?? topCount + hashOf(typeof key === 'string' ? key : JSON.stringify(key));
    if (number < topCount) return tops.find(({ end }) => number < end)!.name;
    let index = rotated(number - topCount);
    // Each class takes evenly spaced keys from those that are left, as in Bresenham's line algorithm.
    for (const { name, ofLeft } of shares) {
      const taken = Math.round(index * ofLeft);
      if (Math.round((index + 1) * ofLeft) > taken) return name;
      index -= taken;
    }
    return last;
  };
}

/** With `keys: own`, a key has the number of its client. */
function numberOf(key: Json): number | undefined {
  if (typeof key !== 'number' || !Number.isSafeInteger(key) || key < 0) return undefined;
  return isOwnKey(key) ? key - ownKey(0) : key;
}

function rotated(index: number): number {
  const block = Math.floor(index / BLOCK);
  return block === 0 ? index : block * BLOCK + ((index + mix(block, 0)) % BLOCK);
}

/** The classes of a scenario, as a run uses them. */
export interface KeyClasses {
  readonly declared: readonly KeyClass[];
  readonly names: readonly string[];
  readonly of: Classifier;
}

export const compileKeyClasses = (classes: readonly KeyClass[] = []): KeyClasses => ({
  declared: classes,
  names: classes.map(({ name }) => name),
  of: classifier(classes),
});

/** Returns the error for a name that is not a class, or `undefined` if it is one. */
export function unknownKeyClass(classes: readonly KeyClass[] | undefined, name: string) {
  const names = (classes ?? []).map((each) => each.name);
  if (names.includes(name)) return undefined;
  return names.length > 0
    ? { expected: `a key class: ${oneOf(names)}`, received: name, hint: didYouMean(name, names) }
    : {
        expected: 'a key class, but the scenario has none',
        received: name,
        hint: `add keyClasses: { ${name}: 5%, normal: rest } at the top level of the file`,
      };
}

/** One of the classes of a scenario. */
export interface OneClass {
  readonly name: string;
  readonly classes: readonly KeyClass[];
}

/** The keys of a class with the lowest ranks are kept once they are known. */
const KNOWN_MAX = 131_072;

/** The keys below `count` that belong to the class, in ascending order. They are computed on demand. */
export const keysOfClass = cached(
  ({ name, classes }: OneClass, count: number): { readonly length: number; at(rank: number): number } => {
    const { topCount, tops, shares } = layoutOf(classes);
    const top = tops.findIndex((each) => each.name === name);
    if (top >= 0 || count <= topCount) {
      const from = tops[top - 1]?.end ?? 0;
      return { length: Math.max(0, Math.min(count, tops[top]?.end ?? 0) - from), at: (rank) => from + rank };
    }
    const classOf = classifier(classes);
    const keysIn = (block: number) =>
      numbersFrom(topCount + block * BLOCK, BLOCK).filter((key) => key < count && classOf(key) === name);
    const countBefore = (block: number) => {
      let left = block * BLOCK;
      for (const each of shares) {
        const taken = Math.round(left * each.ofLeft);
        if (each.name === name) return taken;
        left -= taken;
      }
      return left;
    };
    const blocks = Math.floor((count - topCount) / BLOCK);
    const known = new Map<number, number>();
    const find = (rank: number) => {
      const block = countHolding(blocks, (i) => countBefore(i + 1) <= rank);
      return keysIn(block)[rank - countBefore(block)]!;
    };
    return {
      length: countBefore(blocks) + keysIn(blocks).length,
      at: (rank) => (rank < KNOWN_MAX ? (known.get(rank) ?? put(known, rank, find(rank))) : find(rank)),
    };
  },
);

/** The share of the requests that the keys of a class get. */
export function shareOfClass(keyClass: OneClass, bands: readonly KeyBand[]): number {
  const below = bands.map(({ end }) => keysOfClass(keyClass, end).length);
  return sumOf([...bands.entries()], ([i, { each }]) => each * (below[i]! - (below[i - 1] ?? 0)));
}
