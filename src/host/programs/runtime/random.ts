/** `crypto` and `node:crypto`. Random values come from the node's seeded stream, and hashes from the host. */
import {
  atBorder,
  countCall,
  EMITTER_METHODS,
  invalidArgument,
  native,
  STREAM_METHODS,
  stubs,
  system,
  unsupported,
  viewOf,
} from './border.js';
import { timers } from './loop.js';

type Data = string | ArrayBufferView;

export function random(): number {
  countCall();
  return system.random();
}

function getRandomValues<T extends ArrayBufferView>(target: T): T {
  const bytes = viewOf(target);
  for (let i = 0; i < bytes.length; i++) bytes[i] = Math.floor(system.random() * 256);
  return target;
}

const randomUUID = (): string =>
  'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (kind) =>
    Math.floor(kind === 'x' ? random() * 16 : 8 + random() * 4).toString(16),
  );

/** The first 48 bits are the time in milliseconds (RFC 9562, section 5.7). */
function randomUUIDv7(): string {
  const time = system.now().toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`;
}

/** Node computes these results in another thread, so they arrive in a later round of the event loop. */
const later = <T>(value: T): Promise<T> =>
  new Promise((resolve) => timers.setImmediate(() => resolve(value)));

const SUBTLE = `decapsulateBits decapsulateKey decrypt deriveBits deriveKey encapsulateBits encapsulateKey encrypt exportKey
  generateKey getPublicKey importKey sign unwrapKey verify wrapKey`;

export const webCrypto = () => ({
  getRandomValues,
  randomUUID,
  subtle: {
    ...stubs('crypto.subtle', SUBTLE),
    async digest(algorithm: string | { readonly name: string }, data: ArrayBufferView) {
      const name = (typeof algorithm === 'string' ? algorithm : algorithm.name).replace('-', '');
      return later(
        new Uint8Array(atBorder(() => native.createHash(name).update(viewOf(data)).digest())).buffer,
      );
    },
  },
});

/** In Node, a hash is also a stream. That would load the streams into every program that computes a hash. */
let hashStubs: object | undefined;

function hashOf(inner: { update(data: never, encoding?: never): unknown; digest(): Buffer }) {
  hashStubs ??= stubs('Hash', `copy ${STREAM_METHODS} ${EMITTER_METHODS}`);
  return {
    __proto__: hashStubs,
    update(data: Data, encoding?: string) {
      atBorder(() => inner.update(data as never, encoding as never));
      return this;
    },
    digest(encoding?: BufferEncoding) {
      const bytes = atBorder(() => inner.digest());
      return encoding === undefined ? Buffer.from(bytes) : bytes.toString(encoding);
    },
  };
}

/** Returns the value, or passes it to the callback if there is one. */
const deliver = <T>(value: T, callback: unknown): T | undefined =>
  typeof callback === 'function' ? void timers.setImmediate(() => callback(null, value)) : value;

const randomBytes = (size: number, callback?: unknown) =>
  deliver(getRandomValues(Buffer.alloc(size)), callback);

export const nodeCrypto = () => ({
  ...globalThis.crypto,
  webcrypto: globalThis.crypto,
  fips: 0,
  randomUUIDv7,
  randomBytes,
  pseudoRandomBytes: randomBytes,
  prng: randomBytes,
  rng: randomBytes,
  randomFillSync(target: ArrayBufferView, offset = 0, size?: number) {
    if (offset > 0 && !(target instanceof Uint8Array))
      unsupported('randomFillSync with an offset in this array type');
    getRandomValues(viewOf(target).subarray(offset, size === undefined ? undefined : offset + size));
    return target;
  },
  randomInt(...args: unknown[]) {
    const [min, max] = (typeof args[1] === 'number' ? args : [0, args[0]]) as [number, number];
    if (!Number.isSafeInteger(max)) throw invalidArgument('max', 'a safe integer');
    return deliver(min + Math.floor(random() * (max - min)), args.at(-1));
  },
  createHash: (name: string) => hashOf(atBorder(() => native.createHash(name))),
  createHmac: (name: string, key: string) => hashOf(atBorder(() => native.createHmac(name, key))),
  hash: (name: string, data: Data, encoding: BufferEncoding | 'buffer' = 'hex') =>
    hashOf(atBorder(() => native.createHash(name)))
      .update(data)
      .digest(encoding === 'buffer' ? undefined : encoding),
  timingSafeEqual(a: ArrayBufferView, b: ArrayBufferView) {
    if (a.byteLength !== b.byteLength) throw new RangeError('Input buffers must have the same byte length');
    return native.Buffer.compare(viewOf(a), viewOf(b)) === 0;
  },
});
