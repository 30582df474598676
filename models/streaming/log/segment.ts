/** Keeps consecutive batches of one epoch as numbers, which take less memory than objects. A backlog may have millions of records. */
import type { Json } from '../../../src/model/index.js';
import type { Batch, LogRecord } from '../protocol.js';

/** The number of batches in a segment. */
export const SEGMENT_BATCHES = 256;

/** A record has a mark if it begins a batch, its id, its timestamp, its producer and its send. */
const FIELDS = 5;

/** The records of transactions are known by their identity, so they must remain the same objects. */
export const canPack = ({ records }: Batch): boolean =>
  records.every(({ transaction }) => transaction === undefined);

export class Segment {
  readonly offset: number;
  readonly end: number;
  readonly epoch: number;
  #packed: { readonly numbers: Float64Array; readonly bodies: readonly Json[] } | undefined;
  readonly #batches: Batch[] = [];

  constructor(batches: readonly Batch[]) {
    const last = batches.at(-1)!;
    this.offset = batches[0]!.offset;
    this.end = last.offset + last.records.length;
    this.epoch = last.epoch;
    const numbers = new Float64Array(FIELDS * (this.end - this.offset));
    const bodies = new Array<Json>(2 * (this.end - this.offset));
    let i = 0;
    for (const { records } of batches)
      for (const record of records) {
        const at = FIELDS * i;
        numbers[at] = Number(record === records[0]);
        numbers[at + 1] = record.id;
        numbers[at + 2] = record.timestamp;
        numbers[at + 3] = record.producer;
        numbers[at + 4] = record.send;
        bodies[2 * i] = record.key;
        bodies[2 * i++ + 1] = record.value;
      }
    this.#packed = { numbers, bodies };
  }

  get isPacked(): boolean {
    return this.#packed !== undefined;
  }

  /** Makes a copy of one record. The segment must still be packed. */
  recordAt(offset: number): LogRecord {
    const { numbers, bodies } = this.#packed!;
    const i = offset - this.offset;
    const at = FIELDS * i;
    return {
      id: numbers[at + 1]!,
      key: bodies[2 * i]!,
      value: bodies[2 * i + 1]!,
      timestamp: numbers[at + 2]!,
      // If V8 stored these as doubles, it would have to convert each new record to that layout.
      producer: numbers[at + 3]! | 0,
      send: Math.trunc(numbers[at + 4]!),
    };
  }

  /** Every call returns the same objects, so that the replicas go on sharing them. */
  unpack(): readonly Batch[] {
    if (this.#packed === undefined) return this.#batches;
    const { numbers } = this.#packed;
    for (let offset = this.offset, end = offset; offset < this.end; offset = end) {
      do end++;
      while (numbers[FIELDS * (end - this.offset)] === 0);
      const records = new Array<LogRecord>(end - offset);
      for (let i = offset; i < end; i++) records[i - offset] = this.recordAt(i);
      this.#batches.push({ offset, epoch: this.epoch, records });
    }
    this.#packed = undefined;
    return this.#batches;
  }
}
