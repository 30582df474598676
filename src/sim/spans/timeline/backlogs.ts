/** Backlogs at the resources that models report with `ctx.meter`, such as the queue of a broker. */
import { formatCount, formatInstant, formatRate } from '../../../analysis/format.js';
import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import { type Period, ratio } from '../series.js';

/** The minimum queue length that counts as a backlog. The queue must also hold at least one second of arrivals. */
const LENGTH_MIN = 10;
/**
 * The minimum length, as a share of the run, of a backlog without a known trigger. Such a backlog is reported only if
 * it also lasts until the end of the run.
 */
const STANDING_MIN = 0.25;
/** A backlog is over after this many windows without it. */
const QUIET = 2;

export interface Backlog {
  readonly text: string;
  readonly from: Instant;
  /** The end of the backlog, or `Infinity` if it lasts until the end of the run. */
  readonly to: Instant;
}

/**
 * @param step the length of the resource's windows
 * @param triggers faults and peaks in order of time
 */
export function backlogsOf(
  resource: ResourceMetrics,
  step: Duration,
  { duration: end }: Period,
  triggers: readonly { readonly from: Instant; readonly to: Instant }[],
): readonly Backlog[] {
  const lengths = resource.windows
    .slice(0, Math.ceil(end / step))
    .map(({ waiting }, i) => waiting / Math.min(step, end - i * step));
  const least = Math.max(LENGTH_MIN, ratio(resource.offered * SECOND, resource.time));
  const triggeredAt = triggers[0]?.from ?? end;
  const above = (threshold: number) =>
    rangesAbove(lengths, threshold).map(({ first, last }) => ({
      from: first * step,
      to: last === lengths.length - 1 ? Infinity : (last + 1) * step,
      peak: Math.max(...lengths.slice(first, last + 1)),
    }));
  const standing = above(least).filter(({ from, to }) => to === Infinity && from <= (1 - STANDING_MIN) * end);
  const usual = Math.max(0, ...lengths.slice(0, Math.floor(triggeredAt / step)));
  const triggered = above(Math.max(least, 2 * usual)).flatMap((backlog) => {
    const trigger = triggers.findLast(
      ({ from, to }) => from < backlog.from + step && backlog.from < to + QUIET * step,
    );
    return trigger === undefined ? [] : { ...backlog, from: Math.max(backlog.from, trigger.from) };
  });
  const isOld = standing.some(({ from }) => from + step <= triggeredAt);
  const ended = triggered.filter(({ to }) => to <= (standing[0]?.from ?? Infinity));
  const all = isOld
    ? standing
    : triggered.some(({ to }) => to === Infinity)
      ? triggered
      : [...ended, ...standing];
  return all.map(({ from, to, peak }) => {
    const left =
      to === Infinity ? ` and ${formatCount(Math.round(lengths.at(-1)!))} left at the end of the run` : '';
    const size = `up to ${formatCount(Math.round(peak))} items waiting${left}`;
    return {
      from,
      to,
      text: `A backlog builds up at ${nameOf(resource)}, with ${size}. ${ratesOf(resource, step, end, { from, to })}`,
    };
  });
}

export const nameOf = ({ name, group }: ResourceMetrics): string => `the ${name} of ${group}`;

/** States the rates of a queue from the start of a period until the queue is longest. Over a whole run they cancel out. */
export function ratesOf(
  { windows }: ResourceMetrics,
  step: Duration,
  end: Instant,
  { from, to }: Pick<Backlog, 'from' | 'to'>,
): string {
  const first = Math.floor(from / step);
  const within = windows.slice(first, Math.max(first + 1, Math.ceil(Math.min(to, end) / step)));
  // The queue may already drain in the window in which it is longest.
  const longest = within.indexOf(greatest(within, ({ waiting }) => waiting)!);
  const growing = within.slice(0, Math.max(1, longest));
  const until = Math.min(end, (first + growing.length) * step);
  const rate = (what: 'offered' | 'completed') =>
    formatRate(ratio(SECOND * sumOf(growing, (window) => window[what] ?? 0), until - first * step));
  return `Until ${formatInstant(until)}, items arrive there at ${rate('offered')} and complete at ${rate('completed')}.`;
}

/** Returns the ranges of windows whose queue length is above the threshold, as inclusive indices. */
export function rangesAbove(lengths: readonly number[], threshold: number) {
  const ranges: { readonly first: number; last: number }[] = [];
  lengths.forEach((length, i) => {
    if (length <= threshold) return;
    const open = ranges.at(-1);
    if (open !== undefined && i - open.last <= QUIET) open.last = i;
    else ranges.push({ first: i, last: i });
  });
  return ranges;
}
