/**
 * A rung of the ladder: a time span divided into buckets of equal width, and a last bucket for the rest.
 *
 * Widths are powers of two. Instants are integers below 2^53, so `at - start` is exact, multiplying it by a power of
 * two changes only the exponent, and truncation gives the exact bucket index. So the index never decreases as `at`
 * grows. The end of a bucket may be rounded above 2^53, but never below, so the order is preserved.
 */

/** Maximum number of buckets, without the last one. */
const BUCKETS_MAX = 1024;
const BUCKETS_MIN = 16;

/** Desired number of entries per bucket, so that sorting it is cheap. */
const BUCKET_ENTRIES = 4;

/** Collects the minimum and the mean distance of a set of instants. */
export class Spread {
  count = 0;
  min = 0;
  max = 0;
  /**
   * The first instant added. Distances from it are summed, because a sum of the instants themselves would lose
   * precision.
   */
  private base = 0;
  private sum = 0;

  reset(): void {
    this.count = 0;
  }

  add(at: number): void {
    if (this.count++ === 0) {
      this.min = at;
      this.max = at;
      this.base = at;
      this.sum = 0;
    }
    if (at < this.min) this.min = at;
    if (at > this.max) this.max = at;
    this.sum += at - this.base;
  }

  /** Mean distance of the instants from the least one, up to rounding. */
  get meanDistance(): number {
    return this.sum / this.count + (this.base - this.min);
  }
}

export class Rung {
  /** Bucket `b` covers `[start + b * width, start + (b + 1) * width)`; the last one reaches to `end`. */
  start = 0;
  width = 1;
  widthInverse = 1;
  end = Number.POSITIVE_INFINITY;
  last = 0;
  /** Buckets before this one are empty and must not be used. */
  current = 0;
  /** For bucket `b`: the position after its last entry at `2b` (0 if it is empty), its first chunk at `2b + 1`. */
  readonly buckets = new Int32Array(2 * (BUCKETS_MAX + 1));

  /** The bucket that `at` belongs to, for `start <= at < end`. */
  bucketOf(at: number): number {
    const bucket = (at - this.start) * this.widthInverse;
    return bucket < this.last ? bucket | 0 : this.last;
  }

  /** Where bucket `b` ends. */
  endOf(b: number): number {
    return b < this.last ? this.start + (b + 1) * this.width : this.end;
  }

  /**
   * Sets up an empty rung over `[spread.min, end)`.
   *
   * The regular buckets cover four times the entries' mean distance from the minimum. By Markov's inequality, that
   * includes at least three quarters of the entries. Outliers go to the last bucket. Each bucket is at most an eighth as
   * wide as the span of the entries, so rungs nest at most 18 deep for 53-bit instants.
   */
  layOut(spread: Spread, end: number): void {
    let buckets = BUCKETS_MIN;
    while (buckets < BUCKETS_MAX && buckets * BUCKET_ENTRIES < spread.count) buckets *= 2;
    const span = Math.min(spread.max - spread.min, 4 * spread.meanDistance) + 1;
    let width = 1;
    while (width * buckets < span) width *= 2;
    this.width = width;
    this.widthInverse = 1 / width;
    this.start = spread.min;
    this.end = end;
    this.current = 0;
    this.last = Math.min(buckets, Math.ceil((end - this.start) * this.widthInverse) - 1);
  }
}
