/** Numbers distinct values from 0 in order of appearance, to use them as array indices. */
import type { Json } from '../../history/history.js';
import { jsonKey } from '../objects/value.js';

export interface Numbering {
  /** The number of a value; assigns a new one if necessary. */
  of(value: Json): number;
  /** The number of a value, or -1. */
  find(value: Json): number;
  readonly values: readonly Json[];
}

export function createNumbering(): Numbering {
  const known = new Map<string | number, number>();
  /** A fast path for small non-negative integers, which most histories use. An array is much faster than a map. */
  const small: (number | undefined)[] = [];
  const values: Json[] = [];
  const isSmall = (value: Json): value is number =>
    typeof value === 'number' && value >= 0 && value <= 1024 + 4 * values.length && Number.isInteger(value);
  const find = (value: Json): number =>
    (isSmall(value) ? small[value] : undefined) ?? known.get(jsonKey(value)) ?? -1;
  return {
    of(value) {
      const number = find(value);
      if (number !== -1) return number;
      if (isSmall(value)) small[value] = values.length;
      else known.set(jsonKey(value), values.length);
      return values.push(value) - 1;
    },
    find,
    values,
  };
}
