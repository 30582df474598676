/**
 * Metrics: histograms and counts of a run's operations, which can be merged over runs.
 *
 * They are the result of a query of the record; see `of-record.ts`. Metrics are plain data (Maps, typed arrays) that can be sent between threads.
 *
 * Definitions:
 * - An operation counts if its intended start lies between the end of the warm-up and the scenario's duration. The run
 *   continues until all such operations have ended.
 * - Latency is the time from the intended start (`intendedAt`, else `invokedAt`) to the response. A `no` counts as one.
 *   Rejected and timed-out operations count as slower than all successful ones.
 * - An operation is "during faults" if the time from its intended start to its end overlaps a fault, ends included.
 * - Throughput counts responses by the time at which they arrive, whenever their operations started.
 * - An operation that is cut off by the end of the run counts as timed out.
 */

import { put } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Scale } from '../record/scale.js';
import { createHistogram, type Histogram, mergeHistogram } from './histogram.js';
import { emptyResource, mergeResource, type ResourceMetrics } from './resource.js';
import { addNumbers, emptyStation, mergeStation, type StationMetrics } from './station.js';
import { windowCount, windowStep } from './windows.js';

/** Outcomes and latencies of operations. */
export interface OperationStats extends Outcomes {
  /** Latency of all operations; infinite for failed and timed-out operations. */
  readonly latency: Histogram;
  ok: number;
  /** Number of successful responses that arrived in this period while their client group was active. */
  responses: number;
}

/** The other outcomes than `ok`. */
export interface Outcomes {
  /** Number of negative responses (`no`), such as a failed compare-and-set. */
  no: number;
  /** Number of fallback responses. */
  degraded: number;
  fail: number;
  info: number;
  /** The number of aborted transactions. `deadlocks` and `restarted` are subsets. Restarted aborts are not in `fail`. */
  aborted: number;
  deadlocks: number;
  restarted: number;
  /** The number of `info` outcomes that were client timeouts. `shortestTimeout` is the shortest of them, in ns. */
  timedOut: number;
  shortestTimeout: Duration;
  /** The first error of an operation that failed without a timeout. */
  error: string | undefined;
}

/** The outcomes that {@link OperationStats} counts, except `degraded`. */
export const ENDINGS = ['ok', 'no', 'fail', 'info'] as const;

/**
 * The name of the row with the number of jobs at a group's busiest node. The row `in system` has the group's total.
 */
export const BUSIEST = 'in busiest node';
/** Name of the row that counts how often a job found the queue full, for resources with retries. */
export const QUEUE_FULL = 'attempts rejected by a full queue';
/** Name of the row with a resource's utilisation in its busiest time window. */
export const AT_PEAK = 'utilisation at peak';
/** Name of the rows with the latency of failed operations. */
export const FAILURE_LATENCY = 'failure latency';

export const requestsOf = ({ ok, no, degraded, fail, info }: OperationStats): number =>
  ok + no + degraded + fail + info;
/** Number of operations started, including restarts of transactions. */
export const startedOf = (stats: OperationStats): number => requestsOf(stats) + stats.restarted;
export const succeededOf = ({ ok, no, degraded }: OperationStats): number => ok + no + degraded;

/** Metrics of one operation name of one client group. */
export interface OperationMetrics {
  readonly outside: OperationStats;
  readonly during: OperationStats;
  /** Latency of failed operations: how long clients waited for the error. */
  readonly failures: Histogram;
  /**
   * Statistics for each time window, as a sparse array. A latency belongs to the window of the operation's intended
   * start. An outcome is counted in the window of the operation's completion.
   */
  readonly windows: (OperationStats | undefined)[];
}

/** The measured time, split into time outside faults and time during faults. */
export interface MeasuredTime {
  outside: Duration;
  during: Duration;
}

export interface Metrics {
  runs: number;
  readonly duration: Instant;
  readonly warmUp: Instant;
  /** Set if the runs are those of a cell. Rates and totals are measured in the units of the whole system. */
  scale?: Scale;
  /** Length of a time window; the last one may be shorter. */
  step: Duration;
  /** Measured time, summed over runs. */
  readonly time: MeasuredTime;
  /** For each client group, the part of the measured time in which the group was active. */
  readonly activeTime: Map<string, MeasuredTime>;
  /** By client group, then by operation name, in order of first appearance. */
  readonly clients: Map<string, Map<string, OperationMetrics>>;
  /** The same metrics, grouped by key class instead of operation name. Absent if the scenario has no key classes. */
  byClass?: Metrics;
  /** For each client group with heavy-tailed latency, the tail index: moments of a lower order are finite. */
  readonly moments: Map<string, number>;
  /** Resources of nodes, by {@link stationKey}, in the order of the groups. */
  readonly stations: Map<string, StationMetrics>;
  /** Connection pools and the meters of models, indexed by {@link stationKey}. See `resourcesIn`. */
  readonly meters: Map<string, ResourceMetrics>;
}

/** Selects operations by when they ran. */
export type Share = 'always' | 'outside faults' | 'during faults';

/** Creates empty metrics, into which the metrics of runs can be merged. */
export function emptyMetrics(options: { readonly duration: Instant; readonly warmUp: Instant }): Metrics {
  const { duration, warmUp } = options;
  invariant(duration > 0 && warmUp >= 0, 'a run has a duration and a warm-up that is not negative');
  const time = { outside: 0, during: 0 };
  return {
    runs: 0,
    duration,
    warmUp,
    step: windowStep(duration),
    time,
    activeTime: new Map(),
    clients: new Map(),
    moments: new Map(),
    stations: new Map(),
    meters: new Map(),
  };
}

