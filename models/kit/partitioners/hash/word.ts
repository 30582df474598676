/** Arithmetic on the 64-bit results of hash functions, which are stored as two 32-bit halves. */

/** A 64-bit value, stored as two unsigned 32-bit halves. */
export interface Word {
  readonly high: number;
  readonly low: number;
}

const TWO_MINUS_53 = 1 / 9007199254740992;
const TWO_21 = 2097152;

export const word = (high: number, low: number): Word => ({ high: high >>> 0, low: low >>> 0 });

/** The upper half of the product of two 32-bit numbers, both treated as unsigned. */
export function multiplyHigh(a: number, b: number): number {
  const aLow = a & 0xffff;
  const aHigh = a >>> 16;
  const bLow = b & 0xffff;
  const bHigh = b >>> 16;
  // Each sum stays below 2^32, so 32-bit shifts and masks can split it without losing bits.
  const middle = aHigh * bLow + ((aLow * bLow) >>> 16);
  const rest = aLow * bHigh + (middle & 0xffff);
  return aHigh * bHigh + (middle >>> 16) + (rest >>> 16);
}

/**
 * Returns a 64-bit word modulo `by`, which must be at most 2^21. The long division uses `Math.floor` instead of `%`,
 * because `%` is slow for large numbers.
 */
export function remainder(high: number, low: number, by: number): number {
  const first = high - Math.floor(high / by) * by;
  const upper = first * 65536 + (low >>> 16);
  const second = upper - Math.floor(upper / by) * by;
  const lower = second * 65536 + (low & 0xffff);
  return lower - Math.floor(lower / by) * by;
}

/** Converts a 64-bit word to a fraction of 2^64 in [0, 1), rounded down to 53 bits. */
export const fraction = (high: number, low: number): number => (high * TWO_21 + (low >>> 11)) * TWO_MINUS_53;
