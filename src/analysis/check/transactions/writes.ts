/**
 * An index of all writes by key and version.
 *
 * Values must be written once per key, so that each read identifies its write. Values written several times are marked
 * as ambiguous, and ignored.
 */
import { put } from '../../../kernel/collect.js';
import type { Json, Outcome } from '../../history/history.js';
import type { Transaction } from '../../history/transaction.js';

/** A map key that is different for different JSON values. */
export type Identity = string | number;

export function identityOf(value: Json): Identity {
  if (typeof value === 'number') return value;
  if (typeof value === 'string') return value.charCodeAt(0) === 0 ? `\0"${value}` : value;
  return `\0${JSON.stringify(value)}`;
}

export interface Write {
  readonly value: Json;
  /** The transaction that wrote the value, and the outcome of that transaction. */
  transaction: number;
  outcome: Outcome;
  /** Whether the same transaction wrote the key again, so that no other transaction should see this version. */
  intermediate: boolean;
  /** Whether several transactions wrote this value. */
  ambiguous: boolean;
  /** Number of this version among all versions of all keys. */
  readonly version: number;
}

export interface KeyWrites {
  readonly id: number;
  readonly key: Json;
  /** The key's writes, indexed by the identity of their value and sorted by invocation. */
  readonly writes: Map<Identity, Write>;
}

export interface WriteIndex {
  readonly keys: readonly KeyWrites[];
  /** Value of each version, by number. */
  readonly versions: readonly Json[];
  keyOf(key: Json): KeyWrites;
  /** Returns the version number of a value that was read but never written, and assigns one if necessary. */
  unwritten(key: KeyWrites, value: Json): number;
}

/** @param exclusive whether a value also counts as ambiguous if its other write failed */
export function indexWrites(transactions: readonly Transaction[], exclusive: boolean): WriteIndex {
  const keys: KeyWrites[] = [];
  const byKey = new Map<Identity, KeyWrites>();
  const versions: Json[] = [];
  const strays = new Map<KeyWrites, Map<Identity, number>>();
  const keyOf = (key: Json): KeyWrites => {
    const identity = identityOf(key);
    let found = byKey.get(identity);
    if (found === undefined) {
      found = { id: keys.length, key, writes: new Map() };
      keys.push(found);
      byKey.set(identity, found);
    }
    return found;
  };
  const last = new Map<KeyWrites, Write>();
  for (const { id, outcome, steps } of transactions) {
    for (const [f, rawKey, value] of steps) {
      const key = keyOf(rawKey);
      if (f === 'r') continue;
      const identity = identityOf(value);
      const before = last.get(key);
      if (before?.transaction === id) before.intermediate = true;
      const known = key.writes.get(identity);
      if (known === undefined) {
        const write = {
          value,
          transaction: id,
          outcome,
          intermediate: false,
          ambiguous: false,
          version: versions.length,
        };
        versions.push(value);
        key.writes.set(identity, write);
        last.set(key, write);
        continue;
      }
      const knownFailed = known.outcome === 'fail';
      if (known.transaction !== id && !exclusive && (knownFailed || outcome === 'fail')) {
        // A write by a transaction that did not fail takes precedence over a failed write of the same value.
        if (knownFailed && outcome !== 'fail') {
          known.transaction = id;
          known.outcome = outcome;
          known.intermediate = false;
          last.set(key, known);
        }
      } else if (exclusive || known.transaction !== id) known.ambiguous = true;
      else {
        known.intermediate = false;
        last.set(key, known);
      }
    }
  }
  return {
    keys,
    versions,
    keyOf,
    unwritten(key, value) {
      const ofKey = strays.get(key) ?? new Map<Identity, number>();
      strays.set(key, ofKey);
      const identity = identityOf(value);
      return ofKey.get(identity) ?? put(ofKey, identity, versions.push(value) - 1);
    },
  };
}
