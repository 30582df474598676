/** Computes the load on the bottleneck for one candidate value of a sizing search. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { type ResourceMetrics, utilisationOf } from '../../../analysis/metrics/resource.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { resourcesOf } from '../../explain/bottleneck.js';
import { relevantResources } from '../../run/key-classes.js';

export interface Busiest {
  /** Offered load of the bottleneck, relative to its capacity, or `null` if no resource is limited. */
  readonly load: number | null;
  readonly bottleneck: Pick<ResourceMetrics, 'group' | 'name' | 'capacity'> | undefined;
}

/**
 * Finds the bottleneck and its load. The load includes rejected work and work that waits in a growing backlog, even if
 * that backlog is upstream of the bottleneck.
 */
export function busiest(scenario: Scenario, metrics: Metrics, growing: boolean): Busiest {
  const [first] = resourcesOf(scenario, metrics, [], undefined);
  const all = relevantResources(scenario, metrics);
  const found = all.find(({ group, name }) => group === first?.group && name === first.resource);
  if (found === undefined) return { load: null, bottleneck: undefined };
  const { group, name, capacity, offered, completed, rejected } = found;
  const own = completed > 0 && (growing || rejected > 0) ? offered / completed : 1;
  const inFront = (growing ? all : [])
    .filter((each) => each.completed > 0 && reachedFrom(scenario.nodes, each.group).has(group))
    .map((each) => (each.offered - each.rejected) / each.completed);
  const excess = Math.max(1, own, ...inFront);
  return { load: utilisationOf(found)! * excess, bottleneck: { group, name, capacity } };
}
