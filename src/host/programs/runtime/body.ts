/** The body of a request or response. Text and bytes are converted to a stream only if the program asks for one. */
import type { ReadableStream } from 'node:stream/web';
import { arrayOf, encode, native, unsupported, viewOf } from './border.js';
import type { AbortSignal } from './events.js';
import type { Headers } from './headers.js';
import { URLSearchParams } from './url.js';

export type Stream = ReadableStream<Uint8Array>;
export type Source = string | Uint8Array | Stream | null;

export const streams = (): typeof import('node:stream/web') => require('web-streams-polyfill');

const NOT_ASCII = /[\x80-\xff]/;

/** Creates a body source from received bytes. */
export const received = (bytes: string): Source => (NOT_ASCII.test(bytes) ? arrayOf(bytes) : bytes);

export const isStream = (source: Source): source is Stream =>
  typeof source === 'object' && source !== null && !(source instanceof Uint8Array);

const bytesIn = (content: string | Uint8Array): Uint8Array =>
  typeof content === 'string' ? encode(content) : content;

const textIn = (content: string | Uint8Array): string =>
  typeof content === 'string' && content[0] !== '\ufeff'
    ? content
    : new native.TextDecoder().decode(bytesIn(content));

function joined(parts: readonly Uint8Array[]): Uint8Array {
  return new Uint8Array(native.Buffer.concat(parts));
}

const streamOf = (bytes: Uint8Array): Stream =>
  new (streams().ReadableStream)({
    start(controller) {
      if (bytes.length > 0) controller.enqueue(bytes);
      controller.close();
    },
  });

const decoded = (stream: Stream): ReadableStream<string> =>
  stream.pipeThrough(new TextDecoderStream() as never);

export async function readAll(stream: Stream): Promise<Uint8Array> {
  const parts = [];
  for await (const part of stream) {
    if (!(part instanceof Uint8Array)) throw new TypeError('Received non-Uint8Array chunk');
    parts.push(part);
  }
  return joined(parts);
}

let bytesOfBlob: (blob: Blob) => Uint8Array;

export class Blob {
  readonly #bytes: Uint8Array;
  readonly type: string;

  static {
    bytesOfBlob = (blob) => blob.#bytes;
  }

  constructor(parts: Iterable<unknown> = [], options?: { readonly type?: string }) {
    this.#bytes = joined([...parts].map((part) => bytesIn(contentOf(part))));
    this.type = options?.type?.toLowerCase() ?? '';
  }

  get size(): number {
    return this.#bytes.length;
  }

  slice(start?: number, end?: number, type = ''): Blob {
    return new Blob([this.#bytes.slice(start, end)], { type });
  }

  stream(): Stream {
    return streamOf(this.#bytes.slice());
  }

  textStream(): ReadableStream<string> {
    return decoded(this.stream());
  }

  async text(): Promise<string> {
    return textIn(this.#bytes);
  }

  async bytes(): Promise<Uint8Array> {
    return this.#bytes.slice();
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return this.#bytes.slice().buffer;
  }
}

function contentOf(given: unknown): string | Uint8Array {
  if (given instanceof ArrayBuffer || ArrayBuffer.isView(given)) return viewOf(given).slice();
  return given instanceof Blob ? bytesOfBlob(given) : String(given);
}

/** Converts what a program passes as a body, and sets the content type that it implies. */
export function sourceOf(given: unknown, headers: Headers): Source {
  if (given === undefined || given === null) return null;
  if (typeof given === 'object' && 'getReader' in given) return given as Stream;
  if (typeof given === 'object' && Symbol.asyncIterator in given)
    return streams().ReadableStream.from(asBytes(given as AsyncIterable<unknown>));
  const content = contentOf(given);
  const isForm = given instanceof URLSearchParams;
  const text = isForm ? 'application/x-www-form-urlencoded;charset=UTF-8' : 'text/plain;charset=UTF-8';
  const type = given instanceof Blob ? given.type : typeof content === 'string' ? text : '';
  if (type !== '' && !headers.has('content-type')) headers.append('content-type', type);
  return content;
}

async function* asBytes(parts: AsyncIterable<unknown>) {
  for await (const part of parts) yield bytesIn(contentOf(part));
}

/** Takes the body in order to send it. Throws if it has been used. */
export let take: (body: Body) => Source;
/** Returns a copy of the body, and leaves the body unused. */
export let copy: (body: Body) => Source;
/** Sets the content. Reading it fails once `signal` has been aborted. */
export let fill: (body: Body, source: Source, signal?: AbortSignal) => void;

export abstract class Body {
  #source: Source = null;
  #isTaken = false;
  #signal: AbortSignal | undefined;
  abstract get headers(): Headers;

  static {
    take = (body) => {
      const source = body.#usable();
      body.#isTaken = source !== null;
      return source;
    };
    copy = (body) => {
      const source = body.#usable();
      if (!isStream(source)) return source;
      const [own, other] = source.tee();
      body.#source = own;
      return other;
    };
    fill = (body, source, signal) => {
      body.#source = source;
      body.#signal = signal;
    };
  }

  #usable(): Source {
    const source = this.#source;
    if (this.bodyUsed || (isStream(source) && source.locked))
      throw new TypeError('Body is unusable: Body has already been read');
    return source;
  }

  get body(): Stream | null {
    const source = this.#source;
    if (source === null || isStream(source)) return source;
    this.#source = streamOf(bytesIn(source));
    if (this.#isTaken) this.#source.getReader();
    return this.#source;
  }

  get bodyUsed(): boolean {
    // The Streams Standard has no public property for this.
    return this.#isTaken || (this.#source as { _disturbed?: boolean } | null)?._disturbed === true;
  }

  async #read<T>(convert: (content: string | Uint8Array) => T): Promise<T> {
    const source = take(this) ?? '';
    this.#signal?.throwIfAborted();
    return convert(isStream(source) ? await readAll(source) : source);
  }

  text(): Promise<string> {
    return this.#read(textIn);
  }

  textStream(): ReadableStream<string> {
    const source = take(this) ?? '';
    return decoded(isStream(source) ? source : streamOf(bytesIn(source)));
  }

  json(): Promise<unknown> {
    return this.#read((content) => JSON.parse(textIn(content)));
  }

  bytes(): Promise<Uint8Array> {
    return this.#read((content) => bytesIn(content).slice());
  }

  arrayBuffer(): Promise<ArrayBufferLike> {
    return this.#read((content) => bytesIn(content).slice().buffer);
  }

  blob(): Promise<Blob> {
    return this.#read((content) => new Blob([content], { type: this.headers.get('content-type') ?? '' }));
  }

  /** A form without files has the same methods as `URLSearchParams`. */
  formData(): Promise<URLSearchParams> {
    const type = this.headers.get('content-type')?.toLowerCase() ?? '';
    if (type.startsWith('multipart/form-data')) unsupported('formData() with a multipart body');
    return this.#read((content) => {
      if (type.startsWith('application/x-www-form-urlencoded'))
        return new URLSearchParams(`&${textIn(content)}`);
      throw new TypeError(
        'Content-Type was not one of "multipart/form-data" or "application/x-www-form-urlencoded".',
      );
    });
  }
}
