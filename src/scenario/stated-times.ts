/** Which times a scenario file states, and which it leaves open. Plain data, in ns. */

import type { Period } from '../analysis/record/grid.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { Daily } from '../language/arrivals/daily.js';
import type { Plan } from '../model/extensions.js';
import type { RecurringFault } from '../sim/faults/recurring.js';
import type { SampledPeriod } from '../sim/world/observer.js';
import type { ExpectationData } from './expectations/keyword.js';

export interface Timing {
  /**
   * The times that a pilot run has yet to choose. Until then they have fixed values, which hunts and estimates use.
   * An `at` that is open alone needs no pilot run, because it follows from the other two.
   */
  readonly open: readonly ('duration' | 'warmUp' | 'at')[];
  /** Set once a pilot run has chosen the duration. */
  readonly isChosen?: true | undefined;
  /** False if only the measured period matters. */
  readonly isContinued: boolean;
  /** The factor for the budget of work. */
  readonly effort: number;
  /** Set for a value of a search, which steps outward if runs near saturation are too short for a verdict. */
  readonly isSearched?: true;
  /** Set if the warm-up contains the file's own measured period, because this run continues it. */
  readonly isLater?: true;
  /** Set if the periods at these paths have been shortened to `period`, so that a run reaches their work. */
  readonly shortened?: { readonly paths: readonly string[]; readonly period: Duration } | undefined;
  /** Set if daily traffic has been replaced by its rate at the peak. */
  readonly isHeldAtPeak?: true;
  /** The time from the first fault until the recovery. If it is set, bounds without a window apply to it. */
  readonly outage?: Period | undefined;
  /** Set if each run measures what its only fault does, for the table of failure modes. */
  readonly hasImpact?: true;
  /** The runs that this scenario continues; see `experiment/run/earlier.ts`. */
  readonly earlier?: readonly EarlierRun[] | undefined;
  /** Set if faults have rates. The scenario's own times are then those of its steady state. */
  readonly recurring?: Recurring | undefined;
  /** Further borders for the cells of the record. */
  readonly cuts?: readonly Instant[];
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

export interface EarlierRun {
  readonly seed: string;
  readonly duration: Instant;
  readonly endedAt: Instant;
  /** Set if the run had passed the end of the new period. It is then read right after `endedAt`. */
  readonly isPast: boolean;
  /** The start of each cell that it has recorded. */
  readonly borders: readonly Instant[];
  /** The periods that it has traced, if it has spans. */
  readonly sampled: readonly SampledPeriod[];
  /** Its expectations, if they were others. They decide what the run records. */
  readonly checks?: Record<'expect' | 'observe', readonly ExpectationData[]>;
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
