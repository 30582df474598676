/**
 * Classifies what follows a disturbance: a recovery, a backlog that drains, or a collapse.
 *
 * A collapse is a metastable failure (Bronson et al., HotOS 2021): the trigger has ended, the system is still down, and it
 * makes no progress. The check compares time windows after the trigger with those before it, and reads only client
 * outcomes and the common view of resources. It says `unknown` where the run cannot tell a collapse from a slow recovery.
 */
import { greatest, numbersFrom, sumOf } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { formatCount, formatDuration, formatRatio, trimZeros } from '../format.js';
import { countOf, finiteCountOf } from '../metrics/histogram.js';
import { type Metrics, windowsOf } from '../metrics/metrics.js';
import { queueLengthsOf, type ResourceMetrics, resourcesIn } from '../metrics/resource.js';
import { mean } from '../stats/interval.js';
import { type Evaluation, evaluation } from './evaluation.js';

export interface Aftermath {
  readonly outcome: 'recovers' | 'drains' | 'collapses' | 'unknown';
  /** The time from the end of the trigger to the recovery. It is extrapolated for `drains`, and else the time observed. */
  readonly within: Duration;
  /** The evidence, unless the system recovers. */
  readonly why: string | undefined;
  /** For a collapse, whether a queue grows or overflows. */
  readonly isOverloaded?: boolean;
  /** Whether most operations failed even before the trigger. */
  readonly wasDown?: boolean;
  /** Whether a backlog is many times all the work that entered the system, so that a longer run could exhaust the memory. */
  readonly isRunaway?: boolean;
  /** Whether a long queue received more than its usual work, and whether operations failed, well after the trigger. */
  readonly isAmplified?: boolean;
  readonly lingers?: boolean;
}

/** When the first disturbance of a run began, and when the last one was over. */
export interface Disturbed {
  readonly began: Instant;
  readonly over: Instant;
}

/** The fewest time windows after the trigger that show a trend, and the fewest operations in their last third. */
const [WINDOWS_MIN, OPERATIONS_MIN] = [9, 30];
/** The number of standard errors from which a trend counts. */
const SIGNIFICANT = 3.5;
/** A queue is back to normal at twice its length before the trigger, plus this many jobs. */
const SLACK = 3;
/** The smallest share of its work by which an overloaded resource falls behind, and the smallest relative improvement. */
const NOTICEABLE = 0.02;
/** Clients are down if this share of their operations fails in addition. */
const DOWN = 0.1;
/** A backlog has run away at this multiple of the usual work of a whole run. */
const RUNAWAY = 10;
/** Work is amplified from this multiple of its usual rate. A retry budget stays below it. */
const AMPLIFIED = 1.3;

/** Splits values by time window into the parts of a run. `tail` omits the first quarter of `after`. */
type Split = <T>(windows: readonly T[]) => Record<'before' | 'after' | 'tail' | 'end', readonly T[]>;

/** Classifies one run. If no window precedes the trigger, the system is compared with one without failures and queues. */
export function aftermathOf(metrics: Metrics, { began, over }: Disturbed): Aftermath {
  const { step, warmUp, duration } = metrics;
  const [first, last] = [Math.ceil(over / step), Math.floor(duration / step)];
  const undecided = (why: string): Aftermath => ({ outcome: 'unknown', within: duration - over, why });
  if (last - first < WINDOWS_MIN) return undecided('too little of the run follows the disturbance');
  const split: Split = (windows) => {
    const after = windows.slice(first, last);
    return {
      before: windows.slice(Math.ceil(warmUp / step), Math.floor(began / step)),
      after,
      tail: after.slice(Math.floor(after.length / 4)),
      end: after.slice(-Math.ceil(after.length / 3)),
    };
  };
  const { groups, problem, wasDown, sent } = clientsIn(metrics, split);
  if (problem !== undefined) return { ...undecided(problem), wasDown };
  const queues = resourcesIn(metrics).flatMap((each) => (each.isMemory ? [] : queueOf(each, metrics, split)));
  const timeOf = (windows: number) => Math.round((first + windows) * step - over);
  const standing = queues.filter(({ endsNormal }) => !endsNormal);
  const failing = groups.filter(({ endsNormal }) => !endsNormal);
  const signs = {
    isAmplified: queues.some(({ isAmplified }) => isAmplified),
    lingers: groups.some((each) => !each.isNormalAt(1)),
  };
  if (standing.length + failing.length === 0)
    return {
      ...signs,
      outcome: 'recovers',
      within: timeOf(windowsToRecover([...queues, ...groups], last - first)),
      why: undefined,
    };
  const worst = greatest(failing, ({ excess }) => excess);
  const overloaded = standing.filter(({ trend }) => trend === 'grows' || trend === 'overflows');
  const slowest = greatest(
    standing.filter(({ trend }) => trend === 'drains'),
    ({ remaining }) => remaining,
  );
  if (slowest !== undefined && overloaded.length === 0 && !slowest.isEasing)
    return {
      ...signs,
      outcome: 'drains',
      within: timeOf(last - first + slowest.remaining),
      why: slowest.text,
    };
  const longest = greatest(overloaded.length > 0 ? overloaded : standing, ({ length }) => length);
  const why = [worst?.text, longest?.text].filter((text) => text !== undefined).join(', and ');
  const isDown = (worst?.excess ?? 0) >= DOWN;
  // A long queue that neither grows nor overflows may be draining too slowly to show.
  const isSustained =
    standing.length === 0
      ? isDown
      : overloaded.some(({ trend }) => trend === 'grows' || isDown || groups.length === 0);
  const isImproving = slowest !== undefined || [...overloaded, ...failing].some(({ isEasing }) => isEasing);
  const isRunaway = overloaded.some(({ length, usual }) => length > RUNAWAY * Math.max(sent, usual * last));
  return isRunaway || (isSustained && !isImproving)
    ? { outcome: 'collapses', within: duration - over, why, isOverloaded: overloaded.length > 0, isRunaway }
    : undecided(why);
}

