/** What all kinds of faults have in common: an action, its times, and its state while it is in progress. */
import type { Isolation, JobRecord, Leftovers } from '../../analysis/run-record.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';

/** What a fault does, as data. */
export interface Action {
  readonly kind: string;
}

/** When a fault begins and how long it lasts. */
export interface FaultTiming {
  readonly at: Instant;
  /** The duration in ns. It is `undefined` if the fault lasts until the end of the run or is instantaneous. */
  readonly duration: Duration | undefined;
}

/** A fault in progress. It reports what it has affected so far, and can be ended. */
export interface Active {
  readonly nodes: readonly NodeId[];
  /**
   * The nodes whose instances the fault terminated immediately. They count as affected although they no longer exist.
   */
  readonly ended?: readonly NodeId[];
  readonly unit: string;
  affected(): number;
  /** The reason why the fault affected nothing. */
  whyIdle?(): string;
  /** Returns the arrival time of the last message that the fault delayed, which may be after the fault has ended. */
  settledAt?(): Instant;
  /** For a `request` fault, returns the time at which the request was carried out, or `undefined` if it was not. */
  doneAt?(): Instant | undefined;
  /** For a fault that waits for a trigger, returns when it took effect, and when that effect ended if it has. */
  period?(): { readonly from: Instant; readonly to: Instant | undefined } | undefined;
  /** Returns the partitions that the fault has caused besides its main effect. */
  isolations?(): readonly Isolation[];
  /** For a fault that starts a job, returns how the job fared. */
  job?(): JobRecord;
  end(): void;
  /** Whether its effect ended early because another fault restarted or crashed its nodes. */
  isOver?(): boolean;
  /** Returns the effects that remain after the fault. Called when the fault has ended. */
  left?(): Leftovers | undefined;
}
