/**
 * One metric for each key, to find the worst-served key.
 *
 * The counts are exact, and they alone decide whether a key meets its bound. A coarse histogram supplies the value of a
 * percentile. Memory per key is limited by the number of buckets, and does not depend on the number of values.
 */
import { put, sumOf } from '../../kernel/collect.js';
import type { Json } from '../../kernel/json.js';
import { highWord } from '../../kernel/math/bits.js';
import type { Instant } from '../../kernel/time.js';
import { type CellKind, type Timeline, Track } from './track.js';

/** An octave has 2^4 buckets, which are 3 to 6 % wide. */
const BITS = 4;
/** The maximum number of keys. The values of further keys are only counted in `untracked`. */
export const TALLIED_MAX = 100_000;

export interface KeyCounts {
  count: number;
  /** The number of values that count against the bound. */
  bad: number;
  /** The number of values in each bucket, and the largest of them. */
  readonly buckets: Map<number, { count: number; max: number }>;
}

export interface KeyTally {
  readonly keys: ReadonlyMap<number | string, KeyCounts>;
  readonly untracked: number;
}

/** A cell is a flat list of keys, values and counts, because a table of keys in every cell would be many times as large. */
interface KeyCell {
  entries: (number | string)[];
  untracked: number;
  /** The length at which the entries with the same key and bucket are joined. */
  limit: number;
}

const ENTRIES_MIN = 3 * 4096;

const KEYS: CellKind<KeyCell> = {
  create: () => ({ entries: [], untracked: 0, limit: ENTRIES_MIN }),
  merge(into, from) {
    into.entries = into.entries.concat(from.entries);
    into.untracked += from.untracked;
    into.limit = from.limit;
  },
};

export class KeyTallyRecorder extends Track<KeyCell> {
  constructor(
    timeline: Timeline,
    private readonly isBad: (value: number) => boolean,
  ) {
    super(timeline, KEYS);
  }

  /** Records a value. `Infinity` stands for work that failed or never finished. */
  add(at: Instant, value: number, count: number, key: Json | undefined): void {
    if (key === undefined || key === null) return;
    const cell = this.at(at);
    const name = typeof key === 'number' || typeof key === 'string' ? key : JSON.stringify(key);
    if (cell.entries.push(name, value, count) < cell.limit) return;
    const { keys, untracked } = this.tallyOf([cell]);
    cell.entries = [];
    for (const [each, { buckets }] of keys)
      for (const own of buckets.values()) cell.entries.push(each, own.max, own.count);
    cell.untracked = untracked;
    cell.limit = Math.max(ENTRIES_MIN, 2 * cell.entries.length);
  }

  tallyOf(cells: readonly KeyCell[]): KeyTally {
    const tally = {
      keys: new Map<number | string, KeyCounts>(),
      untracked: sumOf(cells, (cell) => cell.untracked),
    };
    for (const { entries } of cells)
      for (let i = 0; i < entries.length; i += 3) {
        const [key, value, count] = entries.slice(i, i + 3) as [number | string, number, number];
        if (tally.keys.size === TALLIED_MAX && !tally.keys.has(key)) {
          tally.untracked += count;
          continue;
        }
        const own = tally.keys.get(key) ?? put(tally.keys, key, { count: 0, bad: 0, buckets: new Map() });
        const bad = Number(this.isBad(value));
        // No bucket has values on both sides of the bound.
        const index = 2 * (highWord(value) >> (20 - BITS)) + bad;
        const bucket = own.buckets.get(index) ?? put(own.buckets, index, { count: 0, max: value });
        own.count += count;
        own.bad += bad * count;
        bucket.count += count;
        bucket.max = Math.max(bucket.max, value);
      }
    return tally;
  }
}

/** The largest value in the bucket of the value with this rank, counted from 1. */
export function valueAtRank({ buckets }: KeyCounts, rank: number): number {
  let left = rank;
  for (const { count, max } of [...buckets.values()].sort((a, b) => a.max - b.max)) {
    left -= count;
    if (left <= 0) return max;
  }
  return Infinity;
}
