/** An episode is something rare that a mechanism implies. A verdict forces it, and weights its harm by its rate. */

import type { Threshold } from '../kernel/threshold.js';
import type { Duration } from '../kernel/time.js';

export interface EpisodeSpec {
  /** A noun phrase, such as `open breaker to db`. All declarations of a group with the same name are one episode. */
  readonly name: string;
  /** Brings the episode about now, so that `occurred` is called. Returns false if that is impossible at present. */
  force(times?: number): boolean;
  /** The mean occurrences per ns, if the mechanism can calculate them. */
  rate?(): number;
  /**
   * The probability that it comes again for the same request, as a failure does for a retry. `force` then gets the number of
   * times in a row, and only those are reported with `occurred`.
   */
  readonly repeats?: number;
  /** Set if failures bring the episode about. Its rate then follows from `attempted` and `peaked`. */
  readonly threshold?: Threshold;
  /** The time in the file whose expiry the episode is, such as a time to live. No run then needs to last that long. */
  readonly timer?: Duration;
  /** Set if it occurs at all nodes that it concerns at the same time. By default, it is forced at one. */
  readonly isJoint?: boolean;
}

/** What a mechanism reports about its episode. None of it changes the run. */
export interface Episode {
  /** It begins now. `lasts` is its length, if the mechanism knows that. */
  occurred(lasts?: Duration): void;
  /** The request that was forced to have it has come back, and has it again. */
  recurred(): void;
  /** It has had this probability of beginning now. Use it in place of `rate`. */
  chanced(probability: number): void;
  /** An attempt that counts towards the threshold has ended. */
  attempted(isOk: boolean): void;
  /** A run of failures or a window is over. At its worst, it lacked this many failures to reach the threshold. */
  peaked(lacking: number): void;
}

export type DeclareEpisode = (spec: EpisodeSpec) => Episode;

/** An alternative with at most this share may be too rare for the runs of a verdict. */
export const RARE_SHARE = 0.05;
