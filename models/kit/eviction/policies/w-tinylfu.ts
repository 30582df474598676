/**
 * W-TinyLFU (Einziger, Friedman and Manes, ACM ToS 2017). New keys enter an LRU window that takes 1 % of the cache. The
 * main part is a segmented LRU, split 20 % to 80 %. As in libCacheSim, a key's frequency is incremented when the key
 * enters the window, when it leaves the window, and at each hit in the main part.
 */
import { createFrequencies } from '../frequencies.js';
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
