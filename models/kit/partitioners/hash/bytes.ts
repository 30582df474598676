/**
 * Conversions from text to bytes, and from bytes to words, for the hash functions.
 *
 * Text is encoded as UTF-8 (RFC 3629), and unpaired surrogates become U+FFFD. Words are little-endian.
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

/** Reads a signed 32-bit integer at offset `at`. Bytes beyond the end of the array count as 0. */
export const word32At = (bytes: Uint8Array, at: number): number =>
  at + 4 <= bytes.length
    ? bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    : (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16);
