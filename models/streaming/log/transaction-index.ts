/** Which transactions are open and which were aborted in one partition, according to its committed records (KIP-98). */
import { countHolding } from '../../../src/model/index.js';
import { type Isolation, type LogRecord, nameOf } from '../protocol.js';

export class TransactionIndex {
  /** The offsets of the records of each open transaction. The oldest transaction comes first. */
  private readonly open = new Map<string, number[]>();
  /** The offsets of markers and of aborted records, each in ascending order. */
  private readonly markers: number[] = [];
  private readonly aborted: number[] = [];

  /** The first offset of the oldest open transaction. */
  get firstOpen(): number {
    return this.open.values().next().value?.[0] ?? Infinity;
  }

  /** Called for each record that the high watermark passes. */
  add(offset: number, { transaction, marker }: LogRecord): void {
    if (transaction === undefined) return;
    const name = nameOf(transaction);
    const offsets = this.open.get(name) ?? [];
    if (marker === undefined) {
      offsets.push(offset);
      this.open.set(name, offsets);
      return;
    }
    this.open.delete(name);
    this.markers.push(offset);
    if (marker === 'abort')
      for (const each of offsets) this.aborted.splice(below(this.aborted, each), 0, each);
  }

  /** Forgets the records from `end` on, which the partition has lost. */
  truncate(end: number): void {
    for (const offsets of [this.markers, this.aborted, ...this.open.values()])
      offsets.length = below(offsets, end);
    for (const [name, { length }] of this.open) if (length === 0) this.open.delete(name);
  }

  /** The offsets from `from` up to `to` that a reader skips. */
  hidden(isolation: Isolation, from: number, to: number): number[] {
    return this.skippedBy(isolation).flatMap((offsets) =>
      offsets.slice(below(offsets, from), below(offsets, to)),
    );
  }

  countHidden(isolation: Isolation, from: number, to: number): number {
    return this.skippedBy(isolation).reduce(
      (sum, offsets) => sum + below(offsets, to) - below(offsets, from),
      0,
    );
  }

  private skippedBy(isolation: Isolation): readonly (readonly number[])[] {
    return isolation === 'read-committed' ? [this.markers, this.aborted] : [this.markers];
  }
}

/** The number of the sorted offsets that are below `limit`. */
const below = (offsets: readonly number[], limit: number): number =>
  countHolding(offsets.length, (i) => offsets[i]! < limit);
