/** Backlogs at the resources that models report with `ctx.meter`, such as the queue of a broker. */
import { formatCount, formatInstant, formatRate } from '../../../analysis/format.js';
import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import type { TimelineEvent } from '../../../analysis/results/system.js';
import { fallsBehind, LEVELS_MIN } from '../../../analysis/stats/growth.js';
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
/** A queue may still be growing at the end of the run if it has this share of its greatest length. */
const NEAR_PEAK = 0.8;

export interface Backlog extends Pick<TimelineEvent, 'usage'> {
  readonly text: string;
  readonly from: Instant;
  /** The end of the backlog, or `Infinity` if it lasts until the end of the run. */
  readonly to: Instant;
}

/** A backlog at `resource`. `peak` is its greatest length. */
interface Sized extends Backlog {
  readonly resource: ResourceMetrics;
  readonly peak: number;
}

/**
 * @param step the length of the resource's windows
 * @param triggers faults and peaks in order of time
 */
export function backlogsOf(
  resource: ResourceMetrics,
  step: Duration,
  period: Period,
  triggers: readonly { readonly from: Instant; readonly to: Instant }[],
): readonly Sized[] {
  const end = period.duration;
  const lengths = resource.windows
    .slice(0, Math.ceil(end / step))
    .map(({ waiting }, i) => waiting / Math.min(step, end - i * step));
  const least = Math.max(LENGTH_MIN, resource.filling ?? 0, ratio(resource.offered * SECOND, resource.time));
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
      resource,
      peak,
      usage: { queueMax: Math.round(peak) },
      from,
      to,
      text: `A backlog builds up at ${resourcePhrase(resource)}, with ${size}. ${ratesOf(resource, step, period, { from, to })}`,
    };
  });
}

/**
 * Joins the backlogs that overlap in time at the inputs of one group, such as the partitions of its consumers. The text
 * describes the largest, because it is a matter of chance which of them begins first.
 */
export function joinInputs(backlogs: readonly Sized[]): readonly Sized[] {
  const sets: Sized[][] = [];
  const endOf = (set: readonly Sized[]) => greatest(set, ({ to }) => to)!.to;
  const inputs = backlogs.filter(({ resource }) => resource.isInput).sort((a, b) => a.from - b.from);
  for (const backlog of inputs) {
    const open = sets.findLast(([first]) => first!.resource.group === backlog.resource.group);
    if (open !== undefined && backlog.from < endOf(open)) open.push(backlog);
    else sets.push([backlog]);
  }
  const joined = sets.map((set) => {
    const largest = greatest(set, ({ peak }) => peak)!;
    const others = new Set(set.map(({ resource }) => resource)).size - 1;
    const more = others > 0 ? ` It is the largest backlog among ${others + 1} inputs of that group.` : '';
    return { ...largest, from: set[0]!.from, to: endOf(set), text: largest.text + more };
  });
  return [...backlogs.filter(({ resource }) => !resource.isInput), ...joined];
}

export const resourcePhrase = ({ name, group }: ResourceMetrics): string => `the ${name} of ${group}`;

/**
 * Describes the arrival and completion rates from the start of a period until the overload ends. Over a whole run, the
 * two rates could be equal.
 */
function ratesOf(
  { windows, rejected }: ResourceMetrics,
  step: Duration,
  { warmUp, duration: end }: Period,
  { from, to }: Pick<Backlog, 'from' | 'to'>,
): string {
  const first = Math.floor(from / step);
  const within = windows.slice(first, Math.max(first + 1, Math.ceil(Math.min(to, end) / step)));
  const burst = firstBurst(within);
  const late = windows.slice(0, first + burst.length).slice(-Math.max(LEVELS_MIN, burst.length / 2));
  const isNearPeak = burst.every(({ waiting }) => burst.at(-1)!.waiting >= NEAR_PEAK * waiting);
  const lasts = (first + burst.length) * step >= end && isNearPeak && fallsBehind(late);
  const growing = lasts ? burst : within.slice(0, Math.max(1, overloadedIn(burst, rejected > 0)));
  const until = Math.min(end, (first + growing.length) * step);
  const rate = (what: 'offered' | 'completed') =>
    formatRate(ratio(SECOND * sumOf(growing, (window) => window[what] ?? 0), until - first * step));
  // The timeline dates an event of the warm-up to the end of the warm-up, which may be later than `until`.
  const when =
    until >= end
      ? 'Until the end of the run'
      : `${until <= warmUp ? 'In the warm-up, until' : 'Until'} ${formatInstant(until)}`;
  return `${when}, items arrive there at ${rate('offered')} and complete at ${rate('completed')}.`;
}

/** Returns the number of windows, from the first, in which work arrives faster than it completes. */
function overloadedIn(windows: ResourceMetrics['windows'], rejects: boolean): number {
  // The queue may already drain in the window in which it is longest.
  if (!rejects) return windows.indexOf(greatest(windows, ({ waiting }) => waiting)!);
  // A full queue grows no further, so count the work that it rejects too.
  let excess = 0;
  const sums = windows.map(({ offered = 0, completed = 0 }) => (excess += offered - completed));
  return sums.indexOf(Math.max(...sums)) + 1;
}

/**
 * Returns the windows until the queue is empty again after its first large peak. Rates averaged over several bursts
 * would hide the overload.
 */
function firstBurst(windows: ResourceMetrics['windows']): ResourceMetrics['windows'] {
  const most = greatest(windows, ({ waiting }) => waiting)?.waiting ?? 0;
  const peak = windows.findIndex(({ waiting }) => 2 * waiting >= most);
  const empty = windows.findIndex(({ waiting }, i) => i > peak && waiting === 0);
  return empty < 0 ? windows : windows.slice(0, empty);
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
