/** Adds up the traced operations of clients when they end: their critical paths, and example traces. */
import type { CriticalPath, OperationTrace } from '../../analysis/results/system.js';
import { put, sumOf } from '../../kernel/collect.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { walkPath } from './critical-path.js';
import type { Sample } from './sample.js';
import { type Hop, hasFailed, type Span } from './span.js';
import { prune } from './trace.js';

/** The statistics of one type of operation of one client group. */
interface OperationRecord {
  readonly succeeded: Ranking;
  readonly unsuccessful: Ranking;
}

interface ClientRecord {
  readonly client: string;
  readonly operations: Map<string, OperationRecord>;
  slowest?: Span;
  firstFailed?: Span;
}

export class Operations {
  readonly clients = new Map<string, ClientRecord>();

  /** @param sample keeps operations for export */
  constructor(private readonly sample: Sample | undefined) {}

  add(span: Span, name = span.node.group.name): void {
    const { clients, sample } = this;
    sample?.offer(span);
    if (span.choice.weight === 0) return;
    const client: ClientRecord =
      clients.get(name) ?? put(clients, name, { client: name, operations: new Map() });
    const record =
      client.operations.get(span.name) ??
      put(client.operations, span.name, { succeeded: new Ranking(), unsuccessful: new Ranking() });
    const took = span.to - span.from;
    const failed = hasFailed(span);
    const isExample = (failed ? record.unsuccessful : record.succeeded).enter(span);
    if (failed) client.firstFailed ??= span;
    if (client.slowest === undefined || took > client.slowest.to - client.slowest.from) client.slowest = span;
    if (isExample && sample === undefined) prune(span);
  }
}

function addTo(sums: Map<Hop, number>, hop: Hop, time: number): void {
  sums.set(hop, (sums.get(hop) ?? 0) + time);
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
  example: Span;
  traces: number;
  /** The weighted sums of the operations, and of the time on their critical paths. */
  count: number;
  readonly hops: Map<Hop, number>;
}

/** Each octave of durations has this many buckets. Octave 0 has twice as many, for the durations below 256 ns. */
const SLOTS = 128;
/** The width of the buckets in each octave. */
const WIDTHS = Array.from({ length: 46 }, (_, octave) => Number(1n << BigInt(octave)));

class Ranking {
  readonly buckets = new Map<number, Bucket>();

  /**
   * Counts an operation, and returns whether it became its bucket's example. The 1st, 2nd, 4th, … operation in a bucket
   * replaces the example, because the first operation is rarely typical.
   */
  enter(example: Span): boolean {
    const { weight } = example.choice;
    const number = numberOf(example.to - example.from);
    const bucket =
      this.buckets.get(number) ??
      put(this.buckets, number, { number, example, traces: 0, count: 0, hops: new Map() });
    const traces = ++bucket.traces;
    bucket.count += weight;
    walkPath(example, 'whole', (_, hop, from, to) => addTo(bucket.hops, hop, (to - from) * weight));
    if ((traces & (traces - 1)) === 0) bucket.example = example;
    return bucket.example === example;
  }
}

function numberOf(duration: Duration): number {
  const octave = duration < 2 ** 39 ? 32 - Math.clz32(duration / 256) : 63 - Math.clz32(duration / 2 ** 39);
  return SLOTS * octave + ((duration / WIDTHS[octave]!) | 0);
}

const fastestFirst = (rankings: readonly Ranking[]): readonly Bucket[] =>
  rankings
    .flatMap(({ buckets }) => [...buckets.values()])
    .sort((a, b) => a.number - b.number || a.count - b.count);

const countIn = (buckets: readonly Bucket[]): number => sumOf(buckets, ({ count }) => count);

/** Returns an example operation from the bucket that contains the given percentile. */
function exampleAt(buckets: readonly Bucket[], percent: number): Span | undefined {
  let rank = (percent * countIn(buckets)) / 100;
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
  for (const { count, hops } of buckets.toReversed()) {
    if (left <= 0) break;
    const share = Math.min(1, left / count);
    for (const [hop, time] of hops) addTo(sums, hop, time * share);
    left -= count;
  }
  const hops = [...sums].map(([hop, time]) => ({
    ...hop,
    mean_ms: time / operations / MILLISECOND,
  }));
  hops.sort((a, b) => b.mean_ms - a.mean_ms);
  return { operations: Math.round(operations), mean_ms: sumOf(hops, ({ mean_ms }) => mean_ms), hops };
}
