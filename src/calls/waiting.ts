/**
 * Attempts that wait for a reply, by request id.
 *
 * Ids are consecutive and most attempts are short, so nearly all fit in an array; the others are in a map. Much faster
 * than a map alone.
 */
import type { Attempt } from './operation.js';

const SLOTS = 1024;

export class Waiting {
  private readonly slots = new Array<Attempt | undefined>(SLOTS).fill(undefined);
  private readonly others = new Map<number, Attempt>();
  size = 0;

  add(attempt: Attempt): void {
    this.size++;
    const slot = attempt.id & (SLOTS - 1);
    if (this.slots[slot] === undefined) this.slots[slot] = attempt;
    else this.others.set(attempt.id, attempt);
  }

  find(id: number): Attempt | undefined {
    const attempt = this.slots[id & (SLOTS - 1)];
    if (attempt !== undefined && attempt.id === id) return attempt;
    return this.others.size === 0 ? undefined : this.others.get(id);
  }

  /** False if it was no longer waiting. */
  remove({ id }: Attempt): boolean {
    const slot = id & (SLOTS - 1);
    if (this.slots[slot]?.id === id) this.slots[slot] = undefined;
    else if (!this.others.delete(id)) return false;
    this.size--;
    return true;
  }

  all(): readonly Attempt[] {
    return [...this.slots.filter((attempt) => attempt !== undefined), ...this.others.values()];
  }
}
