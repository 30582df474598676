/**
 * Models memcached's eviction, as measured with version 1.6.18. Memory is divided into pages, each of which belongs to
 * one size class. Each class has an LRU, and background threads move items and pages. A cache that counts entries has a
 * single class.
 */
import { MILLISECOND, SECOND } from '../../../../src/kernel/time.js';
import type { Settings, Store } from '../store.js';
import { NONE, type Slot } from '../table.js';
import { definePolicy, type Eviction } from '../types.js';
import { automove } from './memcached/automove.js';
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
