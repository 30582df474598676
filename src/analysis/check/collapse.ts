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
import { endOfOutage, levelSignal, type Signal } from '../record/recovery.js';
import type { MeasureRecord } from '../run-record.js';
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
  /** Whether a saturated resource received more than its usual work well after the trigger. */
  readonly isAmplified?: boolean;
  /** For a system that survives, whether extra work made a backlog last markedly longer. */
  readonly isProlonged?: boolean;
}

/** When the first disturbance of a run began, and when the last one was over. */
export interface Disturbed {
  readonly began: Instant;
  readonly over: Instant;
}

/** What the classification reads of a run. */
export interface Observed {
  readonly metrics: Metrics;
  readonly measures: readonly MeasureRecord[];
}

/** The fewest time windows after the trigger that show a trend, and the fewest operations in their last third. */
const WINDOWS_MIN = 9;
const OPERATIONS_MIN = 30;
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
/**
 * Extra work prolongs a backlog from this share of the backlog, and from this number of standard errors. The latter is
 * low, because a false alarm only costs further runs.
 */
const PROLONGED = { share: 1 / 2, errors: 2 };

/** Splits values by time window into the parts of a run. `since` begins with the trigger, and `tail` omits the first quarter of `after`. */
type Split = <T>(
  windows: readonly T[],
) => Record<'before' | 'since' | 'after' | 'tail' | 'end', readonly T[]>;

/** Classifies one run. If no window precedes the trigger, the system is compared with one without failures and queues. */
export function aftermathOf(run: Observed, { began, over }: Disturbed): Aftermath {
  const { metrics } = run;
  const { step, warmUp, duration } = metrics;
  const start = Math.floor(began / step);
  const first = Math.ceil(over / step);
  const last = Math.floor(duration / step);
  const undecided = (why: string): Aftermath => ({ outcome: 'unknown', within: duration - over, why });
  if (last - first < WINDOWS_MIN) return undecided('too little of the run follows the disturbance');
  const split: Split = (windows) => {
    const after = windows.slice(first, last);
    return {
      before: windows.slice(Math.ceil(warmUp / step), start),
      since: windows.slice(start, last),
      after,
      tail: after.slice(Math.floor(after.length / 4)),
      end: after.slice(-Math.ceil(after.length / 3)),
    };
  };
  const { groups, problem, wasDown, sent, load } = clientsIn(run, split);
  if (problem !== undefined) return { ...undecided(problem), wasDown };
  const queues = resourcesIn(metrics).flatMap((each) => (each.isMemory ? [] : queueOf(each, metrics, split)));
  const timeOf = (windows: number) => Math.round((first + windows) * step - over);
  const standing = queues.filter(({ endsNormal }) => !endsNormal);
  const failing = groups.filter(({ endsNormal }) => !endsNormal);
  const isAmplified = queues.some((each) => each.isAmplified);
  // What waited for a paused node arrives at the very end of the trigger.
  const isProlonged = queues.some((each) => prolongs(each, queues, load, Number(first * step === over)));
  const recovered = start + Math.max(...[...queues, ...groups].map(({ signal }) => endOfOutage(signal)));
  if (standing.length + failing.length === 0)
    return {
      isAmplified,
      isProlonged,
      outcome: 'recovers',
      within: timeOf(Math.max(1, recovered - first)),
      why: undefined,
    };
  const worst = greatest(failing, ({ excess }) => excess);
  const overloaded = queues.filter(
    ({ trend, endsNormal }) =>
      trend === 'overflows' || (!endsNormal && (trend === 'grows' || trend === 'held')),
  );
  const slowest = greatest(
    standing.filter(({ trend }) => trend === 'drains'),
    ({ remaining }) => remaining,
  );
  if (slowest !== undefined && overloaded.every(({ endsNormal }) => endsNormal) && !slowest.isEasing)
    return {
      isAmplified,
      isProlonged,
      outcome: 'drains',
      within: timeOf(last - first + slowest.remaining),
      why: slowest.text,
    };
  const longest = greatest(overloaded.length > 0 ? overloaded : standing, ({ length }) => length);
  const why = [worst?.text, longest?.text].filter((text) => text !== undefined).join(', and ');
  const isDown = (worst?.excess ?? 0) >= DOWN;
  // A long queue that neither grows nor overflows may be draining too slowly to show.
  const isSustained =
    (isDown && standing.length === 0) ||
    overloaded.some(
      ({ trend, lost, endsNormal }) => isDown || (!endsNormal && (trend === 'grows' || lost >= DOWN)),
    );
  const isImproving = slowest !== undefined || [...overloaded, ...failing].some(({ isEasing }) => isEasing);
  const isRunaway = overloaded.some(({ length, usual }) => length > RUNAWAY * Math.max(sent, usual * last));
  return isRunaway || (isSustained && !isImproving)
    ? {
        isAmplified,
        outcome: 'collapses',
        within: duration - over,
        why,
        isOverloaded: overloaded.length > 0,
        isRunaway,
      }
    : undecided(why);
}

