/**
 * The attempts that wait for a reply, indexed by request id. Tracing uses the same table for its pending requests.
 *
 * Ids are consecutive and most attempts are short, so nearly all attempts fit in a ring buffer. The rest overflow into
 * a map. This is much faster than a map alone.
 */
import type { Attempt } from './edge.js';

const FIRST_SLOTS = 64;
/** The array grows to keep at least this many slots for each attempt. */
const SLOTS_EACH = 4;

const empty = <T>(slots: number) => new Array<T | undefined>(slots).fill(undefined);

export class Waiting<T extends { readonly id: number } = Attempt> {
  private slots = empty<T>(FIRST_SLOTS);
  private readonly others = new Map<number, T>();
  size = 0;

  add(attempt: T): void {
    const { slots } = this;
    const slot = attempt.id & (slots.length - 1);
    const older = slots[slot];
    slots[slot] = attempt;
    this.size++;
    if (older !== undefined) this.displace(older);
  }

  find(id: number): T | undefined {
    const attempt = this.slots[id & (this.slots.length - 1)];
    if (attempt !== undefined && attempt.id === id) return attempt;
    return this.others.size === 0 ? undefined : this.others.get(id);
  }

  /** Removes an attempt. Returns false if the attempt was no longer waiting. */
  remove(attempt: T): boolean {
    const slot = attempt.id & (this.slots.length - 1);
    if (this.slots[slot] === attempt) this.slots[slot] = undefined;
    else if (!this.others.delete(attempt.id)) return false;
    this.size--;
    return true;
  }

  private displace(attempt: T): void {
    this.others.set(attempt.id, attempt);
    if (this.size * SLOTS_EACH <= this.slots.length) return;
    const slots = empty<T>(2 * this.slots.length);
    for (const each of this.slots) if (each !== undefined) slots[each.id & (slots.length - 1)] = each;
    this.slots = slots;
  }

  /** The ids above `after` and up to `last` that are waiting. */
  idsBetween(after: number, last: number): number[] {
    const ids: number[] = [];
    if (this.size === 0) return ids;
    if (last - after > this.slots.length + this.size)
      return this.all().flatMap(({ id }) => (id > after ? id : []));
    for (let id = after + 1; id <= last; id++) if (this.find(id) !== undefined) ids.push(id);
    return ids;
  }

  /** Returns all waiting attempts in the order of their ids. */
  all(): readonly T[] {
    return [...this.slots.filter((attempt) => attempt !== undefined), ...this.others.values()].sort(
      (a, b) => a.id - b.id,
    );
  }
}
