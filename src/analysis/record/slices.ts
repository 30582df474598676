/**
 * One metric in short time slices, which are later combined into sliding windows.
 *
 * Memory depends on the number of slices, which is limited, and not on the number of values. Counts, sums and extremes
 * are exact, and they alone decide whether a window meets its bound. The histograms supply only the value of a
 * percentile.
 */

import { highWord, powerOfTwo } from '../../kernel/math/bits.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { Track } from './track.js';

/** A window advances by one slice, which is a tenth of its length unless that would exceed `SLICES_MAX`. */
const PER_WINDOW = 10;
const SLICES_MAX = 40_320;
/**
 * The maximum number of non-overlapping windows in a run. It allows two weeks of one-minute windows with two slices
 * each.
 */
export const WINDOWS_MAX = SLICES_MAX / 2;
/** Histograms cover this many powers of two around the bound. Values outside are counted in the outermost buckets. */
const OCTAVES = 24;
/** An octave has 2^7 buckets, which are 0.8 % wide. Fewer are used if all histograms together would exceed 64 MiB. */
const BITS_MAX = 7;
const COUNTERS_MAX = 16 * 1024 * 1024;

export interface SliceOptions {
  /** The period. Its first and its last slice may be incomplete. */
  readonly from: Instant;
  readonly to: Instant;
  readonly window: Duration;
  /** An instant at which a slice begins. The default is `from`. */
  readonly origin?: Instant;
  /** Whether a single value is on the wrong side of the bound. */
  readonly isBeyond: (value: number) => boolean;
  /**
   * The bound around which the histograms are centred. Set only for percentiles, because other metrics need no
   * histogram.
   */
  readonly around: number | undefined;
}

/** How finely a metric is recorded if it is measured for this long, and for how long that fits into the memory. */
export function resolutionOf(window: Duration, length: Duration) {
  const perWindow = Math.max(1, Math.min(PER_WINDOW, Math.floor((SLICES_MAX * window) / length)));
  const reachWith = (bits: number) =>
    (Math.min(SLICES_MAX, COUNTERS_MAX / (OCTAVES << bits)) * window) / perWindow;
  let bits = BITS_MAX;
  while (bits > 0 && length > reachWith(bits)) bits--;
  return { perWindow, bits, reach: Math.ceil(reachWith(bits)) };
}

const PENDING_MAX = 128;

/** The slices of a bound in each cell of the record. Values enter them in batches, because each touches seven lists. */
export class SliceRecorder extends Track<Slices> {
  /** The instant and the value of each. */
  private readonly pending = new Float64Array(2 * PENDING_MAX);
  private size = 0;

  add(at: Instant, value: number, count: number): void {
    if (count !== 1) this.flush().at(at).add(at, value, count);
    else {
      const { pending } = this;
      const place = this.size++ << 1;
      pending[place] = at;
      pending[place | 1] = value;
      if (this.size === PENDING_MAX) this.flush();
    }
  }

  flush(): this {
    const { pending, size } = this;
    for (let i = 0; i < size;) {
      const at = pending[2 * i]!;
      const value = pending[2 * i + 1]!;
      const slices = at >= this.from && at < this.to ? this.cell : this.at(at);
      const first = i++;
      // Equal values in a row count together, such as the successes of an availability. Only whole numbers have an exact sum.
      if (i < size && pending[2 * i + 1] === value && (value | 0) === value) {
        const slice = slices.sliceOf(at);
        const from = slices.startOf(slice) + 1;
        const to =
          slice >= 0 && Number.isSafeInteger(slices.sum[slice]) ? slices.startOf(slice + 1) - 1 : from;
        while (i < size && pending[2 * i + 1] === value && pending[2 * i]! >= from && pending[2 * i]! < to)
          i++;
      }
      slices.add(at, value, i - first);
    }
    this.size = 0;
    return this;
  }

  override save(): () => void {
    this.flush();
    return super.save();
  }
}

export class Slices {
  readonly perWindow: number;
  readonly length: number;
  /** The number of values in each slice. `failed` counts the infinite ones, and `beyond` those that violate the bound. */
  readonly count: Float64Array;
  readonly failed: Float64Array;
  readonly beyond: Float64Array;
  /** The sum and the extremes of the finite values. */
  readonly sum: Float64Array;
  readonly min: Float64Array;
  readonly max: Float64Array;
  /** For a level, the part of `sum` that belongs to each member of the resource. */
  readonly members: Float64Array[] = [];
  /** Replaces the mean of a level in the slices from `first` up to `end`. */
  levelIn: ((first: number, end: number) => number) | undefined = undefined;
  private readonly step: number;
  private readonly origin: Instant;
  /** The number of slices between the origin and the first one. */
  private readonly skipped: number;
  private readonly bits: number;
  private readonly buckets: number;
  private readonly lowestOctave: number;
  private readonly counters: Uint32Array;
  /** The range of the buckets that are in use. */
  private lowest = Infinity;
  private highest = -1;

  constructor(
    readonly options: SliceOptions,
    { perWindow, bits } = resolutionOf(options.window, options.to - options.from),
  ) {
    const { from, to, window, around } = options;
    this.perWindow = perWindow;
    this.step = window / perWindow;
    this.origin = options.origin ?? from;
    this.skipped = this.numberOf(from);
    this.length = to > from ? this.numberOf(to - 1) + 1 - this.skipped : 0;
    const { length } = this;
    this.count = new Float64Array(length);
    this.failed = new Float64Array(length);
    this.beyond = new Float64Array(length);
    this.sum = new Float64Array(length);
    this.min = new Float64Array(length).fill(Infinity);
    this.max = new Float64Array(length).fill(-Infinity);
    this.bits = bits;
    this.buckets = around === undefined ? 0 : OCTAVES << bits;
    this.lowestOctave = (highWord(Math.abs(around || 1)) >> 20) - OCTAVES / 2;
    this.counters = new Uint32Array(this.length * this.buckets);
  }

