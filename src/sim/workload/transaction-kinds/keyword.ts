/** Definition of a kind of transaction: its syntax, what it stores, and how to generate one. */
import type { Variant } from '../../../language/variants.js';
import type { Access, MicroOp } from '../../../model/transaction.js';

/**
 * The type of data stored under each key. Expectations about isolation need lists or registers, whose values are
 * unique.
 */
export type Data = 'lists' | 'registers' | 'numbers';

/** The random choices of a client group. */
export interface Source {
  /** The largest key count among the client groups that have the same target. */
  readonly keys: number;
  /** Draws a key according to the popularity of the keys. */
  key(): number;
  /** Draws a uniform random number from [0, 1). */
  uniform(): number;
}

export interface TransactionKeyword<K> extends Variant {
  /** Returns the type of data that the transaction writes, or `undefined` if it only reads. */
  data(kind: K): Data | undefined;
  /** Set if its meaning depends on the number of keys, which the file must then state. */
  readonly needsKeys?: true;
  /** If the arguments conflict, returns the `expected` part of the error. */
  misfit?(kind: K): string | undefined;
  /**
   * Generates the transaction's micro-operations. The values of `w` and `append` are `null`, because clients fill in
   * new values for each attempt.
   */
  draw(kind: K, source: Source): readonly MicroOp[];
}

/** How a transaction updates a number: by a read and a write, by a locking read and a write, or by an atomic add. */
export type UpdateMethod = 'read-write' | 'for-update' | 'add';

export const OPERATIONS_MAX = 10_000;
/** The maximum number of random draws to find an unused key. After that, the next key in order is used. */
const DRAWS_MAX = 8;

export const countParameter = (byDefault: number) =>
  ({ kind: 'count', positive: true, default: `${byDefault}` }) as const;
export const updateMethodParameter = (byDefault: UpdateMethod) =>
  ({ kind: 'choice', options: ['read-write', 'for-update', 'add'], default: byDefault }) as const;
export const forUpdate = { kind: 'flag', default: 'false' } as const;

export const tooLong = (count: number): string | undefined =>
  count > OPERATIONS_MAX ? `at most ${OPERATIONS_MAX} keys in a transaction` : undefined;

export const read = (key: number, locks = false): Access => [locks ? 'r-for-update' : 'r', key, null];

/** Draws `count` distinct keys. If there are too few keys, returns the keys 0 .. count - 1. */
export function distinctKeys(count: number, source: Source): readonly number[] {
  const keys: number[] = [];
  while (keys.length < count) {
    let key = source.key();
    for (let i = 1; keys.includes(key); i++)
      key = i < DRAWS_MAX ? source.key() : (key + 1) % Math.max(count, source.keys);
    keys.push(key);
  }
  return keys;
}
