/**
 * Lets a command follow the simulated time of the runs in this thread, in order to show progress.
 *
 * The listener is called between events and cannot change a run. It may throw to abandon the run.
 */
import type { Instant } from '../../../kernel/time.js';

/** How far a run has advanced. `now` never exceeds `duration`. */
export interface RunClock {
  readonly now: Instant;
  readonly duration: Instant;
  /** Provisional values of the busiest client group since the warm-up. The p99 is that of the successes, in ns. */
  readonly soFar?: { readonly p99: number | undefined; readonly errors: number } | undefined;
  /** The one setting that keeps the run from being compiled. Like `soFar`, it is set only once a run is long. */
  readonly refused?: string | undefined;
}

export type ClockListener = (clock: RunClock) => void;

let current: ClockListener | undefined;

export const clockListener = (): ClockListener | undefined => current;

/** Calls `work`, and reports the simulated time of every run that it performs. Short runs report nothing. */
export function withClockListener<T>(listener: ClockListener, work: () => T): T {
  const outer = current;
  current = listener;
  try {
    return work();
  } finally {
    current = outer;
  }
}
