/** For each client metric that has a bound, measures the metric in time windows so that a chart can show both. */
import { countOf, finiteCountOf } from '../../../analysis/metrics/histogram.js';
import {
  measureQuantile,
  measureStats,
  measureTimes,
  timedOutMaximum,
} from '../../../analysis/metrics/measure.js';
import {
  createOperationStats,
  type Metrics,
  mergeOperationStats,
  type OperationStats,
  windowsOf,
} from '../../../analysis/metrics/metrics.js';
import { stationKey } from '../../../analysis/metrics/station.js';
import type { BoundSeries } from '../../../analysis/results/bound-series.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { nameOfStation } from './statistics.js';

const NS_PER_S = 1e9;
/** How many adjacent windows to merge, in the order tried. As a last resort, only `WINDOWS_MIN` windows remain. */
const MERGED = [2, 5, 10, 20];
/** Windows are merged until the metric is known in this share of them. */
const KNOWN_MIN = 0.8;
const WINDOWS_MIN = 5;

type Series = Pick<BoundSeries, 'step_s' | 'windows'>;

export function boundSeriesOf({ expect }: Pick<Scenario, 'expect'>, merged: Metrics): readonly BoundSeries[] {
  return expect.flatMap((bound): BoundSeries[] => {
    if (bound.kind !== 'bound') return [];
    const { text, metric, of, operation = 'all', station, during } = bound;
    const resource = station && merged.stations.get(stationKey(of, station.resource));
    return [
      {
        text,
        statistic: metric,
        operation,
        during,
        measuredAt: station?.statistic ?? 'client',
        of: resource ? nameOfStation(resource, [...merged.stations.values()]) : of,
        span: [merged.warmUp / NS_PER_S, merged.duration / NS_PER_S],
        ...(station === undefined
          ? seriesOf(bound, merged)
          : { step_s: merged.step / NS_PER_S, windows: [], errors: [] }),
      },
    ];
  });
}

/** Uses the shortest windows that have enough operations for the metric. */
function seriesOf(bound: Bound, merged: Metrics): Series & Pick<BoundSeries, 'errors'> {
  const all = windowsOf(merged, bound.of, bound.operation);
  let series = measuredIn(all, 1, bound, merged);
  const sizeMax = Math.floor(all.length / WINDOWS_MIN);
  for (const size of [...MERGED.filter((each) => each < sizeMax), sizeMax]) {
    const known = series.windows.filter(({ value, isUnanswered }) => value !== null || isUnanswered);
    if (known.length >= KNOWN_MIN * series.windows.length || size < 2) break;
    const longer = measuredIn(all, size, bound, merged);
    // Irregular window lengths blur the times of faults, so use them only if some window then has a value.
    if (MERGED.includes(size) || longer.windows.some(({ value }) => value !== null)) series = longer;
  }
  const errors = all.flatMap(({ latency }, i) => {
    const started = countOf(latency);
    return started === 0
      ? []
      : { time_s: (i * merged.step) / NS_PER_S, value: 1 - finiteCountOf(latency) / started };
  });
  return { ...series, errors };
}

function measuredIn(all: readonly OperationStats[], size: number, bound: Bound, merged: Metrics): Series {
  const { warmUp, duration, runs } = merged;
  const step = size * merged.step;
  const { scale } = UNITS[boundedBy(bound)!.unit];
  const { metric } = bound;
  const windows = Array.from({ length: Math.ceil(all.length / size) }, (_, i) => {
    const stats = createOperationStats();
    for (const part of all.slice(i * size, (i + 1) * size)) mergeOperationStats(stats, part);
    const time = Math.min((i + 1) * step, duration) - Math.max(i * step, warmUp);
    const started = countOf(stats.latency);
    if (time <= 0 || (started === 0 && metric.kind !== 'throughput')) return [];
    // Windows count outcomes by their end, so a window in which nothing ends can still have latencies.
    const measured =
      metric.kind === 'quantile'
        ? measureQuantile(stats, metric.quantile, bound)
        : metric.kind === 'max' || metric.kind === 'mean'
          ? (metric.kind === 'max' && timedOutMaximum(stats)) || measureTimes(stats.latency, bound, '')
          : measureStats(stats, time * runs, bound);
    const none = metric.kind === 'throughput' ? 0 : null;
    return {
      time_s: (i * step) / NS_PER_S,
      value: measured.kind === 'measured' ? measured.value / scale : none,
      isUnanswered: measured.kind === 'no response',
    };
  });
  return { step_s: step / NS_PER_S, windows: windows.flat() };
}
