/**
 * Virtual time: integer nanoseconds since the start of a run.
 *
 * Both types are branded numbers: arithmetic works, but an `Instant` is not assignable to a `Duration`. The range is
 * that of exact integers in a double, 2^53 ns or about 104 days; events beyond it never run.
 */

/** A point in virtual time, integer nanoseconds since the start of the run. */
export type Instant = number & { readonly unit?: 'instant-ns' };

/** A length of virtual time, integer nanoseconds. */
export type Duration = number & { readonly unit?: 'duration-ns' };

export const MICROSECOND: Duration = 1_000;
export const MILLISECOND: Duration = 1_000_000;
export const SECOND: Duration = 1_000_000_000;

/** The last instant that a run may reach (2^53 - 1 ns). */
export const END_OF_TIME: Instant = Number.MAX_SAFE_INTEGER;

/** Rounds to whole ns. `Math.round` has a branch that the processor mispredicts for every other random number. */
export const wholeNs = (ns: number): Duration => (ns < 2 ** 52 ? Math.floor(ns + 0.5) : ns);
