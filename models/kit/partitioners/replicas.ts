/**
 * Replica sets: the members that store the copies of a key.
 *
 * Members are chosen in the partitioner's order, as in Dynamo's preference lists (DeCandia et al., SOSP 2007, §4.3).
 * Replicas are spread over zones as Cassandra's NetworkTopologyStrategy spreads them over racks. A member is skipped if
 * its zone already has a replica. Once every zone has one, the skipped members are used in order.
 */
import type { Key, Partitioner } from './types.js';
import { spreadOverZones } from './zones.js';

/** Up to `count` distinct members, the owner first. */
export const replicasOf = (partitioner: Partitioner, key: Key, count: number): readonly number[] =>
  createReplicas(partitioner, count)(key);

/** Returns a function that computes replica sets, for use with many keys. */
export function createReplicas(partitioner: Partitioner, count: number): (key: Key) => readonly number[] {
  if (count === 1) return (key) => [partitioner.owner(key)];
  const zones = partitioner.members.map(({ zone }) => zone);
  const spread = Math.min(count, new Set(zones).size);
  return (key) => {
    const chosen = spread > 1 ? spreadOverZones(partitioner.order(key), spread, zones) : [];
    if (chosen.length === count) return chosen;
    for (const candidate of partitioner.order(key))
      if (!chosen.includes(candidate) && chosen.push(candidate) === count) break;
    return chosen;
  };
}
