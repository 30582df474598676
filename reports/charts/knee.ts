/** Finds the knee of a curve: the point at which a metric has doubled. */
import { exp, log as ln } from '../../src/kernel/math.js';

/** The point between a metric's minimum and maximum at which it reaches twice the minimum. */
export interface Knee {
  readonly x: number;
  readonly y: number;
  readonly lowest: number;
  /** The first point of the curve at which the metric is at least twice its minimum. */
  readonly doubled: { readonly x: number; readonly y: number };
  readonly highest: { readonly x: number; readonly y: number };
}

/** Which axes are logarithmic. Values on a logarithmic axis must be positive. */
export interface LogScales {
  readonly x: boolean;
  readonly y: boolean;
}

/**
 * Finds the knee of a curve whose points are sorted by x, interpolating between points. Returns `undefined` if the
 * metric never doubles.
 *
 * The knee is defined by doubling because doubled latency is noticeable. Unlike the point of greatest curvature, this
 * point does not depend on the scale of the axes or on the range of the sweep.
 */
export function kneeOf(
  curve: readonly { readonly x: number; readonly y: number }[],
  log: LogScales = { x: false, y: false },
): Knee | undefined {
  if (curve.length < 2) return undefined;
  const low = curve.reduce((best, { y }, i) => (y < curve[best]!.y ? i : best), 0);
  const high = curve.reduce((best, { y }, i) => (y > curve[best]!.y ? i : best), 0);
  const lowest = curve[low]!.y;
  if (!(lowest > 0) || curve[high]!.y < 2 * lowest) return undefined;
  const step = high > low ? 1 : -1;
  let at = low;
  while (curve[at]!.y < 2 * lowest) at += step;
  const after = curve[at]!;
  const before = curve[at - step]!;
  const place = (value: number, logarithmic: boolean) => (logarithmic ? ln(value) : value);
  const from = place(before.y, log.y);
  const to = place(after.y, log.y);
  const share = (place(2 * lowest, log.y) - from) / (to - from);
  const x = place(before.x, log.x) + share * (place(after.x, log.x) - place(before.x, log.x));
  return {
    x: log.x ? exp(x) : x,
    y: 2 * lowest,
    lowest,
    doubled: after,
    highest: curve[high]!,
  };
}
