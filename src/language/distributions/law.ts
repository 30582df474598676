/** A compiled distribution. */
export interface Law {
  /** For u in [0, 1) the least x with P(X <= x) >= u; at u = 0 the infimum. Never decreasing in u. */
  quantile(u: number): number;
  /** Replaces each u by its quantile; for laws that do this faster for many than one by one. */
  quantiles?(batch: number[]): void;
  /** P(X <= x), accurate where it is small. */
  below(x: number): number;
  /** P(X > x), accurate where it is small. */
  above(x: number): number;
  readonly mean: number;
  readonly variance: number;
}
