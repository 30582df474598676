/**
 * A ladder queue. It keeps entries unsorted in time buckets, and splits or sorts a bucket only when it is due.
 *
 * A rung is an array of buckets. Each finer rung subdivides the current bucket of the rung above it. The ladder holds
 * the entries from the time `frontier` on. Earlier entries are in the "bottom", which consists of a sorted ring buffer
 * and a heap. Whenever the bottom is empty, it is refilled from the next bucket.
 *
 * After Tang, Goh, Thng, "Ladder queue: an O(1) priority queue structure for large-scale discrete event simulation",
 * ACM TOMACS 15(3), 2005. Differences: widths are powers of two, outliers stay together in a last bucket, buckets are
 * chains of chunks, and simultaneous entries are never split further.
 */
import { invariant } from '../invariant.js';
import type { EntryHeap } from './heap.js';
import { ENTRIES_MAX } from './limits.js';
import type { EntryRun } from './run.js';
import { Rung, Spread } from './rung.js';

/**
 * Buckets of up to this size are sorted by insertion; larger ones are split. Must be below a run's initial capacity.
 */
const SORTED_MAX = 48;

/** Maximum number of rungs; `Rung.layOut` needs at most 18. */
const RUNGS_MAX = 24;

export class Ladder {
  /** No entry in the ladder is earlier than this time. It is infinite while the ladder is empty. */
  frontier = Number.POSITIVE_INFINITY;
  private readonly pool = new ChunkPool();
  private readonly rungs: Rung[] = [];
  private depth = 0;
  private readonly spread = new Spread();

  get capacity(): number {
    return this.pool.capacity;
  }

  /** Adds an entry at or past the frontier. */
  push(at: number, seq: number, item: number): void {
    let level = this.depth - 1;
    let rung = this.rungs[level]!;
    while (at >= rung.end) rung = this.rungs[--level]!;
    this.append(rung, rung.bucketOf(at), at, seq, item);
  }

  /** Moves the earliest bucket to `run` and `heap`, and advances the frontier. Returns false if the ladder is empty. */
  refill(run: EntryRun, heap: EntryHeap): boolean {
    run.clear();
    while (this.depth > 0) {
      const rung = this.rungs[this.depth - 1]!;
      const bucket = nextFilled(rung);
      rung.current = bucket + 1;
      // The memory of a finished rung is reused for the next one.
      if (bucket >= rung.last) this.depth--;
      if (bucket > rung.last) continue;
      const behind = rung.buckets[2 * bucket]!;
      const first = rung.buckets[2 * bucket + 1]!;
      rung.buckets[2 * bucket] = 0;
      const end = rung.endOf(bucket);
      if (this.fitsSorting(first, behind)) this.moveSorting(first, behind, run);
      else if (this.isOneInstant(first, behind)) this.moveAppending(first, behind, run, heap);
      else {
        this.split(first, behind, end);
        continue;
      }
      this.frontier = end;
      return true;
    }
    this.frontier = Number.POSITIVE_INFINITY;
    return false;
  }

  /**
   * Moves all entries of `run` and `heap` back into the ladder, and moves the frontier back to the earliest entry. Does
   * nothing if all entries are at one instant, because buckets would not separate them.
   */
  absorb(run: EntryRun, heap: EntryHeap): void {
    const spread = this.spread;
    spread.reset();
    for (let i = run.head; i !== run.tail; i = (i + 1) & run.mask) spread.add(run.at[i]!);
    for (let i = 0; i < heap.size; i++) spread.add(heap.at[i]!);
    if (this.frontier - spread.min <= 1) return;
    const rung = this.addRung(this.frontier);
    for (let i = run.head; i !== run.tail; i = (i + 1) & run.mask) {
      this.append(rung, rung.bucketOf(run.at[i]!), run.at[i]!, run.seq[i]!, run.item[i]!);
    }
    run.clear();
    while (heap.size > 0) {
      this.append(rung, rung.bucketOf(heap.at[0]!), heap.at[0]!, heap.seq[0]!, heap.item[0]!);
      heap.removeLeast();
    }
    this.frontier = rung.start;
  }

  private append(rung: Rung, bucket: number, at: number, seq: number, item: number): void {
    const buckets = rung.buckets;
    let position = buckets[2 * bucket]!;
    if ((position & CHUNK_MASK) === 0) position = this.extend(buckets, bucket, position);
    const data = this.pool.data;
    data[3 * position] = at;
    data[3 * position + 1] = seq;
    data[3 * position + 2] = item;
    buckets[2 * bucket] = position + 1;
  }

  /** Adds a chunk to a bucket that is empty or whose last chunk is full. Returns the chunk's first position. */
  private extend(buckets: Int32Array, bucket: number, behind: number): number {
    const chunk = this.pool.take();
    if (behind === 0) buckets[2 * bucket + 1] = chunk;
    else this.pool.next[(behind - 1) >> CHUNK_SHIFT] = chunk;
    return chunk << CHUNK_SHIFT;
  }

