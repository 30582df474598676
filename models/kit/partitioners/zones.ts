/** Spreads replicas over zones, as Kafka does with `broker.rack` and Cassandra with NetworkTopologyStrategy. */

/** The zone of each member of a group, by its position. */
export type Zones = readonly string[];

/** The part of a model's context that placement reads. Partitioners do not depend on the model API. */
export interface ZonedGroup {
  readonly members: readonly number[];
  readonly params: { readonly zoneAware: boolean };
  controlPlane(): {
    placeOf(node: number): { readonly region: string; readonly zone: string | undefined } | undefined;
  };
}

/** The failure domain of a node: its zone, or else its region. It is empty if the node has no place. */
export function zoneOf(node: number, group: Pick<ZonedGroup, 'controlPlane'>): string {
  const place = group.controlPlane().placeOf(node);
  return place?.zone ?? place?.region ?? '';
}

/** Returns `undefined` if the group ignores zones, or is not in several. */
export function zonesOf(group: ZonedGroup): Zones | undefined {
  if (!group.params.zoneAware) return undefined;
  const zones = group.members.map((node) => zoneOf(node, group));
  return zones.some((zone) => zone !== zones[0]) ? zones : undefined;
}

/**
 * Chooses up to `count` of the positions in `order`, in rounds. Each round takes the first remaining position of each
 * zone, so no zone gets a further replica before the others have caught up.
 */
export function spreadOverZones(order: Iterable<number>, count: number, zones: Zones): number[] {
  const chosen: number[] = [];
  for (let remaining = order; ;) {
    const used = new Set<string>();
    const passed: number[] = [];
    for (const position of remaining) {
      if (used.has(zones[position]!)) passed.push(position);
      else if (chosen.push(position) === count) return chosen;
      used.add(zones[position]!);
    }
    if (passed.length === 0) return chosen;
    remaining = passed;
  }
}

/**
 * Divides the members into `count` disjoint replica sets, round robin. If that crowds a set into a zone, the members
 * are dealt zone by zone instead.
 */
export function disjointSets<T>(members: readonly T[], count: number, zones: Zones | undefined): T[][] {
  const positions = [...members.keys()];
  const inZones = zones === undefined ? [] : [...Map.groupBy(positions, (at) => zones[at]).values()];
  const isCrowded = inZones.some((zone) => {
    const sizes = [...Map.groupBy(zone, (at) => at % count).values()].map(({ length }) => length);
    return Math.max(...sizes) > Math.ceil(zone.length / count);
  });
  const order = isCrowded ? inZones.flat() : positions;
  return Array.from({ length: count }, (_, set) =>
    order.filter((_, i) => i % count === set).map((at) => members[at]!),
  );
}