  /** The start of a slice, or the end of the measured period for the slice after the last. */
  startOf(slice: number): Instant {
    const { from, to } = this.options;
    return Math.max(from, Math.min(to, this.origin + Math.round((this.skipped + slice) * this.step)));
  }

  /** The slice of an instant, or -1 outside the measured period. */
  sliceOf(at: Instant): number {
    const { from, to } = this.options;
    return at < from || at >= to ? -1 : this.numberOf(at) - this.skipped;
  }

  private sumsOf(member: number): Float64Array {
    this.members[member] ??= new Float64Array(this.length);
    return this.members[member];
  }

  private numberOf(at: Instant): number {
    return Math.floor((at - this.origin + 0.49) / this.step);
  }

  /** Adds the slices of another period with the same resolution, as far as the two overlap. */
  merge(other: Slices): void {
    const { buckets, length } = this;
    const shift = other.skipped - this.skipped;
    for (let i = Math.max(0, -shift); i < Math.min(other.length, length - shift); i++) {
      const own = i + shift;
      for (const column of ['count', 'failed', 'beyond', 'sum'] as const)
        this[column][own]! += other[column][i]!;
      this.min[own] = Math.min(this.min[own]!, other.min[i]!);
      this.max[own] = Math.max(this.max[own]!, other.max[i]!);
      other.members.forEach((sums, member) => {
        this.sumsOf(member)[own]! += sums[i]!;
      });
      for (let bucket = other.lowest; bucket <= other.highest; bucket++)
        this.counters[own * buckets + bucket]! += other.counters[i * buckets + bucket]!;
    }
    this.lowest = Math.min(this.lowest, other.lowest);
    this.highest = Math.max(this.highest, other.highest);
  }

  /** Records `count` equal values. `Infinity` stands for work that failed or never finished. */
  add(at: Instant, value: number, count = 1): void {
    const slice = this.sliceOf(at);
    if (slice < 0) return;
    this.count[slice]! += count;
    if (this.options.isBeyond(value)) this.beyond[slice]! += count;
    if (value === Infinity) {
      this.failed[slice]! += count;
      return;
    }
    this.sum[slice]! += count * value;
    if (value < this.min[slice]!) this.min[slice] = value;
    if (value > this.max[slice]!) this.max[slice] = value;
    if (this.buckets === 0) return;
    const key = (highWord(value) >> (20 - this.bits)) - (this.lowestOctave << this.bits);
    const bucket = Math.max(0, Math.min(this.buckets - 1, key));
    this.counters[slice * this.buckets + bucket]! += count;
    if (bucket < this.lowest) this.lowest = bucket;
    if (bucket > this.highest) this.highest = bucket;
  }

  /** Leaves a slice without a finite maximum, because the latency of an operation that timed out is unknown. */
  dropMaximum(at: Instant): void {
    const slice = this.sliceOf(at);
    if (slice >= 0) this.max[slice] = Infinity;
  }

  /** Adds the time integral of a level that was constant from `from` to `to`, such as a queue length. */
  addLevel(from: Instant, to: Instant, level: number, member?: number): void {
    let at = Math.max(from, this.options.from);
    for (let slice = this.sliceOf(at); slice >= 0 && slice < this.length && at < to; slice++) {
      const end = Math.min(to, this.startOf(slice + 1));
      this.sum[slice]! += level * (end - at);
      if (member !== undefined) this.sumsOf(member)[slice]! += level * (end - at);
      at = end;
    }
  }

  /**
   * Returns a function that estimates the `rank`-th smallest finite value in the slices from `from` up to `to`. It is
   * fast if consecutive calls ask for similar ranks. `min` and `max` are the extremes of those slices.
   */
  ranks(): (from: number, to: number, rank: number, min: number, max: number) => number {
    const { buckets, counters, lowest, highest, count } = this;
    const merged = new Float64Array(buckets);
    let first = 0;
    let end = 0;
    const change = (slice: number, sign: number) => {
      if (count[slice] === 0) return;
      for (let i = lowest; i <= highest; i++) merged[i]! += sign * counters[slice * buckets + i]!;
    };
    return (from, to, rank, min, max) => {
      while (end < to) change(end++, 1);
      while (first > from) change(--first, 1);
      while (first < from) change(first++, -1);
      while (end > to) change(--end, -1);
      let bucket = lowest;
      let left = rank;
      while (left > merged[bucket]!) left -= merged[bucket++]!;
      const low = bucket === 0 ? min : Math.max(min, this.edgeOf(bucket));
      const high = bucket === buckets - 1 ? max : Math.min(max, this.edgeOf(bucket + 1));
      return low + ((high - low) * (left - 0.5)) / merged[bucket]!;
    };
  }

  /** The smallest value in a bucket. */
  private edgeOf(bucket: number): number {
    const perOctave = 1 << this.bits;
    const octave = this.lowestOctave - 1023 + (bucket >> this.bits);
    return powerOfTwo(octave) * (1 + (bucket % perOctave) / perOctave);
  }
}