  private addRung(end: number): Rung {
    invariant(this.depth < RUNGS_MAX, 'rungs of the ladder become narrower');
    let rung = this.rungs[this.depth];
    if (rung === undefined) {
      rung = new Rung();
      this.rungs.push(rung);
    }
    this.depth++;
    rung.layOut(this.spread, end);
    return rung;
  }

  private fitsSorting(first: number, behind: number): boolean {
    const last = (behind - 1) >> CHUNK_SHIFT;
    let count = behind - (last << CHUNK_SHIFT);
    for (let chunk = first; chunk !== last; chunk = this.pool.next[chunk]!) {
      count += CHUNK_SIZE;
      if (count > SORTED_MAX) return false;
    }
    return count <= SORTED_MAX;
  }

  /** Adds the instants in a chain of chunks to `spread`. Returns true if all entries have the same instant. */
  private isOneInstant(first: number, behind: number): boolean {
    const { spread } = this;
    const { data, next } = this.pool;
    spread.reset();
    const last = (behind - 1) >> CHUNK_SHIFT;
    for (let chunk = first; ; chunk = next[chunk]!) {
      const from = chunk << CHUNK_SHIFT;
      const to = chunk === last ? behind : from + CHUNK_SIZE;
      for (let position = from; position < to; position++) spread.add(data[3 * position]!);
      if (chunk === last) break;
    }
    return spread.min === spread.max;
  }

  private moveSorting(first: number, behind: number, run: EntryRun): void {
    const { data, next } = this.pool;
    const last = (behind - 1) >> CHUNK_SHIFT;
    for (let chunk = first, following = 0; ; chunk = following) {
      const from = chunk << CHUNK_SHIFT;
      const to = chunk === last ? behind : from + CHUNK_SIZE;
      for (let position = from; position < to; position++) {
        run.insert(data[3 * position]!, data[3 * position + 1]!, data[3 * position + 2]!);
      }
      following = next[chunk]!;
      this.pool.give(chunk);
      if (chunk === last) return;
    }
  }

  /**
   * Moves a long chain of chunks to the bottom. Entries that are in order go to the sorted run, and the rest go to the
   * heap.
   */
  private moveAppending(first: number, behind: number, run: EntryRun, heap: EntryHeap): void {
    const { data, next } = this.pool;
    const last = (behind - 1) >> CHUNK_SHIFT;
    for (let chunk = first, following = 0; ; chunk = following) {
      const from = chunk << CHUNK_SHIFT;
      const to = chunk === last ? behind : from + CHUNK_SIZE;
      for (let position = from; position < to; position++) {
        const at = data[3 * position]!;
        const seq = data[3 * position + 1]!;
        const item = data[3 * position + 2]!;
        if (!run.tryAppend(at, seq, item)) heap.push(at, seq, item);
      }
      following = next[chunk]!;
      this.pool.give(chunk);
      if (chunk === last) return;
    }
  }

  /** Distributes a chain of chunks, already measured in `spread`, over a new and finer rung that extends to `end`. */
  private split(first: number, behind: number, end: number): void {
    const rung = this.addRung(end);
    const last = (behind - 1) >> CHUNK_SHIFT;
    for (let chunk = first, following = 0; ; chunk = following) {
      const from = chunk << CHUNK_SHIFT;
      const to = chunk === last ? behind : from + CHUNK_SIZE;
      for (let position = from; position < to; position++) {
        const data = this.pool.data;
        const at = data[3 * position]!;
        this.append(rung, rung.bucketOf(at), at, data[3 * position + 1]!, data[3 * position + 2]!);
      }
      following = this.pool.next[chunk]!;
      this.pool.give(chunk);
      if (chunk === last) return;
    }
  }
}

/** The first non-empty bucket from the current one on, or the index after the last. */
function nextFilled(rung: Rung): number {
  const { buckets, last } = rung;
  let bucket = rung.current;
  while (bucket <= last && buckets[2 * bucket] === 0) bucket++;
  return bucket;
}

// A pool of chunks, which are fixed-size blocks of queue entries. Each bucket of the ladder queue is a list of chunks.
//
// Buckets write and read consecutive memory, which is essential for speed with a million pending events. Chunk 0 is
// never allocated, so that 0 can mean "none".

/** A chunk holds `CHUNK_SIZE` entries; the entry at position `p` is in chunk `p >> CHUNK_SHIFT`. */
const CHUNK_SHIFT = 4;
const CHUNK_SIZE = 1 << CHUNK_SHIFT;
const CHUNK_MASK = CHUNK_SIZE - 1;

/** The initial number of chunks. They are allocated on first use, because most short runs never need the ladder queue. */
const FIRST_CHUNKS = 64;

class ChunkPool {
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
