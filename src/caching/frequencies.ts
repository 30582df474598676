/** The sketch of W-TinyLFU: a counting Bloom filter for 0.1 % false positives, as in libCacheSim. */
import { hash } from './table.js';

const HASHES = 10;
const COUNTERS_PER_KEY = 14.3776;
const COUNT_MAX = 0xffff;

/**
 * Approximate counts, made for `keys` keys but with at most `countersMax` counters. A filter that is cut short increments only
 * the smallest counters of a key, which makes up for most of the lost precision.
 */
export function createFrequencies(keys: number, countersMax: number) {
  const wanted = Math.max(Math.ceil(keys * COUNTERS_PER_KEY), 2 * HASHES);
  const counters = new Uint16Array(Math.min(wanted, countersMax));
  const scale = counters.length / 2 ** 32;
  /** The counters of the key that was estimated last. */
  const positions = new Int32Array(HASHES);

  function estimate(key: number): number {
    const first = hash(key);
    const step = hash(-1 - key);
    let least = COUNT_MAX;
    for (let i = 0; i < HASHES; i++) {
      positions[i] = ((first + Math.imul(i, step)) >>> 0) * scale;
      least = Math.min(least, counters[positions[i]!]!);
    }
    return least;
  }

  return {
    estimate,
    add(key: number): void {
      const least = estimate(key);
      const ceiling = wanted > countersMax ? Math.min(least + 1, COUNT_MAX) : COUNT_MAX;
      for (let i = 0; i < HASHES; i++) if (counters[positions[i]!]! < ceiling) counters[positions[i]!]!++;
    },
    halve(): void {
      for (let i = 0; i < counters.length; i++) counters[i]! >>= 1;
    },
  };
}
