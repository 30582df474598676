/** The estimate of a metric that a sizing search compares with its bound. */
import type { SizingStep } from '../../../analysis/results/sweep.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { SizeVerdict } from './search.js';

/** The current estimate for one bound, in the metric's unit (ns, ratio, per second). */
export interface BoundEstimate {
  /** An expectation that has a metric. */
  readonly bound: Expectation;
  readonly verdict: SizeVerdict;
  readonly value: number | null;
  readonly low: number | null;
  readonly high: number | null;
  /**
   * Confidence in the verdict, from 0.5 to 1, corrected for repeated checks and multiple bounds. It is `null` if
   * unknown.
   */
  readonly confidenceReached: number | null;
  readonly observed: string;
  /** If the sample is too small: an estimate of the runs that are needed. */
  readonly runsNeeded?: number;
  /** Says why the value is missing, or what share of the operations succeeded. */
  readonly qualifiers: Pick<SizingStep, 'missing' | 'at_least_ms' | 'succeeded'>;
}
