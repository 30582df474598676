/** What arithmetic says about the queues of a scenario, in the form that a verdict reads. */

import type { StationMetrics } from '../../analysis/metrics/station.js';
import type { LoadedQueue } from '../../analysis/stats/correlation.js';

/** What a scenario states about a group's queues. */
export interface StatedQueue {
  /** Load of each node's queue, or `undefined` if arrivals are unknown. */
  readonly load: LoadedQueue | undefined;
  /** Whether the queue length is limited. */
  readonly bounded: boolean;
  /** Groups that customers are passed on to, or `undefined` if they are unknown. */
  readonly next: readonly string[] | undefined;
  /** Describes a resource of the group if its calculated load is at least 100 %. The first call may be slow. */
  readonly saturation?: (resource: string) => Saturation | undefined;
  /** Whether the estimate overloads a resource of the group, even if it is only approximate. The first call may be slow. */
  readonly seemsOverloaded?: () => boolean;
  /** Set if scheduled work reaches the group. It is the share of the measured time in which all schedules have begun. */
  readonly scheduledShare?: number;
}

/** A resource that a constant, open-loop load saturates. */
export interface Saturation extends Pick<StationMetrics, 'group' | 'resource'> {
  /** The number of servers that the offered work would keep busy. */
  readonly used: number;
  readonly utilisation: number;
  /** Whether the load exceeds 100 % or arrives at random. Otherwise the system may be regular enough to keep up. */
  readonly mustQueue: boolean;
  /** Whether the load exceeds 100 % and includes scheduled work, whose jobs may be too few to show a rate or a trend. */
  readonly isScheduled: boolean;
  /** The resources that requests hold while they wait for this one. */
  readonly holders: readonly Pick<StationMetrics, 'group' | 'resource'>[];
}

/** A calculated load this close to 1 is exactly 100 %. Durations are rounded to nanoseconds. */
export const LOAD_ROUNDING = 1e-6;
