/** The data for a chart of an expectation's metric over time. The bound and the verdict are in the result. */

import type { Measurable } from '../metrics/measure.js';
import type { Share } from '../metrics/metrics.js';

export interface BoundSeries {
  /** The text of the expectation. */
  readonly text: string;
  readonly statistic: Measurable;
  /** The client group, or the name of the resource as in `stationsOverTime`. */
  readonly of: string;
  /** The name of an operation, or `all`. */
  readonly operation: string;
  /** Whether a latency is that of a client group, or the waiting time or total time at a resource. */
  readonly measuredAt: 'client' | 'wait' | 'sojourn';
  readonly during: Share;
  /** Start and end of the measured part of the run, in seconds. The warm-up is excluded. */
  readonly span: readonly [number, number];
  /** Length of a window. Windows are longer than in other charts if the metric needs more operations. */
  readonly step_s: number;
  /**
   * The metric in each time window, over all runs. Operations belong to the window in which they started. Empty for a
   * resource.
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
