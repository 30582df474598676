/** The disk reads of a lookup in an LSM tree, given its Bloom filters and block cache. Filters and indexes are in memory. */
import { exp } from '../../../../src/model/index.js';
import type { Settings } from './settings.js';
import { sum } from './tree.js';

/**
 * Probabilities for one sorted run: it holds the key, its Bloom filter gives a false positive, a block is not cached.
 */
export interface RunOdds {
  readonly holds: number;
  readonly falsePositive: number;
  readonly miss: number;
}

/** The false positive rate with the optimal number of hashes (Broder and Mitzenmacher, 2004), or 1 without a filter. */
export const falsePositiveRate = (bitsPerKey: number): number => exp(-bitsPerKey * Math.LN2 * Math.LN2);

/** The cache is LRU, by Che's approximation: a block stays cached for a fixed number of lookups after its last use. */
export function oddsOf(runs: readonly number[], { stored, cache, bloomBitsPerKey }: Settings): RunOdds[] {
  const falsePositive = falsePositiveRate(bloomBitsPerKey);
  let reached = 1;
  const used = runs.map((bytes) => {
    const holds = Math.min(1, bytes / stored);
    const usesPerByte = (reached * (holds + (1 - holds) * falsePositive)) / bytes;
    reached *= 1 - holds;
    return { bytes, holds, usesPerByte };
  });
  const cachedFor = (stay: number) => sum(used.map((run) => run.bytes * (1 - exp(-run.usesPerByte * stay))));
  let low = 1e-3;
  let high = 1e21;
  for (let step = 0; step < 20; step++) {
    const middle = Math.sqrt(low * high);
    if (cachedFor(middle) < cache) low = middle;
    else high = middle;
  }
  return used.map(({ holds, usesPerByte }) => ({ holds, falsePositive, miss: exp(-usesPerByte * low) }));
}

/** Looks up a key that exists, from the newest run to the oldest. */
export function diskReads(odds: readonly RunOdds[], host: { random(): number }): number {
  let reads = 0;
  for (const { holds, falsePositive, miss } of odds) {
    // One draw decides both whether the run has the key and whether the disk is read.
    const draw = host.random();
    if (draw < holds) return draw < holds * miss ? reads + 1 : reads;
    if (draw - holds < (1 - holds) * falsePositive * miss) reads++;
  }
  return reads;
}
