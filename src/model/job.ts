/** Jobs at a node's resources: their options and tickets, and the occupancy of a resource. */
import type { Duration } from '../kernel/time.js';
import type { Message } from './message.js';

/** Identifies a job at a resource, from 1. Stale tickets are ignored. */
export type Ticket = number;

export interface WorkOptions {
  /** For the disciplines `priority` and `preemptive`: smaller is served sooner. Default 0. */
  readonly priority?: number;
  /** Class under which waiting and sojourn times are also reported, such as the operation's name. */
  readonly class?: string;
}

/** How often and when a job is retried that found the queue full. */
export interface ComesBack<M extends Message> {
  /** Maximum number of retries; may be `Infinity`. */
  readonly times: number;
  /** Draws the pause before each retry. */
  readonly after: () => Duration;
  /** Delivered when the last retry has failed too. */
  readonly refused: M | undefined;
}

export interface ServeOptions<M extends Message> extends WorkOptions {
  /** Leaves the queue if its service has not begun after this long; then `gaveUp` is delivered instead of `done`. */
  readonly patience?: Duration;
  readonly gaveUp?: M;
  /** Delivered when its service begins for the first time. */
  readonly started?: M;
  /** Retries when the queue is full; refused at once if omitted. The waiting time counts from the first attempt. */
  readonly comesBack?: ComesBack<M>;
}

export interface Occupancy {
  readonly waiting: number;
  readonly inService: number;
}
