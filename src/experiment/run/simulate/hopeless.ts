/**
 * Detects during a run that it will miss a bound, whatever its remaining operations do.
 *
 * A percentile or a share allows a number of bad operations that follows from the arrival rate. Overloaded runs are the
 * most expensive ones, and they exceed that number early.
 */

import { numbersFrom, sumOf } from '../../../kernel/collect.js';
import { type Instant, SECOND } from '../../../kernel/time.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { withoutWindow } from '../../../scenario/expectations/index.js';
import { allowedBy, isBadFor } from '../../../scenario/expectations/worst-key.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { rateOf } from '../load.js';

/** Receives the value of each operation under a bound, with the time at which the operation began. */
export interface MissCounter {
  readonly bound: Bound;
  readonly slices: { add(at: Instant, value: number): void };
}

/** A run that misses by less is completed, because its metrics help to choose the next value. */
const EXCESS = 20;
const MISSES_MIN = 200;
const RATE_SAMPLES = 200;

/** Returns a counter for each bound on open-loop clients. They call `stop` when a bound cannot be met any more. */
export function missCounters(
  { expect, clients, warmUp, duration }: Scenario,
  stop: (why: string) => void,
): MissCounter[] {
  return expect.map(withoutWindow).flatMap((bound) => {
    if (bound.kind !== 'bound' || !limitsMisses(bound)) return [];
    const group = clients.find(({ name }) => name === bound.of);
    if (group === undefined) return [];
    let left = Math.max(MISSES_MIN, EXCESS * allowedBy(bound) * plannedOperations(group, warmUp, duration));
    const add = (at: Instant, value: number) => {
      if (at >= warmUp && at < duration && isBadFor(bound, value) && --left < 0)
        stop(`cannot meet ${bound.text}`);
    };
    return { bound, slices: { add } };
  });
}

/** The expected number of arrivals in a period. It is infinite if the clients state no rate. */
export function plannedOperations({ arrivals }: ClientGroup, from: Instant, to: Instant): number {
  if (to <= from) return 0;
  const step = (to - from) / RATE_SAMPLES;
  return (
    (sumOf(numbersFrom(0, RATE_SAMPLES), (i) => rateOf(arrivals, from + i * step) ?? Infinity) * step) /
    SECOND
  );
}

/** Whether a bound limits the share of operations that fail or are too slow. */
export const limitsMisses = ({ metric: { kind }, comparison }: Bound): boolean =>
  comparison.startsWith('<') ? kind === 'quantile' || kind === 'errors' : kind === 'availability';
