/**
 * LWW-register: the write with the later timestamp wins (RR-7506, specification 8).
 *
 * Timestamps are unique, with ties broken by replica and operation number, so that merging is commutative. Pure
 * functions over plain data.
 */

/** Identifies a write and orders all writes. */
export interface Stamp {
  readonly time: number;
  readonly origin: number;
  readonly number: number;
}

export interface LwwRegister<V> {
  readonly stamp: Stamp;
  readonly value: V;
}

/** Whether `a` is later: by time, then replica index, then operation number. */
export function isLater(a: Stamp, b: Stamp): boolean {
  if (a.time !== b.time) return a.time > b.time;
  if (a.origin !== b.origin) return a.origin > b.origin;
  return a.number > b.number;
}

/** Merges two registers. `undefined` stands for a register that was never written. */
export function mergeLww<R extends { readonly stamp: Stamp }>(
  a: R | undefined,
  b: R | undefined,
): R | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return isLater(b.stamp, a.stamp) ? b : a;
}
