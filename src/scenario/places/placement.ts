/** Reads and prints the key `placement` of node groups and client groups. */

import { sumOf } from '../../kernel/collect.js';
import type { Node } from '../../language/document.js';
import { notation, percentNotation } from '../../language/quantity-format.js';
import { readSettings } from '../../language/read-settings.js';
import { isNull, join, plain, quoted, received } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { AnyModel } from '../../model/model.js';
import { SHARE_TOLERANCE } from '../../model/params.js';
import type { Group } from '../../sim/declared-groups.js';
import { type Placement, placesOfNodes, zonesOf } from '../../sim/places/placement.js';
import type { ScenarioContext } from '../context.js';
import { reportNoEffect } from '../read/no-effect.js';
import { PLACEMENT, SHARE } from './keys.js';
import { needsPlace } from './needs-place.js';

/** A group in the file, and its key `placement`. */
export interface Placed {
  readonly node: Node | undefined;
  readonly path: string;
  readonly keyOffset: number;
}

/** Returns `undefined` for a group without a place, and after an error. */
export function readPlacement(
  context: ScenarioContext,
  placed: Placed,
  model: AnyModel | undefined,
): Placement | undefined {
  const { node } = placed;
  const path = join(placed.path, 'placement');
  if (node === undefined || isNull(node))
    return model !== undefined && needsPlace(model) ? theOnlyRegion(context, placed) : undefined;
  if (node.kind !== 'map') return readPlaces(context, node, path);
  const { values, node: at } = readSettings(context, node, path, PLACEMENT, node.offset);
  const given = at('in');
  const placement =
    given === undefined
      ? theOnlyRegion(context, placed)
      : values.in && readPlaces(context, given, join(path, 'in'));
  if (given === undefined && context.regions?.length === 0) reportNoRegions(context, node, path);
  if (!placement) return undefined;
  const { regional, maxPerZone, whenUnsatisfiable } = values;
  const zone = placement.places.find((place) => !context.regions!.some(({ name }) => name === place));
  if (regional && zone !== undefined)
    context.report(given!, join(path, 'in'), {
      expected: 'regions, because the group is regional',
      received: `the zone ${zone}`,
      hint: undefined,
    });
  if (regional)
    for (const key of ['maxPerZone', 'whenUnsatisfiable'] as const)
      reportNoEffect(context, at(key), join(path, key), {
        needs: 'a group that is in zones',
        hint: `remove regional or ${key}`,
        causes: [join(path, 'regional')],
      });
  return {
    ...placement,
    ...(regional && { isRegional: true }),
    ...(maxPerZone !== undefined && { maxPerZone }),
    ...(whenUnsatisfiable === 'DoNotSchedule' && { whenUnsatisfiable }),
  };
}

/** Reads `us`, `[us, eu]` or `{ us: 60%, eu: 40% }`. Clients in a region are in none of its zones. */
export function readClientPlacement(context: ScenarioContext, placed: Placed): Placement | undefined {
  const { node } = placed;
  const path = join(placed.path, 'placement');
  const regional = (placement: Placement | undefined): Placement | undefined =>
    placement && { ...placement, isRegional: true };
  if (node === undefined || isNull(node)) return regional(theOnlyRegion(context, placed));
  if (node.kind !== 'map') {
    const placement = readPlaces(context, node, path);
    if (placement === undefined || new Set(placement.places).size === placement.places.length)
      return regional(placement);
    const hint = 'for unequal shares, write { us: 60%, eu: 40% }';
    return context.report(node, path, {
      expected: 'each place once',
      received: placement.places.join(', '),
      hint,
    }) as undefined;
  }
  const items = node.entries.map(
    ({ key, keyOffset: offset }): Node => ({ kind: 'scalar', value: key, text: key, offset, exact: true }),
  );
  const placement = readPlaces(context, { kind: 'list', items, offset: node.offset }, path);
  if (placement === undefined) return undefined;
  const { values } = readSettings(
    context,
    node,
    path,
    Object.fromEntries(placement.places.map((place) => [place, SHARE])),
    node.offset,
  );
  const shares = placement.places.flatMap((place) => values[place] ?? []);
  if (shares.length < items.length) return undefined;
  const sum = sumOf(shares);
  const total = percentNotation(sum);
  if (Math.abs(sum - 1) > SHARE_TOLERANCE)
    context.report(node, path, { expected: 'shares that add up to 100%', received: total, hint: undefined });
  return regional({ ...placement, shares });
}

