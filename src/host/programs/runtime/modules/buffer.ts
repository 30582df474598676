/** `node:buffer`: the npm package `buffer`, with the encoding `base64url`, which it lacks. */
import { Blob } from '../body.js';
import { borrowed, define, native, stubs } from '../border.js';

const isUrl = (encoding: unknown): boolean =>
  typeof encoding === 'string' && encoding.toLowerCase() === 'base64url';

export function bufferModule() {
  const module: typeof import('node:buffer') = require('buffer/');
  const { Buffer } = module;
  // The package's decoder for base64 already accepts both alphabets. The first argument is data, not an encoding.
  const accepting = (real: (...args: never[]) => unknown) =>
    function (this: unknown, ...args: unknown[]) {
      return Reflect.apply(
        real,
        this,
        args.map((each, i) => (i > 0 && isUrl(each) ? 'base64' : each)),
      );
    };
  const { isEncoding } = Buffer;
  const { toString: format, write } = Buffer.prototype;
  Object.assign(Buffer, {
    from: accepting(Buffer.from),
    byteLength: accepting(Buffer.byteLength),
    isEncoding: (encoding: string) => isUrl(encoding) || isEncoding(encoding),
    ...stubs('Buffer', 'copyBytesFrom stringLength'),
  });
  define(Buffer.prototype, {
    write: accepting(write),
    toString(this: Buffer, encoding?: BufferEncoding, start?: number, end?: number) {
      if (!isUrl(encoding)) return format.call(this, encoding, start, end);
      return format
        .call(this, 'base64', start, end)
        .replaceAll('+', '-')
        .replaceAll('/', '_')
        .replaceAll('=', '');
    },
  });
  // These methods are undocumented, but undici and others use them.
  for (const encoding of ['ascii', 'base64', 'base64url', 'hex', 'latin1', 'ucs2', 'utf8'] as const)
    define(Buffer.prototype, {
      [`${encoding}Slice`](this: Buffer, start?: number, end?: number) {
        return this.toString(encoding, start, end);
      },
      [`${encoding}Write`](this: Buffer, text: string, offset = 0, length = this.length - offset) {
        return this.write(text, offset, length, encoding);
      },
    });
  for (const name of ['readBigUInt64BE', 'readBigUInt64LE', 'writeBigUInt64BE', 'writeBigUInt64LE'])
    Buffer.prototype[name.replace('UInt', 'Uint')] = Buffer.prototype[name];
  // The package accepts only a Buffer where Node accepts any Uint8Array.
  for (const name of ['copy', 'equals', 'indexOf', 'lastIndexOf']) {
    const real = Buffer.prototype[name];
    Buffer.prototype[name] = function (other: unknown, ...args: unknown[]) {
      const view =
        other instanceof Uint8Array ? Buffer.from(other.buffer, other.byteOffset, other.length) : other;
      return real.call(this, view, ...args);
    };
  }
  return {
    Buffer,
    kMaxLength: module.kMaxLength,
    INSPECT_MAX_BYTES: module.INSPECT_MAX_BYTES,
    ...borrowed(native, ['isAscii', 'isUtf8']),
    isLatin1: (text: string) => !/[\u0100-\uffff]/.test(text),
    Blob,
    atob,
    btoa,
  };
}
