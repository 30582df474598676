/**
 * Probability distributions built from ratios of neighbouring terms: steady states of birth-death processes, Poisson
 * and negative binomial probabilities. Uses only positive terms and scales them, to avoid cancellation and overflow.
 */
import { invariant } from '../../../kernel/invariant.js';

/** Maximum number of states of a birth-death process, to limit the computing time. */
export const STATES_MAX = 4_000_000;
const LARGE = 1e250;
/** Terms below this share of the largest are ignored. */
const NEGLIGIBLE = 1e-40;

/**
 * The steady state of a birth-death process on the states 0 .. `last` (Kleinrock, Queueing Systems vol. 1, eq. 3.11).
 * The computation stops when the terms are negligible and decreasing, so `last` may be Infinity. The caller must ensure
 * that the ratio of births to deaths does not rise again after that point.
 */
export function birthDeath(
  birth: (n: number) => number,
  death: (n: number) => number,
  last: number,
): readonly number[] {
  const weights = [1];
  let weight = 1;
  let greatest = 1;
  for (let n = 0; n < last; n++) {
    invariant(n < STATES_MAX, 'a birth-death process stays within the maximum number of states');
    const ratio = birth(n) / death(n + 1);
    weight *= ratio;
    if (ratio < 1 && weight < NEGLIGIBLE * greatest) break;
    weights.push(weight);
    greatest = Math.max(greatest, weight);
    if (weight > LARGE) {
      for (let i = 0; i < weights.length; i++) weights[i] = weights[i]! / LARGE;
      weight /= LARGE;
      greatest /= LARGE;
    }
  }
  return normalised(weights);
}

/** Consecutive probabilities: `values[i]` belongs to `from + i`; all others are negligible. */
export interface Weights {
  readonly from: number;
  readonly values: readonly number[];
}

/**
 * Poisson probabilities of mean `x`, from the mode outwards. After B. L. Fox & P. W. Glynn, "Computing Poisson
 * probabilities", Communications of the ACM 31 (1988).
 */
export const poisson = (x: number): Weights =>
  fromMode(
    Math.floor(x),
    (n) => x / (n + 1),
    (n) => n / x,
  );

/** `up(n)` is p(n+1) / p(n), `down(n)` is p(n-1) / p(n); both decrease away from the mode. */
function fromMode(mode: number, up: (n: number) => number, down: (n: number) => number): Weights {
  invariant(Number.isSafeInteger(mode), 'a mode is a whole number');
  const below: number[] = [];
  for (let n = mode, weight = 1; n > 0; n--) {
    weight *= down(n);
    if (!(weight > NEGLIGIBLE)) break;
    below.push(weight);
  }
  const above: number[] = [];
  for (let n = mode, weight = 1; n < mode + STATES_MAX; n++) {
    weight *= up(n);
    if (!(weight > NEGLIGIBLE)) break;
    above.push(weight);
  }
  return { from: mode - below.length, values: normalised([...below.reverse(), 1, ...above]) };
}

/** Normalises the sum to 1, adding small terms first to keep precision. */
function normalised(weights: readonly number[]): readonly number[] {
  const total = weights.toSorted((a, b) => a - b).reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => weight / total);
}

/** tails[n] = p(n) + p(n+1) + …, with one more entry than there are probabilities; the last is 0. */
export function tailsOf(probabilities: readonly number[]): readonly number[] {
  const tails = [...probabilities, 0];
  for (let n = probabilities.length - 1; n >= 0; n--) tails[n] = tails[n + 1]! + probabilities[n]!;
  return tails;
}

/** The mean of `f` over the states. */
export const meanOf = (probabilities: readonly number[], f: (n: number) => number): number =>
  probabilities.reduce((sum, p, n) => sum + p * f(n), 0);
