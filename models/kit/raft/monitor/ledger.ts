/**
 * The monitor's record of all committed entries, and a reference key-value store to which it applies them.
 *
 * The store shares no code with the replicas' store in `kit/key-value.ts`, so that it does not share its bugs. Lists only
 * grow, so all versions of a key share one array, and each version records its own length.
 */

import { type Json, objectList } from '../../../../src/model/index.js';
import { isSameValue, keyInData, type Operation } from '../../key-value.js';
import type { Entry } from '../messages.js';

export interface Committed {
  readonly entry: Entry;
  /** The term of the node that first committed the entry. */
  readonly inTerm: number;
  /** The value of the entry's key after it was applied, or `undefined` if the entry changed no key. */
  readonly after: Value | undefined;
  /** The number of keys and the number of sessions after the entry was applied. */
  readonly keys: number;
  readonly sessions: number;
}

export interface Value {
  readonly key: Json;
  readonly index: number;
  readonly value: Json;
  /** If set, the value is the first `length` elements of this list, and `value` is not used. */
  readonly list: readonly Json[] | undefined;
  readonly length: number;
}

export interface Ledger {
  /** The entry with index `i + 1` is at `i`. */
  readonly committed: Committed[];
  readonly values: Map<Json, Value>;
  /** The sequence number of each session's last applied operation. */
  readonly sessions: Map<number, number>;
  /** The highest fencing token of each lock. */
  readonly tokens: Map<string, number>;
}

export const newLedger = (): Ledger => ({
  committed: objectList(),
  values: new Map(),
  sessions: new Map(),
  tokens: new Map(),
});

/** Adds the next committed entry. */
export function enter(ledger: Ledger, entry: Entry, inTerm: number): void {
  const after = applied(ledger, entry);
  const { values, sessions } = ledger;
  ledger.committed.push({ entry, inTerm, after, keys: values.size, sessions: sessions.size });
}

function applied(ledger: Ledger, entry: Entry): Value | undefined {
  const { command } = entry;
  if (command.kind !== 'operation') return undefined;
  if (command.f === 'read') {
    passesFence(ledger, command);
    return undefined;
  }
  const key = keyInData(command.key);
  const before = ledger.values.get(key);
  if ((ledger.sessions.get(command.client) ?? 0) >= command.sequence) return before;
  if (!passesFence(ledger, command)) return before;
  ledger.sessions.set(command.client, command.sequence);
  const next = changed(before, key, entry.index, command.f, command.value);
  if (next !== undefined && next !== before) ledger.values.set(key, next);
  return next;
}

function passesFence({ tokens }: Ledger, { isFenced, token }: Operation): boolean {
  if (!isFenced || token === undefined) return true;
  const lock = `${token.service} ${JSON.stringify(token.lock)}`;
  tokens.set(lock, Math.max(token.token, tokens.get(lock) ?? token.token));
  return tokens.get(lock) === token.token;
}

function changed(
  before: Value | undefined,
  key: Json,
  index: number,
  f: string,
  input: Json,
): Value | undefined {
  if (f === 'write') return single(key, index, input);
  if (f === 'cas') {
    const [expected, wanted] = input as readonly [Json, Json];
    const now = before === undefined ? null : before.list === undefined ? before.value : before.list;
    return isSameValue(now, expected) ? single(key, index, wanted) : before;
  }
  if (before !== undefined && before.list === undefined && before.value !== null) return before;
  const list = (before?.list ?? []) as Json[];
  list.push(input);
  return { key, index, value: null, list, length: list.length };
}

function single(key: Json, index: number, value: Json): Value {
  if (!Array.isArray(value)) return { key, index, value, list: undefined, length: 0 };
  const list: readonly Json[] = [...value];
  return { key, index, value: null, list, length: list.length };
}

/** Whether a replica's value equals this one. Lists are compared by length and last element, because they only grow. */
export function matches(expected: Value | undefined, actual: Json): boolean {
  if (expected === undefined) return actual === null;
  const { list, length } = expected;
  if (list === undefined) return isSameValue(actual, expected.value);
  if (!Array.isArray(actual) || actual.length !== length) return false;
  return length === 0 || isSameValue(actual[length - 1], list[length - 1]!);
}

export const show = (value: Value | undefined): string => {
  if (value === undefined) return 'nothing';
  return JSON.stringify(value.list === undefined ? value.value : value.list.slice(0, value.length));
};
