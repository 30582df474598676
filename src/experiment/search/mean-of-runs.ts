/** The mean of one value of each run, with its confidence interval. */

import type { RunMean } from '../../analysis/results/design.js';
import { mean, meanInterval } from '../../analysis/stats/interval.js';

/** @param max the highest possible value */
export function meanOfRuns(values: readonly number[], max = Infinity): RunMean {
  if (values.length === 0 || !values.every(Number.isFinite))
    return { value: null, ciLow: null, ciHigh: null };
  // Equal values do not show a spread.
  const interval = new Set(values).size > 1 && meanInterval(values);
  return {
    value: mean(values),
    ciLow: interval ? Math.max(0, interval.low) : null,
    ciHigh: interval ? Math.min(max, interval.high) : null,
  };
}