/** The state of a client group or of a queue after the trigger. */
interface Signal {
  readonly endsNormal: boolean;
  /** Whether it is normal in this window after the trigger. */
  isNormalAt(window: number): boolean;
  /** Whether the failures, or the speed at which the queue changes, are significantly lower late in the run. */
  readonly isEasing: boolean;
  readonly text: string;
}

/** The recovery is complete in the first window in which everything is normal. Later excursions are not due to the trigger. */
function windowsToRecover(signals: readonly Signal[], windows: number): number {
  const first = numbersFrom(0, windows).find((i) => signals.every((each) => each.isNormalAt(i)));
  return Math.max(1, first ?? windows);
}

interface Outcomes {
  readonly operations: number;
  readonly failed: number;
}

const shareOf = (windows: readonly Outcomes[]): number =>
  sumOf(windows, ({ failed }) => failed) / Math.max(1, operationsIn(windows));
const operationsIn = (windows: readonly Outcomes[]): number => sumOf(windows, ({ operations }) => operations);

/** `excess` is the share of a group's operations that fail at the end, beyond the share before the trigger. */
function clientsIn(metrics: Metrics, split: Split) {
  const outcomesOf = (client: string, operation?: string) => ({
    name: `the ${operation === undefined ? '' : `${operation} `}operations of ${client}`,
    ...split(
      windowsOf(metrics, client, operation).map(({ latency, degraded }) => ({
        operations: countOf(latency),
        failed: Math.min(countOf(latency), countOf(latency) - finiteCountOf(latency) + degraded),
        degraded,
      })),
    ),
  });
  const all = Array.from(metrics.clients.keys(), (client) => outcomesOf(client));
  // A rare operation can be down although nearly all others succeed.
  const parts = [...metrics.clients].flatMap(([client, operations]) =>
    operations.size > 1 ? Array.from(operations.keys(), (operation) => outcomesOf(client, operation)) : [],
  );
  // A system may begin to collapse by chance before the trigger, so the better half of that time is the reference.
  const usualOf = (before: readonly Outcomes[]) => Math.min(...halvesOf(before).map(shareOf));
  const pooled = shareOf(all.flatMap(({ before }) => before));
  const groups = [
    ...all.filter(({ end }) => operationsIn(end) > 0),
    ...parts.filter(({ end }) => operationsIn(end) >= OPERATIONS_MIN),
  ].map(({ name, before, after, tail, end }): Signal & { readonly excess: number } => {
    const usual = operationsIn(before) > 0 ? usualOf(before) : pooled;
    const isNormal = (windows: readonly Outcomes[]) => {
      const noise = SIGNIFICANT * Math.sqrt(Math.max(usual, NOTICEABLE) / operationsIn(windows));
      return shareOf(windows) <= usual + Math.min(usual, DOWN) + NOTICEABLE + noise;
    };
    return {
      endsNormal: isNormal(end),
      isNormalAt: (i) => isNormal(after.slice(i, i + 1)) && isNormal(after.slice(i, i + 3)),
      excess: shareOf(end) - usual,
      isEasing: isFalling(tail.map((window) => shareOf([window]))),
      text: `${formatRatio(shareOf(end))} of ${name} fail${end.some(({ degraded }) => degraded > 0) ? ' or are degraded' : ''}`,
    };
  });
  const operations = (part: 'before' | 'end') => sumOf(all, (each) => operationsIn(each[part]));
  const wasDown = pooled > 1 / 2;
  const problem = wasDown
    ? `${formatRatio(pooled)} of the operations failed even before the disturbance`
    : operations('before') > 0 && operations('end') < OPERATIONS_MIN
      ? `only ${formatCount(operations('end'), 'operation')} ran near the end`
      : undefined;
  return {
    groups,
    problem,
    wasDown,
    sent: sumOf(all, ({ before, after }) => operationsIn([...before, ...after])),
  };
}

interface Queue extends Signal {
  readonly trend: 'grows' | 'overflows' | 'drains' | 'flat';
  /** The length in the last window. */
  readonly length: number;
  /** The mean number of arrivals in a window before the trigger. */
  readonly usual: number;
  readonly isAmplified: boolean;
  /** For a queue that drains, the number of further windows that it needs. */
  readonly remaining: number;
}

