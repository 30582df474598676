/**
 * Computes one quantity from metrics: a latency, a rate, a share of outcomes.
 *
 * The same code serves single runs and merged metrics, so that their values are comparable.
 */

import { greatest, sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { formatCount, formatQuantile, formatRatio } from '../format.js';
import { factorOf } from '../record/scale.js';
import {
  BEYOND_MIN,
  type Bucket,
  countOf,
  finiteCountOf,
  finiteQuantileOf,
  type Histogram,
  maxOf,
  meanOf,
  quantileBucket,
  tooFew,
  valuesNeeded,
} from './histogram.js';
import {
  type Metrics,
  type OperationStats,
  requestsOf,
  type Share,
  startedOf,
  statsOf,
  succeededOf,
  timeOf,
} from './metrics.js';
import { utilisationOf } from './resource.js';
import { ALL_MOMENTS, imbalanceOf, stationKey } from './station.js';

export type Measure =
  | {
      readonly kind: 'measured';
      /** The value in the metric's unit: nanoseconds, a ratio, a count, or a rate per second. */
      readonly value: number;
      /** The histogram bucket that contains the true value; both ends equal `value` if it is exact. */
      readonly bucket: Bucket;
      /** Number of operations. */
      readonly checked: number;
      /** For a ratio: number of operations in the numerator. */
      readonly part: number | undefined;
      /** For a mean or maximum, which covers only successful operations: the share of operations that succeeded. */
      readonly succeeded: number | undefined;
    }
  /** The quantile or maximum falls on a failed or timed-out operation, so it violates any bound. */
  | {
      readonly kind: 'no response';
      readonly checked: number;
      /** A lower bound on the latency at the quantile, in ns. */
      readonly atLeast: Duration;
      readonly why: 'timeout' | 'failed';
      /** Share of all operations that succeeded. */
      readonly succeeded: number;
      /** The same quantile of the successful operations, in ns; `undefined` if they are too few. */
      readonly successful: Duration | undefined;
    }
  /** There are operations, but too few for this quantity. */
  | { readonly kind: 'too few'; readonly checked: number; readonly reason: string }
  /** The mean does not exist: the average grows with the length of the run. */
  | { readonly kind: 'no mean'; readonly checked: number; readonly reason: string }
  | { readonly kind: 'nothing'; readonly reason: string };

/** A quantity that can be computed from metrics. */
export type Measurable =
  /** Latency of all operations in ns; failed operations count as slowest. `quantile` is in (0, 1). */
  | { readonly kind: 'quantile'; readonly quantile: number }
  /** Latency of successful operations in ns. */
  | { readonly kind: 'mean' | 'max' }
  /** Shares of operations that succeeded, failed, or got a fallback response. */
  | { readonly kind: 'availability' | 'errors' | 'degraded' }
  /** Shares of the transactions that were started, restarts included. */
  | { readonly kind: 'aborted' | 'deadlocks' }
  /** Successful responses per second, counted when they arrive. For a resource, jobs served per second. */
  | { readonly kind: 'throughput' }
  /**
   * Metrics that apply only to resources. They cover all nodes, but with uneven load, utilisation is the busiest
   * node's.
   */
  | { readonly kind: 'utilisation' | 'delayed' | 'queue' | 'in system' | 'dropped' };

export interface MetricSubject {
  readonly metric: Measurable;
  /** A client group, or the node group if `station` is set. */
  readonly of: string;
  /** The operation name, or `undefined` for all operations. For a resource, this is the job class. */
  readonly operation: string | undefined;
  readonly during: Share;
  /** With `among`, a utilisation is that of the busiest of these resources. */
  readonly station:
    | {
        readonly resource: string;
        readonly statistic: 'wait' | 'sojourn';
        readonly among?: readonly string[];
      }
    | undefined;
}

/** Returns the same subject for the one resource that decides it. */
export function busiestOf<S extends MetricSubject>(metrics: Metrics, what: S): S {
  if (what.station?.among === undefined) return what;
  const { among, statistic } = what.station;
  const resource = greatest(among, (name) => {
    const measured = measureStation(metrics, what, { resource: name, statistic });
    return measured.kind === 'measured' ? measured.value : -1;
  })!;
  return { ...what, station: { resource, statistic } };
}

export function measure(metrics: Metrics, what: MetricSubject): Measure {
  if (what.station !== undefined)
    return ifItExists(
      measureStation(metrics, what, busiestOf(metrics, what).station!),
      momentsOf(metrics, what),
    );
  const stats = statsOf(metrics, what.of, what.operation, what.during);
  return measureStats(
    stats,
    timeOf(metrics, what.during, what.of) / factorOf(metrics.scale),
    what,
    momentsOf(metrics, what),
  );
}

/**
 * Returns the tail index of the averaged quantity: moments of a lower order are finite. The mean exists if the index is
 * above 1, and the variance exists if it is above 2.
 */
export function momentsOf(metrics: Metrics, { metric, of, station }: MetricSubject): number {
  const { kind } = metric;
  if (kind !== 'mean' && kind !== 'queue' && kind !== 'in system') return Infinity;
  if (station === undefined) return metrics.moments.get(of) ?? Infinity;
  const { wait, sojourn } = metrics.stations.get(stationKey(of, station.resource))?.moments ?? ALL_MOMENTS;
  return kind === 'queue' || (kind === 'mean' && station.statistic === 'wait') ? wait : sojourn;
}

function ifItExists(measured: Measure, moments: number): Measure {
  if (measured.kind !== 'measured' || moments > 1) return measured;
  const reason =
    'the mean does not exist: service times are so heavy-tailed that the average grows with the length of the run; use a percentile instead';
  return { kind: 'no mean', checked: measured.checked, reason };
}

/** Like `measure`, but for statistics that are already merged. `timeNs` is the result of {@link timeOf}. */
export function measureStats(
  stats: OperationStats,
  timeNs: Duration,
  what: MetricSubject,
  moments = Infinity,
): Measure {
  const { metric } = what;
  const total = requestsOf(stats);
  const succeeded = succeededOf(stats);
  const hasResponses = metric.kind === 'throughput' && stats.responses > 0;
  if (total === 0 && !hasResponses) return { kind: 'nothing', reason: `no operation of ${nameOf(what)}` };
  switch (metric.kind) {
    case 'availability':
      return exact(succeeded / total, total, succeeded);
    case 'errors':
      return exact((total - succeeded) / total, total, total - succeeded);
    case 'degraded':
      return exact(stats.degraded / total, total, stats.degraded);
    case 'aborted':
    case 'deadlocks':
      return exact(stats[metric.kind] / startedOf(stats), startedOf(stats), stats[metric.kind]);
    case 'throughput':
      if (timeNs === 0) return { kind: 'nothing', reason: `no time passed ${what.during}` };
      return exact(stats.responses / (timeNs / 1e9), Math.max(total, stats.responses), undefined);
    case 'mean':
    case 'max': {
      const measured = measureTimes(stats.latency, what, `no successful operation of ${nameOf(what)}`);
      // Timeouts cut off the heavy tail, so the mean is reported as missing only if hardly any operations timed out.
      if (metric.kind === 'mean' && stats.timedOut < BEYOND_MIN && moments <= 1)
        return ifItExists(measured, moments);
      return measured.kind === 'measured' ? { ...measured, succeeded: succeeded / total } : measured;
    }
    case 'quantile':
      return measureQuantile(stats, metric.quantile, what);
    default:
      return {
        kind: 'nothing',
        reason: `${what.of} is a client group, but this metric applies only to resources`,
      };
  }
}

/**
 * Computes a latency quantile without using the outcome counts, because time windows count outcomes by end time but
 * latencies by start time.
 */
export function measureQuantile(latencies: Latencies, quantile: number, what: MetricSubject): Measure {
  const measured = measureTimes(latencies.latency, what, '');
  const total = countOf(latencies.latency);
  const open = total - finiteCountOf(latencies.latency);
  // If many operations failed, the quantile certainly falls on one of them, even if the sample is too small for an
  // estimate.
  const beyond =
    measured.kind === 'too few'
      ? open >= BEYOND_MIN && open > total * (1 - quantile)
      : measured.kind === 'measured' && measured.value === Infinity;
  return beyond ? noResponse(latencies, quantile) : measured;
}

type Latencies = Pick<OperationStats, 'latency' | 'timedOut' | 'shortestTimeout'>;

/** Builds the result for a quantile that falls on a failed operation. Timeouts rank as faster than other failures. */
function noResponse({ timedOut, shortestTimeout, latency }: Latencies, quantile: number): Measure {
  const total = countOf(latency);
  const succeeded = finiteCountOf(latency);
  return {
    kind: 'no response',
    checked: total,
    atLeast: timedOut > 0 ? shortestTimeout : (maxOf(latency) ?? 0),
    why: quantile * total <= succeeded + timedOut ? 'timeout' : 'failed',
    succeeded: succeeded / total,
    successful: finiteQuantileOf(latency, quantile),
  };
}

/**
 * The maximum of operations of which some timed out, or `undefined` if none did. The latency of such an operation is
 * unknown, so it counts as slower than any bound.
 */
export function timedOutMaximum({ timedOut, shortestTimeout, latency }: Latencies): Measure | undefined {
  if (timedOut === 0) return undefined;
  const checked = countOf(latency);
  const successful = maxOf(latency);
  return {
    kind: 'no response',
    checked,
    atLeast: Math.max(shortestTimeout, successful ?? 0),
    why: 'timeout',
    succeeded: finiteCountOf(latency) / checked,
    successful,
  };
}

/** Like {@link measure}, for the subject of a bound, whose maximum must also cover the operations that timed out. */
export function measureBounded(metrics: Metrics, what: MetricSubject): Measure {
  const measured = measure(metrics, what);
  if (what.metric.kind !== 'max' || what.station !== undefined || measured.kind !== 'measured')
    return measured;
  return timedOutMaximum(statsOf(metrics, what.of, what.operation, what.during)) ?? measured;
}

/** Appends the success rate if it is below 100 %: `12 ms (99.2 % succeeded)`. */
export const withSuccessRate = (text: string, succeeded: number | undefined): string =>
  succeeded === undefined || succeeded === 1 ? text : `${text} (${formatRatio(succeeded)} succeeded)`;

function measureStation(
  metrics: Metrics,
  what: MetricSubject,
  { resource, statistic: metric }: StationOf,
): Measure {
  const station = metrics.stations.get(stationKey(what.of, resource));
  const meter = metrics.meters.get(stationKey(what.of, resource));
  if (station === undefined && meter?.time && what.metric.kind === 'utilisation')
    return exact(utilisationOf(meter) ?? 0, meter.offered, undefined);
  const noCustomers = `no request reached ${nameOf(what)}`;
  const visits = what.operation === undefined ? station?.all : station?.classes.get(what.operation);
  if (station === undefined || visits === undefined || station.time === 0)
    return { kind: 'nothing', reason: noCustomers };
  const { areas, time, servers, arrivals, served, thinning = 1 } = station;
  const factor = factorOf(metrics.scale);
  switch (what.metric.kind) {
    case 'quantile':
    case 'mean':
    case 'max':
      return measureTimes(visits[metric], what, noCustomers);
    case 'delayed': {
      const customers = countOf(visits.sojourn) + visits.unserved;
      if (customers === 0) return { kind: 'nothing', reason: noCustomers };
      return exact(visits.delayed / customers, customers, visits.delayed);
    }
    case 'utilisation':
      if (servers === Infinity)
        return { kind: 'nothing', reason: `${nameOf(what)} has an unlimited number of servers` };
      return exact((thinning * imbalanceOf(station) * areas.busy) / (time * servers), arrivals, undefined);
    case 'queue':
      return exact((factor * areas.waiting) / time, arrivals, undefined);
    case 'in system':
      return exact((factor * areas.present) / time, arrivals, undefined);
    case 'throughput':
      return exact((factor * served) / (time / 1e9), arrivals, undefined);
    case 'dropped': {
      if (arrivals === 0) return { kind: 'nothing', reason: noCustomers };
      const dropped = sumOf([...station.dropped.values()]);
      return exact(dropped / arrivals, arrivals, dropped);
    }
    default:
      return {
        kind: 'nothing',
        reason: `${nameOf(what)} is a node group, but this metric applies only to clients`,
      };
  }
}

type StationOf = NonNullable<MetricSubject['station']>;

/** Computes a mean, maximum or quantile from the times alone. `nothing` is the reason if there are none. */
export function measureTimes(latency: Histogram, what: MetricSubject, nothing: string): Measure {
  const { metric } = what;
  const count = metric.kind === 'quantile' ? countOf(latency) : finiteCountOf(latency);
  if (count === 0) return { kind: 'nothing', reason: nothing };
  if (metric.kind === 'mean') return exact(meanOf(latency)!, count, undefined);
  if (metric.kind !== 'quantile') return exact(maxOf(latency)!, count, undefined);
  if (tooFew(latency, metric.quantile)) {
    const noun = what.station === undefined ? 'operations' : 'requests';
    return { kind: 'too few', checked: count, reason: tooFewText(noun, count, metric.quantile) };
  }
  const bucket = quantileBucket(latency, metric.quantile)!;
  const value = (bucket.low + bucket.high) / 2;
  return { kind: 'measured', value, bucket, checked: count, part: undefined, succeeded: undefined };
}

/** Builds a message such as `too few operations (200) for p99, which needs 500`. */
export const tooFewText = (noun: string, count: number, quantile: number): string =>
  `too few ${noun} (${formatCount(count)}) for ${formatQuantile(quantile)}, which needs ${formatCount(valuesNeeded(quantile))}`;

function exact(value: number, checked: number, part: number | undefined): Measure {
  const bucket = { low: value, high: value };
  return { kind: 'measured', value, bucket, checked, part, succeeded: undefined };
}

function nameOf({ of, operation, during }: MetricSubject): string {
  const name = operation === undefined ? of : `${of}.${operation}`;
  return during === 'always' ? name : `${name} ${during}`;
}
