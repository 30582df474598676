/**
 * Mutable 64-bit registers for the hash functions.
 *
 * Arithmetic is modulo 2^64 and works in place on two signed 32-bit halves. A JavaScript number holds only 53 bits.
 * Using BigInt, or allocating an object for each result, would be many times slower.
 */
import { word32At } from './bytes.js';
import { multiplyHigh, type Word, word } from './word.js';

/** A mutable 64-bit value, stored as two signed 32-bit halves. */
export interface Register {
  high: number;
  low: number;
}

/** A register that is not modified. */
export type Constant = Readonly<Register>;

export const register = (high: number, low: number): Register => ({ high: high | 0, low: low | 0 });

export const wordOf = ({ high, low }: Constant): Word => word(high, low);

/** Loads the eight bytes at offset `at` in little-endian order. Bytes beyond the end of the array count as 0. */
export function load(into: Register, bytes: Uint8Array, at: number): void {
  into.low = word32At(bytes, at);
  into.high = word32At(bytes, at + 4);
}

export function add(to: Register, { high, low }: Constant): void {
  const sum = (to.low + low) | 0;
  // The lower half overflowed if it is now less than what was added.
  const carry = sum >>> 0 < low >>> 0 ? 1 : 0;
  to.low = sum;
  to.high = (to.high + high + carry) | 0;
}

export function xor(to: Register, { high, low }: Constant): void {
  to.high ^= high;
  to.low ^= low;
}

export function multiply(to: Register, by: Constant): void {
  const { high, low } = to;
  to.high = (multiplyHigh(low, by.low) + Math.imul(high, by.low) + Math.imul(low, by.high)) | 0;
  to.low = Math.imul(low, by.low);
}

/** Rotates left by 1 to 63 bits, except 32. */
export function rotate(what: Register, bits: number): void {
  const high = bits < 32 ? what.high : what.low;
  const low = bits < 32 ? what.low : what.high;
  const by = bits & 31;
  what.high = (high << by) | (low >>> (32 - by));
  what.low = (low << by) | (high >>> (32 - by));
}

/** x ← x xor (x >> bits), with an unsigned shift by 1 to 63 bits. */
export function xorShifted(what: Register, bits: number): void {
  const { high, low } = what;
  if (bits >= 32) what.low = low ^ (high >>> (bits - 32));
  else {
    what.low = low ^ ((low >>> bits) | (high << (32 - bits)));
    what.high = high ^ (high >>> bits);
  }
}
