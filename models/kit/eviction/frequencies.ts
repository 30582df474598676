/**
 * The frequency sketch of W-TinyLFU: a counting Bloom filter with 0.1 % false positives. It uses the same size and hash
 * functions as libCacheSim, because different hash collisions can change the miss ratio by half a percentage point.
 */
import { xxh64 } from '../partitioners/index.js';
import { Column } from './column.js';
import type { Slot } from './table.js';

const HASHES = 10;
/** Counters per key for a false positive rate of 0.1 %, which is ln 1000 / (ln 2)². */
const COUNTERS_PER_KEY = 14.37758756605117;
const COUNT_MAX = 0xffff;
const FIRST_SEED = { high: 0, low: 0x12345678 };
const STEP_SEED = { high: 0, low: 0x12344321 };

/**
 * Creates a sketch for `keys` keys, with at most `countersMax` counters. If that cap applies, the sketch increments only
 * the smallest counters of a key (conservative update), which recovers most of the lost precision.
 */
export function createFrequencies(keys: number, countersMax: number) {
  const wanted = Math.max(Math.ceil(keys * COUNTERS_PER_KEY), HASHES);
  const counters = new Uint16Array(Math.min(wanted, countersMax));
  const [firsts, steps] = [new Column(), new Column()];
  const bytes = new Uint8Array(8);
  const view = new DataView(bytes.buffer);
  /** The positions of the counters for the entry whose frequency was last estimated. */
  const positions = new Int32Array(HASHES);

  function estimate(slot: Slot): number {
    const first = firsts.get(slot);
    const step = steps.get(slot);
    let least = COUNT_MAX;
    for (let i = 0; i < HASHES; i++) {
      positions[i] = ((first + Math.imul(i, step)) >>> 0) % (counters.length >>> 0);
      least = Math.min(least, counters[positions[i]!]!);
    }
    return least;
  }

  return {
    /** Computes and stores the hashes of a new entry's key. */
    assign(slot: Slot, key: number): void {
      view.setInt32(0, key, true);
      view.setInt32(4, Math.floor(key / 2 ** 32), true);
      firsts.set(slot, xxh64(bytes, FIRST_SEED).low);
      steps.set(slot, xxh64(bytes, STEP_SEED).low);
    },
    estimate,
    add(slot: Slot): void {
      const least = estimate(slot);
      const ceiling = wanted > countersMax ? Math.min(least + 1, COUNT_MAX) : COUNT_MAX;
      for (let i = 0; i < HASHES; i++) if (counters[positions[i]!]! < ceiling) counters[positions[i]!]!++;
    },
    halve(): void {
      for (let i = 0; i < counters.length; i++) counters[i]! >>= 1;
    },
  };
}
