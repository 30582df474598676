/**
 * Shuffle sharding. Each tenant gets a random subset of the members (a shard), so two tenants rarely have the same shard.
 *
 * Colm MacCárthaigh, "Shuffle Sharding: Massive and Magical Fault Isolation", 2014, and "Workload Isolation Using
 * Shuffle-Sharding", Amazon Builders' Library, 2019. Shards are chosen by rendezvous hashing, so removing a member changes
 * only the shards that contained it.
 */
import type { Algorithm, Layout, Partitioner } from '../types.js';
import { rendezvous } from './rendezvous.js';

export const shuffle: Algorithm = {
  name: 'shuffle',
  about: 'shuffle sharding: each tenant uses its own random subset of the nodes',
  source: 'MacCárthaigh, Amazon Builders’ Library, 2019',
  weighted: true,
  reads: ['hash', 'shardSize'],
  movesLeast: true,
  probesAll: true,
  confines: true,
  build(layout: Layout): Partitioner {
    const { members, owner, order } = rendezvous.build(layout);
    return { members, owner, order: (key) => [...order(key)].slice(0, layout.settings.shardSize) };
  },
};

export interface Overlap {
  /** Number of members that two tenants share. */
  readonly shared: number;
  readonly odds: number;
}

/** Returns the number of possible shards, which is the binomial coefficient C(members, shardSize). */
export const shardCount = (members: number, shardSize: number): bigint => choose(members, shardSize);

/**
 * Returns, for each j, the probability that two tenants share exactly j members. With n members and shards of size k,
 * this is the hypergeometric probability C(k, j) C(n - k, k - j) / C(n, k).
 */
export function overlaps(members: number, shardSize: number): readonly Overlap[] {
  const all = choose(members, shardSize);
  return Array.from({ length: shardSize + 1 }, (_, shared) => ({
    shared,
    odds: ratio(choose(shardSize, shared) * choose(members - shardSize, shardSize - shared), all),
  }));
}

function choose(n: number, k: number): bigint {
  if (k < 0 || k > n) return 0n;
  let ways = 1n;
  for (let i = 1; i <= Math.min(k, n - k); i++)
    ways = (ways * BigInt(n - Math.min(k, n - k) + i)) / BigInt(i);
  return ways;
}

/** The double closest to a fraction of two integers. */
function ratio(part: bigint, whole: bigint): number {
  if (part === 0n) return 0;
  const shift = whole.toString().length - part.toString().length + 25;
  return Number(`${(part * BigInt(`1${'0'.repeat(shift)}`)) / whole}e-${shift}`);
}
