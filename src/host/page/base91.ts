/**
 * Encodes bytes as text for a script element, with 13 bits in two printable characters. That adds 23 %, where base64
 * adds 33 %. The digits are the characters from `#` to `}`, with `~` in place of `<`, so the text cannot end its element.
 */

const BASE = 91;
const FIRST = '#'.charCodeAt(0);
const FORBIDDEN = '<'.charCodeAt(0);
const SUBSTITUTE = '~'.charCodeAt(0);
const PAIR_BITS = 13;
/** The last digit stands alone if this many bits suffice. The padding is thus always shorter than a byte. */
const SINGLE_BITS = 6;

export function toBase91(bytes: Uint8Array): string {
  const codes = new Uint8Array(2 * Math.ceil((8 * bytes.length) / PAIR_BITS));
  let length = 0;
  let pending = 0;
  let bits = 0;
  const write = (value: number) => {
    codes[length++] = codeOf(value % BASE);
    codes[length++] = codeOf(Math.floor(value / BASE));
  };
  for (let i = 0; i < bytes.length; i++) {
    pending |= bytes[i]! << bits;
    bits += 8;
    if (bits < PAIR_BITS) continue;
    write(pending & ((1 << PAIR_BITS) - 1));
    pending >>= PAIR_BITS;
    bits -= PAIR_BITS;
  }
  if (bits > 0) write(pending);
  return new TextDecoder().decode(codes.subarray(0, bits > 0 && bits <= SINGLE_BITS ? length - 1 : length));
}

export function fromBase91(text: string): Uint8Array<ArrayBuffer> {
  const codes = new TextEncoder().encode(text);
  const bytes = new Uint8Array((PAIR_BITS * (codes.length >> 1) + SINGLE_BITS * (codes.length & 1)) >> 3);
  let pending = 0;
  let bits = 0;
  for (let i = 0, at = 0; i < bytes.length; i++) {
    if (bits < 8) {
      pending |= (digitOf(codes[at++]!) + BASE * digitOf(codes[at++] ?? FIRST)) << bits;
      bits += PAIR_BITS;
    }
    bytes[i] = pending;
    pending >>= 8;
    bits -= 8;
  }
  return bytes;
}

const codeOf = (digit: number): number => (FIRST + digit === FORBIDDEN ? SUBSTITUTE : FIRST + digit);
const digitOf = (code: number): number => (code === SUBSTITUTE ? FORBIDDEN : code) - FIRST;
