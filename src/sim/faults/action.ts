/** What all kinds of faults have in common: an action, its times, and its state while it is in progress. */
import type { Leftovers } from '../../analysis/run-record.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';

/** What a fault does, as data. */
export interface Action {
  readonly kind: string;
}

/** When a fault begins and how long it lasts. */
export interface When {
  readonly at: Instant;
  /** In ns; `undefined`: until the end of the run, or no duration at all. */
  readonly duration: Duration | undefined;
}

/** A fault in progress: what it has affected so far, and how to end it. */
export interface Active {
  readonly nodes: readonly NodeId[];
  readonly unit: string;
  affected(): number;
  /** The reason why the fault affected nothing. */
  whyIdle?(): string;
  /** When the last message that it delayed arrives, which may be after its end. */
  settledAt?(): Instant;
  /** For a request: when it was carried out, or `undefined`. */
  doneAt?(): Instant | undefined;
  end(): void;
  /** Whether its effect ended early because another fault restarted or crashed its nodes. */
  isOver?(): boolean;
  /** Returns the effects that remain after the fault. Called when the fault has ended. */
  left?(): Leftovers | undefined;
}
