/** Records the use of a resource whose capacity applies to each key, such as a lock or a rate limit. */
import { type Instant, SECOND } from '../../kernel/time.js';
import { cellAt, type Period } from './grid.js';
import type { GaugeCell, KeyUse } from './time-series.js';
import type { Timeline } from './track.js';

/** Maximum number of keys per resource. Beyond it, the less busy half of the keys is discarded. */
const KEYS_MAX = 20_000;
/**
 * After keys have been discarded, only one use in this many adds its key to the table. A busy key still enters soon
 * ("sample and hold", Estan and Varghese, 2002). The number is prime, so that it rarely matches a periodic load.
 */
const SAMPLE_INTERVAL = 31;

/** The places of the numbers in an entry of {@link KeyUse}. */
const KEY = 0;
const START = 1;
const AREA = 2;
const EARLIER = 3;
const ENTRY = 4;

/** The area of each key in a period, by its number. */
export function areasIn({ classes, entries }: KeyUse, { from, to }: Period): Float64Array {
  const areas = new Float64Array(classes.length);
  for (let i = 0; i < entries.length; i += ENTRY)
    if (entries[i + START]! >= from && entries[i + START]! < to)
      areas[entries[i + KEY]!]! += entries[i + AREA]!;
  return areas;
}

/** A count is tied with the highest one within this many standard deviations. */
const TIED = 3;
/** Discarding keeps the keys that chance has favoured, so a lower count then says nothing about a key. */
const SAMPLED_COUNT_MIN = 5;

/**
 * The area of the busiest key of a rate limit, without the luck that makes one of many like keys the busiest. Each half of the period is
 * measured at the keys that lead in the other half; see `metrics/busiest-node.ts`.
 */
export function validatedAreaIn(keys: KeyUse, { from, to }: Period): number {
  const middle = (from + to) / 2;
  const first = areasIn(keys, { from, to: middle });
  const second = areasIn(keys, { from: middle, to });
  const atLeaders = (choosing: Float64Array, measured: Float64Array) => {
    const most = choosing.reduce((a, b) => Math.max(a, b), 0) / SECOND;
    const least = Math.max(most - TIED * Math.sqrt(most), keys.isSampled ? SAMPLED_COUNT_MIN : 1) * SECOND;
    const own = measured.filter((_, key) => choosing[key]! >= least);
    return own.reduce((a, b) => a + b, 0) / Math.max(1, own.length);
  };
  return atLeaders(first, second) + atLeaders(second, first);
}

const NO_ENTRIES = new Float64Array(0);

export class KeyUseRecorder {
  private numbers = new Map<string | number, number>();
  /** By the number of a key: its class, and the index of its entry for the latest cell, or -1. */
  private classes: (string | undefined)[] = [];
  private latest: number[] = [];
  private entries = NO_ENTRIES;
  private end = 0;
  /** The number of uses of keys that were not in the table. Counting starts when keys are first discarded. */
  private misses: number | undefined = undefined;
  /** The cell of the last use, and its start. */
  private cell: GaugeCell | undefined = undefined;
  private start: Instant = -0;
  /** The start of the latest cell, and the index from which on its entries lie. */
  private newestStart: Instant = Number.NEGATIVE_INFINITY;
  private newestFrom = 0;

  constructor(private readonly timeline: Timeline) {}

  /** Adds `area`, a time integral of the units in use, to a key in the cell of the instant `at`. */
  add(cell: GaugeCell, at: Instant, area: number, key: string | number, keyClass?: string): void {
    const known = this.numbers.get(key);
    if (known === undefined && this.misses !== undefined && ++this.misses % SAMPLE_INTERVAL !== 0) return;
    if (cell !== this.cell) {
      this.cell = cell;
      this.start = this.timeline.borders[cellAt(this.timeline, at)]!;
      if (this.start > this.newestStart) [this.newestStart, this.newestFrom] = [this.start, this.end];
    }
    const index = this.entryOf(known ?? this.addKey(key, keyClass)) + AREA;
    this.entries[index]! += area;
    cell.busiestKey = Math.max(cell.busiestKey, this.entries[index]!);
    if (this.latest.length > KEYS_MAX) this.discard();
  }

  read(): KeyUse {
    return {
      classes: this.classes.slice(),
      entries: this.entries.slice(0, this.end),
      ...(this.misses !== undefined && { isSampled: true }),
    };
  }

  private addKey(key: string | number, keyClass: string | undefined): number {
    this.numbers.set(key, this.latest.length);
    this.classes.push(keyClass);
    return this.latest.push(-1) - 1;
  }

  /** Returns the index of the key's entry for the cell that begins at `start`. */
  private entryOf(number: number): number {
    const { entries, start } = this;
    let later = -1;
    let index = this.latest[number]!;
    // This avoids reading an old entry, which is no longer in the processor's cache.
    if (index < this.newestFrom && start === this.newestStart) {
      this.latest[number] = this.addEntry(number, index);
      return this.end - ENTRY;
    }
    for (; index >= 0 && entries[index + START]! > start; index = entries[index + EARLIER]! | 0)
      later = index;
    if (index >= 0 && entries[index + START] === start) return index;
    const added = this.addEntry(number, index);
    if (later < 0) this.latest[number] = added;
    else this.entries[later + EARLIER] = added;
    return added;
  }

  private addEntry(number: number, earlier: number): number {
    const { end } = this;
    if (end === this.entries.length) {
      const old = this.entries;
      this.entries = new Float64Array(2 * end + 64 * ENTRY);
      this.entries.set(old);
    }
    const { entries } = this;
    entries[end + KEY] = number;
    entries[end + START] = this.start;
    entries[end + EARLIER] = earlier;
    this.end += ENTRY;
    return end;
  }

  private discard(): void {
    const { numbers, latest } = this;
    const { classes, entries } = this.read();
    const totals = areasIn({ classes, entries }, { from: -Infinity, to: Infinity });
    const median = totals.slice().sort()[KEYS_MAX / 2]!;
    this.numbers = new Map();
    this.classes = [];
    this.latest = [];
    this.entries = NO_ENTRIES;
    this.end = this.newestFrom = 0;
    for (const [key, old] of numbers) {
      if (totals[old]! <= median) continue;
      const number = this.addKey(key, classes[old]);
      const own: number[] = [];
      for (let i = latest[old]!; i >= 0; i = entries[i + EARLIER]!) own.push(i);
      for (const i of own.reverse()) {
        this.start = entries[i + START]!;
        const index = this.entryOf(number);
        this.entries[index + AREA] = entries[i + AREA]!;
      }
    }
    this.cell = undefined;
    this.misses ??= 0;
  }
}
