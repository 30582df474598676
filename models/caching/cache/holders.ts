/** Finds the nodes of a sharded cache that hold a key. */

import type { Json, NodeId } from '../../../src/model/index.js';
import { mix32 } from '../../kit/partitioners/hash/murmur3.js';
import {
  createReplicas,
  hashOf,
  keyOf,
  layoutOf,
  member,
  partitionerOf,
} from '../../kit/partitioners/index.js';
import { type ZonedGroup, zonesOf } from '../../kit/partitioners/zones.js';

/** Lists the nodes that cache a key, starting with the key's owner. */
type Holders = (key: Json) => readonly NodeId[];

interface Group extends ZonedGroup {
  readonly params: {
    readonly partitioner: Parameters<typeof layoutOf>[0] | 'none';
    readonly replicas: number;
    readonly zoneAware: boolean;
  };
  address(node: NodeId): string;
}

/** The nodes of a group and its callers share one function. */
const byMembers = new WeakMap<readonly NodeId[], Pick<Group, 'params'> & { readonly holders: Holders }>();

export function holdersIn(group: Group): Holders {
  const { members, params } = group;
  const known = byMembers.get(members);
  if (known?.params.partitioner === params.partitioner && known.params.replicas === params.replicas)
    return known.holders;
  const holders = createHolders(group);
  byMembers.set(members, { params, holders });
  return holders;
}

/** A request needs the holders of its key at each hop, so those of this many recent keys are kept. */
const RECENT = 1024;
/**
 * Rendezvous hashing scores every node for each key. In a larger group jump hashing stands in for it: both place each
 * key independently and uniformly, and the members of a cache never change.
 */
const SCORED_MAX = 64;

/** Rendezvous hashing follows no product, so a number needs no text and no particular hash function. It reads only the bits. */
const numberAsKey = (key: number, salt: number) => ({
  text: '',
  high: mix32(key ^ salt ^ 0x9e3779b1) | 0,
  low: mix32(key / 2 ** 32 + key) | 0,
});

function createHolders(group: Group): Holders {
  const { members, params } = group;
  if (members.length === 1 || params.partitioner === 'none') return () => members;
  const shards = new Shards(group, params.partitioner);
  return shards.holdersOf.bind(shards);
}

class Shards {
  private readonly members: readonly NodeId[];
  private readonly singles: readonly (readonly NodeId[])[];
  private readonly prefix: string;
  /** Set if numbers are hashed by `numberAsKey`. */
  private readonly salt: number | undefined;
  private readonly layout: ReturnType<typeof layoutOf>;
  private readonly placer: ReturnType<typeof partitionerOf>;
  /** Set if a key has several holders. */
  private readonly placesOf: ReturnType<typeof createReplicas> | undefined;
  private readonly keys = new Array<Json>(RECENT).fill(Number.NaN);
  private readonly holders: (readonly NodeId[])[];

  constructor(group: Group, partitioner: Parameters<typeof layoutOf>[0]) {
    const { members, params } = group;
    const isJump = partitioner === 'rendezvous' && members.length > SCORED_MAX;
    this.members = members;
    this.singles = members.map((id) => [id]);
    // Jump hashing ignores the addresses, so it gets one with each key.
    this.prefix = isJump ? group.address(members[0]!) : '';
    this.salt = isJump ? hashOf(this.prefix).low : partitioner === 'rendezvous' ? 0 : undefined;
    const zones = params.replicas === 1 ? undefined : zonesOf(group);
    this.layout = layoutOf(
      isJump ? 'jump' : partitioner,
      members.map((id, at) => member(group.address(id), 1, zones?.[at])),
    );
    this.placer = partitionerOf(this.layout);
    this.placesOf = params.replicas === 1 ? undefined : createReplicas(this.placer, params.replicas);
    this.holders = new Array<readonly NodeId[]>(RECENT).fill(members);
  }

  holdersOf(key: Json): readonly NodeId[] {
    const slot = typeof key === 'number' ? key & (RECENT - 1) : 0;
    if (this.keys[slot] !== key) {
      this.keys[slot] = key;
      this.holders[slot] = this.find(key);
    }
    return this.holders[slot]!;
  }

  private find(key: Json): readonly NodeId[] {
    const { salt, placesOf } = this;
    const hashed =
      salt !== undefined && typeof key === 'number'
        ? numberAsKey(key, salt)
        : keyOf(this.prefix + String(key), this.layout.settings.hash);
    if (placesOf === undefined) return this.singles[this.placer.owner(hashed)]!;
    return placesOf(hashed).map((place) => this.members[place]!);
  }
}
