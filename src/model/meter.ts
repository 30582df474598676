/**
 * Meters: how a model reports a resource that it implements itself, such as a rate limit, a lock or the queue of a broker.
 *
 * Bottleneck analysis and the detection of a growing backlog treat it like the threads of `Model.resources`. A meter only
 * observes: it schedules nothing, and the run is the same without it.
 */
import type { Duration } from '../kernel/time.js';

export interface MeterSpec {
  /** Follows the name of the node group in results, as in `gateway rate limit`. */
  readonly name: string;
  /** Number of units of one node, such as connection slots; for {@link Meter.held}, of one key. Omitted for a plain queue. */
  readonly capacity?: number;
  /** For a limit on a rate, in place of `capacity`: completions per second that each key may have. */
  readonly rate?: number;
}

/** The meter of one resource at one node. A crash sets its queue length and its units in use to 0. */
export interface Meter {
  /** Work arrives, whether or not it is admitted. */
  offered(count?: number): void;
  /** Work has passed the resource. Under a `rate`, it counts towards the utilisation of that key. */
  completed(count?: number, key?: string | number): void;
  /** Work was refused or dropped, or has expired. */
  rejected(count?: number): void;
  /** Sets how much work waits at this node now. Leave out work that has no consumer or is not due yet. */
  queued(length: number): void;
  /** Sets how many units are in use at this node now. */
  inUse(units: number): void;
  /**
   * For a resource that exists once per key, such as a row lock: one unit of that key was in use for this time, until now.
   * Keys are shared by the nodes of the group, and the utilisation is that of the busiest key.
   */
  held(duration: Duration, key: string | number): void;
}
