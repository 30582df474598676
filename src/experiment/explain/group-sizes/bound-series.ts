/** Measures a bounded client metric in time windows, for the comparison of designs whose groups change size. */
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
import type { Bound } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { UNITS } from '../../../scenario/expectations/units.js';

const NS_PER_S = 1e9;
/** How many adjacent windows to merge, in the order tried. As a last resort, only `WINDOWS_MIN` windows remain. */
const MERGED = [2, 5, 10, 20];
/** Windows are merged until the metric is known in this share of them. */
const KNOWN_MIN = 0.8;
const WINDOWS_MIN = 5;

interface BoundSeries {
  /** Length of a window. Windows are longer than in other charts if the metric needs more operations. */
  readonly step_s: number;
  /**
   * The metric in each time window, over all runs. Operations belong to the window in which they started.
   */
  readonly windows: readonly {
    /** Start of the window. */
    readonly time_s: number;
    /** The metric in the unit of the result, or `null` if too few operations succeeded to measure it. */
    readonly value: number | null;
    /** Whether a percentile falls on a failed operation, or a maximum on one that timed out. */
    readonly isUnanswered: boolean;
  }[];
  /** The share of the operations that failed or timed out, by the window in which they started. These windows are never merged. */
  readonly errors: readonly { readonly time_s: number; readonly value: number }[];
}

type Series = Omit<BoundSeries, 'errors'>;

/** Uses the shortest windows that have enough operations for the metric. */
export function boundSeriesOf(bound: Bound, merged: Metrics): BoundSeries {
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
