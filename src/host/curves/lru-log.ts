/**
 * Simulates LRU caches of many sizes together, with the same misses as separate caches and several times as fast.
 *
 * LRU caches of all sizes order their entries in the same way, so they share one log of requests and one lookup per
 * key. Each cache stores the size of an entry at the key's latest position in the log, and evicts by advancing its tail
 * along the log. Stack distances are not used, because they are inexact when an entry is larger than a cache or a key
 * changes its size.
 */
import { hashOf } from '../traces/key-map.js';
import { BATCH, type Requests } from '../traces/requests.js';
import type { Point } from './point.js';

type Sizes = Uint8Array | Uint16Array | Uint32Array | Float64Array;

interface Cache {
  readonly point: Point;
  /**
   * For each position in the log, the size of the entry that this cache holds, or 0. Entries before `tail` are evicted.
   */
  held: Sizes;
  tail: number;
  used: number;
}

export class LruLog {
  private readonly caches: readonly Cache[];
  /** An array of ones, used as the request sizes if the caches count entries instead of bytes. */
  private readonly ones: Float64Array | undefined;
  /** The key at each position of the log. Positions run from 1 to `end - 1`. */
  private keys = new Float64Array(0);
  private end = 1;
  /** A hash table of the latest position of each key; 0 is empty. */
  private latest = new Int32Array(0);
  private largest = 1;
  private readonly previous = new Int32Array(BATCH);

  /** The misses of each cache are counted in the corresponding element of `points`. */
  constructor(points: readonly Point[], bytes: boolean) {
    this.caches = points.map((point) => ({ point, held: new Uint8Array(0), tail: 1, used: 0 }));
    this.ones = bytes ? undefined : new Float64Array(BATCH).fill(1);
  }

  /** Replays a batch, whose request sizes must be above 0. Misses before the index `countFrom` are not counted. */
  replay(batch: Requests, countFrom: number): void {
    const sizes = this.ones ?? batch.sizes;
    const before = arrayFor(this.largest);
    for (let i = 0; i < batch.length; i++) if (sizes[i]! > this.largest) this.largest = sizes[i]!;
    if (this.end + batch.length > this.keys.length || arrayFor(this.largest) !== before) this.compact();
    for (let i = 0; i < batch.length; i++) this.previous[i] = this.append(batch.keys[i]!);
    for (const cache of this.caches) this.serve(cache, batch, sizes, countFrom);
  }

  /** Returns the key's previous position, or 0. */
  private append(key: number): number {
    const { keys, latest } = this;
    const mask = latest.length - 1;
    let slot = hashOf(key, 0) & mask;
    while (latest[slot] !== 0 && keys[latest[slot]!] !== key) slot = (slot + 1) & mask;
    const previous = latest[slot]!;
    latest[slot] = this.end;
    keys[this.end++] = key;
    return previous;
  }

  private serve(cache: Cache, batch: Requests, sizes: Float64Array, countFrom: number): void {
    const { previous } = this;
    const { held, point } = cache;
    const { length, sizes: bytes } = batch;
    const capacity = point.size;
    let misses = 0;
    let bytesMissed = 0;
    let { tail, used } = cache;
    for (let i = 0, at = this.end - length; i < length; i++, at++) {
      const last = previous[i]!;
      if (last >= tail && held[last] !== 0) {
        held[at] = held[last]!;
        held[last] = 0;
        continue;
      }
      if (i >= countFrom) {
        misses++;
        bytesMissed += bytes[i]!;
      }
      held[at] = sizes[i]! <= capacity ? sizes[i]! : 0;
      if (held[at] === 0) point.tooLarge++;
      for (used += held[at]!; used > capacity; tail++) used -= held[tail]!;
    }
    point.misses[0]! += misses;
    point.bytesMissed[0]! += bytesMissed;
    cache.tail = tail;
    cache.used = used;
  }

  /** Removes the log positions that no cache holds. Afterwards at least a third of the log is free. */
  private compact(): void {
    const { keys } = this;
    const kept = this.heldPositions();
    const room = Math.max(2 * BATCH, kept.length >> 1, Math.min(2 * kept.length, 2 ** 21));
    if (kept.length + room > keys.length) {
      this.keys = new Float64Array(Math.ceil(1.25 * (kept.length + room)));
      this.latest = new Int32Array(1 << (32 - Math.clz32(1.5 * this.keys.length)));
    } else this.latest.fill(0);
    this.end = 1;
    for (let i = 0; i < kept.length; i++) this.append(keys[kept[i]!]!);
    const Kind = arrayFor(this.largest);
    for (const cache of this.caches) {
      const { held: old, tail } = cache;
      const held = this.keys === keys && old.constructor === Kind ? old : new Kind(this.keys.length);
      const first = kept.findLastIndex((position) => position < tail) + 1;
      for (let i = first; i < kept.length; i++) held[i + 1] = old[kept[i]!]!;
      cache.held = held;
      cache.tail = first + 1;
    }
  }

  private heldPositions(): Int32Array {
    const positions = new Int32Array(this.end);
    for (const { held, tail } of this.caches)
      for (let at = tail; at < positions.length; at++) if (held[at] !== 0) positions[at] = 1;
    let count = 0;
    for (let at = 1; at < positions.length; at++) if (positions[at] === 1) positions[count++] = at;
    return positions.subarray(0, count);
  }
}

/** The narrowest typed array that can hold this size. */
const arrayFor = (size: number): (new (length: number) => Sizes) =>
  size < 2 ** 8 ? Uint8Array : size < 2 ** 16 ? Uint16Array : size < 2 ** 32 ? Uint32Array : Float64Array;
