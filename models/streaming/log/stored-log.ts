/** One broker's copy of a partition. It stands for the files and the page cache, so it outlives a crash. */
import type { Batch, LogRecord } from '../protocol.js';
import { canPack, SEGMENT_BATCHES, Segment } from './segment.js';

export const endOf = ({ offset, records }: Batch): number => offset + records.length;

const endOfPart = (part: Batch | Segment): number => (part instanceof Segment ? part.end : endOf(part));

export class StoredLog {
  /** A segment stands for its batches until one of them is needed. */
  private batches: (Batch | Segment)[] = [];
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
    const part = this.batches[this.partOf(offset)];
    if (part instanceof Segment && part.isPacked && offset >= part.offset) return part.recordAt(offset);
    const batch = part instanceof Segment ? this.batchAt(this.indexOf(offset)) : part;
    return batch?.records[offset - batch.offset];
  }

  /** The batches from the one that contains `offset` up to `end`. It stops after `recordsMax` records. */
  read(offset: number, end: number, recordsMax: number): Batch[] {
    const first = this.indexOf(offset);
    let next = first;
    for (; next < this.batches.length; next++) {
      const batch = this.batchAt(next)!;
      if (endOf(batch) > end || batch.offset - offset >= recordsMax) break;
    }
    return this.batches.slice(first, next) as Batch[];
  }

  /** Returns the latest epoch in this log that is at most `epoch`, and the offset at which that epoch ends. */
  endOfEpoch(epoch: number): { readonly epoch: number; readonly end: number } {
    for (let i = this.batches.length - 1; i >= 0; i--) {
      const part = this.batches[i]!;
      if (part.epoch <= epoch) return { epoch: part.epoch, end: endOfPart(part) };
    }
    return { epoch: -1, end: this.start };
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
    const kept = this.indexOf((this.batches[this.indexOf(offset)]?.offset ?? this.end) - 1);
    const removed = this.batches.splice(0, kept);
    this.start = this.batches[0]?.offset ?? this.start;
    return removed.some((each) => each instanceof Segment)
      ? removed.flatMap((each) => (each instanceof Segment ? each.unpack() : each))
      : (removed as Batch[]);
  }

  /** Empties the log, which then continues at `offset`. */
  restartAt(offset: number): void {
    this.batches = [];
    this.start = this.end = this.flushed = this.highWatermark = offset;
    this.truncations++;
  }

  /**
   * Packs the batches that all these logs share from `offset` on, a whole segment at a time.
   *
   * @returns the offset at which to go on later
   */
  static pack(logs: readonly StoredLog[], offset: number): number {
    const end = Math.min(...logs.map(({ highWatermark }) => highWatermark));
    for (let from = Math.max(offset, ...logs.map(({ start }) => start)); ;) {
      const starts = logs.map((log) => log.indexOf(from));
      const [own, ...others] = logs.map((log, i) =>
        log.batches.slice(starts[i], starts[i]! + SEGMENT_BATCHES),
      );
      const batches = own as Batch[];
      if (batches.length < SEGMENT_BATCHES || endOf(batches.at(-1)!) > end) return from;
      from = endOf(batches.at(-1)!);
      const isAlike = (batch: Batch, i: number) =>
        canPack(batch) && batch.epoch === batches[0]!.epoch && others.every((each) => each[i] === batch);
      if (!batches.every(isAlike)) continue;
      const segment = new Segment(batches);
      for (const [i, log] of logs.entries()) log.batches.splice(starts[i]!, SEGMENT_BATCHES, segment);
    }
  }

  private batchAt(index: number): Batch | undefined {
    const part = this.batches[index];
    if (part instanceof Segment) this.batches.splice(index, 1, ...part.unpack());
    return this.batches[index] as Batch | undefined;
  }

  /** The index of the first batch that ends after `offset`. Its segment is unpacked. */
  private indexOf(offset: number): number {
    const index = this.partOf(offset);
    const part = this.batches[index];
    return part === this.batchAt(index) ? index : this.partOf(offset);
  }

  /** The index of the first batch or segment that ends after `offset`. */
  private partOf(offset: number): number {
    let high = this.batches.length;
    // Each batch has a record, and most readers are close to the end.
    let low = Math.max(0, high - Math.max(0, this.end - offset));
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (endOfPart(this.batches[middle]!) > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}
