/**
 * A rolling 64-bit hash.
 *
 * Equal inputs have equal digests; different ones collide with probability 2^-64. Not cryptographic. Uses only 32-bit
 * integer operations, so it is the same on every engine.
 */
import { invariant } from './invariant.js';
import type { Json } from './json.js';

const LANE_1 = 0x85ebca6b;
const LANE_2 = 0xc2b2ae35;
const HIGH = 0x9e3779b1;
/** 2^-32. Multiplying by it is exact, and faster than dividing by 2^32. */
const TWO_MINUS_32 = 1 / 4294967296;

/** Scratch space in which `Digest.number` reads the bits of a double. */
const scratchDouble = new Float64Array(1);
const scratchWords = new Int32Array(scratchDouble.buffer);

/** The hash state. It is a class so that V8 stores its two 32-bit halves unboxed, because every operation is hashed. */
export class Digest {
  private lane1 = 0x243f6a88;
  private lane2 = 0x13198a2e;
  private lastName = '';
  private lastHash = 0;

  /** Adds a 32-bit integer. */
  word(x: number): void {
    const a = Math.imul(this.lane1 ^ x, LANE_1);
    const b = Math.imul(this.lane2 + x, LANE_2);
    this.lane1 = (a << 13) | (a >>> 19);
    this.lane2 = (b << 17) | (b >>> 15);
  }

  /** Adds an event: its instant and three integers. Faster than four calls of `word`. */
  event(at: number, what: number, a: number, b: number): void {
    const x = ((at | 0) + Math.imul((at * TWO_MINUS_32) | 0, HIGH)) | 0;
    const y = (Math.imul(a, 0x27d4eb2f) + Math.imul(b, 0x165667b1) + what) | 0;
    const p = Math.imul(this.lane1 ^ x, LANE_1);
    const q = Math.imul(this.lane2 ^ y, LANE_2);
    this.lane1 = (((p << 13) | (p >>> 19)) + y) | 0;
    this.lane2 = (((q << 17) | (q >>> 15)) + x) | 0;
  }

  /** Adds a double by its bits. */
  number(x: number): void {
    scratchDouble[0] = Number.isNaN(x) ? 0 : x; // engines differ in the bits of NaN
    this.word(scratchWords[0]!);
    this.word(scratchWords[1]!);
  }

  /** Adds a string by its length and UTF-16 code units. */
  text(s: string): void {
    this.word(s.length);
    for (let i = 0; i < s.length; i++) this.word(s.charCodeAt(i));
  }

  /** Adds a string by its 32-bit hash. The last hash is cached, which suits repeated strings such as operation names. */
  name(s: string): void {
    if (s !== this.lastName) this.hashName(s);
    this.word(this.lastHash);
  }

  private hashName(s: string): void {
    let hash = s.length;
    for (let i = 0; i < s.length; i++) hash = Math.imul(hash ^ s.charCodeAt(i), LANE_1);
    this.lastName = s;
    this.lastHash = hash;
  }

  /** Adds a JSON value; the common cases, null and natural numbers, take one word. */
  value(value: Json | undefined): void {
    if (value === null) this.word(1);
    // The complement is negative, so it cannot be confused with the first word that `json` adds.
    else if (typeof value === 'number' && (value & 0x7fffffff) === value) this.word(~value);
    else this.json(value);
  }

  /** Adds a JSON value by its structure. The order of object keys matters. */
  json(value: Json | undefined): void {
    if (value === null || value === undefined) this.word(1);
    else if (typeof value === 'number') {
      this.word(2);
      this.number(value);
    } else if (typeof value === 'string') {
      this.word(3);
      this.text(value);
    } else if (typeof value === 'boolean') this.word(value ? 5 : 4);
    else if (Array.isArray(value)) {
      this.word(6);
      this.word(value.length);
      for (let i = 0; i < value.length; i++) this.json(value[i]);
    } else this.object(value as { readonly [key: string]: Json });
  }

  private object(value: { readonly [key: string]: Json }): void {
    const keys = Object.keys(value);
    this.word(7);
    this.word(keys.length);
    for (const key of keys) {
      this.text(key);
      this.json(value[key]);
    }
  }

  /** Returns a digest that continues from the same state. */
  copy(): Digest {
    const copy = new Digest();
    copy.lane1 = this.lane1;
    copy.lane2 = this.lane2;
    return copy;
  }

  /** Returns a 32-bit summary of the state. It is cheaper than `hex`, and enough to detect that two runs differ. */
  glance(): number {
    return this.lane1 ^ Math.imul(this.lane2, HIGH);
  }

  /** The digest as 16 hex digits. More data can be added afterwards. */
  hex(): string {
    const hex = (lane: number) => (lane >>> 0).toString(16).padStart(8, '0');
    return hex(finish(this.lane1 ^ Math.imul(this.lane2, HIGH))) + hex(finish(this.lane2));
  }
}

/** An empty digest. */
export const createDigest = (): Digest => new Digest();

/** A 32-bit hash of a double. A sum of such hashes does not depend on the order of the values. */
export function hashOfNumber(x: number): number {
  scratchDouble[0] = Number.isNaN(x) ? 0 : x;
  return finish(scratchWords[0]! ^ Math.imul(~scratchWords[1]!, HIGH));
}

/** The digest of a sequence of digests. */
export function combineDigests(hexes: readonly string[]): string {
  const digest = createDigest();
  for (const hex of hexes) {
    invariant(/^[0-9a-f]{16}$/.test(hex), `a digest has 16 hex digits, not "${hex}"`);
    digest.word(Number.parseInt(hex.slice(0, 8), 16) | 0);
    digest.word(Number.parseInt(hex.slice(8), 16) | 0);
  }
  return digest.hex();
}

/**
 * Combines digests regardless of their order, by adding them modulo 2^64. If a part's position matters, include the
 * position in that part's digest.
 */
export function sumDigests(hexes: readonly string[]): string {
  let sum = 0n;
  for (const hex of hexes) {
    invariant(/^[0-9a-f]{16}$/.test(hex), `a digest has 16 hex digits, not "${hex}"`);
    sum = BigInt.asUintN(64, sum + BigInt(`0x${hex}`));
  }
  return sum.toString(16).padStart(16, '0');
}

/** Mixes all bits of the word (the finaliser of MurmurHash3). */
function finish(h: number): number {
  h = Math.imul(h ^ (h >>> 16), LANE_1);
  h = Math.imul(h ^ (h >>> 13), LANE_2);
  return h ^ (h >>> 16);
}
