/** The interface for collecting statistics about a resource. Implemented in `src/analysis/results`. */
import type { Visit } from '../../../analysis/metrics/station/recorder.js';
import type { Instant } from '../../../kernel/time.js';
import type { NodeId } from '../../../model/message.js';

/** Collects the statistics of one resource across all nodes of a group. */
export interface StationWatch {
  /** Time window of the last {@link shift}. */
  readonly window: number;
  /** Another node of the group has started, with this many servers. For the other values, see `Resource`. */
  join(servers: number, isHeld?: boolean, queueLimit?: number): void;
  /** A node has stopped or restarted, which changes the number of servers by this amount. */
  resize?(servers: number): void;
  /** The warm-up is over. */
  begin(): void;
  /** Ends the measured period. Customers who arrived during it are still reported when they leave. */
  end(): void;
  /** Changes the numbers of waiting customers, busy servers, and customers present. */
  shift(waiting: number, busy: number, present: number): void;
  /** A customer arrived. Not called during the warm-up. */
  arrived(): void;
  /** A customer with retries found the queue full, for the first time or again. */
  foundFull(): void;
  /** A customer was not admitted. */
  refused(why: string): void;
  /** A customer left. `why` is the reason if the customer was not served. */
  left(visit: Visit, why: string | undefined): void;
}

/** Provides the current time. Passing the time as an argument of each call would allocate memory. */
export interface TimeSource {
  readonly now: Instant;
}

/** Creates the statistics collector for a group's resource. Called once for each resource. */
export type WatchFor = (
  clock: TimeSource,
  group: string,
  members: readonly NodeId[],
  resource: string,
) => StationWatch;

/** A collector that ignores everything, for runs without measurements. */
export const NO_WATCH: StationWatch = {
  window: 0,
  join() {},
  begin() {},
  end() {},
  shift() {},
  arrived() {},
  foundFull() {},
  refused() {},
  left() {},
};

/**
 * Wraps an observer so that all jobs count as waiting. Used for a queue that a model manages itself and reports as an
 * unlimited resource named `queue`.
 */
export const asWaiting = (watch: StationWatch): StationWatch => ({
  get window() {
    return watch.window;
  },
  join: (...node) => watch.join(...node),
  begin: () => watch.begin(),
  end: () => watch.end(),
  shift: (_waiting, _busy, present) => watch.shift(present, 0, present),
  arrived: () => watch.arrived(),
  foundFull: () => watch.foundFull(),
  refused: (why) => watch.refused(why),
  left: ({ window, counted, class: kind, arrivedAt }, why) =>
    watch.left({ window, counted, class: kind, arrivedAt, delayed: true, served: 0 }, why),
});
