/**
 * Requests that wait for a reply, or anything else about them, indexed by request id.
 *
 * Ids are consecutive and most requests are short, so nearly all of them fit in a ring buffer. The rest overflow into
 * a map. This is much faster than a map alone.
 */

const FIRST_SLOTS = 64;
/** The array grows to keep at least this many slots for each item. */
const SLOTS_EACH = 4;
/** Up to this size, it grows whenever two items meet in a slot. */
const SMALL = 2048;

const empty = <T>(slots: number) => new Array<T | undefined>(slots).fill(undefined);

export class Waiting<T extends { readonly id: number }> {
  private slots = empty<T>(FIRST_SLOTS);
  private readonly others = new Map<number, T>();
  size = 0;

  add(item: T): void {
    const { slots } = this;
    const slot = item.id & (slots.length - 1);
    const older = slots[slot];
    slots[slot] = item;
    this.size++;
    if (older !== undefined) this.displace(older);
  }

  find(id: number): T | undefined {
    const item = this.slots[id & (this.slots.length - 1)];
    if (item !== undefined && item.id === id) return item;
    return this.others.size === 0 ? undefined : this.others.get(id);
  }

  /** Removes an item. Returns false if it was no longer waiting. */
  remove(item: T): boolean {
    const slot = item.id & (this.slots.length - 1);
    if (this.slots[slot] === item) this.slots[slot] = undefined;
    else if (!this.others.delete(item.id)) return false;
    this.size--;
    return true;
  }

  private displace(item: T): void {
    this.others.set(item.id, item);
    if (Math.max(SMALL, this.size * SLOTS_EACH) <= this.slots.length) return;
    const slots = empty<T>(2 * this.slots.length);
    for (const each of this.slots) if (each !== undefined) slots[each.id & (slots.length - 1)] = each;
    this.slots = slots;
  }

  /** The ids above `after` and up to `last` that are waiting. */
  idsBetween(after: number, last: number): number[] {
    const ids: number[] = [];
    if (this.size === 0) return ids;
    if (last - after > this.slots.length + this.size) {
      for (const { id } of this.all()) if (id > after) ids.push(id);
    } else for (let id = after + 1; id <= last; id++) if (this.find(id) !== undefined) ids.push(id);
    return ids;
  }

  /** Returns all items in the order of their ids. */
  all(): readonly T[] {
    return [...this.slots.filter((item) => item !== undefined), ...this.others.values()].sort(
      (a, b) => a.id - b.id,
    );
  }
}
