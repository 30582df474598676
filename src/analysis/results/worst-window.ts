/** The worst time window of a metric in one run, and the metric's time series for a chart. */

/** Times are in ns, and values are in the metric's own unit: ns, a ratio, a count or a rate per second. */
export interface WorstWindow {
  readonly from: number;
  readonly to: number;
  /** The same period for readers, such as `from 19:58 to 19:59`. */
  readonly when: string;
  /** A note on how many windows were lengthened because they had too few values. Empty if there were none. */
  readonly lengthened: string;
  /**
   * The metric over time, with each point at the middle of its window. If the run has many windows, each point shows
   * the worst of several.
   */
  readonly course: readonly { readonly at: number; readonly value: number }[];
}

/** The data for a chart of a bound that applies to every time window. Values are in the unit of the result. */
export interface WindowSeries {
  /** The text of the expectation. */
  readonly text: string;
  /** The metric without its window, such as `p99(users)`. */
  readonly name: string;
  /** The run that has the worst window. */
  readonly seed: string;
  readonly window_s: number;
  /** Start and end of the measured period, and of the worst window. */
  readonly span: readonly [number, number];
  readonly worst: readonly [number, number];
  /** See {@link WorstWindow.lengthened}. Absent if it is empty, or if the run fails. */
  readonly lengthened?: string;
  /** The value is `null` if the metric is unknown because too many operations failed. */
  readonly points: readonly { readonly time_s: number; readonly value: number | null }[];
  /** With daily traffic: the simulated length of a day, and the time of day at which the run starts, in hours. */
  readonly clock?: { readonly day_s: number; readonly start_h: number };
}
