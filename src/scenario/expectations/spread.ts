/** Prints the confidence interval of an observed value. */
import type { Interval } from '../../analysis/stats/interval.js';

export const SHARES: Interval = { low: 0, high: 1 };
export const NOT_NEGATIVE: Interval = { low: 0, high: Infinity };

/** The sides of an interval count as equal if they differ by at most this share of the longer one. */
const SKEW_MAX = 0.1;
/** For other metrics, the sides may differ by this share of the value. */
const SHIFT_MAX = 0.05;

/**
 * Formats a confidence interval as ` ± 3.1 ms`, or as `, between 0 % and 9.75 %` if the ± form would exceed the
 * `possible` values or hide that the interval is asymmetric. Returns an empty string if all runs agree.
 */
export function spreadText(
  value: number,
  interval: Interval | undefined,
  possible: Interval,
  format: (value: number, digits: number) => string,
): string {
  const { low, high } = interval ?? { low: value, high: value };
  const half = Math.max(high - value, value - low);
  if (half === 0) return '';
  const isSkewed =
    possible === SHARES
      ? high - low < (2 - SKEW_MAX) * half
      : half < Infinity && 2 * half - (high - low) > SHIFT_MAX * Math.abs(value);
  if (!isSkewed && value - half >= possible.low && value + half <= possible.high)
    return ` ± ${format(half, half < value / 10 ? 2 : 3)}`;
  // The upper limit after a single failure can have a dozen nines, which say nothing.
  const top =
    possible.high - high < (possible.high - value) / 100 ? possible.high : Math.min(high, possible.high);
  const bottom =
    low - possible.low < (value - possible.low) / 100 ? possible.low : Math.max(low, possible.low);
  return `, between ${format(bottom, 3)} and ${format(top, 3)}`;
}
