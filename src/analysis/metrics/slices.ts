/**
 * Records one metric in short time slices, which are later combined into sliding windows.
 *
 * Memory depends on the number of slices, which is limited, and not on the number of values. Counts, sums and extremes
 * are exact, and they alone decide whether a window meets its bound. The histograms supply only the value of a
 * percentile.
 */
import { highWord, powerOfTwo } from '../../kernel/math/bits.js';
import type { Duration, Instant } from '../../kernel/time.js';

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
  /** The measured period. */
  readonly from: Instant;
  readonly to: Instant;
  readonly window: Duration;
  /** Whether a single value is on the wrong side of the bound. */
  readonly isBeyond: (value: number) => boolean;
  /**
   * The bound around which the histograms are centred. Set only for percentiles, because other metrics need no
   * histogram.
   */
  readonly around: number | undefined;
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
  private readonly step: number;
  private readonly bits: number;
  private readonly buckets: number;
  private readonly lowestOctave: number;
  private readonly counters: Uint32Array;
  /** The range of the buckets that are in use. */
  private lowest = Infinity;
  private highest = -1;

  constructor(readonly options: SliceOptions) {
    const { from, to, window, around } = options;
    const fitting = Math.floor((SLICES_MAX * window) / (to - from));
    this.perWindow = Math.max(1, Math.min(PER_WINDOW, fitting));
    this.step = window / this.perWindow;
    this.length = Math.ceil((this.perWindow * (to - from)) / window);
    const column = () => new Float64Array(this.length);
    [this.count, this.failed, this.beyond, this.sum] = [column(), column(), column(), column()];
    [this.min, this.max] = [column().fill(Infinity), column().fill(-Infinity)];
    let bits = BITS_MAX;
    while (bits > 0 && this.length * (OCTAVES << bits) > COUNTERS_MAX) bits--;
    this.bits = bits;
    this.buckets = around === undefined ? 0 : OCTAVES << bits;
    this.lowestOctave = (highWord(Math.abs(around || 1)) >> 20) - OCTAVES / 2;
    this.counters = new Uint32Array(this.length * this.buckets);
  }

  /** The start of a slice, or the end of the measured period for the slice after the last. */
  startOf(slice: number): Instant {
    return Math.min(this.options.to, this.options.from + Math.round(slice * this.step));
  }

  /** The slice of an instant, or -1 outside the measured period. */
  sliceOf(at: Instant): number {
    const { from, to } = this.options;
    return at < from || at >= to ? -1 : Math.min(this.length - 1, Math.floor((at - from) / this.step));
  }

  /** Records a value. `Infinity` stands for work that failed or never finished. */
  add(at: Instant, value: number): void {
    const slice = this.sliceOf(at);
    if (slice < 0) return;
    this.count[slice]!++;
    if (this.options.isBeyond(value)) this.beyond[slice]!++;
    if (value === Infinity) {
      this.failed[slice]!++;
      return;
    }
    this.sum[slice]! += value;
    if (value < this.min[slice]!) this.min[slice] = value;
    if (value > this.max[slice]!) this.max[slice] = value;
    if (this.buckets === 0) return;
    const key = (highWord(value) >> (20 - this.bits)) - (this.lowestOctave << this.bits);
    const bucket = Math.max(0, Math.min(this.buckets - 1, key));
    this.counters[slice * this.buckets + bucket]!++;
    if (bucket < this.lowest) this.lowest = bucket;
    if (bucket > this.highest) this.highest = bucket;
  }

  /** Leaves a slice without a finite maximum, because the latency of an operation that timed out is unknown. */
  dropMaximum(at: Instant): void {
    const slice = this.sliceOf(at);
    if (slice >= 0) this.max[slice] = Infinity;
  }

  /** Adds the time integral of a level that was constant from `from` to `to`, such as a queue length. */
  addLevel(from: Instant, to: Instant, level: number): void {
    let at = Math.max(from, this.options.from);
    for (let slice = this.sliceOf(at); slice >= 0 && slice < this.length && at < to; slice++) {
      const end = Math.min(to, this.startOf(slice + 1));
      this.sum[slice]! += level * (end - at);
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
