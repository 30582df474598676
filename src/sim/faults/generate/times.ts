/**
 * Draws when faults begin and how long they last: in clusters, because many bugs need several faults at once, and of
 * every order of magnitude, because protocols have timeouts of several.
 */
import { type Choose, chance, oneOf, spread } from '../../../kernel/choose.js';
import { type Duration, type Instant, MILLISECOND } from '../../../kernel/time.js';

/** Limits for the times of a plan's faults. */
export interface Span {
  /** Latest begin. */
  readonly beginsBefore: Instant;
  /** Latest end. */
  readonly endsBy: Instant;
  /** Whether the latest end holds also for faults that have to wait for a matching node. */
  readonly strict: boolean;
  /** The models' own times, longest first. */
  readonly times: readonly Duration[];
}

export interface Times {
  readonly at: Instant;
  readonly duration: Duration | undefined;
}

const STEP = MILLISECOND / 10;
const ALONE = 0.3;
const AFTER_THE_LAST = 0.5;
const SHORT = 0.2;
/** Share of durations that are drawn near the models' own times. */
const OWN = 0.5;

/** Draws a begin, most often soon after another fault begins, or around the end of one. */
export function generateInstant(
  choose: Choose,
  { beginsBefore, times }: Span,
  others: readonly Times[],
): Instant {
  const latest = Math.max(0, beginsBefore - STEP);
  if (others.length === 0 || chance(choose, ALONE)) return coarse(choose.share() * latest);
  const last = chance(choose, AFTER_THE_LAST);
  const { at, duration = 0 } = others[last ? others.length - 1 : choose.integer(0, others.length - 1)]!;
  const atEnd = duration > 0 && at + duration < latest && chance(choose, 0.5);
  const gap = spread(choose, STEP, Math.min(latest / 4, Math.max(1000 * MILLISECOND, times[0] ?? 0)));
  const before = chance(choose, atEnd ? 0.4 : 0.15);
  const instant = (atEnd ? at + duration : at) + (before ? -gap : gap);
  return Math.max(0, Math.min(coarse(latest), fine(instant, gap)));
}

/** Draws an instant at about the same time, most often a little later. */
export function generateBeside(choose: Choose, { beginsBefore }: Span, at: Instant): Instant {
  const latest = Math.max(0, beginsBefore - STEP);
  const gap = spread(choose, STEP, Math.min(latest / 4, 100 * MILLISECOND));
  if (chance(choose, 0.15)) return Math.min(at, coarse(latest));
  const instant = at + (chance(choose, 0.2) ? -gap : gap);
  return Math.max(0, Math.min(coarse(latest), fine(instant, gap)));
}

/** Draws the duration of a fault that begins at `at`: from a moment up to all the time left. */
export function generateDuration(choose: Choose, { endsBy, strict, times }: Span, at: Instant): Duration {
  const left = strict ? (endsBy - at - WAIT) / WAITS : endsBy - at;
  const longest = Math.max(STEP, Math.min(left, endsBy / 2));
  const short = Math.min(longest, 30 * MILLISECOND);
  const lasts =
    times.length > 0 && chance(choose, OWN)
      ? Math.min(longest, generateNear(choose, times))
      : chance(choose, SHORT)
        ? spread(choose, STEP * 5, short)
        : spread(choose, short, longest);
  return Math.min(Math.max(STEP, fine(lasts, lasts)), Math.max(STEP, fine(longest, 0)));
}

/** Draws about one of these times, most often the first: from half of it to more than twice. */
export const generateNear = (choose: Choose, times: readonly Duration[]): Duration =>
  (chance(choose, 0.5) ? times[0]! : oneOf(choose, times)) * spread(choose, 0.5, 2.5);

/**
 * A fault that matches no node retries for up to twice its duration, and then lasts its full duration. This factor
 * bounds the total.
 */
const WAITS = 2.001;
export const WAIT: Duration = 5 * MILLISECOND;

/** The latest possible end of a fault. */
export const overBy = ({ at, duration }: Times): Instant =>
  duration === undefined ? Infinity : at + Math.ceil(WAITS * duration) + WAIT;

/** Rounds down to whole milliseconds. */
const coarse = (time: number): Instant => Math.floor(time / MILLISECOND) * MILLISECOND;

/** Rounds down to milliseconds, or finer for short times. */
const fine = (time: number, scale: number): Instant =>
  scale >= 10 * MILLISECOND ? coarse(time) : toStep(time);

/** Rounds down to the finest step in scenario files. */
export const toStep = (time: number): Instant => Math.floor(time / STEP) * STEP;

/** Rounds a duration to two significant digits. */
export function rounded(time: number): Duration {
  if (time === Infinity) return time;
  let step = STEP / 100;
  while (step * 100 <= time) step *= 10;
  return Math.max(step, Math.round(time / step) * step);
}
