/**
 * Access to the bits of a double, and exact scaling by powers of two.
 *
 * The arrays are constant, or scratch space within a single call.
 */

const scratch = new Float64Array(1);
const words = new Int32Array(scratch.buffer);

/** The indices of the two words of a 64-bit number; they depend on the byte order. */
export const HIGH = new Uint8Array(Uint32Array.of(1).buffer)[0] === 1 ? 1 : 0;
export const LOW = 1 - HIGH;

/** Sign, biased exponent and the first 20 bits of the fraction of `x`, as an int32. */
export function highWord(x: number): number {
  scratch[0] = x;
  return words[HIGH]!;
}

const EXPONENT_MIN = -1074;
const EXPONENT_MAX = 1023;

/**
 * 2^k for every k for which it is representable, at index `k - EXPONENT_MIN`.
 * Multiplying by a table entry is faster than editing the exponent bits of a double in memory.
 */
const powersOfTwo = new Float64Array(EXPONENT_MAX - EXPONENT_MIN + 1);
for (let k = 0, up = 1; k <= EXPONENT_MAX; k++, up *= 2) powersOfTwo[k - EXPONENT_MIN] = up;
for (let k = 0, down = 1; k >= EXPONENT_MIN; k--, down /= 2) powersOfTwo[k - EXPONENT_MIN] = down;

/** 2^k, for -1074 <= k <= 1023. */
export function powerOfTwo(k: number): number {
  return powersOfTwo[k - EXPONENT_MIN]!;
}

/** x · 2^k for an integer |k| <= 2046; rounds (twice at worst) only where the result is subnormal. */
export function scale(x: number, k: number): number {
  if (k >= -1022 && k <= EXPONENT_MAX) return x * powerOfTwo(k);
  if (k > 0) return x * powerOfTwo(EXPONENT_MAX) * powerOfTwo(k - EXPONENT_MAX);
  return x * powerOfTwo(k < -1969 ? -1022 : k + 947) * powerOfTwo(k < -1969 ? EXPONENT_MIN : -947);
}

/** The 26 leading bits of `x` (Veltkamp's split), so that the product of two heads is exact; |x| < 2^990. */
export function head(x: number): number {
  const spread = 134217729 * x; // 2^27 + 1
  return spread - (spread - x);
}
