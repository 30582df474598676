/**
 * A model uses a meter to report on a resource that it implements itself, such as a rate limit, a lock or a broker queue.
 *
 * Bottleneck analysis and backlog detection treat a metered resource like those in `Model.resources`. A meter only
 * records: it schedules no events and does not affect the simulation.
 */
import type { Duration } from '../kernel/time.js';

export interface MeterSpec {
  /** The name of the resource. Results prefix it with the node group, as in `gateway rate limit`. */
  readonly name: string;
  /** For one of many like resources, such as the partitions of a topic, the name of the time series that has them all. */
  readonly partOf?: string;
  /** The number of units, such as connection slots, per node. With {@link Meter.held} it is per key. Omit it for a queue. */
  readonly capacity?: number;
  /** For a rate limit, instead of `capacity`: the allowed completions per second for each key. */
  readonly rate?: number;
  /** The largest length that the queue of one node can reach. Omit it if the queue is unlimited. */
  readonly queueLimit?: number;
  /** Set if the queue holds the node's own work, such as replication or threads, which `backlog` does not count. */
  readonly isInternal?: true;
  /**
   * Set if the resource serves only the keys of this class, and its backlog does not delay other classes. If the
   * expectations select only other classes, that backlog may grow, and the resource is never the bottleneck.
   */
  readonly keyClass?: string;
}

/** The meter of one resource at one node. A crash sets its queue length and its units in use to 0. */
export interface Meter {
  /** Records arriving work, whether or not it is admitted. */
  offered(count?: number): void;
  /** Records completed work. If the meter has a `rate`, the work counts towards the utilisation of `key`. */
  completed(count?: number, key?: string | number): void;
  /** Records work that was rejected, dropped or expired. */
  rejected(count?: number): void;
  /** Sets the current queue length at this node. Do not count work that has no consumer or is scheduled for later. */
  queued(length: number): void;
  /**
   * Sets the spent share, from 0 to 1, of the tokens or credits that allow bursts above the sustained rate. Without further
   * work they are full again after `restoredIn`. If each key has its own, report them all: the meter keeps the emptiest.
   */
  spent(share: number, restoredIn: Duration): void;
  /** Sets how many units are in use at this node now. */
  inUse(units: number): void;
  /**
   * Records that one unit of `key` has just been released after `duration`. Use it for per-key resources such as row
   * locks. All nodes of the group share the keys, and the meter reports the utilisation of the busiest key. Pass
   * `keyClass` so that the analysis of an expectation about some key classes can ignore the keys of other classes.
   */
  held(duration: Duration, key: string | number, keyClass?: string): void;
}
