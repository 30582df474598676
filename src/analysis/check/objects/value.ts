/** Compares, hashes and formats JSON values. */

import { listed } from '../../../kernel/text.js';
import type { Json } from '../../history/history.js';

/** Returns a key that two values share if and only if they are equal. For speed, a number is its own key. */
export function jsonKey(value: Json): string | number {
  return typeof value === 'number' ? value : value === null ? 'null' : canonical(value);
}

/** JSON text with sorted object keys. */
function canonical(value: Json): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (isList(value)) return `[${value.map(canonical).join(',')}]`;
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name] as Json)}`).join(',')}}`;
}

/** Converts a value to a map key. Strings stay unchanged, and other values become JSON text. */
export const nameOfJson = (value: Json): string =>
  typeof value === 'string' ? value : String(jsonKey(value));

export function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

export function sameJson(a: Json, b: Json): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  return canonical(a) === canonical(b);
}

/** A total order of all values: numbers by size, then all others by their text. */
export function compareJson(a: Json, b: Json): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a === 'number') return -1;
  if (typeof b === 'number') return 1;
  const [x, y] = typeof a === 'string' && typeof b === 'string' ? [a, b] : [jsonKey(a), jsonKey(b)];
  return x < y ? -1 : x > y ? 1 : 0;
}

/** The list that a read returned. `null` counts as an empty list. */
export const listOf = (value: Json): readonly Json[] => (value ?? []) as readonly Json[];

const SHOWN_MAX = 60;
const LISTED_MAX = 5;
/** Number of items shown at each end of a long list. */
const ENDS_SHOWN = 3;

/**
 * Formats a value for a sentence. Strings are quoted and shortened if long, and long lists show only their two ends.
 */
export function showJson(value: Json): string {
  const text = JSON.stringify(value);
  if (text.length <= SHOWN_MAX) return text;
  const ends = isList(value) ? `[${bothEnds(value, ',')}]` : text;
  return ends.length <= SHOWN_MAX ? ends : `${text.slice(0, SHOWN_MAX - 3)}…`;
}

/** Formats the items of a list for a sentence. A long list shows only its first and last items. */
export function bothEnds(items: readonly Json[], separator: string): string {
  const all = items.map((item) => JSON.stringify(item));
  const text = all.join(separator);
  if (text.length <= SHOWN_MAX || items.length <= 2 * ENDS_SHOWN) return text;
  return [...all.slice(0, ENDS_SHOWN), '…', ...all.slice(-ENDS_SHOWN)].join(separator);
}

/** Formats items as an enumeration, such as `1, 2 and 3` or `1, 2, 3 and 40 more`. */
export const showList = (items: readonly Json[]): string => listed(items.map(showJson), LISTED_MAX);

/**
 * Encodes each distinct value as two characters. A list of values then becomes a string, which is fast to compare, to
 * slice and to use as a map key.
 */
export interface ValueCodes {
  code(value: Json): string;
  /** The codes of all items of a list, cached by the list object, which must not change. */
  codes(list: readonly Json[]): string;
  values(sequence: string): Json[];
}

const RADIX = 0x8000;

export function createValueCodes(): ValueCodes {
  const known = new Map<string | number, string>();
  const values: Json[] = [];
  const lists = new WeakMap<readonly Json[], string>();
  const code = (value: Json): string => {
    const key = jsonKey(value);
    let text = known.get(key);
    if (text === undefined) {
      const id = values.push(value) - 1;
      text = String.fromCharCode(Math.floor(id / RADIX), id % RADIX);
      known.set(key, text);
    }
    return text;
  };
  const valueAt = (sequence: string, index: number): Json =>
    values[sequence.charCodeAt(2 * index) * RADIX + sequence.charCodeAt(2 * index + 1)] as Json;
  return {
    code,
    codes: (list) => {
      let text = lists.get(list);
      if (text === undefined) {
        text = list.map(code).join('');
        lists.set(list, text);
      }
      return text;
    },
    values: (sequence) => Array.from({ length: sequence.length / 2 }, (_, index) => valueAt(sequence, index)),
  };
}
