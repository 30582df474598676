/** The keys `requestSize`, `responseSize` and `bandwidth` of a group, and what follows from them for other groups. */
import { distribution } from '../language/distributions/field.js';
import { printDistribution } from '../language/distributions/index.js';
import { field } from '../language/field.js';
import type { Outside } from '../language/outside.js';
import { parseQuantity } from '../language/quantity.js';
import { notation } from '../language/quantity-format.js';
import type { AnyModel } from '../model/model.js';
import {
  type Bandwidth,
  type GroupSizes,
  linkBetween,
  type Sizes,
  type SizeTable,
  UNNAMED,
} from '../sim/wire/sizes.js';
import type { Bandwidths } from '../sim/wire/transfers.js';
import { groupsCalledBy, reachedFrom } from './called-groups.js';
import type { NodeGroup, Scenario } from './scenario.js';

export const sizeField = (outside: Outside) =>
  distribution('size', 'A size such as 20kB, or a distribution.', outside);

export const bandwidthFields = {
  in: field({ is: 'bandwidth', positive: true, about: 'The bandwidth at which a node receives.' }).optional(),
  out: field({ is: 'bandwidth', positive: true, about: 'The bandwidth at which a node sends.' }).optional(),
};

export function printSizes({ requestSize, responseSize }: Sizes) {
  const print = (table: SizeTable) => {
    const texts = Object.fromEntries(
      Object.entries(table).map(([f, size]) => [f, printDistribution(size, 'size')]),
    );
    return texts[UNNAMED] ?? texts;
  };
  return {
    requestSize: requestSize && print(requestSize),
    responseSize: responseSize && print(responseSize),
  };
}

export const printBandwidth = (of: Bandwidth) =>
  of.in === of.out
    ? notation('bandwidth', of.in)
    : { in: notation('bandwidth', of.in), out: notation('bandwidth', of.out) };

/** The bandwidths of nodes, zones and regions, or `undefined` if none is stated. */
export function bandwidthsIn({ nodes, network }: Scenario): Bandwidths | undefined {
  const { zoneBandwidth: zone = Infinity, regionBandwidth: region = Infinity } = network;
  const ofGroups = new Map(
    nodes.flatMap(({ name, bandwidth }) => (bandwidth ? [[name, bandwidth] as const] : [])),
  );
  return ofGroups.size > 0 || Math.min(zone, region) < Infinity ? { ofGroups, zone, region } : undefined;
}

/** The names of all links between the regions of a scenario, or between the zones of each region. */
export function linksIn({ regions = [] }: Scenario, level: 'zone' | 'region'): readonly string[] {
  const sets = level === 'zone' ? regions.map(({ zones }) => zones) : [regions.map(({ name }) => name)];
  return sets.flatMap((places) =>
    places.flatMap((from) => places.flatMap((to) => (from === to ? [] : linkBetween(from, to)))),
  );
}

/** The sizes of all node groups and client groups, or `undefined` if the scenario states no size and no bandwidth. */
export function sizesIn(
  scenario: Scenario,
  models: ReadonlyMap<string, AnyModel>,
): ReadonlyMap<string, GroupSizes> | undefined {
  const { nodes, clients, network } = scenario;
  const ownOf = (group: NodeGroup) => group.responseSize ?? statedValueSize(group, models.get(group.model)!);
  const isNeeded =
    nodes.some((each) => each.requestSize ?? ownOf(each)) ||
    clients.some((each) => each.requestSize ?? each.responseSize) ||
    [network, ...network.links].some(({ bandwidth }) => bandwidth < Infinity) ||
    bandwidthsIn(scenario) !== undefined;
  if (!isNeeded) return undefined;
  const sizesOf = (group: NodeGroup): GroupSizes => {
    const {
      requestSize,
      params: { valueSize },
    } = group;
    const isCache = models.get(group.model)!.kind === 'cache';
    const responseSize =
      ownOf(group) ?? (isCache ? sourcesOf(group, nodes).map(ownOf).find(Boolean) : undefined);
    return {
      ...(requestSize && { requestSize }),
      ...(responseSize && { responseSize }),
      ...(typeof valueSize === 'number' && { valueSize }),
      mayMiss: isCache && groupsCalledBy(group).length === 0,
    };
  };
  return new Map<string, GroupSizes>([
    ...nodes.map((each) => [each.name, sizesOf(each)] as const),
    ...clients.map((each) => [each.name, each] as const),
  ]);
}

function statedValueSize(
  { params: { valueSize: value } }: NodeGroup,
  { params }: AnyModel,
): SizeTable | undefined {
  if (typeof value !== 'number') return undefined;
  const byDefault = parseQuantity('size', String(params.valueSize.default));
  return byDefault.ok && byDefault.value !== value ? { [UNNAMED]: { kind: 'constant', value } } : undefined;
}

/**
 * The groups whose data a cache holds, the nearest first: those behind it, or else those that its callers call after
 * it. A run does not see that data arrive if the cache starts warm.
 */
function sourcesOf(cache: NodeGroup, nodes: readonly NodeGroup[]): readonly NodeGroup[] {
  const after = (called: readonly string[]) =>
    called.includes(cache.name) ? called.slice(called.indexOf(cache.name) + 1) : [];
  const behind = groupsCalledBy(cache);
  return (behind.length > 0 ? behind : nodes.flatMap((each) => after(groupsCalledBy(each))))
    .flatMap((name) => [...reachedFrom(nodes, name)])
    .flatMap((name) => nodes.filter((each) => each.name === name));
}
