/**
 * The offsets of publishes, by which a leader recognises a retry (KIP-98).
 *
 * The ids of publishes rise with time, so most arrive in order. Those are kept in a sorted list, and a new one needs no search.
 */
import { countHolding } from '../../../src/model/index.js';

/** Identifies all attempts of one publish. */
export type PublishId = number;

/**
 * Drops the first numbers of a list. A list never gives up its capacity, so one that loses most of its numbers is copied.
 * Copying a draining backlog each time would be slow.
 */
export function withoutFirst(list: number[], count: number): number[] {
  if (2 * count > list.length) return list.slice(count);
  list.splice(0, count);
  return list;
}

export class PublishIndex {
  private highest = -Infinity;
  private ids: PublishId[] = [];
  private offsets: number[] = [];
  /** The publishes that came after one with a higher id. */
  private readonly overtaken = new Map<PublishId, number>();

  offsetOf(id: PublishId): number | undefined {
    if (id > this.highest) return undefined;
    const { ids } = this;
    const index = countHolding(ids.length, (i) => ids[i]! < id);
    return this.overtaken.get(id) ?? (ids[index] === id ? this.offsets[index] : undefined);
  }

  add(id: PublishId, offset: number): void {
    if (id <= this.highest) {
      // The markers of a broker share one id, and the map must stay in the order of offsets.
      this.overtaken.delete(id);
      this.overtaken.set(id, offset);
      return;
    }
    this.highest = id;
    this.ids.push(id);
    this.offsets.push(offset);
  }

  /** Forgets the publishes below an offset. They must have been added in the order of their offsets. */
  forgetBelow(start: number): void {
    const { offsets, overtaken } = this;
    const count = countHolding(offsets.length, (i) => offsets[i]! < start);
    this.ids = withoutFirst(this.ids, count);
    this.offsets = withoutFirst(offsets, count);
    for (const [id, offset] of overtaken) {
      if (offset >= start) break;
      overtaken.delete(id);
    }
  }
}
