/** S3-FIFO (Yang et al., "FIFO queues are all you need for cache eviction", SOSP 2023, algorithm 1). */
import type { Store } from '../store.js';
import { NONE } from '../table.js';
import { definePolicy, type Eviction } from '../types.js';

const HITS_FOR_MAIN = 2;
const HITS_MAX = 3;

export const s3Fifo = definePolicy({
  name: 's3-fifo',
  doc: 'a small FIFO queue keeps rarely used keys out of the main one',
  create: (store) => create(store, false),
});

export const s3FifoFill = definePolicy({
  name: 's3-fifo-fill',
  doc: 's3-fifo, but new keys fill the main queue until the first eviction, as in later versions of libCacheSim',
  create: (store) => create(store, true),
});

function create(store: Store, fillsMain: boolean): Eviction {
  const { table } = store;
  const small = table.queue();
  const main = table.queue();
  const ghosts = table.queue(true);
  const smallLimit = store.segment(0.1);
  const ghostLimit = store.segment(0.9);
  let filling = fillsMain;

  function evictSmall(): void {
    while (small.used > 0 && table.counter(small.oldest) >= HITS_FOR_MAIN) table.move(small.oldest, main, 0);
    if (small.used > 0) store.evictTo(small.oldest, ghosts);
    table.trim(ghosts, ghostLimit);
  }

  function evictMain(): void {
    while (table.counter(main.oldest) > 0) table.move(main.oldest, main, table.counter(main.oldest) - 1);
    store.evict(main.oldest);
  }

  return {
    hit(slot) {
      const hits = table.counter(slot);
      table.setCounter(slot, hits + +(hits < HITS_MAX)); // avoids a branch that the CPU would often mispredict
    },
    insert(key, size, ghost) {
      if (ghost !== NONE) table.delete(ghost);
      if (size > smallLimit) return NONE;
      while (!store.fits(size)) {
        filling = false;
        if (main.used > store.capacity - smallLimit || small.used === 0) evictMain();
        else evictSmall();
      }
      // Reproduce a quirk of libCacheSim, which refuses an entry that is exactly as large as the small queue.
      if (size === smallLimit && ghost === NONE && !store.repair) return NONE;
      return store.add(key, size, ghost !== NONE || (filling && small.used >= smallLimit) ? main : small);
    },
  };
}
