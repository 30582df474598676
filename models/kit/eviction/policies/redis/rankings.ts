/** How Redis ranks the keys that it has sampled. */
import { SECOND } from '../../../../../src/kernel/time.js';
import { Column } from '../../column.js';
import type { Store } from '../../store.js';
import type { Slot } from '../../table.js';

export interface Ranking {
  start?(slot: Slot): void;
  hit?(slot: Slot): void;
  /** The key with the highest score is evicted. */
  score(slot: Slot): number;
}

const COUNTER_START = 5;
const COUNTER_MAX = 255;
/** The values of the Redis settings `lfu-log-factor` and `lfu-decay-time`. */
const LOG_FACTOR = 10;
const DECAY = 60 * SECOND;

/** Ranks keys by idle time. Keys used in the same second rank equally, so a busy cache evicts almost at random. */
export const byIdleTime = (store: Store): Ranking => new IdleTimes(store);

class IdleTimes implements Ranking {
  private readonly usedAt = new Column();

  constructor(private readonly store: Store) {}

  start(slot: Slot): void {
    this.hit(slot);
  }

  hit(slot: Slot): void {
    this.usedAt.set(slot, Math.floor(this.store.now / SECOND));
  }

  score(slot: Slot): number {
    return Math.floor(this.store.now / SECOND) - this.usedAt.get(slot);
  }
}

/** Ranks keys by an access counter, which grows logarithmically with hits and drops by 1 every minute. */
export function byFrequency(store: Store): Ranking {
  /** The minute in which each counter will have decayed to 0. */
  const zeroAt = new Column();
  const minute = () => Math.floor(store.now / DECAY);
  const counterOf = (slot: Slot) => Math.max(0, zeroAt.get(slot) - minute());
  return {
    start: (slot) => zeroAt.set(slot, minute() + COUNTER_START),
    hit(slot) {
      const counter = counterOf(slot);
      const chance = 1 / (LOG_FACTOR * Math.max(0, counter - COUNTER_START) + 1);
      if (counter < COUNTER_MAX && store.random() < chance) zeroAt.set(slot, minute() + counter + 1);
    },
    score: (slot) => COUNTER_MAX - counterOf(slot),
  };
}

export const byExpiry = (store: Store): Ranking => ({ score: (slot) => -store.expiry.get(slot) });
