/**
 * The ring: which nodes store a key, and which nodes are their fallbacks.
 *
 * DeCandia et al., SOSP 2007, §4.2 and §6.2 (strategy 3: partitions of equal size). Each node has one position, and a
 * key is stored by the N nodes from its position on. In zones, nodes are skipped to spread the replicas. Pure functions.
 */
import type { NodeId } from '../../../src/model/index.js';
import { mix32 } from '../../kit/partitioners/index.js';
import { spreadOverZones, type Zones } from '../../kit/partitioners/zones.js';

/** FNV-1a over UTF-16 code units with a final mix, so that similar strings get distant hashes; 32 bits. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return mix32(hash);
}

/** Number of replicas of a key. */
export const replicasOf = (members: number, replicas: number): number =>
  replicas === 0 ? members : Math.min(replicas, members);

/** The index of a key's first replica. */
export const positionOf = (slot: string, members: number): number => hashOf(slot) % members;

/** The N replicas of a key, then the other nodes in the order in which they serve as fallbacks. */
export function preference(
  slot: string,
  members: readonly NodeId[],
  replicas: number,
  zones?: Zones,
): { readonly owners: readonly NodeId[]; readonly others: readonly NodeId[] } {
  const n = replicasOf(members.length, replicas);
  const start = positionOf(slot, members.length);
  const order = [...members.slice(start), ...members.slice(0, start)];
  if (zones === undefined || n === members.length)
    return { owners: order.slice(0, n), others: order.slice(n) };
  const positions = order.map((_, i) => (start + i) % members.length);
  const owners = spreadOverZones(positions, n, zones).map((at) => members[at]!);
  return { owners, others: order.filter((node) => !owners.includes(node)) };
}
