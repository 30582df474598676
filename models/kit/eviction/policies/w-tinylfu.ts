/**
 * W-TinyLFU (Einziger, Friedman and Manes, ACM ToS 2017). New keys enter an LRU window that takes 1 % of the cache. The
 * main part is a segmented LRU, split 20 % to 80 %. As in libCacheSim, a key's frequency is incremented when the key
 * enters the window, when it leaves the window, and at each hit in the main part.
 */

import { xxh64 } from '../../partitioners/index.js';
import { Column } from '../column.js';
import { createSegments } from '../segments.js';
import { NONE, type Slot } from '../table.js';
import { definePolicy } from '../types.js';

/** All frequencies are halved whenever the number of hits reaches this multiple of the main part’s size. */
const HITS_PER_HALVING = 32;

export const wTinyLfu = definePolicy({
  name: 'w-tinylfu',
  doc: 'new keys enter a small LRU window, and then replace only entries that are requested less often',
  create(store, { bytes, capacity, sample = 1 }) {
    const { table } = store;
    const window = table.queue();
    const windowLimit = store.segment(0.01);
    const mainLimit = store.capacity - windowLimit;
    const main = createSegments(store, [store.segment(0.2, mainLimit), store.segment(0.8, mainLimit)]);
    // Cap the sketch size. libCacheSim sizes the sketch for one key per byte of capacity, which takes gigabytes.
    const frequencies = createFrequencies(
      capacity === Infinity ? 0 : mainLimit,
      bytes ? Math.ceil(2 ** 24 * sample) : 2 ** 27,
    );
    const fitsMain = (size: number) => store.used - window.used + size <= mainLimit;
    const beats = (slot: Slot, victim: Slot) =>
      victim !== NONE && frequencies.estimate(slot) > frequencies.estimate(victim);
    let hits = 0;

    /**
     * Moves entries from the window to the main part, until an entry loses the frequency comparison with the main
     * part's victim.
     */
    function evict(): void {
      while (window.used > 0) {
        const slot = window.oldest;
        const size = table.size(slot);
        const admitted = fitsMain(size) || beats(slot, main.victim());
        frequencies.add(slot);
        if (!admitted) {
          store.evict(slot);
          return;
        }
        if (!fitsMain(size)) store.evict(main.victim());
        const queue = main.withRoom(size);
        while (queue === undefined && !fitsMain(size)) store.evict(main.victim());
        table.move(slot, queue ?? main.lowest);
      }
      store.evict(main.victim());
    }

    return {
      hit(slot) {
        if (table.queueOf(slot) === window) return table.move(slot, window);
        main.hit(slot);
        frequencies.add(slot);
        if (++hits % (HITS_PER_HALVING * mainLimit) === 0) frequencies.halve();
      },
      insert(key, size) {
        if (size > windowLimit) return NONE;
        while (!store.fits(size)) evict();
        const slot = store.add(key, size, window);
        frequencies.assign(slot, key);
        frequencies.add(slot);
        return slot;
      },
    };
  },
});

const HASHES = 10;
/** Counters per key for a false positive rate of 0.1 %, which is ln 1000 / (ln 2)². */
const COUNTERS_PER_KEY = 14.37758756605117;
const COUNT_MAX = 0xffff;
const FIRST_SEED = { high: 0, low: 0x12345678 };
const STEP_SEED = { high: 0, low: 0x12344321 };

/**
 * The frequency sketch of W-TinyLFU: a counting Bloom filter with 0.1 % false positives. It uses the same size and hash
 * functions as libCacheSim, because different hash collisions can change the miss ratio by half a percentage point.
 *
 * Creates a sketch for `keys` keys, with at most `countersMax` counters. If that cap applies, the sketch increments only
 * the smallest counters of a key (conservative update), which recovers most of the lost precision.
 */
function createFrequencies(keys: number, countersMax: number) {
  const wanted = Math.max(Math.ceil(keys * COUNTERS_PER_KEY), HASHES);
  const counters = new Uint16Array(Math.min(wanted, countersMax));
  const firsts = new Column();
  const steps = new Column();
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
