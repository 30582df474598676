/** The standard normal distribution: cumulative probability and quantile. */
import { erfc } from './erf.js';
import { log } from './log.js';

const SQRT_HALF = Math.SQRT1_2;

/** P(Z <= z). Relative accuracy about 1e-15 · (1 + z²) in the lower tail. */
export function normalCdf(z: number): number {
  return 0.5 * erfc(-z * SQRT_HALF);
}

/**
 * The z with P(Z <= z) = p, to about 1 part in 10^16; -Infinity at 0, Infinity at 1, NaN outside.
 *
 * Algorithm AS 241, PPND16: M. J. Wichura, "The percentage points of the normal distribution",
 * Applied Statistics 37 (1988) 477-484.
 */
export function normalQuantile(p: number): number {
  const q = p - 0.5;
  return Math.abs(q) <= 0.425 ? q * centre(0.180625 - q * q) : tailQuantile(p);
}

function tailQuantile(p: number): number {
  const q = p - 0.5;
  if (!(p > 0 && p < 1)) return p === 0 ? -Infinity : p === 1 ? Infinity : NaN;
  const r = Math.sqrt(-log(q < 0 ? p : 1 - p));
  const z = r <= 5 ? Math.max(shoulder(r - 1.6), CENTRE_MAX) : Math.max(farTail(r - 5), SHOULDER_MAX);
  return q < 0 ? -z : z;
}

// Where two ranges join, rounding errors must not make the quantile decrease.
const CENTRE_MAX = 0.425 * centre(0.180625 - 0.425 * 0.425);
const SHOULDER_MAX = shoulder(5 - 1.6);

function centre(r: number): number {
  return (
    (((((((2509.0809287301227 * r + 33430.57558358813) * r + 67265.7709270087) * r + 45921.95393154987) * r +
      13731.69376550946) *
      r +
      1971.5909503065513) *
      r +
      133.14166789178438) *
      r +
      3.3871328727963665) /
    (((((((5226.495278852854 * r + 28729.085735721943) * r + 39307.89580009271) * r + 21213.794301586597) *
      r +
      5394.196021424751) *
      r +
      687.1870074920579) *
      r +
      42.31333070160091) *
      r +
      1)
  );
}

function shoulder(r: number): number {
  return (
    (((((((0.0007745450142783414 * r + 0.022723844989269184) * r + 0.2417807251774506) * r +
      1.2704582524523684) *
      r +
      3.6478483247632045) *
      r +
      5.769497221460691) *
      r +
      4.630337846156546) *
      r +
      1.4234371107496835) /
    (((((((1.0507500716444169e-9 * r + 0.0005475938084995345) * r + 0.015198666563616457) * r +
      0.14810397642748008) *
      r +
      0.6897673349851) *
      r +
      1.6763848301838038) *
      r +
      2.053191626637759) *
      r +
      1)
  );
}

function farTail(r: number): number {
  return (
    (((((((2.0103343992922881e-7 * r + 0.000027115555687434876) * r + 0.0012426609473880784) * r +
      0.026532189526576124) *
      r +
      0.29656057182850487) *
      r +
      1.7848265399172913) *
      r +
      5.463784911164114) *
      r +
      6.657904643501103) /
    (((((((2.0442631033899397e-15 * r + 1.421511758316446e-7) * r + 0.000018463183175100548) * r +
      0.0007868691311456133) *
      r +
      0.014875361290850615) *
      r +
      0.1369298809227358) *
      r +
      0.599832206555888) *
      r +
      1)
  );
}
