/** Divides a run into time windows of a round length, such as 5 s, for time-series charts. */
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';

/** Maximum number of windows per run. */
const WINDOWS_MAX = 60;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
/** The longest run is 104 days, so a step of two days is enough. */
const LONG_STEPS: readonly Duration[] = [
  ...[1, 2, 5, 10, 15, 20, 30].map((n) => n * SECOND),
  ...[1, 2, 5, 10, 15, 20, 30].map((n) => n * MINUTE),
  ...[1, 2, 3, 6, 12, 24, 48].map((n) => n * HOUR),
];

export interface Windowed {
  readonly duration: Instant;
  readonly step: Duration;
}

/** The shortest round step that gives at most 60 windows. */
export function windowStep(duration: Instant): Duration {
  const least = duration / WINDOWS_MAX;
  for (let decade = 1; decade < SECOND; decade *= 10)
    for (const step of [decade, 2 * decade, 5 * decade]) if (step >= least) return step;
  return LONG_STEPS.find((step) => step >= least) ?? Math.ceil(least);
}

/** The next instant at which a window ends in a run of at least this duration, however much longer it may become. */
export function nextWindowBorder(after: Instant, duration: Instant): Instant {
  let next = Infinity;
  // Every longer step is a multiple of one of these three.
  for (
    let i = 0, step = windowStep(Math.max(duration, after + 1));
    i < 3;
    i++, step = windowStep(WINDOWS_MAX * (step + 1))
  )
    next = Math.min(next, (Math.floor(after / step) + 1) * step);
  return next;
}

/** Number of windows; the last may be shorter than the others. */
export function windowCount({ duration, step }: Windowed): number {
  return Math.ceil(duration / step);
}

/** Index of the window that contains an instant; the last one for instants at or after the end. */
export function windowOf(windowed: Windowed, at: Instant): number {
  return at < windowed.duration ? Math.floor(at / windowed.step) : windowCount(windowed) - 1;
}

/** Selects the full-length windows after the warm-up. */
export const wholeWindows = <T>(
  { warmUp, step, duration }: Windowed & { readonly warmUp: Instant },
  windows: readonly T[],
): readonly T[] => windows.slice(Math.ceil(warmUp / step), Math.floor(duration / step));
