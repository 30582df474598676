/**
 * Computes confidence intervals from a single run, using its time windows after the warm-up as samples.
 *
 * The queueing stations determine whether the run is long enough for this method (`steadiness.ts`). If the scenario
 * has no stations, neighbouring windows must be uncorrelated (`stats/batches.ts`). For a metric that is not recorded
 * per window, the interval is computed from the number of independent observations.
 */

import {
  bucketsOf,
  countOf,
  finiteCountOf,
  type Histogram,
  meanOf,
  quantileOf,
} from '../../../analysis/metrics/histogram.js';
import type { MetricSubject } from '../../../analysis/metrics/measure.js';
import {
  type Metrics,
  type OperationStats,
  requestsOf,
  windowsOf,
} from '../../../analysis/metrics/metrics.js';
import { imbalanceOf, type StationWindow, stationKey } from '../../../analysis/metrics/station.js';
import { wholeWindows } from '../../../analysis/metrics/windows.js';
import type { BatchOptions } from '../../../analysis/stats/batches.js';
import { type Batch, type BatchedInterval, batchMeanInterval } from '../../../analysis/stats/batches.js';
import { independentMean, independentQuantile } from '../../../analysis/stats/independent.js';
import type { Interval } from '../../../analysis/stats/interval.js';
import { OBSERVATIONS_MIN } from '../constants.js';
import { type Tails, timesOf } from './tails.js';

export interface OneRun {
  readonly merged: Metrics;
  readonly tails: Tails;
  /**
   * The number of independent observations in the run, estimated from its stations. If it is defined, the run is long
   * enough to be split into time windows.
   */
  readonly independent: number | undefined;
  readonly confidence: number;
}

/** The interval in the metric's unit: ns, ratio, count or per second. */
export function intervalOfOneRun(what: MetricSubject, value: number, run: OneRun): Interval | undefined {
  const { merged, tails, independent, confidence } = run;
  const options = { longEnough: independent !== undefined, confidence };
  const { metric, station } = what;
  if (station !== undefined)
    return intervalOf(ofStation(merged, what, options)) ?? asIndependent(what, value, run);
  const interval = intervalOf(ofClients(merged, what, options));
  if (metric.kind !== 'quantile' || interval === undefined) return interval;
  return tails.interval(what, metric.quantile, options.longEnough, confidence);
}

const intervalOf = (found: BatchedInterval | undefined): Interval | undefined =>
  found?.kind === 'independent' ? found.interval : undefined;

/** Computes the interval of a client metric. For a quantile it uses the mean, only to test the windows for independence. */
function ofClients(
  metrics: Metrics,
  what: MetricSubject,
  options: BatchOptions,
): BatchedInterval | undefined {
  const windows = wholeWindows(metrics, windowsOf(metrics, what.of, what.operation));
  if (windows.reduce((sum, stats) => sum + requestsOf(stats), 0) < OBSERVATIONS_MIN) return undefined;
  const seconds = metrics.step / 1e9;
  const over = (batch: (stats: OperationStats) => Batch) => batchMeanInterval(windows.map(batch), options);
  switch (what.metric.kind) {
    case 'mean':
    case 'quantile':
      return over(({ latency }) => ({ total: sumOf(latency), weight: finiteCountOf(latency) }));
    case 'throughput':
      return over((stats) => ({ total: stats.responses, weight: seconds }));
    default:
      return undefined;
  }
}

function ofStation(
  metrics: Metrics,
  { metric, of, operation, station }: MetricSubject,
  options: BatchOptions,
): BatchedInterval | undefined {
  const measured = station && metrics.stations.get(stationKey(of, station.resource));
  // Time windows store only sums, so they give no interval for a single class of customers or for a quantile.
  if (station === undefined || measured === undefined || operation !== undefined) return undefined;
  const servers = measured.servers / imbalanceOf(measured);
  const windows = wholeWindows(metrics, measured.windows);
  if (windows.reduce((sum, { customers }) => sum + customers, 0) < OBSERVATIONS_MIN) return undefined;
  const over = (batch: (window: StationWindow) => Batch) => batchMeanInterval(windows.map(batch), options);
  switch (metric.kind) {
    case 'mean':
      return over((window) => ({ total: window[`${station.statistic}Sum`], weight: window.customers }));
    case 'utilisation':
      return over(({ busy, capacity }) => ({ total: busy, weight: capacity ?? metrics.step * servers }));
    case 'queue':
      return over(({ waiting }) => ({ total: waiting, weight: metrics.step }));
    case 'in system':
      return over(({ present }) => ({ total: present, weight: metrics.step }));
    default:
      return undefined;
  }
}

/** Computes the interval as if the run were a sample of `independent` independent customers. */
function asIndependent(
  what: MetricSubject,
  value: number,
  { merged, independent, confidence }: OneRun,
): Interval | undefined {
  if (independent === undefined) return undefined;
  const { metric } = what;
  const times = timesOf(merged, what);
  const count = Math.min(independent, countOf(times));
  switch (metric.kind) {
    case 'quantile':
      return independentQuantile((q) => quantileOf(times, q), metric.quantile, count, confidence);
    case 'mean':
      return independentMean(value, spreadOf(times, value), count, confidence);
    default:
      return undefined;
  }
}

function spreadOf(times: Histogram, mean: number): number {
  const squares = bucketsOf(times).reduce((sum, { low, high, count }) => {
    const off = (low + high) / 2 - mean;
    return sum + count * off * off;
  }, 0);
  return squares / countOf(times);
}

const sumOf = (latency: Histogram): number => (meanOf(latency) ?? 0) * finiteCountOf(latency);
