/**
 * Replica sets: the members that store the copies of a key.
 *
 * Members are chosen in the partitioner's order, as in Dynamo's preference lists (DeCandia et al., SOSP 2007, §4.3).
 * Replicas are spread over zones as Cassandra's NetworkTopologyStrategy spreads them over racks. A member is skipped if
 * its zone already has a replica. Once every zone has one, the skipped members are used in order.
 */
import type { Key, Partitioner } from './types.js';

/** Up to `count` distinct members, the owner first. */
export const replicasOf = (partitioner: Partitioner, key: Key, count: number): readonly number[] =>
  createReplicas(partitioner, count)(key);

/** Returns a function that computes replica sets, for use with many keys. */
export function createReplicas(partitioner: Partitioner, count: number): (key: Key) => readonly number[] {
  if (count === 1) return (key) => [partitioner.owner(key)];
  const zones = new Set(partitioner.members.map(({ zone }) => zone)).size;
  return (key) => choose(partitioner, key, count, zones);
}

function choose(partitioner: Partitioner, key: Key, count: number, zones: number): readonly number[] {
  const { members } = partitioner;
  const used = new Set<string>();
  const chosen: number[] = [];
  const passed: number[] = [];
  for (const candidate of partitioner.order(key)) {
    const { zone } = members[candidate]!;
    if (used.size < zones && used.has(zone)) passed.push(candidate);
    else chosen.push(candidate);
    used.add(zone);
    if (used.size === zones) chosen.push(...passed.splice(0));
    if (chosen.length >= count) break;
  }
  return [...chosen, ...passed].slice(0, count);
}
