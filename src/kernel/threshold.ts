/** The failures after which a mechanism stops using a callee for a while, as a circuit breaker does. Plain data, in ns. */

import type { Duration } from './time.js';

export type Trip =
  /** This many consecutive attempts fail. */
  | { readonly kind: 'in a row'; readonly count: number }
  /** This many attempts fail, each at most `within` after the one before. */
  | { readonly kind: 'chain'; readonly count: number; readonly within: Duration }
  /** A sliding window of at least `min` attempts has this share of failures. */
  | {
      readonly kind: 'sliding';
      readonly share: number;
      readonly min: number;
      readonly last: number;
      readonly within: Duration;
    }
  /** A periodic check finds more than this share of failures among at least `min` attempts. */
  | { readonly kind: 'periodic'; readonly share: number; readonly min: number; readonly every: Duration }
  /** A periodic check finds a share of failures that is this many standard deviations above the mean of all `members`. */
  | {
      readonly kind: 'outlier';
      readonly deviations: number;
      readonly members: number;
      readonly min: number;
      readonly every: Duration;
    };

export interface Threshold {
  readonly trip: Trip;
  /** How long the callee is not used after a trip. */
  readonly lasts: Duration;
  /** Set if that time begins anew when more than `tolerated` of `count` trial attempts fail. */
  readonly trials?: { readonly count: number; readonly tolerated: number };
}
