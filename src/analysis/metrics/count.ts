/** Counts operations in the metrics of a run. The definitions are in `metrics.ts`. */
import { countHolding, joined, type Span } from '../../kernel/collect.js';
import { isAbort } from '../../kernel/error-code.js';
import { invariant } from '../../kernel/invariant.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { recordBeyond, recordValue } from './histogram.js';
import {
  emptyMetrics,
  entryOf,
  type MeasuredTime,
  type Metrics,
  type Observed,
  type OperationStats,
  windowAt,
} from './metrics.js';
import { windowOf } from './windows.js';

export interface MetricsOptions {
  /** Duration of the scenario, which determines the time windows. */
  readonly duration: Instant;
  readonly warmUp: Instant;
  /** When the run actually ended. It may have been stopped early, or extended to let operations finish. */
  readonly endedAt?: Instant;
  readonly faults: readonly { readonly from: Instant; readonly to: Instant }[];
  /** When client groups start and stop. */
  readonly clients?: readonly { readonly name: string; readonly from: Instant; readonly until: Instant }[];
}

export interface MetricsRecorder {
  readonly metrics: Metrics;
  record(client: string, operation: Observed): void;
}

/** Computes the metrics of one run from its operations. */
export function createMetrics(options: MetricsOptions): MetricsRecorder {
  const metrics = emptyMetrics(options);
  const { warmUp, duration, endedAt = duration, clients = [] } = options;
  const spans = joined(options.faults.toSorted((a, b) => a.from - b.from));
  const measured = (from: Instant, until: Instant): MeasuredTime => {
    const begin = Math.max(warmUp, from);
    const end = Math.min(endedAt, duration, until);
    const during = covered(spans, begin, end);
    return { during, outside: Math.max(0, end - begin) - during };
  };
  metrics.runs = 1;
  Object.assign(metrics.time, measured(warmUp, duration));
  for (const { name, from, until } of clients) metrics.activeTime.set(name, measured(from, until));
  const during = (from: Instant, to: Instant) => overlaps(spans, from, to);
  const ends = new Map(clients.map(({ name, until }) => [name, until]));
  return {
    metrics,
    record: (client, operation) => count(metrics, client, operation, during, endedAt, ends.get(client)),
  };
}

/**
 * Counts an operation. `endedAt` is the end of the run, used if the operation was cut off. `until` is when its client
 * group stops.
 */
export function count(
  metrics: Metrics,
  client: string,
  operation: Observed,
  faultyDuring: (from: Instant, to: Instant) => boolean,
  endedAt: Instant,
  until: Instant = Infinity,
): void {
  const { completedAt, outcome } = operation;
  const from = operation.intendedAt ?? operation.invokedAt;
  const to = completedAt ?? Math.max(endedAt, from);
  if (from >= metrics.duration || (from < metrics.warmUp && to <= metrics.warmUp)) return;
  const ending = operation.no === true ? 'no' : operation.degraded === true ? 'degraded' : outcome;
  const isResponse =
    !operation.isAssumed && ending !== 'fail' && ending !== 'info' && to <= Math.min(until, metrics.duration);
  if (from < metrics.warmUp && !isResponse) return;
  const entry = entryOf(metrics, client, operation.name ?? operation.f);
  if (isResponse) {
    (faultyDuring(to, to) ? entry.during : entry.outside).responses++;
    windowAt(entry, windowOf(metrics, to)).responses++;
    if (from < metrics.warmUp) return;
  }
  const stats = faultyDuring(from, to) ? entry.during : entry.outside;
  const began = windowAt(entry, windowOf(metrics, from));
  if (outcome === 'fail' && isAbort(operation.code)) {
    countAbort(stats, operation);
    if (to <= metrics.duration) countAbort(windowAt(entry, windowOf(metrics, to)), operation);
    if (operation.restarted) return;
  }
  stats[ending]++;
  if (to <= metrics.duration && !operation.isAssumed) windowAt(entry, windowOf(metrics, to))[ending]++;
  if (ending !== 'fail' && ending !== 'info') {
    invariant(completedAt !== undefined, 'a successful operation has a completion time');
    recordValue(stats.latency, to - from);
    recordValue(began.latency, to - from);
    return;
  }
  if (completedAt !== undefined) recordValue(entry.failures, to - from);
  recordBeyond(stats.latency);
  recordBeyond(began.latency);
  if (!isClientTimeout(operation)) {
    if (typeof operation.error === 'string') stats.error ??= operation.error;
    return;
  }
  for (const each of [stats, began]) {
    each.timedOut++;
    each.shortestTimeout = Math.min(each.shortestTimeout, to - from);
  }
}

/** A timeout error that a server returns does not count as a client timeout. */
export const isClientTimeout = ({ outcome, completedAt, code, node }: Observed): boolean =>
  outcome === 'info' && (completedAt === undefined || (code === 'timeout' && node === undefined));

function countAbort(stats: OperationStats, { code, restarted }: Observed): void {
  stats.aborted++;
  if (code === 'deadlock') stats.deadlocks++;
  if (restarted) stats.restarted++;
}

function covered(spans: readonly Span[], from: Instant, to: Instant): Duration {
  return spans.reduce((sum, span) => sum + Math.max(0, Math.min(span.to, to) - Math.max(span.from, from)), 0);
}

/** Whether [from, to] overlaps any of the disjoint, sorted spans. */
function overlaps(spans: readonly Span[], from: Instant, to: Instant): boolean {
  const first = spans[countHolding(spans.length, (i) => spans[i]!.to < from)];
  return first !== undefined && first.from <= to;
}