/** Adds `source` to `target`. Counts are exact, so the order of merges does not affect the result. */
export function mergeMetrics(target: Metrics, source: Metrics): void {
  invariant(
    target.duration === source.duration && target.warmUp === source.warmUp,
    'only runs of the same duration and warm-up are merged',
  );
  target.runs += source.runs;
  target.step = source.step;
  if (source.scale) target.scale = source.scale;
  addNumbers(target.time, source.time);
  for (const [client, time] of source.activeTime)
    target.activeTime.set(
      client,
      addNumbers(target.activeTime.get(client) ?? { outside: 0, during: 0 }, time),
    );
  for (const [client, operations] of source.clients)
    for (const [operation, from] of operations) {
      const to = entryOf(target, client, operation);
      mergeOperationStats(to.outside, from.outside);
      mergeOperationStats(to.during, from.during);
      mergeHistogram(to.failures, from.failures);
      from.windows.forEach((window, i) => {
        if (window !== undefined) mergeOperationStats(windowAt(to, i), window);
      });
    }
  if (source.byClass !== undefined) {
    target.byClass ??= emptyMetrics(target);
    mergeMetrics(target.byClass, source.byClass);
  }
  for (const [client, moments] of source.moments) target.moments.set(client, moments);
  for (const [key, from] of source.stations)
    mergeStation(target.stations.get(key) ?? put(target.stations, key, emptyStation(from)), from);
  for (const [key, from] of source.meters)
    mergeResource(target.meters.get(key) ?? put(target.meters, key, emptyResource(from)), from);
}

/** Statistics of a client group's operations with this name or key class (all if `undefined`), in a part of the run. */
export function statsOf(
  metrics: Metrics,
  client: string,
  operation: string | undefined,
  share: Share,
): OperationStats {
  const total = createOperationStats();
  for (const entry of entriesOf(metrics, client, operation)) {
    if (share !== 'during faults') mergeOperationStats(total, entry.outside);
    if (share !== 'outside faults') mergeOperationStats(total, entry.during);
  }
  return total;
}

/** Latencies of a client group's failed operations with this name, or with any name if `undefined`. */
export function failuresOf(metrics: Metrics, client: string, operation: string | undefined): Histogram {
  const total = createHistogram();
  for (const { failures } of entriesOf(metrics, client, operation)) mergeHistogram(total, failures);
  return total;
}

/** Outcomes by time window, for the whole duration. */
export function windowsOf(
  metrics: Metrics,
  client: string,
  operation: string | undefined,
): readonly OperationStats[] {
  const totals = Array.from({ length: windowCount(metrics) }, createOperationStats);
  for (const entry of entriesOf(metrics, client, operation))
    entry.windows.forEach((window, i) => {
      if (window !== undefined) mergeOperationStats(totals[i]!, window);
    });
  return totals;
}

/**
 * How long a client group was active in the selected part of the run, summed over runs. Without a client group, returns
 * all measured time.
 */
export function timeOf(metrics: Metrics, share: Share, client?: string): Duration {
  const { outside, during } = metrics.activeTime.get(client ?? '') ?? metrics.time;
  if (share === 'always') return outside + during;
  return share === 'outside faults' ? outside : during;
}

export const createOperationStats = (): OperationStats =>
  Object.assign(createOutcomes(), { latency: createHistogram(), ok: 0, responses: 0 });

export function createOutcomes(): Outcomes {
  return {
    no: 0,
    degraded: 0,
    fail: 0,
    info: 0,
    aborted: 0,
    deadlocks: 0,
    restarted: 0,
    timedOut: 0,
    shortestTimeout: Infinity,
    error: undefined,
  };
}

export function mergeOperationStats(target: OperationStats, source: OperationStats): void {
  mergeHistogram(target.latency, source.latency);
  mergeOutcomes(target, source);
  target.ok += source.ok;
  target.responses += source.responses;
}

export function mergeOutcomes(target: Outcomes, source: Outcomes): void {
  target.no += source.no;
  target.degraded += source.degraded;
  target.fail += source.fail;
  target.info += source.info;
  target.aborted += source.aborted;
  target.deadlocks += source.deadlocks;
  target.restarted += source.restarted;
  target.timedOut += source.timedOut;
  target.shortestTimeout = Math.min(target.shortestTimeout, source.shortestTimeout);
  target.error ??= source.error;
}

export function entryOf(metrics: Metrics, client: string, operation: string): OperationMetrics {
  const operations =
    metrics.clients.get(client) ?? put(metrics.clients, client, new Map<string, OperationMetrics>());
  return (
    operations.get(operation) ??
    put(operations, operation, {
      outside: createOperationStats(),
      during: createOperationStats(),
      failures: createHistogram(),
      windows: new Array<OperationStats | undefined>(windowCount(metrics)).fill(undefined),
    })
  );
}

function entriesOf(metrics: Metrics, client: string, operation: string | undefined): OperationMetrics[] {
  const operations = metrics.clients.get(client);
  if (operations === undefined) return [];
  if (operation === undefined) return [...operations.values()];
  const entry = operations.get(operation) ?? metrics.byClass?.clients.get(client)?.get(operation);
  return entry === undefined ? [] : [entry];
}

export function windowAt(entry: OperationMetrics, index: number): OperationStats {
  entry.windows[index] ??= createOperationStats();
  return entry.windows[index];
}