/** The state of a client group or of a queue after the trigger. */
interface State {
  readonly endsNormal: boolean;
  readonly signal: Signal;
  /** Whether the failures, or the speed at which the queue changes, are significantly lower late in the run. */
  readonly isEasing: boolean;
  readonly text: string;
}

interface Outcomes {
  readonly operations: number;
  readonly failed: number;
}

const shareOf = (windows: readonly Outcomes[]): number =>
  Math.min(1, sumOf(windows, ({ failed }) => failed) / Math.max(1, operationsIn(windows)));
const sharesOf = (windows: readonly Outcomes[]): number[] => windows.map((window) => shareOf([window]));
const operationsIn = (windows: readonly Outcomes[]): number => sumOf(windows, ({ operations }) => operations);

/** `excess` is the share of a group's operations that fail at the end, beyond the share before the trigger. */
function clientsIn({ metrics, measures }: Observed, split: Split) {
  const all = Array.from(metrics.clients.keys(), (client) => operationsOf(metrics, split, client));
  // A rare operation can be down although nearly all others succeed.
  const parts = [...metrics.clients].flatMap(([client, operations]) =>
    operations.size > 1
      ? Array.from(operations.keys(), (operation) => operationsOf(metrics, split, client, operation))
      : [],
  );
  // A system may begin to collapse by chance before the trigger, so the better half of that time is the reference.
  const usualOf = (before: readonly Outcomes[]) => Math.min(...halvesOf(before).map(shareOf));
  const pooled = shareOf(all.flatMap(({ before }) => before));
  const groups = [
    ...all.filter(({ end }) => operationsIn(end) > 0),
    ...parts.filter(({ end }) => operationsIn(end) >= OPERATIONS_MIN),
    ...measures.flatMap((each) => (each.key === 'connected' ? sessionsOf(each, metrics, split) : [])),
  ].map(({ loss, before, since, tail, end }): State & { readonly excess: number } => {
    const usual = operationsIn(before) > 0 ? usualOf(before) : pooled;
    const noise = SIGNIFICANT * Math.sqrt(Math.max(usual, NOTICEABLE) / operationsIn(end));
    return {
      endsNormal: shareOf(end) <= usual + Math.min(usual, DOWN) + NOTICEABLE + noise,
      signal: levelSignal(sharesOf(since), sharesOf(before), NOTICEABLE),
      excess: shareOf(end) - usual,
      isEasing: isFalling(sharesOf(tail)),
      text: `${formatRatio(shareOf(end))} of ${loss}`,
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
    load: split(
      numbersFrom(0, Math.floor(metrics.duration / metrics.step)).map((i) =>
        sumOf(all, ({ windows }) => windows[i]!.operations),
      ),
    ),
    sent: sumOf(all, ({ before, after }) => operationsIn([...before, ...after])),
  };
}

function operationsOf(metrics: Metrics, split: Split, client: string, operation?: string) {
  const windows = windowsOf(metrics, client, operation).map(({ latency, degraded }) => ({
    operations: countOf(latency),
    failed: Math.min(countOf(latency), countOf(latency) - finiteCountOf(latency) + degraded),
    degraded,
  }));
  const parts = split(windows);
  const fail = parts.end.some(({ degraded }) => degraded > 0) ? 'fail or are degraded' : 'fail';
  return {
    ...parts,
    windows,
    loss: `the ${operation === undefined ? '' : `${operation} `}operations of ${client} ${fail}`,
  };
}

/** The connected share of a window is exact, so it is weighted like this many operations. */
const SESSION_WEIGHT = 1000;

function sessionsOf({ group, windows = [] }: MeasureRecord, { step, duration }: Metrics, split: Split) {
  const outcomes = numbersFrom(0, Math.floor(duration / step)).map((i): Outcomes => {
    const { count = 0, sum = 0 } = windows[i] ?? {};
    return count === 0
      ? { operations: 0, failed: 0 }
      : { operations: SESSION_WEIGHT, failed: SESSION_WEIGHT * (1 - sum / count) };
  });
  return { ...split(outcomes), loss: `the sessions of ${group} are disconnected` };
}

interface Queue extends State {
  /** A queue is `held` if extra work keeps it at a length that something limits. */
  readonly trend: 'grows' | 'overflows' | 'held' | 'drains' | 'flat';
  /** The share of its work that it drops at the end, beyond that before the trigger. */
  readonly lost: number;
  /** The length in the last window. */
  readonly length: number;
  /** The mean number of arrivals in a window before the trigger. */
  readonly usual: number;
  readonly isAmplified: boolean;
  readonly before: readonly QueueWindow[];
  readonly after: readonly QueueWindow[];
  /** The length up to which the queue is normal. */
  readonly normal: number;
  /** For a queue that drains, the number of further windows that it needs. */
  readonly remaining: number;
}

function queueOf(resource: ResourceMetrics, { step, duration }: Metrics, split: Split): Queue {
  const lengths = queueLengthsOf(resource, step);
  // Windows are missing at the end if nothing happened in them.
  const { before, since, after, tail, end } = split(
    Array.from({ length: Math.floor(duration / step) }, (_, i) => {
      const { customers = 0, dropped = 0, offered = customers + dropped } = resource.windows[i] ?? {};
      const length = lengths[i] ?? 0;
      return { length, change: length - (lengths[i - 1] ?? 0), operations: offered, failed: dropped };
    }),
  );
  const normal = 2 * (mean(lengthsOf(before)) || 0) + SLACK;
  const peak = after.indexOf(greatest(after.slice(0, -end.length), ({ length }) => length)!);
  const back = after.findIndex(({ length }, i) => i >= peak && length <= normal);
  const { length } = after.at(-1)!;
  // A busy queue that has once been short again wanders about as far as the square root of its arrivals.
  const isShort =
    end.some((window) => window.length <= normal) ||
    (back >= 0 && length <= normal + 2 * Math.sqrt(operationsIn(tail)));
  const changes = tail.slice(1).map(({ change }) => change);
  const usual = operationsIn(before) / Math.max(1, before.length);
  const { trend, isOld } = trendOf(before, tail, usual);
  const isDraining = trend === 'drains';
  const lost = shareOf(end) - shareOf(before);
  const name = `${resource.group} (${resource.name})`;
  const jobs = formatCount(Math.round(length));
  const state = {
    grows: `has grown to ${jobs}`,
    overflows: `stays at ${jobs} and drops ${formatRatio(shareOf(end))} of its work`,
    held: `stays near ${jobs}`,
    drains: `has fallen from ${formatCount(Math.round(after[peak]!.length))} to ${jobs}`,
    flat: isOld ? 'grew even before the disturbance' : `is at ${jobs}, without a clear trend`,
  }[trend];
  return {
    endsNormal: isShort && !(trend === 'overflows' && lost >= DOWN),
    signal: levelSignal(lengthsOf(since), lengthsOf(before), 1),
    trend,
    length,
    usual,
    lost,
    before,
    after,
    normal,
    isAmplified: after
      .slice(1)
      .some((window) => (window.length > normal || dropsMore([window], before)) && exceeds(window, usual)),
    remaining: isDraining ? length / -mean(changes) : 0,
    isEasing: isFalling(tail.slice(1).map(({ change, failed }) => (isDraining ? -change : change + failed))),
    text: isShort
      ? `${name} rejects ${formatRatio(shareOf(end))} of its work`
      : `the backlog of ${name} ${state}`,
  };
}

interface QueueWindow extends Outcomes {
  readonly length: number;
  readonly change: number;
}

/**
 * Whether a resource received more work per client operation during its backlog than while it was healthy.
 *
 * A loop needs only the spare capacity of the busiest node, which can be a few percent of the work of its group. The
 * extra work is therefore compared with the backlog, and not with the usual work. As much extra work as the backlog
 * doubles the time to a recovery.
 *
 * @param load the client operations in each window
 * @param from the first window after the trigger that counts
 */
function prolongs(
  queue: Queue,
  queues: readonly Queue[],
  load: Record<'before' | 'after', readonly number[]>,
  from: number,
): boolean {
  const backlogOf = ({ after, normal }: Queue) => Math.max(0, after[from]!.length - normal);
  const { before, after, normal, usual } = queue;
  const back = after.findIndex(({ length }, i) => i >= from && length <= normal);
  const until = back < 0 ? after.length : back;
  const operations = sumOf(load.after.slice(from, until));
  const healthy = sumOf([...load.before, ...load.after.slice(until)]);
  if (operations === 0 || healthy === 0) return false;
  const expected = (operationsIn([...before, ...after.slice(until)]) * operations) / healthy;
  // Work that waited in another queue is late, but not extra.
  const late = sumOf(queues, (other) =>
    other === queue ? 0 : backlogOf(other) * Math.max(1, usual / Math.max(1, other.usual)),
  );
  const extra = operationsIn(after.slice(from, until)) - expected - late;
  const noise = PROLONGED.errors * Math.sqrt(expected * (1 + operations / healthy));
  return extra > Math.max(noise, PROLONGED.share * backlogOf(queue));
}

/** `isOld` says that the queue grew as fast before the trigger. */
function trendOf(
  before: readonly QueueWindow[],
  tail: readonly QueueWindow[],
  usual: number,
): { trend: Queue['trend']; isOld?: true } {
  const [earlier, changes] = [before, tail].map((windows) =>
    windows.slice(1).map(({ change }) => change),
  ) as [number[], number[]];
  if (isPositive(changes) && mean(changes) > (NOTICEABLE * operationsIn(tail)) / tail.length)
    return isPositive(earlier) && mean(earlier) > mean(changes) / 2
      ? { trend: 'flat', isOld: true }
      : { trend: 'grows' };
  if (isPositive(changes.map((change) => -change))) return { trend: 'drains' };
  if (halvesOf(tail).every((half) => dropsMore(half, before))) return { trend: 'overflows' };
  // Without a limit, the length would wander by more than the square root of the arrivals.
  const lengths = lengthsOf(tail);
  const isLimited = Math.max(...lengths) - Math.min(...lengths) < Math.sqrt(operationsIn(tail)) / 2;
  return { trend: isLimited && operationsIn(tail) > AMPLIFIED * usual * tail.length ? 'held' : 'flat' };
}

const lengthsOf = (windows: readonly QueueWindow[]): number[] => windows.map(({ length }) => length);

const dropsMore = (windows: readonly Outcomes[], before: readonly Outcomes[]): boolean =>
  shareOf(windows) > 2 * shareOf(before) + NOTICEABLE;

/** Whether a window has significantly more than the amplified usual arrivals. */
const exceeds = ({ operations }: Outcomes, usual: number): boolean =>
  operations > AMPLIFIED * usual + SIGNIFICANT * Math.sqrt(AMPLIFIED * usual);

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
