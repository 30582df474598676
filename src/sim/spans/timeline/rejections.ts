/** Periods in which a resource that a model reports with `ctx.meter` is full and, having no queue, rejects work. */
import { formatCount, formatRatio } from '../../../analysis/format.js';
import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { ratio } from '../series.js';
import { type Backlog, nameOf, rangesAbove } from './backlogs.js';

/** The smallest share of rejected work that is reported. */
const REJECTED_MIN = 0.01;

export function rejectionsOf(resource: ResourceMetrics, step: Duration, end: Instant): readonly Backlog[] {
  const { capacity, isRate, waiting, rejected } = resource;
  if (capacity === Infinity || isRate || waiting > 0 || rejected === 0) return [];
  const windows = resource.windows.slice(0, Math.ceil(end / step));
  const shareIn = (some: typeof windows) => {
    const offered = sumOf(some, (each) => each.offered ?? 0);
    return ratio(offered - sumOf(some, (each) => each.completed ?? 0), offered);
  };
  return rangesAbove(
    windows.map((each) => shareIn([each])),
    REJECTED_MIN,
  ).map(({ first, last }) => {
    const share = formatRatio(shareIn(windows.slice(first, last + 1)), 2);
    return {
      from: first * step,
      to: last === windows.length - 1 ? Infinity : (last + 1) * step,
      text: `The limit of ${formatCount(capacity)} for ${nameOf(resource)} is reached, and ${share} of the requests are rejected there.`,
    };
  });
}
