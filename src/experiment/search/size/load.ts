/** Computes the load on the busiest resources for one candidate value of a sizing search. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { type ResourceMetrics, utilisationOf } from '../../../analysis/metrics/resource.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { resourcesOf } from '../../explain/utilisation.js';
import { relevantResources } from '../../run/key-classes.js';

export interface Busiest {
  /** Offered load of the busiest resource, relative to its capacity, or `null` if no resource is limited. */
  readonly load: number | null;
  /** The resources that are about as busy as any, the one with the highest load first. */
  readonly busiest: readonly Pick<ResourceMetrics, 'group' | 'name' | 'capacity'>[];
}

/** Resources that wait for each other saturate together. Their utilisations are within this ratio. */
const ALIKE = 0.95;

/** The load includes rejected work and work that waits in a growing backlog, even if that backlog is upstream. */
export function busiest(scenario: Scenario, metrics: Metrics, growing: boolean): Busiest {
  const all = relevantResources(scenario, metrics);
  const loadOf = (resource: ResourceMetrics): number => {
    const { group, offered, completed, rejected } = resource;
    const own = completed > 0 && (growing || rejected > 0) ? offered / completed : 1;
    const inFront = (growing ? all : [])
      .filter((each) => each.completed > 0 && reachedFrom(scenario.nodes, each.group).has(group))
      .map((each) => (each.offered - each.rejected) / each.completed);
    return utilisationOf(resource)! * Math.max(1, own, ...inFront);
  };
  const found = resourcesOf(scenario, metrics, [], undefined)
    .filter(({ utilisation }, _, [first]) => utilisation >= ALIKE * first!.utilisation)
    .map(({ group, resource }) => all.find((each) => each.group === group && each.name === resource)!)
    .sort((a, b) => loadOf(b) - loadOf(a));
  return { load: found[0] ? loadOf(found[0]) : null, busiest: found };
}
