/**
 * Conversions from text to bytes, and from bytes to words, for the hash functions.
 *
 * UTF-8 as in RFC 3629; unpaired surrogates become U+FFFD, as the Unicode Standard recommends. Little-endian. Pure
 * functions.
 */

/**
 * `TextEncoder` exists in every engine, but must be declared here because this folder is compiled without Node's types.
 */
declare const TextEncoder: new () => { readonly encode: (text: string) => Uint8Array };
const encoder = new TextEncoder();

/** Encodes a text as UTF-8. Pure ASCII texts, such as most keys, bypass the encoder for speed. */
export function utf8(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit >= 0x80) return encoder.encode(text);
    bytes[i] = unit;
  }
  return bytes;
}

/** Four bytes from `at` on as a signed number, padded with zeros. */
export const word32At = (bytes: Uint8Array, at: number): number =>
  at + 4 <= bytes.length
    ? bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    : (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16);
