/** Fast hash functions, for identities and for random decisions that must be the same in every attempt. */

const HALF = 2 ** 32;
const RANGE = 2 ** 52;

/** Mixes two whole numbers into one below 2^52. Collisions are as rare as for random numbers. */
export function mix(a: number, b: number): number {
  // Bitwise operators use only the lowest 32 bits of an integer.
  const low = scramble(scramble(a | 0) ^ b);
  const high = scramble(low ^ (a / HALF) ^ Math.imul(b / HALF, 0x9e3779b1));
  return (low >>> 0) + ((high ^ scramble(b | 0)) & 0xfffff) * HALF;
}

/** Applies the finaliser of MurmurHash3 (A. Appleby), with an extra first step so that 0 does not map to 0. */
export function scramble(bits: number): number {
  let h = (bits + 0x9e3779b9) | 0;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

/** FNV-1a, 32 bits. */
export function hashOf(text: string): number {
  let h = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return h >>> 0;
}

/** A uniform number in [0, 1) that depends only on the arguments. */
export const drawFrom = (operationSeed: number, purposeHash: number): number =>
  mix(operationSeed, purposeHash) / RANGE;
