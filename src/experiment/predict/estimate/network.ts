/** The mean latency and the bandwidth between two groups. */

import { sumOf } from '../../../kernel/collect.js';
import { log } from '../../../kernel/math.js';
import { mean, variance } from '../../../language/distributions/index.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Prefer } from '../../../model/policy.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { placesOfNodes } from '../../../sim/places/placement.js';
import { distanceBetween, type Site, topologyOf } from '../../../sim/places/regions.js';
import { linkBetween } from '../../../sim/world/wire/sizes.js';
import type { Member } from './groups.js';
import type { Spread } from './spread.js';

/** The messages from one group to another. */
export interface Path {
  /** One way, in ns. */
  readonly latency: number;
  /** Half of the slowest of this many round trips, in ns. */
  slowest(count: number): number;
  /** Bytes per second from one node to one other node. */
  readonly bandwidth: number;
  /** The limited links between zones or regions, each with the share of the messages that cross it. */
  readonly links: readonly { readonly resource: string; readonly capacity: number; readonly share: number }[];
  /** The shares of the messages that cross zones within a region, and that cross regions. */
  readonly betweenZones: number;
  readonly betweenRegions: number;
}

/** The nodes at one end of a path. The primary is the first node, as it is until a failover. */
export type End = 'all' | 'primary' | 'replicas';

export const endOf = ({ any, primary, replica, 'every replica': every }: Spread): End =>
  any > 0 || (primary > 0 && replica + every > 0) ? 'all' : primary > 0 ? 'primary' : 'replicas';

/** A rule for single nodes limits the bandwidth of their whole group, but does not change its latency. */
export function pathBetween(
  { network, regions }: Scenario,
  from: Member,
  to: Member,
  prefer?: Prefer,
  ends: readonly [End, End] = ['all', 'all'],
): Path {
  const rulesFor = (matches: (selector: Selector, group: Member) => boolean) =>
    network.links.find(
      (rule) =>
        (matches(rule.from, from) && matches(rule.to, to)) ||
        (rule.both && matches(rule.from, to) && matches(rule.to, from)),
    ) ?? network;
  const topology = regions && topologyOf(regions, network.latency, network.zoneLatency);
  const sitesOf = ({ placement, nodes }: Member, end: End) => {
    const all = placement && regions ? placesOfNodes(placement, regions, nodes) : [''];
    const places =
      end === 'all' || all.length === 1 ? all : end === 'primary' ? all.slice(0, 1) : all.slice(1);
    return [...Map.groupBy(places, (place) => place)].map(([place, { length }]) => ({
      site: topology?.sites.get(place),
      count: length,
    }));
  };
  const senders = sitesOf(from, ends[0]);
  const receivers = sitesOf(to, ends[1]);
  const excludesSelf = from === to && ends.every((end) => end === 'all');
  const pairs = senders.flatMap(({ site: a, count }) => {
    const others = receivers.map((b) => ({ ...b, count: b.count - (excludesSelf && b.site === a ? 1 : 0) }));
    const near = (kind: 'zone' | 'region') =>
      others.filter(({ site }) => a?.[kind] && site?.[kind] === a[kind]);
    const choices =
      prefer?.kind === 'zone'
        ? [near('zone'), near('region')]
        : prefer?.kind === 'region'
          ? [near('region')]
          : [];
    const chosen = choices.find(({ length }) => length > 0) ?? others;
    const all =
      sumOf(senders, (each) => each.count) *
      Math.max(
        1,
        sumOf(chosen, (each) => each.count),
      );
    return chosen.map((b) => ({ a, b: b.site, share: (count * b.count) / all }));
  });
  const shareOf = (holds: (a: Site, b: Site) => unknown) =>
    sumOf(pairs, ({ a, b, share }) => (a && b && to.model && holds(a, b) ? share : 0));
  const { latency } = rulesFor(covers);
  const farthest = Math.max(
    0,
    ...pairs.map(({ a, b, share }) => (share > 0 ? distanceBetween(topology, a, b) : 0)),
  );
  return {
    latency: mean(latency) + sumOf(pairs, ({ a, b, share }) => share * distanceBetween(topology, a, b)),
    // The largest of n values lies about √(2 ln n) standard deviations above their mean. The cap is for heavy tails.
    slowest: (count) =>
      mean(latency) +
      farthest +
      Math.min(Math.sqrt(log(count) * variance(latency)), (count - 1) * mean(latency)),
    bandwidth: rulesFor(touches).bandwidth,
    links:
      from.model && to.model
        ? pairs.flatMap(({ a, b, share }) => (a && b ? linksOf(network, a, b, share) : []))
        : [],
    betweenZones: shareOf((a, b) => a.region === b.region && a.zone && b.zone && a.zone !== b.zone),
    betweenRegions: shareOf((a, b) => a.region !== b.region),
  };
}

function linksOf(network: Scenario['network'], from: Site, to: Site, share: number): Path['links'] {
  const level = from.region === to.region ? 'zone' : 'region';
  const capacity = network[`${level}Bandwidth`] ?? Infinity;
  return from !== to && from[level] && to[level] && share > 0 && capacity < Infinity
    ? [{ resource: linkBetween(from[level], to[level]), capacity, share }]
    : [];
}

/** Whether the selector matches all nodes of the group. */
export const covers = (selector: Selector, group: Member): boolean =>
  selector.kind === 'union'
    ? selector.of.some((each) => covers(each, group))
    : selector.kind === 'all' ||
      ((selector.kind === 'group' || group.nodes === 1) && touches(selector, group));

/** Whether the selector names the group or some of its nodes. */
export function touches(selector: Selector, group: Member): boolean {
  if (selector.kind === 'union') return selector.of.some((each) => touches(each, group));
  if (selector.kind === 'random') return touches(selector.of, group);
  return selector.kind === 'all' || ('group' in selector && selector.group === group.name);
}
