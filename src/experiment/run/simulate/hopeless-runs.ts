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
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import type { World } from '../../../sim/world/world.js';
import { rateOf } from '../load.js';
import type { PlannedScenario } from '../run-plan.js';
import { listen } from './subjects.js';

/** Fewer bad operations may be chance. */
const MISSES_MIN = 200;
const RATE_SAMPLES = 200;

/** Calls `stop` when a bound on open-loop clients cannot be met any more. Operations count if they end while `isCounting` says so. */
export function stopIfHopeless(
  world: World,
  { expect, clients, warmUp, duration, plan }: PlannedScenario,
  isCounting: () => boolean,
  stop: (reason: string) => void,
): void {
  if (!plan?.stopsIfHopeless) return;
  const { factor, misses } = plan.stopsIfHopeless;
  for (const bound of expect.map(withoutWindow)) {
    if (bound.kind !== 'bound' || !limitsMisses(bound)) continue;
    const group = clients.find(({ name }) => name === bound.of);
    if (group === undefined) continue;
    let seen = 0;
    let bad = 0;
    let allowed = Math.max(MISSES_MIN, misses);
    listen(world, bound, (at, value) => {
      if (at < warmUp || at >= duration || !isCounting()) return;
      seen += 1;
      if (!isBadFor(bound, value) || ++bad <= allowed) return;
      // A bound on one operation covers the same share of the remaining arrivals as of those so far.
      const share =
        bound.operation === undefined ? 1 : Math.min(1, seen / plannedOperations(group, warmUp, at)) || 1;
      allowed = factor * allowedBy(bound) * share * plannedOperations(group, warmUp, duration) || 0;
      if (bad > allowed) stop(`cannot meet ${bound.text}`);
    });
  }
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
