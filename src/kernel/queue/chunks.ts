/**
 * A pool of chunks, which are fixed-size blocks of queue entries. Each bucket of the ladder queue is a list of chunks.
 *
 * Buckets write and read consecutive memory, which is essential for speed with a million pending events. Chunk 0 is
 * never allocated, so that 0 can mean "none".
 */
import { invariant } from '../invariant.js';
import { ENTRIES_MAX } from './limits.js';

/** A chunk holds `CHUNK_SIZE` entries; the entry at position `p` is in chunk `p >> CHUNK_SHIFT`. */
export const CHUNK_SHIFT = 4;
export const CHUNK_SIZE = 1 << CHUNK_SHIFT;
export const CHUNK_MASK = CHUNK_SIZE - 1;

/** The initial number of chunks. They are allocated on first use, because most short runs never need the ladder queue. */
const FIRST_CHUNKS = 64;

export class ChunkPool {
  /** The entry at position `p` is `(at, seq, item)` at `3p`, `3p + 1` and `3p + 2`. */
  data = new Float64Array(0);
  /** The next chunk in its chain, or in the free list. */
  next = new Int32Array(0);
  private free = 0;
  private used = 1;

  get capacity(): number {
    return this.next.length * CHUNK_SIZE;
  }

  /** Allocates a chunk. Its content and its `next` are not cleared. */
  take(): number {
    const chunk = this.free;
    if (chunk !== 0) {
      this.free = this.next[chunk]!;
      return chunk;
    }
    if (this.used >= this.next.length) this.grow();
    return this.used++;
  }

  give(chunk: number): void {
    this.next[chunk] = this.free;
    this.free = chunk;
  }

  private grow(): void {
    const chunks = Math.max(FIRST_CHUNKS, this.next.length * 2);
    invariant(
      chunks * CHUNK_SIZE <= ENTRIES_MAX * 4,
      'the event queue holds no more entries than its maximum',
    );
    const { data, next } = this;
    this.data = new Float64Array(chunks * CHUNK_SIZE * 3);
    this.next = new Int32Array(chunks);
    this.data.set(data);
    this.next.set(next);
  }
}
