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

/** Lists the nodes that cache a key, starting with the key's owner. */
type Holders = (key: Json) => readonly NodeId[];

interface Group {
  readonly params: {
    readonly partitioner: Parameters<typeof layoutOf>[0] | 'none';
    readonly replicas: number;
  };
  readonly members: readonly NodeId[];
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
  const {
    members,
    params: { partitioner, replicas },
  } = group;
  if (members.length === 1 || partitioner === 'none') return () => members;
  const singles = members.map((id) => [id]);
  const isJump = partitioner === 'rendezvous' && members.length > SCORED_MAX;
  // Jump hashing ignores the addresses, so it gets one with each key.
  const prefix = isJump ? group.address(members[0]!) : '';
  const salt = isJump ? hashOf(prefix).low : 0;
  const layout = layoutOf(
    isJump ? 'jump' : partitioner,
    members.map((id) => member(group.address(id))),
  );
  const placer = partitionerOf(layout);
  const placesOf = createReplicas(placer, replicas);
  const keys = new Array<Json>(RECENT).fill(Number.NaN);
  const holders = new Array<readonly NodeId[]>(RECENT).fill(members);
  return (key) => {
    const slot = typeof key === 'number' ? key & (RECENT - 1) : 0;
    if (keys[slot] !== key) {
      const hashed =
        partitioner === 'rendezvous' && typeof key === 'number'
          ? numberAsKey(key, salt)
          : keyOf(prefix + String(key), layout.settings.hash);
      keys[slot] = key;
      holders[slot] =
        replicas === 1 ? singles[placer.owner(hashed)]! : placesOf(hashed).map((place) => members[place]!);
    }
    return holders[slot]!;
  };
}
