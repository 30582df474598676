/** The type of JSON values. */

/** Any JSON value. Missing values are `null`, like EDN's `nil`. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** Converts the key of a request to a key for a `Map`. A missing key is the same as `null`. */
export const mapKeyOf = (key: Json | undefined): string | number =>
  typeof key === 'number' ? key : JSON.stringify(key ?? null);

/** Compares plain data. The order of an object's keys matters. */
export const isSameJson = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && JSON.stringify(a) === JSON.stringify(b));
