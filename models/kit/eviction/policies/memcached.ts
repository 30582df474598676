/**
 * Models memcached's eviction, as measured with version 1.6.18. Memory is divided into pages, each of which belongs to
 * one size class. Each class has an LRU, and background threads move items and pages. A cache that counts entries has a
 * single class.
 */
import { MILLISECOND, SECOND } from '../../../../src/kernel/time.js';
import type { Settings, Store } from '../store.js';
import { NONE, type Slot } from '../table.js';
import { definePolicy, type Eviction } from '../types.js';
import type { SizeClass } from './memcached/size-class.js';
import { Slabs } from './memcached/slabs.js';

const CRAWL_SECONDS = 60;

export const memcached = [
  definePolicy({
    name: 'memcached-lru',
    doc: 'a segmented LRU for each size class; memory moves between classes slowly',
    needs: 'time',
    create: modern,
  }),
  definePolicy({
    name: 'memcached-old-lru',
    doc: 'memcached with -o no_modern: hits promote an item at most once a minute; memory is never rebalanced',
    needs: 'time',
    create(store, { bytes = false }) {
      const slabs = new Slabs(store, bytes);
      return { ...storage(slabs), hit: (slot) => slabs.classOf(slot).bumpRarely(slot) };
    },
  }),
] as const;

const storage = (slabs: Slabs) => ({
  insert: (key: number, size: number) => slabs.makeRoom(size)?.add(key, size) ?? NONE,
  remove: (slot: Slot) => slabs.classOf(slot).release(),
});

function modern(store: Store, { bytes = false }: Settings): Eviction {
  const slabs = new Slabs(store, bytes);
  let lastSecond = 0;
  /** A lower bound on the expiry times of all items. */
  let firstExpiry = Infinity;

  function everySecond(second: number): void {
    if (bytes) automove(slabs, second);
    if (second % CRAWL_SECONDS === 0 && firstExpiry <= store.now)
      firstExpiry = Math.min(...slabs.classes.map((sizeClass) => sizeClass.crawl()));
  }

  return {
    ...storage(slabs),
    hit: (slot) => slabs.classOf(slot).hit(slot),
    written(slot) {
      firstExpiry = Math.min(firstExpiry, store.expiry.get(slot));
    },
    maintain(until) {
      const afterNextUse = until + MILLISECOND;
      if (slabs.classes.length === 0) return afterNextUse;
      const second = Math.floor(store.now / SECOND);
      if (second > lastSecond) everySecond(second);
      lastSecond = second;
      let busy = false;
      for (const sizeClass of slabs.classes) busy = sizeClass.balance() || busy;
      return Math.max(store.now + MILLISECOND, busy ? 0 : Math.min(afterNextUse, (second + 1) * SECOND));
    },
  };
}

const WINDOW_SECONDS = 30;
const AGE_RATIO = 0.8;
const PAGES_KEPT = 2;

/** Models memcached’s `slab_automove`, which moves up to one page per second from the size class with the oldest items to a class that is short of memory. */
function automove(slabs: Slabs, second: number): void {
  const total = slabs.classes.reduce((sum, { evictions }) => sum + evictions, 0);
  let oldest: SizeClass | undefined;
  let youngest: SizeClass | undefined;
  for (const each of slabs.classes) {
    each.evictionShares[second % WINDOW_SECONDS] = each.evictions / Math.max(total, 1);
    each.evictions = 0;
    // Return pages that were emptied by deletion or expiry to the shared pool.
    for (; each.freeChunks > (PAGES_KEPT + 0.5) * each.chunksPerPage; each.pages--) slabs.freePages++;
    if (each.pages > PAGES_KEPT && each.age > (oldest?.age ?? 0)) oldest = each;
    if (each.age < (youngest?.age ?? Infinity) && isShort(each)) youngest = each;
  }
  if (oldest === undefined || youngest === undefined || youngest.age >= AGE_RATIO * oldest.age) return;
  oldest.pages--;
  youngest.pages++;
  while (oldest.freeChunks < 0) oldest.evict();
}

/**
 * Whether a size class is short of memory. It is if it evicted items in over half of the last 30 seconds, or if it
 * caused over a quarter of all evictions in that time.
 */
function isShort({ evictionShares, freeChunks, chunksPerPage }: SizeClass): boolean {
  if (freeChunks > chunksPerPage) return false;
  const shares = evictionShares.filter((share) => share > 0);
  return shares.length > WINDOW_SECONDS / 2 || shares.reduce((a, b) => a + b, 0) > WINDOW_SECONDS / 4;
}
