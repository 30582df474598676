/** One broker's copy of a partition. It stands for the files and the page cache, so it outlives a crash. */
import type { Batch, LogRecord } from '../protocol.js';

export const endOf = ({ offset, records }: Batch): number => offset + records.length;

export class StoredLog {
  batches: Batch[] = [];
  /** The offset of the first batch. */
  start = 0;
  /** The offset of the next record. */
  end = 0;
  /** The records below this offset survive a crash. */
  flushed = 0;
  /** The records below this offset are committed, as far as this broker knows. */
  highWatermark = 0;
  /** Counts truncations, so that a flush does not cover records that were appended after it began. */
  truncations = 0;

  /** The leader epoch of the last batch, or -1. */
  get lastEpoch(): number {
    return this.batches.at(-1)?.epoch ?? -1;
  }

  append(batch: Batch): void {
    this.batches.push(batch);
    this.end = endOf(batch);
  }

  recordAt(offset: number): LogRecord | undefined {
    const batch = this.batches[this.indexOf(offset)];
    return batch?.records[offset - batch.offset];
  }

  /** The batches from the one that contains `offset` up to `end`. It stops after `recordsMax` records. */
  read(offset: number, end: number, recordsMax: number): Batch[] {
    const found: Batch[] = [];
    for (let i = this.indexOf(offset); i < this.batches.length; i++) {
      const batch = this.batches[i]!;
      if (endOf(batch) > end || batch.offset - offset >= recordsMax) break;
      found.push(batch);
    }
    return found;
  }

  /** Returns the latest epoch in this log that is at most `epoch`, and the offset at which that epoch ends. */
  endOfEpoch(epoch: number): { readonly epoch: number; readonly end: number } {
    let i = this.batches.length - 1;
    while (i >= 0 && this.batches[i]!.epoch > epoch) i--;
    const last = this.batches[i];
    return last === undefined ? { epoch: -1, end: this.start } : { epoch: last.epoch, end: endOf(last) };
  }

  /** Removes the batch that contains `offset`, and all later ones. */
  truncate(offset: number): void {
    if (offset < this.start) this.restartAt(offset);
    if (offset >= this.end) return;
    this.end = this.batches.splice(this.indexOf(offset))[0]?.offset ?? this.start;
    this.flushed = Math.min(this.flushed, this.end);
    this.highWatermark = Math.min(this.highWatermark, this.end);
    this.truncations++;
  }

  /**
   * Removes and returns the batches that end at or before `offset`, except the last one, which preserves the leader
   * epoch.
   */
  discard(offset: number): Batch[] {
    const removed = this.batches.splice(0, this.indexOf(offset) - 1);
    this.start = this.batches[0]?.offset ?? this.start;
    return removed;
  }

  /** Empties the log, which then continues at `offset`. */
  restartAt(offset: number): void {
    this.batches = [];
    this.start = this.end = this.flushed = this.highWatermark = offset;
    this.truncations++;
  }

  /** The index of the first batch that ends after `offset`. */
  private indexOf(offset: number): number {
    let high = this.batches.length;
    // Each batch has a record, and most readers are close to the end.
    let low = Math.max(0, high - Math.max(0, this.end - offset));
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (endOf(this.batches[middle]!) > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}
