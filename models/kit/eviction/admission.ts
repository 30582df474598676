/** Admission control: decides whether a key that is not cached is passed to the eviction policy. */
import type { Settings, Store } from './store.js';
import { NONE, Table } from './table.js';

export type Admission = (key: number, size: number) => boolean;

/**
 * Creates the admission filter, or returns `undefined` if every key is admitted. Keys that await admission are
 * remembered in a FIFO queue as large as the cache.
 */
export function admissionOf(store: Store, settings: Settings): Admission | undefined {
  const { admitAfter = 1, admitShare = 1 } = settings;
  if (admitAfter === 1 && admitShare === 1) return undefined;
  const table = new Table();
  const waiting = table.queue();
  return (key, size) => {
    const known = table.find(key);
    const slot = known === NONE ? table.add(key, size || 1, waiting) : known;
    const offers = Math.min(table.counter(slot) + 1, admitAfter);
    const admitted = offers === admitAfter && (admitShare === 1 || store.random() < admitShare);
    if (admitted || size > store.capacity) table.delete(slot);
    else table.setCounter(slot, offers);
    table.trim(waiting, store.capacity);
    return admitted;
  };
}
