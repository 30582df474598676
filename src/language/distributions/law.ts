/** A compiled distribution. */
export interface Law {
  /**
   * For u in [0, 1), returns the least x with P(X <= x) >= u, or the infimum if u = 0. The result never decreases as u
   * grows.
   */
  quantile(u: number): number;
  /** Replaces each u in the array by its quantile. Define it if a batch is faster than separate calls. */
  quantiles?(batch: number[]): void;
  /** P(X <= x), accurate where it is small. */
  below(x: number): number;
  /** P(X > x), accurate where it is small. */
  above(x: number): number;
  readonly mean: number;
  readonly variance: number;
}
