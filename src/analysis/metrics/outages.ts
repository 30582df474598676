/**
 * Outages: times in which no operation was answered although some were in progress.
 *
 * Computed from the whole history of a run. Instants and durations in ns.
 *
 * Definitions:
 * - An answer is `ok`, `no` or a substitute. An outage lies between two consecutive answers. It begins with the first
 *   one, or when an operation is next started, if that is later; it ends with the second one, or with the run.
 * - An operation is in progress from its intended start (`intendedAt`, else `invokedAt`) until its client receives an
 *   answer or gives up. An outage continues between two failed attempts.
 * - An operation is ignored if one that started later was answered before it: it may have been lost alone while others
 *   were served.
 * - The time before the first answer is start-up, and counts only from the first fault on. If there is no answer at all,
 *   the outage lasts from the first operation to the end.
 * - Only the time between the end of the warm-up and the scenario's duration counts.
 */
import type { Duration, Instant } from '../../kernel/time.js';
import { isAnswered, type Operation } from '../history/history.js';
import { isIdle, type RunRecord } from '../run-record.js';

export interface Outage {
  readonly from: Instant;
  readonly to: Instant;
}

/** Outages of a client group's operations of one name, or of all, in one run. */
export interface Outages {
  readonly client: string;
  /** `undefined` for all operations together. */
  readonly operation: string | undefined;
  /** Sorted by time; `undefined` without operations. */
  readonly outages: readonly Outage[] | undefined;
  /** The operations that were examined. */
  readonly operations: readonly Operation[];
}

/** Maximum number of notable outages per client and operation in a run. */
const NOTABLE_MAX = 20;
/** A notable outage is at least this many median latencies long. */
const MEDIAN_LATENCIES = 10;
/**
 * Random answers have long gaps too: half of a Poisson process's gaps exceed the median, so one in 2^m exceeds m
 * medians, and of n gaps the longest exceeds log2(n) + 7 medians in one run of 128.
 */
const RARE_DOUBLINGS = 7;

/** Outages of each client group in a run: first of all operations, then by name in order of first appearance. */
export function outagesOf(
  record: Pick<RunRecord, 'clients' | 'endedAt' | 'faults'>,
  { warmUp, duration }: { readonly warmUp: Instant; readonly duration: Instant },
): readonly Outages[] {
  const { endedAt, faults } = record;
  const struck = faults.reduce(
    (first, fault) => (isIdle(fault) ? first : Math.min(first, fault.from)),
    Infinity,
  );
  return record.clients.flatMap(({ name: client, operations }) => {
    const names = [...new Set(operations.map(({ f }) => f))];
    return [undefined, ...names].map((operation): Outages => {
      const own = operation === undefined ? operations : operations.filter(({ f }) => f === operation);
      const asked = own.some((each) => endOf(each, endedAt) > warmUp && startOf(each) < duration);
      const outages = findOutages(own, endedAt, struck)
        .map(({ from, to }): Outage => ({ from: Math.max(from, warmUp), to: Math.min(to, duration) }))
        .filter(({ from, to }) => from < to);
      return { client, operation, outages: asked ? outages : undefined, operations: own };
    });
  });
}

/** Length of the longest outage, 0 if there was none; `undefined` without operations. */
export function longestOutage({ outages }: Pick<Outages, 'outages'>): Duration | undefined {
  return outages?.reduce((max, each) => Math.max(max, lengthOf(each)), 0);
}

/** All outages of these operations, sorted by time. The wait for the first answer counts from `startUpUntil` on. */
export function findOutages(
  operations: readonly Operation[],
  endedAt: Instant,
  startUpUntil: Instant = Infinity,
): readonly Outage[] {
  const from = Float64Array.from(operations, (operation) => startOf(operation));
  const to = Float64Array.from(operations, (operation) => endOf(operation, endedAt));
  const witnesses = orderBy(from);
  const answers = orderBy(to).filter((i) => isAnswered(operations[i]!));
  const outages: Outage[] = [];
  let last = -1;
  let overtaken = -1;
  let next = 0;
  const upTo = (end: Instant, earliest = last) => {
    while (next < witnesses.length) {
      const i = witnesses[next]!;
      // Both have been overtaken for good, because the time of answers only increases.
      if (from[i]! >= overtaken && to[i]! > last) break;
      next++;
    }
    const first = next < witnesses.length ? from[witnesses[next]!]! : end;
    const start = Math.max(first, earliest);
    if (start < end) outages.push({ from: start, to: end });
  };
  for (const i of answers) {
    upTo(to[i]!, last < 0 ? startUpUntil : last);
    last = to[i]!;
    overtaken = Math.max(overtaken, from[i]!);
  }
  upTo(endedAt);
  return outages;
}

/** Indices sorted by value, stable. Histories are almost sorted, which makes this fast. */
function orderBy(values: Float64Array): number[] {
  return Array.from(values, (_, i) => i).sort((a, b) => values[a]! - values[b]! || a - b);
}

/** When the operation should have started. */
const startOf = ({ intendedAt, invokedAt }: Operation): Instant => intendedAt ?? invokedAt;

/** When the operation was answered or given up, or the run ended. */
const endOf = (operation: Operation, endedAt: Instant): Instant =>
  Math.max(operation.completedAt ?? endedAt, startOf(operation));

const lengthOf = ({ from, to }: Outage): Duration => to - from;

/**
 * Notable outages, sorted by time: much longer than usual gaps between answers and usual latencies. At most the longest
 * ones.
 */
export function notableOutages({ outages = [], operations }: Outages): readonly Outage[] {
  const answered = operations
    .filter(isAnswered)
    .map((each): Outage => ({ from: startOf(each), to: endOf(each, 0) }));
  const ends = answered.map(({ to }) => to).sort((a, b) => a - b);
  const gaps = ends.slice(1).map((end, i) => end - ends[i]!);
  const usual = Math.max(
    (RARE_DOUBLINGS + doublings(gaps.length)) * median(gaps),
    MEDIAN_LATENCIES * median(answered.map(lengthOf)),
  );
  return outages
    .filter((each) => lengthOf(each) > usual)
    .sort((a, b) => lengthOf(b) - lengthOf(a) || a.from - b.from)
    .slice(0, NOTABLE_MAX)
    .sort((a, b) => a.from - b.from);
}

/** The base-2 logarithm, rounded up; 0 for 0. */
function doublings(count: number): number {
  let bits = 0;
  for (let reach = 1; reach < count; reach *= 2) bits++;
  return bits;
}

/** The median; 0 without values. */
function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
