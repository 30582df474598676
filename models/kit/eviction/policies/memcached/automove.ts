/** Models memcached’s `slab_automove`, which moves up to one page per second from the size class with the oldest items to a class that is short of memory. */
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
