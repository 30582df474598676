/** The definition of a key distribution: its syntax, its printed form, and how to sample it. */
import type { Stream } from '../../kernel/random.js';
import { bind, type Call, wholeOf } from '../arguments.js';
import type { Expression } from '../expression.js';
import type { Keyword } from '../keyword.js';
import type { Outside } from '../outside.js';
import type { Read } from '../problem.js';

export interface KeyChoice<K extends { readonly kind: string; readonly count: number }> extends Keyword {
  readonly name: K['kind'];
  read(call: Call, outside: Outside): Read<K>;
  print(keys: K): string;
  /** Returns a function that picks a key from 0 to count - 1, using at most one random number per key. */
  picker(keys: K, draw: Stream): () => number;
  /** The popularity of the keys, in ascending order. Omit it unless keys are drawn independently from one distribution. */
  bands?(keys: K): readonly KeyBand[];
  /** Returns a shorter definition that yields the same keys for the first `operations` operations. Shrinking uses it. */
  first?(keys: K, operations: number): K;
}

/** A range of keys that are about equally popular. It begins where the previous range ends, or at 0. */
export interface KeyBand {
  /** The first key after the range. */
  readonly end: number;
  /** The mean share of the operations that one key of the range receives. */
  readonly each: number;
}

export const KEYS_MAX = 10_000_000_000;

export const countOf = (expression: Expression): Read<number> =>
  wholeOf(expression, 'a number of keys', 1, KEYS_MAX);

/** Reads all arguments, by position. */
export const argumentsOf = (call: Call, names: readonly string[], example: string) =>
  bind(call, names, names.length, example);
