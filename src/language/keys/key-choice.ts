/** Definition of a way to choose keys: its syntax, its printed form, and how to draw. */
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
  /** Draws keys 0 .. count - 1, with one uniform each at most. */
  picker(keys: K, draw: Stream): () => number;
  /** A shorter form that gives the same keys to this many operations, for the file of a failure. */
  first?(keys: K, operations: number): K;
}

/** Maximum number of keys, because a table of that length is built. */
const KEYS_MAX = 10_000_000;

export const countOf = (expression: Expression): Read<number> =>
  wholeOf(expression, 'a number of keys', 1, KEYS_MAX);

/** Reads all arguments, by position. */
export const argumentsOf = (call: Call, names: readonly string[], example: string) =>
  bind(call, names, names.length, example);
