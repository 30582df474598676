/**
 * TrueTime: a clock with an explicit error bound, and the commit wait that makes timestamps follow real time.
 *
 * James Corbett et al., "Spanner: Google's Globally-Distributed Database", OSDI 2012, §3 and §4.1.2. The timestamps are
 * correct as long as the error of each clock stays within its uncertainty.
 */
import type { Duration, Instant } from '../../src/model/index.js';

/** An interval that contains true time, bounds included. */
export interface TrueTime {
  readonly earliest: Instant;
  readonly latest: Instant;
}

/** `TT.now()` of a node whose clock shows `wall` with an error of at most `uncertainty`. */
export const trueTime = (wall: Instant, uncertainty: Duration): TrueTime => ({
  earliest: wall - uncertainty,
  latest: wall + uncertainty,
});

/**
 * Returns the timestamp of a transaction that commits now. It exceeds all earlier timestamps of the node (the Start rule
 * in §4.1.2).
 */
export const commitStamp = (now: TrueTime, lastStamp: Instant): Instant =>
  Math.max(now.latest, lastStamp + 1);

/** How long to wait by the node's clock before the write becomes visible (§4.1.2, commit wait). */
export const commitWait = (now: TrueTime, stamp: Instant): Duration => Math.max(0, stamp - now.earliest + 1);
