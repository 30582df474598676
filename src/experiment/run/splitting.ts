/** The input and the outcome of one job of a multilevel splitting; see `collapse/splitting.ts`. Plain data, in ns. */

import type { Duration, Instant } from '../../kernel/time.js';

export interface Ladder {
  /** The level at which an excursion is over. */
  readonly floor: number;
  /** The event is likely from the last one. */
  readonly levels: readonly number[];
}

export interface SplittingPlan {
  /** The instant of the file whose load is kept. By default it is that of the highest load. */
  readonly loadAt?: Instant | undefined;
  /** A sample of the usual state begins at `start`, and is `sampled` long. */
  readonly start: Duration;
  readonly sampled: Duration;
  /** An excursion that has not returned after this time is checked for a collapse. */
  readonly horizon: Duration;
  /** The pilot gives up once the rate per ns is below `rateMin`, or it has done this much work. */
  readonly rateMin: number;
  readonly work: number;
  /** Without it, the job is the pilot. */
  readonly ladder?: Ladder;
}

export interface Splitting {
  /** For the pilot, the levels, if they have led to the event. */
  readonly ladder?: Ladder | undefined;
  /** The events per ns. For the pilot, it is the rate at which the last level is reached. */
  readonly rate: number;
}
