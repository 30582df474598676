/**
 * Turns the keys of a trace into safe integers, which the caches use as keys.
 *
 * A whole number below 2^53 is used unchanged. Any other key becomes a negative hash of 53 bits. To detect collisions,
 * a table stores 32 more hash bits for each such key. A key whose hash is already taken gets the next free number.
 */
import { KeyMap, mix } from './key-map.js';

/** Maximum number of keys in the table, which then takes 128 MiB. Later keys are identified by their hash alone. */
export const CHECKED_MAX = 6_000_000;

const HIGH_BITS = 2 ** 21 - 1;
const WHOLE = /^(?:0|[1-9]\d*)$/;

export class KeyNumbers {
  /** Whether a new key arrived after the table was full. */
  overflowed = false;
  private readonly checks = new KeyMap(1);

  /** @param texts if given, is filled with the text of every hashed key */
  constructor(private readonly texts?: Map<number, string>) {}

  /**
   * Converts a 64-bit id, given as two unsigned halves. The hash and `high` together determine `low`, so distinct ids
   * stay distinct.
   */
  ofId(low: number, high: number): number {
    if (high <= HIGH_BITS) return high * 2 ** 32 + low;
    const first = mix(low ^ mix(high));
    return this.ofHash(first, mix(first + high), high);
  }

  /** Converts a key that is text, with one character for each byte. `007` and `7` are different keys. */
  ofText(text: string): number {
    const whole = WHOLE.test(text) ? Number(text) : NaN;
    if (whole <= Number.MAX_SAFE_INTEGER) return whole;
    let a = 0;
    let b = text.length;
    let c = 0;
    // Each round permutes the 96 bits of state. The last round only mixes, and reads no input bytes.
    for (let at = 0; at < text.length + 4; at += 4) {
      let word = 0;
      for (let i = at; i < at + 4 && i < text.length; i++) word = (word << 8) | text.charCodeAt(i);
      a = mix((a ^ word) + c);
      b = mix(b + a);
      c = mix(c ^ b);
    }
    const key = this.ofHash(a, b, c);
    if (this.texts?.has(key) === false) this.texts.set(key, Buffer.from(text, 'latin1').toString());
    return key;
  }

  private ofHash(low: number, high: number, check: number): number {
    const { checks } = this;
    const hash = (high & HIGH_BITS) * 2 ** 32 + (low >>> 0);
    for (let key = -hash || -1; ; key = key + 1 || Number.MIN_SAFE_INTEGER) {
      const known = checks.cells[checks.find(key) + 1]!;
      if (known === check) return key;
      if (!Number.isNaN(known)) continue;
      if (checks.size < CHECKED_MAX) {
        const at = checks.place(key);
        checks.cells[at + 1] = check;
      } else this.overflowed = true;
      return key;
    }
  }
}
