/**
 * A file whose faults have rates asks about a long period, such as a month. Its scenario describes the steady state, and
 * its bounds become objectives with an error budget.
 */

import { cached } from '../kernel/cached.js';
import type { Duration } from '../kernel/time.js';
import { isPermanent } from '../sim/faults/index.js';
import { isListener } from '../sim/workload/client-group.js';
import type { Bound } from './expectations/bound.js';
import type { Expectation } from './expectations/index.js';
import type { Scenario } from './scenario.js';

/** A service level indicator: the share of bad operations. */
export interface Indicator extends Pick<Bound, 'of' | 'operation'> {
  /** A success counts as bad if it takes longer. */
  readonly lateAfter?: Duration;
  /** The largest share that the bound allows. Both are absent if the file has no bound. */
  readonly budget?: number;
  readonly bound?: Bound;
}

/** Returns `undefined` unless the expectation limits a share of bad operations over all time. */
export function indicatorOf(bound: Expectation): Indicator | undefined {
  if (bound.kind !== 'bound' || bound.station !== undefined || bound.during !== 'always') return undefined;
  const { of, operation, metric, comparison } = bound;
  if (comparison.startsWith('>') !== (metric.kind === 'availability')) return undefined;
  if (metric.kind === 'quantile')
    return { of, operation, bound, budget: 1 - metric.quantile, lateAfter: bound.bound };
  const budget =
    metric.kind === 'availability' ? 1 - bound.bound : metric.kind === 'errors' ? bound.bound : 0;
  return budget > 0 ? { of, operation, bound, budget } : undefined;
}

/** What the episodes of a scenario measure. The list is empty if it has no recurring faults. */
export const indicatorsOf = cached(
  ({ timing, faults, expect, observe, clients }: Scenario): readonly Indicator[] => {
    if (timing?.recurring === undefined || !faults.every(isPermanent)) return [];
    const bounded = [...expect, ...observe].flatMap((each) => indicatorOf(each) ?? []);
    return bounded.length > 0
      ? bounded
      : clients.filter((group) => !isListener(group)).map(({ name }) => ({ of: name, operation: undefined }));
  },
);

/** Whether an expectation has an error budget, or is about the time between failures. */
export const isDecidableWithRates = (each: Expectation): boolean =>
  indicatorOf(each) !== undefined ||
  each.kind === 'cost' ||
  (each.kind === 'bound' && each.during === 'outside faults');
