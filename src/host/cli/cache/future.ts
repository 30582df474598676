/**
 * Records, for Belady's policy, when the key of each request is read next. A temporary file holds the key and a position
 * for each request (16 bytes), so that traces may be larger than memory.
 */
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { reason } from '../../files/read.js';
import { KeyMap, sampleHashOf } from '../../traces/key-map.js';
import { BATCH, READ, type Requests } from '../../traces/requests.js';
import { UsageError } from '../exit.js';

const BYTES = 16;
const SALT = 0x27d4eb2f;

/** To use this class, call `add` for every batch, run `link`, and then call `fill` for the same batches. */
export class Future {
  private readonly file: number;
  private readonly pairs = new Float64Array(2 * BATCH);
  private added = 0;
  private filled = 0;

  constructor() {
    const path = join(tmpdir(), `foretell-${randomUUID()}`);
    this.file = writing(() => openSync(path, 'wx+', 0o600));
    unlinkSync(path); // the file stays open, and its space is freed even if the process crashes
  }

  /**
   * Appends a batch. If `operations` is true, a cached entry counts as useless when a write or delete precedes its next
   * read.
   */
  add(batch: Requests, operations: boolean): void {
    for (let i = 0; i < batch.length; i++) {
      this.pairs[2 * i] = batch.keys[i]!;
      this.pairs[2 * i + 1] = operations && batch.operations[i] !== READ ? Infinity : this.added + i;
    }
    this.write(this.added, batch.length);
    this.added += batch.length;
  }

  /**
   * Scans the file backwards, and stores in each request the position of the next request for its key. Each of the
   * `rounds` handles a subset of the keys that fits into memory. Yields the progress, from 0 to 1.
   */
  *link(rounds: number): Generator<number> {
    const { pairs, added } = this;
    for (let round = 0; round < rounds; round++) {
      const later = new KeyMap(1);
      for (let end = added; end > 0; end -= BATCH) {
        const length = Math.min(BATCH, end);
        this.read(end - length, length);
        for (let i = 2 * length - 2; i >= 0; i -= 2) {
          if (Math.floor(sampleHashOf(pairs[i]!, SALT) * rounds) !== round) continue;
          const at = later.place(pairs[i]!) + 1;
          const next = later.cells[at] || Infinity;
          later.cells[at] = pairs[i + 1]!;
          pairs[i + 1] = next;
        }
        this.write(end - length, length);
        yield (round + 1 - (end - length) / added) / rounds;
      }
    }
  }

  fill({ keys, next, length }: Requests): void {
    this.read(this.filled, length);
    this.filled += length;
    for (let i = 0; i < length; i++) {
      if (this.pairs[2 * i] !== keys[i] || this.filled > this.added)
        throw new UsageError('belady reads the trace twice, but the file changed between the two passes');
      next[i] = this.pairs[2 * i + 1]!;
    }
  }

  close(): void {
    closeSync(this.file);
  }

  private read(position: number, length: number): void {
    readSync(this.file, this.pairs, 0, length * BYTES, position * BYTES);
  }

  private write(position: number, length: number): void {
    for (let done = 0; done < length * BYTES;)
      done += writing(() =>
        writeSync(this.file, this.pairs, done, length * BYTES - done, position * BYTES + done),
      );
  }
}

function writing(act: () => number): number {
  try {
    return act();
  } catch (error) {
    throw new UsageError(
      `belady needs ${BYTES} bytes per request in ${tmpdir()}: ${reason(error)}; set TMPDIR to another folder`,
    );
  }
}
