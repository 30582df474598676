/** Redis’ active expiry: ten times a second it samples keys with a time to live, and goes on while many have expired. */
import { MILLISECOND } from '../../../kernel/time.js';
import type { SlotSet } from '../../slot-set.js';
import type { Store } from '../../store.js';
import type { Slot } from '../../table.js';

const PERIOD = 100 * MILLISECOND;
const SAMPLE = 20;
const EXPIRED_SHARE_MAX = 0.1;
/** A cycle ends after 25 ms. This many keys fitted into that time on the measured machine. */
const KEYS_PER_CYCLE = 10_000;

/** Runs one cycle, and returns the time of the next. Calls `remove` before it deletes a key. */
export function expiryCycle(
  store: Store,
  volatile: SlotSet,
  remove: (slot: Slot) => void,
  until: number,
): number {
  const { slots } = volatile;
  for (let seen = 0; seen < KEYS_PER_CYCLE; seen += SAMPLE) {
    const before = slots.length;
    for (let i = Math.min(SAMPLE, before) - 1; i >= 0; i--) {
      const slot = before <= SAMPLE ? slots[i]! : volatile.draw(store.random);
      if (!store.expired(slot)) continue;
      remove(slot);
      store.delete(slot, 'expired');
    }
    if (before - slots.length <= SAMPLE * EXPIRED_SHARE_MAX) break;
  }
  return (slots.length === 0 ? until - (until % PERIOD) : store.now) + PERIOD;
}
