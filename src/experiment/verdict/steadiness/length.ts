/** How long runs must be, and how many are needed, given the correlation time of their queues. */

import { observationsFor } from '../../../analysis/stats/correlation.js';
import { exp } from '../../../kernel/math.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { EMPTY_START, RECOMMENDED } from '../constants.js';

export interface Memory {
  /** Correlation time of the queue length. */
  readonly correlation: Duration;
  /** Number of independent queues. */
  readonly queues: number;
}

/** Several runs with independent queues. */
export interface Runs extends Memory {
  readonly runs: number;
  readonly warmUp: Instant;
}

/** Returns how long each run must last after the warm-up for the bias from empty initial queues to be negligible. */
export const startSpan = ({ runs, queues, warmUp, correlation }: Runs): Duration =>
  correlation === 0
    ? 0
    : Math.min(EMPTY_START.lengthPerRun * runs * queues, EMPTY_START.lengthMax) *
      correlation *
      exp(-warmUp / correlation);

/** Relative bias of a metric in a run that starts empty, if the bias decays with the correlation time. */
export function missingShare(correlation: Duration, warmUp: Instant, span: Duration): number {
  if (correlation === 0 || correlation === Infinity) return correlation === 0 ? 0 : 1;
  return (correlation / span) * (1 - exp(-span / correlation)) * exp(-warmUp / correlation);
}

/** Returns how long each run must last after the warm-up for the pooled runs to estimate the steady state. */
export const steadySpan = (of: Runs): Duration =>
  Math.max((2 * of.correlation * observationsFor(RECOMMENDED.quantile)) / of.runs / of.queues, startSpan(of));
