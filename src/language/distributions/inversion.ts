/**
 * Inverts a cumulative distribution function numerically, for distributions whose quantiles have no closed form.
 *
 * The search uses the smaller tail, v = min(u, 1 - u), where probabilities keep their relative accuracy. A lazily filled
 * table of knots brackets the quantile to within 1/32 octave of v. From there, Chandrupatla's method needs three
 * evaluations on average (inverse quadratic interpolation with a fallback to bisection; T. R. Chandrupatla, Advances in
 * Engineering Software 28, 1997). The table affects only speed, not accuracy.
 *
 * The result never decreases as u grows, although it is found by iteration. To guarantee this, v is rounded to 40
 * significant bits, and a result must match v within a relative error of 2^-43. Results for neighbouring values of v
 * therefore cannot swap order. Where the distribution jumps, no result matches that closely. The bracket then shrinks
 * to two adjacent doubles, and the upper one is returned.
 */
import { invariant } from '../../kernel/invariant.js';
import { highWord, powerOfTwo } from '../../kernel/math/bits.js';

export interface Invertible {
  /** The infimum of the distribution. */
  readonly least: number;
  /** P(X <= x), relatively accurate where it is below 1/2. */
  below(x: number): number;
  /** P(X > x), relatively accurate where it is below 1/2. */
  above(x: number): number;
  /** An interval that contains the quantile of u in (0, 1). */
  bracket(u: number): { readonly low: number; readonly high: number };
}

const OCTAVES = 21; // draws with min(u, 1 - u) below 2^-21 start from `bracket`
const CELLS_PER_OCTAVE = 32;
const KNOTS = OCTAVES * CELLS_PER_OCTAVE; // index of v = 2^0; 1/2 is one octave below
/** The biased exponent and first 5 fraction bits of 2^-OCTAVES, which is the high word of knot 0 shifted right by 15. */
const KNOT_ZERO = (1023 - OCTAVES) * CELLS_PER_OCTAVE;
const ACCEPTED = 1.1368683772161603e-13; // 2^-43
/** Bisection alone needs 1074 + 53 steps at the very worst, from a bracket that starts at zero. */
const STEPS_MAX = 1200;

/** The probability at knot i. */
function knot(i: number): number {
  return (
    (CELLS_PER_OCTAVE + (i & (CELLS_PER_OCTAVE - 1))) * powerOfTwo(((i / CELLS_PER_OCTAVE) | 0) - OCTAVES - 5)
  );
}

/** The positions of the knots in one tail. NaN marks a knot that has not been computed yet. */
interface Tail {
  readonly upper: boolean;
  readonly at: Float64Array;
  /** How far the probability at `at` exceeds that of the knot. It is 0 up to rounding, except at an atom. */
  readonly excess: Float64Array;
}

/** The quantile function of `of`. */
export function invertNumerically(of: Invertible): (u: number) => number {
  const { least } = of;
  const tails: Tail[] = [];

  function fill(tail: Tail, i: number): void {
    const v = knot(i);
    const x = v < 1 ? fromBracket(of, v, tail.upper) : NaN;
    tail.at[i] = x;
    tail.excess[i] = past(of, x, v, tail.upper);
  }

  return (u) => {
    let v = u > 0.5 ? 1 - u : u;
    if (v === 0) return least;
    const spread = v * 8193; // 2^13 + 1: Veltkamp's split, which leaves 40 bits
    v = spread - (spread - v);
    const upper = u > 0.5 && v < 0.5; // all values that round to 1/2 use the lower tail
    const i = (highWord(v) >> 15) - KNOT_ZERO;
    if (i < 0) return fromBracket(of, v, upper);
    if (tails.length === 0) tails.push(emptyTail(false), emptyTail(true));
    const tail = tails[upper ? 1 : 0]!;
    const { at, excess } = tail;
    if (Number.isNaN(at[i]!)) fill(tail, i);
    if (Number.isNaN(at[i + 1]!)) fill(tail, i + 1);
    const low = upper ? i + 1 : i;
    const high = upper ? i : i + 1;
    // The knots bracket the result. Their stored excess gives the value of `past` without evaluating it again.
    const toLow = knot(low) - v;
    const pastLow = excess[low]! + (upper ? -toLow : toLow);
    if (pastLow >= 0 || at[low]! >= at[high]!) return at[low]!;
    const toHigh = knot(high) - v;
    const pastHigh = excess[high]! + (upper ? -toHigh : toHigh);
    if (pastHigh <= 0) return at[high]!;
    return refine(of, v, upper, at[low]!, pastLow, at[high]!, pastHigh);
  };
}

/** Negative if x is below the quantile of v, and non-negative otherwise. */
function past(of: Invertible, x: number, v: number, upper: boolean): number {
  return upper ? v - of.above(x) : of.below(x) - v;
}

function fromBracket(of: Invertible, v: number, upper: boolean): number {
  const { low, high } = of.bracket(upper ? 1 - v : v);
  const pastLow = past(of, low, v, upper);
  if (pastLow >= 0) return low;
  const pastHigh = past(of, high, v, upper);
  return pastHigh <= 0 ? high : refine(of, v, upper, low, pastLow, high, pastHigh);
}

/** Chandrupatla's method on [low, high], whose ends have opposite signs. */
function refine(
  of: Invertible,
  v: number,
  upper: boolean,
  low: number,
  pastLow: number,
  high: number,
  pastHigh: number,
) {
  const accepted = ACCEPTED * v;
  let a = high;
  let fa = pastHigh;
  let b = low;
  let fb = pastLow;
  let t = fa / (fa - fb);
  for (let step = 0; step < STEPS_MAX; step++) {
    let x = a + t * (b - a);
    if (x === a || x === b) {
      x = a + 0.5 * (b - a);
      if (x === a || x === b) return fa >= 0 ? a : b;
    }
    const fx = past(of, x, v, upper);
    if (fx <= accepted && fx >= -accepted) return x;
    let c: number;
    let fc: number;
    if (fx > 0 === fa > 0) {
      c = a;
      fc = fa;
    } else {
      c = b;
      fc = fb;
      b = a;
      fb = fa;
    }
    a = x;
    fa = fx;
    t = interpolate(a, fa, b, fb, c, fc);
  }
  return fa >= 0 ? a : b;
}

function emptyTail(upper: boolean): Tail {
  const size = KNOTS - CELLS_PER_OCTAVE + 2;
  return { upper, at: new Float64Array(size).fill(NaN), excess: new Float64Array(size) };
}

/** Chooses the next point as a fraction of the way from a to b. It interpolates if that is safe, and bisects otherwise. */
function interpolate(a: number, fa: number, b: number, fb: number, c: number, fc: number): number {
  const xi = (a - b) / (c - b);
  const phi = (fa - fb) / (fc - fb);
  if (!(phi * phi < xi && (1 - phi) * (1 - phi) < 1 - xi)) return 0.5;
  const t = (fa / (fb - fa)) * (fc / (fb - fc)) + ((c - a) / (b - a)) * (fa / (fc - fa)) * (fb / (fc - fb));
  invariant(!Number.isNaN(t), 'interpolation runs between distinct probabilities');
  return t > 0 && t < 1 ? t : 0.5;
}
