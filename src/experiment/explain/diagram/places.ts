/** Collects the places of the groups in the system diagram, and the links of groups that serve no requests. */
import type { Diagram, DiagramFault, DiagramGroup } from '../../../analysis/results/diagram.js';
import { sumOf } from '../../../kernel/collect.js';
import { hostsNodes } from '../../../model/control-plane.js';
import type { AnyModel } from '../../../model/model.js';
import { nameService } from '../../../model/places.js';
import { groupsNamed } from '../../../scenario/called-groups.js';
import { isInfrastructure } from '../../../scenario/resized.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { type Placement, placesOfNodes } from '../../../sim/places/placement.js';
import type { Models } from '../../run/simulate.js';

interface Placed {
  readonly name: string;
  readonly count: number;
  readonly placement?: Placement | undefined;
}

/** Counts the initial nodes of a group in each zone. A group that starts empty is shown in the zones that it will use. */
export function placesOf(
  { regions = [] }: Scenario,
  { name, count, placement }: Placed,
  faults: readonly DiagramFault[],
): Pick<DiagramGroup, 'places'> {
  if (placement === undefined) return {};
  const numbers = faults.map(({ nodes }) =>
    nodes.flatMap((node) => (node.startsWith(`${name}/`) ? Number(node.slice(name.length + 1)) : [])),
  );
  // Faults may also hit nodes that were started later.
  const shown = count || sumOf(regions, ({ zones }) => Math.max(1, zones.length));
  const last = numbers.flat().reduce((most, each) => Math.max(most, each), shown);
  const all = placesOfNodes(placement, regions, last);
  const places = [...Map.groupBy(all.slice(0, shown), (place) => place)].map(([place, { length }]) => {
    const region = regions.find((each) => each.name === place || each.zones.includes(place))!.name;
    const hitsAll = (i: number) => {
      const hit = numbers[i]!.filter((each) => all[each - 1] === place).length;
      return count === 0 ? hit > 0 && faults[i]!.kind === 'outage' : hit >= length;
    };
    return {
      region,
      ...(place !== region && { zone: place }),
      count: count === 0 ? 0 : length,
      faults: [...faults.keys()].filter(hitsAll),
    };
  });
  const rankOf = (region: string) => regions.findIndex((each) => each.name === region);
  return { places: places.sort((a, b) => rankOf(a.region) - rankOf(b.region)) };
}

/** The kind of a group that names, controls or hosts other groups. */
export function roleOf(model: AnyModel): 'dns' | 'anycast' | 'controller' | 'machines' | undefined {
  const names = nameService.of(model);
  if (names !== undefined) return names.kind === 'anycast' ? 'anycast' : 'dns';
  if (hostsNodes.of(model) !== undefined) return 'machines';
  return isInfrastructure(model) ? 'controller' : undefined;
}

/**
 * Links each such group to the groups that it acts on, and each caller to the DNS or anycast names that it looks up.
 * Pairs that already have an edge get no link.
 */
export function linksOf({ nodes, clients }: Scenario, models: Models, edges: Diagram['edges']) {
  const named = ({ params }: NodeGroup) => [...new Set(Object.values(params).flatMap(groupsNamed))];
  const withRole = nodes.filter(({ model }) => roleOf(models.get(model)!) !== undefined);
  const isName = (group: string) =>
    withRole.some(({ name, model }) => name === group && nameService.of(models.get(model)) !== undefined);
  return [
    ...clients.flatMap(({ name, target }) => (isName(target) ? { from: name, to: target } : [])),
    ...nodes.flatMap((group) =>
      [
        ...named(group).filter((to) => withRole.includes(group) || isName(to)),
        group.lifecycle?.machines ?? [],
      ]
        .flat()
        .map((to) => ({ from: group.name, to })),
    ),
  ].filter(({ from, to }) => from !== to && !edges.some((edge) => edge.from === from && edge.to === to));
}
