/**
 * Parses libCacheSim's `oracleGeneral` records, in little-endian order: time in seconds (uint32), id (uint64), size
 * (uint32), and the position of the next request (int64). That position only serves to notice a damaged file.
 */
import type { KeyNumbers } from './key-numbers.js';
import type { Parser } from './parser.js';
import { BATCH, BrokenTrace, type Requests } from './requests.js';

const RECORD_BYTES = 24;

export class OracleParser implements Parser {
  readonly format = 'oracleGeneral';
  readonly columns = { time: [1], key: [2], size: [3] };
  done = 0;
  private rest: Uint8Array = new Uint8Array(0);
  private readonly numbers: KeyNumbers;

  constructor(numbers: KeyNumbers) {
    this.numbers = numbers;
  }

  *add(more: Uint8Array, into: Requests): Generator<Requests> {
    const bytes = Buffer.concat([this.rest, more]);
    let at = 0;
    for (; at + RECORD_BYTES <= bytes.length; at += RECORD_BYTES) {
      this.parse(bytes, at, into);
      if (into.length === BATCH) yield into;
    }
    this.rest = bytes.subarray(at);
  }

  end(): Iterable<Requests> {
    if (this.rest.length === 0) return [];
    throw new BrokenTrace(`expected ${RECORD_BYTES} bytes, found ${this.rest.length}; the file is truncated`);
  }

  private parse(bytes: Uint8Array, at: number, into: Requests): void {
    if (!isRecord(bytes, at))
      throw new BrokenTrace(
        'expected a record that ends in the position of the next request or -1, found other bytes',
      );
    const i = into.length++;
    into.times[i] = wordAt(bytes, at);
    into.keys[i] = this.numbers.ofId(wordAt(bytes, at + 4), wordAt(bytes, at + 8));
    into.sizes[i] = wordAt(bytes, at + 12);
    this.done++;
  }
}

/** Whether the file starts with valid records. Up to 64 are tested, because other binary files can match a few by chance. */
export function hasRecords(head: Uint8Array): boolean {
  const length = Math.min(64, Math.floor(head.length / RECORD_BYTES));
  return length > 0 && Array.from({ length }).every((_, i) => isRecord(head, i * RECORD_BYTES));
}

/** Whether the record's last field is a plausible position: below 2^40, negative, or the largest int64. */
function isRecord(bytes: Uint8Array, at: number): boolean {
  const high = wordAt(bytes, at + 20);
  return high < 256 || high === 0xffffffff || high === 0x7fffffff;
}

const wordAt = (bytes: Uint8Array, at: number): number =>
  (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
