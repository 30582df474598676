/** Computes the numerator and denominator of a ratio per time window. Confidence intervals use them to allow for bursts. */
import { sumOf } from '../../kernel/collect.js';
import { groupsOf } from '../stats/batches.js';
import { BATCHES, type Counts, type RunCounts } from '../stats/share-interval.js';
import type { Measurable, MetricSubject } from './measure.js';
import {
  type Metrics,
  type OperationStats,
  requestsOf,
  startedOf,
  succeededOf,
  windowsOf,
} from './metrics.js';
import { type Sample, sizeOf } from './sample.js';
import { type StationWindow, stationKey } from './station.js';
import { wholeWindows } from './windows.js';

type Counters<W> = Readonly<Partial<Record<Measurable['kind'], (window: W) => Counts>>>;

const OF_CLIENTS: Counters<OperationStats> = {
  availability: (stats) => ({ part: succeededOf(stats), count: requestsOf(stats) }),
  errors: (stats) => ({ part: requestsOf(stats) - succeededOf(stats), count: requestsOf(stats) }),
  degraded: (stats) => ({ part: stats.degraded, count: requestsOf(stats) }),
  aborted: (stats) => ({ part: stats.aborted, count: startedOf(stats) }),
  deadlocks: (stats) => ({ part: stats.deadlocks, count: startedOf(stats) }),
};

const OF_STATIONS: Counters<StationWindow> = {
  delayed: ({ delayed, customers }) => ({ part: delayed, count: customers }),
  dropped: ({ dropped, customers }) => ({ part: dropped, count: customers + dropped }),
};

/** Whether the metric is a fraction of operations or jobs. This excludes utilisation, which is a fraction of time. */
export const isShare = ({ metric }: Pick<MetricSubject, 'metric'>): boolean =>
  metric.kind in OF_CLIENTS || metric.kind in OF_STATIONS;

/** The counts of a share in the time windows after the warm-up. */
export function windowCounts(
  metrics: Metrics,
  { metric, of, operation, station }: MetricSubject,
): readonly Counts[] {
  if (station === undefined)
    return wholeWindows(metrics, windowsOf(metrics, of, operation)).map(OF_CLIENTS[metric.kind]!);
  const windows = metrics.stations.get(stationKey(of, station.resource))?.windows ?? [];
  return wholeWindows(metrics, windows).map(OF_STATIONS[metric.kind]!);
}

/** The counts of a model's measure in one run; `undefined` unless all its values are 0 or 1. */
export function countsOfValues(sample: Sample): RunCounts | undefined {
  const { values, bins = [], periods = values.map((sum) => ({ count: 1, sum })) } = sample;
  const isFraction = (value: number) => value !== 0 && value !== 1;
  if (values.some(isFraction) || bins.some(({ max }) => isFraction(max))) return undefined;
  const windows = groupsOf(periods, Math.min(BATCHES, periods.length)).map((group) => ({
    part: sumOf(group, ({ sum }) => sum),
    count: sumOf(group, ({ count }) => count),
  }));
  return { part: sumOf(values) + sumOf(bins, ({ sum }) => sum), count: sizeOf(sample), windows };
}
