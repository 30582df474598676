/** Keeps consecutive batches of one epoch as numbers, which takes a quarter of their memory. A backlog may have millions of records. */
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

  /** Every call returns the same objects, so that the replicas go on sharing them. */
  unpack(): readonly Batch[] {
    if (this.#packed === undefined) return this.#batches;
    const { numbers, bodies } = this.#packed;
    this.#packed = undefined;
    let records: LogRecord[] = [];
    for (let i = 0, at = 0; at < numbers.length; i++, at += FIELDS) {
      const record = {
        id: numbers[at + 1]!,
        key: bodies[2 * i]!,
        value: bodies[2 * i + 1]!,
        timestamp: numbers[at + 2]!,
        producer: numbers[at + 3]! | 0,
        send: numbers[at + 4]!,
      };
      if (numbers[at] === 0) records.push(record);
      else {
        records = [record];
        this.#batches.push({ offset: this.offset + i, epoch: this.epoch, records });
      }
    }
    return this.#batches;
  }
}
