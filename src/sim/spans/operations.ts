/** Records finished client operations: critical paths, outcomes over time, and example traces. */
import type { CriticalPath, OperationTrace } from '../../analysis/results/system.js';
import { put, sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import { walkPath } from './critical-path.js';
import type { Sample } from './sample.js';
import { Sampler } from './sampler.js';
import {
  addCause,
  addOutcome,
  addTo,
  createSeries,
  isMeasured,
  type Period,
  ratio,
  type Series,
  STUCK,
  type Window,
  windowAt,
} from './series.js';
import { causeOf, type Hop, hasFailed, type Span } from './span.js';
import { prune } from './trace.js';

/** The statistics of one type of operation of one client group. */
export interface OperationRecord {
  readonly operation: string;
  readonly succeeded: Ranking;
  readonly unsuccessful: Ranking;
  /** Failed operations have their own sampler, because they may be rare. */
  readonly samplers: readonly [succeeded: Sampler, unsuccessful: Sampler];
  readonly failing: Series;
  readonly degraded: Series;
  /** The latency of all operations, including failed ones. Each window's `causes` splits it along the critical path. */
  readonly latency: Series;
  /** The latest start of an operation that has ended within the run. */
  lastBegan: Instant;
}

export interface ClientRecord {
  readonly client: string;
  readonly operations: Map<string, OperationRecord>;
  slowest?: Span;
  firstFailed?: Span;
}

export class Operations {
  readonly clients = new Map<string, ClientRecord>();

  /** @param sample keeps operations for export */
  constructor(
    private readonly period: Period,
    private readonly sample: Sample | undefined,
  ) {}

  add(span: Span, name = span.node.group.name): void {
    const { period, clients } = this;
    const client: ClientRecord =
      clients.get(name) ?? put(clients, name, { client: name, operations: new Map() });
    const record =
      client.operations.get(span.name) ?? put(client.operations, span.name, this.record(span.name));
    const took = span.to - span.from;
    const failed = hasFailed(span);
    const degraded = span.outcome === 'degraded';
    const measured = isMeasured(period, span.from);
    const isStuck = measured && took > STUCK * period.duration;
    const isOpen = span.to >= period.duration;
    if (!isOpen) record.lastBegan = Math.max(record.lastBegan, span.from);
    // An operation that has no response at the end of the run, and no timeout to date its failure, fails when it began.
    const isUnanswered = isStuck && isOpen && failed && span.outcome !== 'timeout';
    // A stuck operation counts in the last window, unless later ones have ended and so show how the run ends.
    const isOvertaken = isUnanswered && span.from < record.lastBegan;
    const at = isOvertaken ? span.from : isStuck ? Math.min(span.to, period.duration - 1) : span.to;
    if (isUnanswered && !isOvertaken) addOutcome(record.failing, span.from, span.from, 1, causeOf(span));
    // Ignore unfinished operations that are not stuck, because the end of a run also cuts off healthy operations.
    if (isStuck || span.outcome !== 'unfinished')
      addOutcome(record.failing, span.from, at, Number(failed), failed ? causeOf(span) : undefined);
    addOutcome(record.degraded, span.from, at, Number(degraded), degraded ? causeOf(span) : undefined);
    addOutcome(record.latency, span.from, at, took);
    const ranking = measured ? (failed ? record.unsuccessful : record.succeeded) : undefined;
    const isExample = ranking?.enter(span) === true;
    // Examples are always analysed, so that every bucket has a sample.
    const weight = record.samplers[failed ? 1 : 0].weigh(span, isExample);
    if (weight > 0) addPath(span, weight, windowAt(record.latency, at), ranking?.hopsOf(span));
    if (!measured) return;
    if (failed) client.firstFailed ??= span;
    if (client.slowest === undefined || took > client.slowest.to - client.slowest.from) client.slowest = span;
    if (this.sample !== undefined) this.sample.offer(span);
    else if (isExample) prune(span);
  }

  private record(operation: string): OperationRecord {
    const outcomes = () => createSeries(this.period, createSeries(this.period));
    return {
      operation,
      succeeded: new Ranking(),
      unsuccessful: new Ranking(),
      samplers: [new Sampler(this.period), new Sampler(this.period)],
      failing: outcomes(),
      degraded: outcomes(),
      latency: outcomes(),
      lastBegan: 0,
    };
  }
}

function addPath(
  span: Span,
  weight: number,
  window: Window | undefined,
  hops: Map<Hop, number> | undefined,
): void {
  walkPath(span, 'whole', (_, hop, from, to) => {
    addCause(window, hop.hop, (to - from) * weight);
    if (hops !== undefined) addTo(hops, hop, (to - from) * weight);
  });
}

const bucketsOf = (records: readonly OperationRecord[]) => ({
  succeeded: fastestFirst(records.map(({ succeeded }) => succeeded)),
  unsuccessful: fastestFirst(records.map(({ unsuccessful }) => unsuccessful)),
});

/** The critical paths of all operations of a client group, and of each kind if there are several. */
export function pathsOf({ client, operations }: ClientRecord): readonly CriticalPath[] {
  const paths = (operation: string, records: readonly OperationRecord[]): CriticalPath[] => {
    const { succeeded, unsuccessful } = bucketsOf(records);
    return [
      { client, operation, among: 'all', ...meanPath([...succeeded, ...unsuccessful]) },
      { client, operation, among: 'slowest', ...meanPath(succeeded, Math.ceil(countIn(succeeded) / 100)) },
      { client, operation, among: 'failed', ...meanPath(unsuccessful) },
    ];
  };
  const names = operations.size > 1 ? [...operations.keys()].sort() : [];
  const each = names.flatMap((name) => paths(name, [operations.get(name)!]));
  return [...paths('all', [...operations.values()]), ...each].filter((path) => path.operations > 0);
}

/** Selects the operations to show as examples, each with the reasons why it was selected. */
export function chosenOf(client: ClientRecord): ReadonlyMap<Span, OperationTrace['roles']> {
  const { succeeded, unsuccessful } = bucketsOf([...client.operations.values()]);
  const all = [...succeeded, ...unsuccessful];
  const chosen = new Map<Span, OperationTrace['roles']>();
  for (const [role, span] of [
    ['median', exampleAt(all, 50)],
    ['p99', exampleAt(all, 99)],
    ['slowest', client.slowest],
    ['first failed', client.firstFailed],
  ] as const)
    if (span !== undefined) chosen.set(span, [...(chosen.get(span) ?? []), role]);
  return chosen;
}

// A histogram of operations by duration, with buckets that are at most 0.8 % wide.
//
// The slowest 1 % of operations are known only at the end of a run. Each bucket therefore keeps the sum of its
// operations' critical paths and one example. Memory use does not grow with the number of operations.

interface Bucket {
  /** Buckets with longer durations have higher numbers. */
  readonly number: number;
  readonly example: Span;
  /** The time on the critical paths. Long runs estimate it from a sample. */
  readonly hops: Map<Hop, number>;
  /** The exact number and total duration of the operations. */
  readonly count: number;
  readonly time: number;
}

/** Each octave of durations has this many buckets. Octave 0 has twice as many, for the durations below 256 ns. */
const SLOTS = 128;
/** The width of the buckets in each octave. */
const WIDTHS = Array.from({ length: 46 }, (_, octave) => Number(1n << BigInt(octave)));

class Ranking {
  /** The count and the total duration of each bucket. Most operations update only this array. */
  private readonly totals = new Float64Array(2 * SLOTS * (WIDTHS.length + 1));
  private readonly details = new Map<number, { example: Span; readonly hops: Map<Hop, number> }>();

  /**
   * Counts an operation, and returns whether it became its bucket's example. The 1st, 2nd, 4th, … operation in a bucket
   * replaces the example, because the first operation is rarely typical.
   */
  enter(example: Span): boolean {
    const { totals, details } = this;
    const duration = example.to - example.from;
    const number = numberOf(duration);
    const count = ++totals[2 * number]!;
    totals[2 * number + 1]! += duration;
    if ((count & (count - 1)) !== 0) return false;
    (details.get(number) ?? put(details, number, { example, hops: new Map() })).example = example;
    return true;
  }

  /** Returns the critical-path totals of the operation's bucket. Call `enter` for the operation first. */
  hopsOf({ from, to }: Span): Map<Hop, number> {
    return this.details.get(numberOf(to - from))!.hops;
  }

  buckets(): Bucket[] {
    const { totals } = this;
    return [...this.details].map(([number, { example, hops }]) => ({
      number,
      example,
      hops,
      count: totals[2 * number]!,
      time: totals[2 * number + 1]!,
    }));
  }
}

function numberOf(duration: Duration): number {
  const octave = duration < 2 ** 39 ? 32 - Math.clz32(duration / 256) : 63 - Math.clz32(duration / 2 ** 39);
  return SLOTS * octave + ((duration / WIDTHS[octave]!) | 0);
}

const fastestFirst = (rankings: readonly Ranking[]): readonly Bucket[] =>
  rankings.flatMap((ranking) => ranking.buckets()).sort((a, b) => a.number - b.number || a.count - b.count);

const countIn = (buckets: readonly Bucket[]): number => sumOf(buckets, ({ count }) => count);

/** Returns an example operation from the bucket that contains the given percentile. */
function exampleAt(buckets: readonly Bucket[], percent: number): Span | undefined {
  let rank = Math.ceil((percent * countIn(buckets)) / 100);
  for (const { count, example } of buckets) {
    rank -= count;
    if (rank <= 0) return example;
  }
  return undefined;
}

/**
 * Returns the mean critical path of the last `operations` operations in the buckets. If the cut-off falls inside a
 * bucket, that bucket is weighted proportionally.
 */
function meanPath(
  buckets: readonly Bucket[],
  operations = countIn(buckets),
): Pick<CriticalPath, 'operations' | 'mean_ms' | 'hops'> {
  const sums = new Map<Hop, number>();
  let left = operations;
  let total = 0;
  for (const { count, time: all, hops } of buckets.toReversed()) {
    if (left <= 0) break;
    const share = Math.min(1, left / count);
    for (const [hop, time] of hops) addTo(sums, hop, time * share);
    total += all * share;
    left -= count;
  }
  // Scale the sampled hops so that they add up to the exact total.
  const scale = ratio(total, sumOf([...sums.values()]));
  const hops = [...sums].map(([hop, time]) => ({
    ...hop,
    mean_ms: (time * scale) / operations / MILLISECOND,
  }));
  hops.sort((a, b) => b.mean_ms - a.mean_ms);
  return { operations, mean_ms: sumOf(hops, ({ mean_ms }) => mean_ms), hops };
}
