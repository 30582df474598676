/** Goodput: the operations of all clients that succeeded within the latency bounds of a scenario. */

import { countAbove, countOf, finiteCountOf } from '../../../analysis/metrics/histogram.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { windowCount } from '../../../analysis/metrics/windows.js';
import type { Duration } from '../../../kernel/time.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';

/** Numbers of operations. */
export interface Goodput {
  offered: number;
  succeeded: number;
  /** The number of operations that succeeded within the latency bound. */
  good: number;
}

/** Goodput for each time window. An operation belongs to the window of its intended start. */
export function goodputOf(metrics: Metrics, expect: readonly Expectation[]): readonly Goodput[] {
  const all = Array.from({ length: windowCount(metrics) }, () => ({ offered: 0, succeeded: 0, good: 0 }));
  for (const [client, operations] of metrics.clients)
    for (const [operation, { windows }] of operations) {
      const limit = lateAfter(expect, client, operation);
      for (const [i, sum] of all.entries()) {
        const latency = windows[i]?.latency;
        if (latency === undefined) continue;
        sum.offered += countOf(latency);
        sum.succeeded += finiteCountOf(latency);
        sum.good +=
          limit === undefined ? finiteCountOf(latency) : countOf(latency) - countAbove(latency, limit);
      }
    }
  return all;
}

export const totalOf = (windows: readonly Goodput[], what: keyof Goodput): number =>
  windows.reduce((sum, window) => sum + window[what], 0);

/** Returns the latency above which an operation is late: the largest bound on its percentiles or maximum. */
function lateAfter(expect: readonly Expectation[], client: string, operation: string): Duration | undefined {
  const limits = expect
    .map(withoutWindow)
    .filter((each) => each.kind === 'bound')
    .filter((each) => each.of === client && (each.operation ?? operation) === operation)
    .filter(
      ({ metric, comparison }) => ['quantile', 'max'].includes(metric.kind) && comparison.startsWith('<'),
    )
    .map(({ bound }) => bound);
  return limits.length === 0 ? undefined : Math.max(...limits);
}
