/**
 * Maps keys to slots, and slots to nodes.
 *
 * The number of slots is fixed, as in Redis Cluster (16,384 slots) and Dynamo's third strategy (SOSP 2007, §6.2). The
 * replicas of a slot are taken from the partitioner's preference list and spread over zones.
 */
import type { Json, NodeId } from '../../../src/model/index.js';
import {
  changed,
  keyOf,
  type Layout,
  layoutOf,
  type Member,
  member,
  ownersOf,
  partitionerOf,
  remainder,
  replicasOf,
} from '../../kit/partitioners/index.js';
import { zoneOf } from '../../kit/partitioners/zones.js';
import type { Durable, View } from './messages.js';
import type { Group, Params } from './types.js';

const HASH = 'murmur3-128';
/**
 * The size of the Maglev table, which must be a prime much larger than the number of members and slots. Building a
 * table of the default size would dominate the run time.
 */
const TABLE_SIZE = 2039;

export function slotOfKey(key: Json, { slots }: Pick<Params, 'slots'>): number {
  const { high, low } = keyOf(JSON.stringify(key), HASH);
  return remainder(high, low, slots);
}

/** The nodes of a group and its callers share one configuration. Each node has its own copy of the parameters. */
const byMembers = new WeakMap<readonly NodeId[], Map<string, Durable>>();

/** The initial configuration, in which every slot is held by its target nodes. */
export function firstConfig(group: Group): Durable {
  const { initialMembers, partitioner, virtualNodes, slots, replicas } = group.params;
  return byMembers
    .getOrInsertComputed(group.members, () => new Map())
    .getOrInsertComputed([initialMembers, partitioner, virtualNodes, slots, replicas].join(), () =>
      createFirstConfig(group),
    );
}

function createFirstConfig(group: Group): Durable {
  const { params, members } = group;
  const nodes = members.length === 1 ? members : members.slice(1, 1 + memberCount(members.length, params));
  const layout = firstLayout(nodes, group);
  const targets = slotTargets(layout, group);
  const views = targets.map((holders) => ({ number: 1, owner: holders[0]!, holders }));
  const config = { version: 1, change: 1, views, targets, gone: [], complete: true };
  return { config, layout, wanted: nodes.map((node) => group.name(node)) };
}

/** The initial number of members. It excludes spare nodes, and excludes the coordinator unless that is the only node. */
export const memberCount = (nodes: number, { initialMembers }: Pick<Params, 'initialMembers'>): number =>
  Math.max(1, Math.min(nodes - 1, initialMembers || Infinity));

function firstLayout(nodes: readonly NodeId[], group: Group): Layout {
  const { params, members } = group;
  const { partitioner, virtualNodes } = params;
  const holders = nodes.map((node) => memberOf(node, group));
  // AnchorHash needs spare capacity, because a membership change adds members before it removes others.
  return layoutOf(partitioner, holders, {
    points: virtualNodes,
    tableSize: TABLE_SIZE,
    capacity: 2 * members.length,
  });
}

/** A member with the address and the zone of its node. */
function memberOf(node: NodeId, group: Group): Member {
  return member(group.address(node), 1, zoneOf(node, group));
}

/** The layout with exactly the nodes of these names. Adds members before removing others. */
export function layoutWith(layout: Layout, names: readonly string[], group: Group): Layout {
  const wanted = group.members
    .filter((node) => names.includes(group.name(node)))
    .map((node) => memberOf(node, group));
  const present = layout.members.map(({ id }) => id);
  const added = wanted
    .filter(({ id }) => !present.includes(id))
    .reduce((before, each) => changed(before, { kind: 'add', member: each }), layout);
  return present
    .filter((id) => !wanted.some((each) => each.id === id))
    .reduce((before, id) => changed(before, { kind: 'remove', id }), added);
}

/** Target nodes of each slot, the owner first. */
export function slotTargets(layout: Layout, group: Group): readonly (readonly NodeId[])[] {
  const { params } = group;
  const partitioner = partitionerOf(layout);
  const nodes = new Map(group.members.map((node) => [group.address(node), node]));
  const keys = {
    length: params.slots,
    at: (slot: number) => keyOf(`slot ${slot}`, layout.settings.hash),
  };
  return [...ownersOf(partitioner, keys)].map((owner, slot) => {
    // Put the owner first explicitly. With bounded loads, it may not be the first node of the preference list.
    function* order(key: ReturnType<typeof keyOf>) {
      yield owner;
      for (const place of partitioner.order(key)) if (place !== owner) yield place;
    }
    return replicasOf({ ...partitioner, order }, keys.at(slot), params.replicas).map(
      (place) => nodes.get(partitioner.members[place]!.id)!,
    );
  });
}

/** Whether a slot is held by its target nodes. */
export const isAt = ({ owner, holders }: View, target: readonly NodeId[]): boolean =>
  owner === target[0] && holders.length === target.length && target.every((id) => holders.includes(id));
