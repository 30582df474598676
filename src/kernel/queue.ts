/**
 * The event queue's interface: a priority queue of integer items ordered by `(at, seq)`.
 *
 * Implementations: `queue/reference.ts` (heap-js, the oracle) and `queue/fast.ts` (the default).
 */
import type { Instant } from './time.js';

export interface EventQueue {
  /** Entries not yet popped. */
  readonly size: number;
  /** Instant of the entry that was popped last; 0 before the first. */
  readonly at: Instant;
  /** Sequence number of the entry that was popped last. */
  readonly seq: number;
  /**
   * Adds `item` (a non-negative int32) at `(at, seq)`.
   * `at` is a safe integer, not before {@link at}. `seq` is a safe integer that is unique in the queue. It usually
   * grows with each push, but re-armed timers push older values and shuffled ties push arbitrary values.
   */
  push(at: Instant, seq: number, item: number): void;
  /** Whether an entry may be due by `limit`. False positives are allowed, but false negatives are not. */
  mayHaveUntil(limit: Instant): boolean;
  /** Removes and returns the item with the least `(at, seq)` if its instant is at most `limit`, else -1. */
  popUntil(limit: Instant): number;
}
