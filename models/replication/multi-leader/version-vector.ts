/**
 * Version vectors: how many operations of each member have been seen (Parker et al., "Detection of mutual inconsistency
 * in distributed systems", IEEE TSE 1983).
 *
 * Indexed by member; missing entries count as 0. Pure functions.
 */

export type VersionVector = readonly number[];

export const seenOf = (vector: VersionVector, origin: number): number => vector[origin] ?? 0;

/** Whether the vector includes the given operation. */
export const includes = (
  vector: VersionVector,
  { origin, number }: { readonly origin: number; readonly number: number },
): boolean => seenOf(vector, origin) >= number;

/** Whether `a` includes everything in `b`. */
export const covers = (a: VersionVector, b: VersionVector): boolean =>
  b.every((number, origin) => seenOf(a, origin) >= number);

export const join = (a: VersionVector, b: VersionVector): VersionVector =>
  Array.from({ length: Math.max(a.length, b.length) }, (_, origin) =>
    Math.max(seenOf(a, origin), seenOf(b, origin)),
  );