function queueOf(resource: ResourceMetrics, { step, duration }: Metrics, split: Split): Queue {
  const lengths = queueLengthsOf(resource, step);
  // Windows are missing at the end if nothing happened in them.
  const { before, after, tail, end } = split(
    Array.from({ length: Math.floor(duration / step) }, (_, i) => {
      const { customers = 0, dropped = 0, offered = customers + dropped } = resource.windows[i] ?? {};
      const length = lengths[i] ?? 0;
      return { length, change: length - (lengths[i - 1] ?? 0), operations: offered, failed: dropped };
    }),
  );
  const normal = 2 * (mean(before.map(({ length }) => length)) || 0) + SLACK;
  const peak = after.indexOf(greatest(after.slice(0, -end.length), ({ length }) => length)!);
  const back = after.findIndex(({ length }, i) => i >= peak && length <= normal);
  const { length } = after.at(-1)!;
  // A busy queue that has once been short again wanders about as far as the square root of its arrivals.
  const endsNormal =
    end.some((window) => window.length <= normal) ||
    (back >= 0 && length <= normal + 2 * Math.sqrt(operationsIn(tail)));
  const changes = tail.slice(1).map(({ change }) => change);
  const least = (NOTICEABLE * operationsIn(tail)) / tail.length;
  const earlier = before.slice(1).map(({ change }) => change);
  const isGrowing = isPositive(changes) && mean(changes) > least;
  const isOld = isGrowing && isPositive(earlier) && mean(earlier) > mean(changes) / 2;
  const isOverflowing = halvesOf(tail).every((half) => shareOf(half) > 2 * shareOf(before) + NOTICEABLE);
  const isDraining = isPositive(changes.map((change) => -change));
  const trend = isOld
    ? 'flat'
    : isGrowing
      ? 'grows'
      : isDraining
        ? 'drains'
        : isOverflowing
          ? 'overflows'
          : 'flat';
  const usual = operationsIn(before) / Math.max(1, before.length);
  const jobs = formatCount(Math.round(length));
  const state = {
    grows: `has grown to ${jobs}`,
    overflows: `stays at ${jobs} and drops ${formatRatio(shareOf(end))} of its work`,
    drains: `has fallen from ${formatCount(Math.round(after[peak]!.length))} to ${jobs}`,
    flat: isOld ? 'grew even before the disturbance' : `stays near ${jobs}`,
  }[trend];
  return {
    endsNormal,
    isNormalAt: (i) => after[i]!.length <= normal,
    trend,
    length,
    usual,
    isAmplified: isAmplifiedIn(
      after.slice(1).filter((window) => window.length > normal),
      usual,
    ),
    remaining: isDraining ? length / -mean(changes) : 0,
    isEasing: isFalling(tail.slice(1).map(({ change, failed }) => (isDraining ? -change : change + failed))),
    text: `the backlog of ${resource.group} (${resource.name}) ${state}`,
  };
}

function isAmplifiedIn(windows: readonly Outcomes[], usual: number): boolean {
  const most = AMPLIFIED * usual;
  return windows.some(({ operations }) => operations > most + SIGNIFICANT * Math.sqrt(most));
}

function halvesOf<T>(values: readonly T[]): readonly (readonly T[])[] {
  const middle = Math.floor(values.length / 2);
  return middle === 0 ? [values] : [values.slice(0, middle), values.slice(middle)];
}

/** The squared standard error of the mean. */
function errorOf(values: readonly number[]): number {
  const centre = mean(values);
  return sumOf(values, (value) => (value - centre) * (value - centre)) / (values.length - 1) / values.length;
}

const isPositive = (values: readonly number[]): boolean =>
  values.length > 1 && mean(values) > SIGNIFICANT * Math.sqrt(errorOf(values));

/** Whether the second half of a series is lower than the first, by Welch's test. */
function isFalling(values: readonly number[]): boolean {
  const [early = [], late = []] = halvesOf(values);
  const noise = SIGNIFICANT * Math.sqrt(errorOf(early) + errorOf(late));
  return mean(early) - mean(late) > Math.max(noise, NOTICEABLE * mean(early));
}

const timeText = (time: Duration): string => trimZeros(formatDuration(time, 2));

/** States an aftermath as a clause, such as `it recovers within 20 s`. */
export function aftermathText({ outcome, within, why, wasDown }: Aftermath): string {
  if (outcome === 'recovers') return `it recovers within ${timeText(within)}`;
  if (outcome === 'drains') return `the backlog drains in about ${timeText(within)}`;
  return wasDown ? why! : `${timeText(within)} later, ${why}`;
}

/** A backlog that drains passes, however long it takes. */
export function evaluateAftermath(aftermath: Aftermath, observed = aftermathText(aftermath)): Evaluation {
  const { outcome, within } = aftermath;
  if (outcome === 'recovers' || outcome === 'drains')
    return evaluation('pass', observed, 1, { value: within });
  return evaluation(outcome === 'collapses' ? 'fail' : 'inconclusive', observed, 1, { reason: observed });
}
