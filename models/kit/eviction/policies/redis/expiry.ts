/** Models active expiry in Redis. Ten times a second, it deletes expired keys in random samples until it finds few. */
import { MILLISECOND } from '../../../../../src/kernel/time.js';
import type { Buckets } from '../../buckets.js';
import type { Store } from '../../store.js';
import { NONE, type Slot } from '../../table.js';

const PERIOD = 100 * MILLISECOND;
const SAMPLE = 20;
const EXPIRED_SHARE_MAX = 0.1;
/**
 * Maximum number of keys per cycle. Redis limits a cycle to 25 ms, which was enough for this many keys in measurements.
 */
const KEYS_PER_CYCLE = 10_000;

/** Runs one cycle, and returns the time of the next. Calls `remove` before it deletes a key. */
export function expiryCycle(
  store: Store,
  volatile: Buckets,
  remove: (slot: Slot) => void,
  until: number,
): number {
  for (let budget = KEYS_PER_CYCLE; budget > 0; ) {
    const before = volatile.count;
    let seen = 0;
    while (seen < Math.min(SAMPLE, before) && volatile.count > 0) {
      for (let slot = volatile.sweep(), older = NONE; slot !== NONE; slot = older, seen++) {
        older = volatile.older(slot);
        if (!store.expired(slot)) continue;
        remove(slot);
        store.delete(slot, 'expired');
      }
    }
    if (before - volatile.count <= seen * EXPIRED_SHARE_MAX) break;
    budget -= seen;
  }
  return (volatile.count === 0 ? until - (until % PERIOD) : store.now) + PERIOD;
}
