/**
 * What `node:net` and `node:http` have in common.
 *
 * The files in this folder follow the structure of Node's own modules, because the order of events depends on it.
 * Members with a leading underscore have Node's names, and libraries use them.
 */
import type Streams from 'node:stream';
import { native, system, unsupported, withCode } from '../border.js';
import { streamModule } from '../modules/stream.js';

export type Callback = (error?: Error | null) => void;
export type Chunk = string | Uint8Array;
export type Listener = Parameters<Streams['on']>[1];

export const { Buffer } = globalThis;
export const Stream = streamModule();
export const { Duplex, Readable } = Stream;
export const { EventEmitter }: typeof import('node:events') = require('events/');

export const coded = (code: string, message: string, type: ErrorConstructor | TypeErrorConstructor = Error) =>
  withCode(new type(message), code);

const ERRNO: Readonly<Record<string, number>> = {
  EPIPE: -32,
  EADDRINUSE: -98,
  ECONNRESET: -104,
  ETIMEDOUT: -110,
  ECONNREFUSED: -111,
  ECANCELED: -125,
};

export const systemError = (syscall: string, code: string, detail = ''): Error =>
  Object.assign(new Error(`${syscall} ${code}${detail}`), { errno: ERRNO[code], code, syscall });

/** Copies bytes from the host into a buffer of this context. */
export function bufferOf(bytes: string): Buffer {
  const buffer = Buffer.allocUnsafe(bytes.length);
  buffer.set(native.Buffer.from(bytes, 'latin1'));
  return buffer;
}

/** Encodes a chunk for the host, which takes text as UTF-8. */
export const contentOf = (chunk: Chunk, encoding?: string | null): Chunk =>
  typeof chunk !== 'string' || !encoding || encoding === 'utf8'
    ? chunk
    : native.Buffer.from(chunk, encoding as BufferEncoding);

export const lengthOf = (chunk: Chunk, encoding?: string | null): number =>
  typeof chunk === 'string' ? native.Buffer.byteLength(chunk, encoding as BufferEncoding) : chunk.byteLength;

/** Runs a callback with the `AsyncLocalStorage` stores that an object saved earlier. */
export const runInStore = (store: unknown, run: () => void): void =>
  store === undefined ? run() : system.withStore(store, run);

/** Node's classes are plain functions, so programs may call them without `new`. A class has only one such function. */
export function callable<Class extends new (...args: never[]) => object>(type: Class): Class {
  const apply = (_: Class, self: unknown, args: unknown[]) =>
    self instanceof type ? unsupported(`${type.name}.call to inherit`) : Reflect.construct(type, args);
  if (type.prototype.constructor === type) type.prototype.constructor = new Proxy(type, { apply });
  return type.prototype.constructor;
}
