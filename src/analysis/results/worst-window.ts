/** The worst time window of a metric in one run. */

/** Times are in ns. */
export interface WorstWindow {
  readonly from: number;
  readonly to: number;
  /** The same period for readers, such as `from 19:58 to 19:59`. */
  readonly when: string;
  /** A note on how many windows were lengthened because they had too few values. Empty if there were none. */
  readonly lengthened: string;
}