function theOnlyRegion(context: ScenarioContext, { path, keyOffset }: Placed): Placement | undefined {
  const names = (context.regions ?? []).map(({ name }) => name);
  if (names.length > 1)
    context.reportAt(keyOffset, join(path, 'placement'), {
      expected: 'the regions or zones of this group, because the scenario has several regions',
      received: 'nothing',
      hint: `such as placement: ${names[0]}, or placement: [${names.join(', ')}]`,
    });
  return names.length === 1 ? { places: names } : undefined;
}

const reportNoRegions = (context: ScenarioContext, node: Node, path: string): void =>
  context.report(node, path, {
    expected: 'a scenario with regions',
    received: received(node),
    hint: 'add them at the top level of the file, as in regions: { us: { zones: 3 } }',
    hasNoEffect: node.kind !== 'scalar' || NAME.test(node.text),
  });

function readPlaces(context: ScenarioContext, node: Node, path: string): Placement | undefined {
  const { regions = [] } = context;
  const items = node.kind === 'list' ? node.items : [node];
  if (regions.length === 0) return reportNoRegions(context, node, path) as undefined;
  const known = [...regions.map(({ name }) => name), ...regions.flatMap(({ zones }) => zones)];
  const expected = `a region or a zone: ${oneOf(known)}`;
  if (items.length === 0)
    return context.report(node, path, { expected, received: 'an empty list', hint: undefined }) as undefined;
  const places = items.flatMap((item) => {
    const name = plain(item);
    if (typeof name === 'string' && known.includes(name)) return name;
    context.report(item, path, {
      expected,
      received: received(item),
      hint: didYouMean(received(item), known),
    });
    return [];
  });
  return places.length === items.length ? { places } : undefined;
}

/** Reports a placement that the group cannot satisfy. `sizeMax` is the largest number of nodes that it may have. */
export function checkPlacement(
  context: ScenarioContext,
  { node, path: ofGroup, keyOffset }: Placed,
  { name, placement, changesSize }: Group,
  { sizeMax, machines }: { readonly sizeMax: number; readonly machines: Group | undefined },
): void {
  if (placement === undefined) return;
  const { regions = [] } = context;
  const path = join(ofGroup, 'placement');
  const report = (expected: string, got: string, hint: string) =>
    context.reportAt(node?.offset ?? keyOffset, path, { expected, received: got, hint });
  const { maxPerZone = Infinity, whenUnsatisfiable } = placement;
  const zones = maxPerZone === Infinity ? [] : placesOfNodes(placement, regions, sizeMax);
  const counts = new Map<string, number>();
  for (const zone of zones) counts.set(zone, (counts.get(zone) ?? 0) + 1);
  const [zone, count] = [...counts].find(([, each]) => each > maxPerZone) ?? [];
  if (zone !== undefined)
    report(
      `at most ${maxPerZone} in each zone`,
      `${count} of the ${sizeMax} nodes of ${name} in ${zone}`,
      'add zones, raise maxPerZone, or make the group smaller',
    );
  const hosted = machines?.placement && zonesOf(machines.placement, regions).flat();
  const homeless =
    hosted &&
    zonesOf(placement, regions)
      .flat()
      .find((each) => !hosted.includes(each));
  if (homeless !== undefined)
    report(
      `places in which ${machines!.name} has machines: ${oneOf([...new Set(hosted)])}`,
      quoted(homeless),
      'give both groups the same placement',
    );
  if (whenUnsatisfiable !== undefined && !changesSize)
    reportNoEffect(context, node, join(path, 'whenUnsatisfiable'), {
      needs: 'a group that changes size for whenUnsatisfiable',
      hint: `put ${name} on machines or give it an autoscaler, or remove whenUnsatisfiable`,
      causes: ['nodes'],
    });
}

/** Returns a node group's placement as a scenario file writes it. */
export function printPlacement(
  { places, isRegional, maxPerZone, whenUnsatisfiable }: Placement,
  changesSize: boolean,
) {
  const options = {
    regional: isRegional,
    maxPerZone,
    whenUnsatisfiable: changesSize ? whenUnsatisfiable : undefined,
  };
  const given = places.length === 1 ? places[0] : places;
  return Object.values(options).every((each) => each === undefined) ? given : { in: given, ...options };
}

/** Returns a client group's placement as a scenario file writes it, without the places that have no client. */
export function printClientPlacement({ places: all, shares }: Placement, count: number) {
  const places = all.slice(0, count);
  if (places.length === 1 || shares === undefined) return places.length === 1 ? places[0] : places;
  const total = count < all.length ? sumOf(shares.slice(0, count)) : 1;
  return Object.fromEntries(places.map((place, i) => [place, notation('ratio', shares[i]! / total)]));
}
