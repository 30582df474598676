/**
 * Writes a sample of latencies as a histogram: a mixture of uniform distributions. It has the mean of the sample, follows each
 * of its percentiles, and ends at its slowest value, so it adds no timeouts.
 */
import { sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { timeText } from '../fit.js';

/** The greatest error of a percentile, as a share of its value. Below the median, it is a share of the median. */
const ERROR_MAX = 0.03;
const GROWTH = 0.02;
/** Shares are written in hundredths of a percent. */
const WHOLE = 10_000;

interface Bin {
  readonly low: Duration;
  readonly high: Duration;
}

/** @param sample in ascending order */
export function fitHistogram(sample: readonly Duration[]): string {
  const median = sample[sample.length >> 1]!;
  const shareBelow = (count: number): number => Math.round((WHOLE * count) / sample.length);
  const bins: string[] = [];
  for (let to = sample.length; to > 0;) {
    const from = startOfBin(sample, to, median);
    const text = textOf(binOf(sample.slice(from, to)));
    if (to - from === sample.length) return text;
    bins.unshift(`${(shareBelow(to) - shareBelow(from)) / 100}% ${text}`);
    to = from;
  }
  return `mixture(${bins.join(', ')})`;
}

/** Widens a bin downwards from the index `to` for as long as it fits. It grows by a share of its width, to save time. */
function startOfBin(sample: readonly Duration[], to: number, median: Duration): number {
  let from = to - 1;
  while (from > 0) {
    const next = Math.max(0, from - Math.ceil(GROWTH * (to - from)));
    if (!fits(sample.slice(next, to), median)) break;
    from = next;
  }
  return from;
}

/** The widest uniform distribution that has the mean of the values, and stays within their range. */
function binOf(values: readonly Duration[]): Bin {
  const mean = sumOf(values) / values.length;
  const half = Math.max(0, Math.min(mean - values[0]!, values.at(-1)! - mean));
  return { low: mean - half, high: mean + half };
}

function fits(values: readonly Duration[], median: Duration): boolean {
  const { low, high } = binOf(values);
  const step = (high - low) / (values.length - 1);
  return values.every((value, i) => Math.abs(low + step * i - value) <= ERROR_MAX * Math.max(value, median));
}

function textOf({ low, high }: Bin): string {
  const from = timeText(low);
  const to = timeText(high);
  return from === to ? from : `uniform(${from}, ${to})`;
}
