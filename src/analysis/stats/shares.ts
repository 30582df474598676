/**
 * Tests whether an outcome (a "hit"), such as a failure, is significantly more frequent in a run than in a reference run.
 *
 * Hits come in bursts, for example while a queue is full, so their frequency varies more than for independent events.
 * The extra variance is estimated from the reference run.
 *
 * Source: Agresti & Caffo, "Simple and effective confidence intervals for proportions and differences", The American
 * Statistician 54 (2000). Following them, z²/4 hits and z²/4 misses are added to each sample.
 */
import { groupsOf } from './batches.js';

/** Whether each event was a hit, in time order. */
export type Hits = readonly boolean[];

/** Significance threshold in standard errors: exceeded by chance in 1 of 30,000 cases. */
const ERRORS = 4;
const ADDED = (ERRORS * ERRORS) / 4;

export function hasMore(hits: Hits, normal: Hits): boolean {
  const [share, usual] = [hits, normal].map((each) => {
    const count = countOf(each) + ADDED;
    const all = each.length + 2 * ADDED;
    return { value: count / all, variance: (count / all) * (1 - count / all) * (1 / all) };
  });
  const error = Math.sqrt(burstsOf(normal) * (share!.variance + usual!.variance));
  return share!.value - usual!.value > ERRORS * error;
}

const countOf = (hits: Hits): number => hits.reduce((sum, hit) => sum + (hit ? 1 : 0), 0);

/** The variance of the hits per batch, relative to that of independent events; at least 1. */
function burstsOf(hits: Hits): number {
  const share = countOf(hits) / hits.length;
  const pieces = groupsOf(hits);
  const independent = ((share * (1 - share) * hits.length) / pieces.length) * (pieces.length - 1);
  if (!(independent > 0)) return 1;
  const squares = pieces.reduce((sum, piece) => {
    const more = countOf(piece) - share * piece.length;
    return sum + more * more;
  }, 0);
  return Math.max(1, squares / independent);
}
