/** Which times a scenario file states, and which it leaves open. Plain data, in ns. */

import type { Duration } from '../kernel/time.js';
import type { Daily } from '../language/arrivals/daily.js';
import type { Plan } from '../model/extensions.js';
import type { RecurringFault } from '../sim/faults/recurring.js';

export interface Timing {
  /**
   * The times that a pilot run has yet to choose. Until then they have fixed values, which hunts and estimates use.
   * An `at` that is open alone needs no pilot run, because it follows from the other two.
   */
  readonly open: readonly ('duration' | 'warmUp' | 'at')[];
  /** False if only the measured period matters. */
  readonly isContinued: boolean;
  /** The factor for the budget of work. */
  readonly effort: number;
  /** The largest factor between the whole system and its cell. */
  readonly scaleDown: number;
  /** Set if faults have rates. The scenario's own times are then those of its steady state. */
  readonly recurring?: Recurring | undefined;
  /** Set if a hunt has written the file. Its run then ends as the case of the hunt did. */
  readonly isRecorded?: true;
  readonly timers: readonly Timer[];
  readonly plans: readonly GroupPlan[];
  /** The client groups that state `until`. The others send for as long as a run lasts. */
  readonly ending: readonly string[];
}

export interface Recurring {
  /** The period of the SLO in ns. It may exceed the end of simulated time. */
  readonly period: number;
  readonly faults: readonly RecurringFault[];
  /** The daily traffic as the file states it, because a run may hold it at its peak. */
  readonly daily: readonly { readonly group: string; readonly arrivals: Daily }[];
}

export interface GroupPlan extends Plan {
  readonly group: string;
}

/** A time that the file states for its nodes or connections. */
export interface Timer {
  readonly path: string;
  readonly length: Duration;
  /** The time of a piece of `work`, any other `parameter` of a model, which may be the period of background work, or neither. */
  readonly kind: 'work' | 'parameter' | 'other';
}
