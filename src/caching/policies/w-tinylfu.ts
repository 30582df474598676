/**
 * W-TinyLFU (Einziger, Friedman and Manes, ACM ToS 2017): an LRU window of 1 % before a segmented LRU of 20 % and 80 %.
 * As in libCacheSim, a key is counted when it enters the window, when it leaves it, and at each hit in the main part.
 */
import { createFrequencies } from '../frequencies.js';
import { createSegments } from '../segments.js';
import { NONE } from '../table.js';
import { definePolicy } from '../types.js';

/** Counts are halved after this many hits for each unit of the main part’s size. */
const HITS_PER_HALVING = 32;

export const wTinyLfu = definePolicy({
  name: 'w-tinylfu',
  doc: 'a key from a small LRU window replaces an entry only if it is requested more often',
  create(store, { bytes, capacity }) {
    const { table } = store;
    const window = table.queue();
    const windowLimit = store.segment(0.01);
    const mainLimit = store.capacity - windowLimit;
    const main = createSegments(store, [store.segment(0.2, mainLimit), store.segment(0.8, mainLimit)]);
    // libCacheSim provides for one key per byte, which takes gigabytes.
    const frequencies = createFrequencies(capacity === Infinity ? 0 : mainLimit, bytes ? 2 ** 24 : 2 ** 27);
    const fitsMain = (size: number) => store.used - window.used + size <= mainLimit;
    const beats = (key: number, victim: number) =>
      victim !== NONE && frequencies.estimate(key) > frequencies.estimate(table.key(victim));
    let hits = 0;

    /** Moves entries from the window to the main part until one loses against the victim there. */
    function evict(): void {
      while (window.used > 0) {
        const slot = window.oldest;
        const key = table.key(slot);
        const size = table.size(slot);
        const admitted = fitsMain(size) || beats(key, main.victim());
        frequencies.add(key);
        if (!admitted) {
          store.evict(slot);
          return;
        }
        while (!fitsMain(size)) store.evict(main.victim());
        table.move(slot, main.queueFor(size));
      }
      store.evict(main.victim());
    }

    return {
      hit(slot) {
        if (table.queueOf(slot) === window) return table.move(slot, window);
        main.hit(slot);
        frequencies.add(table.key(slot));
        if (++hits % (HITS_PER_HALVING * mainLimit) === 0) frequencies.halve();
      },
      insert(key, size) {
        if (size > windowLimit) return NONE;
        while (!store.fits(size)) evict();
        frequencies.add(key);
        return store.add(key, size, window);
      },
    };
  },
});
