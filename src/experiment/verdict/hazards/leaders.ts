/** Lists the places in which an elected leader may be, as far as they differ. */

import type { FollowUp } from '../../../analysis/results/follow-up.js';
import type { Selector } from '../../../language/selectors/selector.js';
import { takesFirstLeader } from '../../../model/start.js';
import { modelOf } from '../../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { selectorsOf } from '../../../sim/faults/index.js';
import { placesOfNodes } from '../../../sim/places/placement.js';
import { nodeName } from '../../../sim/world/node.js';

export type Leader = NonNullable<FollowUp['leader']>;

export function leadersOf(scenario: Scenario): readonly Leader[] {
  return scenario.nodes
    .filter(
      (group) =>
        group.leader === undefined &&
        group.params.start === 'warm' &&
        takesFirstLeader.of(modelOf(scenario, group)),
    )
    .flatMap((group) => {
      const places = placesOf(group, scenario);
      return places.length > 1 ? places.map((place) => ({ group: group.name, place })) : [];
    });
}

/** The nodes of a zone are alike, unless a fault or a link names one of them. A region stands for the only zone that the group has in it. */
function placesOf(
  { name, count, placement }: NodeGroup,
  { regions = [], faults, network }: Scenario,
): string[] {
  const zones = placement ? [...new Set(placesOfNodes(placement, regions, count))] : [];
  const selectors = [
    ...faults.flatMap(({ action }) => selectorsOf(action)),
    ...network.links.flatMap(({ from, to }) => [from, to]),
  ];
  if (selectors.some((each) => namesNodeOf(name, each)))
    return Array.from({ length: count }, (_, i) => nodeName(name, i + 1));
  return regions.flatMap((region) => {
    const own = zones.filter((zone) => region.zones.includes(zone));
    return own.length === 1 ? region.name : own;
  });
}

function namesNodeOf(group: string, selector: Selector): boolean {
  if (selector.kind === 'node') return selector.group === group;
  const parts = ['of' in selector ? selector.of : [], 'but' in selector ? selector.but : []].flat();
  return parts.some((each) => namesNodeOf(group, each));
}
