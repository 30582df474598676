/** memcached’s `slab_automove`: once a second, a page may move from the class with the oldest items to one that evicts young ones. */
import type { SizeClass } from './size-class.js';
import type { Slabs } from './slabs.js';

const WINDOW_SECONDS = 30;
const AGE_RATIO = 0.8;
const PAGES_KEPT = 2;

export function automove(slabs: Slabs, second: number): void {
  const total = slabs.classes.reduce((sum, { evictions }) => sum + evictions, 0);
  let oldest: SizeClass | undefined;
  let youngest: SizeClass | undefined;
  for (const each of slabs.classes) {
    each.evictionShares[second % WINDOW_SECONDS] = each.evictions / Math.max(total, 1);
    each.evictions = 0;
    // Pages that deletions or expiry have emptied are free for every class.
    for (; each.freeChunks > (PAGES_KEPT + 0.5) * each.chunksPerPage; each.pages--) slabs.freePages++;
    if (each.pages > PAGES_KEPT && each.age > (oldest?.age ?? 0)) oldest = each;
    if (each.age < (youngest?.age ?? Infinity) && isShort(each)) youngest = each;
  }
  if (oldest === undefined || youngest === undefined || youngest.age >= AGE_RATIO * oldest.age) return;
  oldest.pages--;
  youngest.pages++;
  while (oldest.freeChunks < 0) oldest.evict();
}

/** Whether a class evicted in more than half of the window, or had over a quarter of the evictions on average. */
function isShort({ evictionShares, freeChunks, chunksPerPage }: SizeClass): boolean {
  if (freeChunks > chunksPerPage) return false;
  const shares = evictionShares.filter((share) => share > 0);
  return shares.length > WINDOW_SECONDS / 2 || shares.reduce((a, b) => a + b, 0) > WINDOW_SECONDS / 4;
}
