/**
 * Version vectors, which determine whether one version of an object supersedes another or conflicts with it.
 *
 * D. Stott Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", IEEE TSE 9(3), 1983. A version
 * vector has the same structure as a vector clock, but counts only writes.
 */
import { isAtLeast, join, ORIGIN, type Vector, withCount } from './vector.js';

/** A version of an object. The vector `past` covers the write that created the version and all writes before it. */
export interface Versioned {
  readonly past: Vector;
}

/** Whether `newer` includes `older`, so that `older` can be dropped. */
export const descends = (newer: Versioned, older: Versioned): boolean => isAtLeast(newer.past, older.past);

/** The join of the vectors of several versions. */
export const pastOf = (versions: readonly Versioned[]): Vector =>
  versions.reduce((past, each) => join(past, each.past), ORIGIN);

/** Returns the vector of write number `count` at `node`. `seen` holds the versions that the writing client had read. */
export const successor = (seen: readonly Versioned[], node: number, count: number): Vector =>
  withCount(pastOf(seen), node, count);

/** Returns the versions that no other version includes, without duplicates and in their original order. */
export function maximal<V extends Versioned>(versions: readonly V[]): readonly V[] {
  return versions.filter((version, i) =>
    versions.every((other, j) => i === j || !descends(other, version) || (descends(version, other) && i < j)),
  );
}
