/**
 * One-way delays of production systems, from table 3 of Bailis et al., "Probabilistically Bounded Staleness for
 * Practical Partial Quorums", PVLDB 5(8), 2012.
 */

/** A mixture of a Pareto distribution and an exponential distribution. */
export interface Fit {
  readonly paretoShare: number;
  readonly minimumMs: number;
  readonly shape: number;
  readonly ratePerMs: number;
}

const SSD: Fit = { paretoShare: 0.9122, minimumMs: 0.235, shape: 10, ratePerMs: 1.66 };

/** `write` is the paper's W, and `others` is its A = R = S. */
export const FITS = {
  'LNKD-SSD': { write: SSD, others: SSD },
  'LNKD-DISK': { write: { paretoShare: 0.38, minimumMs: 1.05, shape: 1.51, ratePerMs: 0.183 }, others: SSD },
  YMMR: {
    write: { paretoShare: 0.939, minimumMs: 3, shape: 3.35, ratePerMs: 0.0028 },
    others: { paretoShare: 0.982, minimumMs: 1.5, shape: 3.8, ratePerMs: 0.0217 },
  },
};
