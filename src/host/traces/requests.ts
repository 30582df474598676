/** Represents the requests of a cache trace as batches of typed arrays. */
import { TableError } from '../../language/table/error.js';

export const BATCH = 2 ** 16;

export const READ = 0;
export const WRITE = 1;
export const DELETE = 2;

/** A batch of requests. A reader reuses the same batch, and columns that the trace lacks keep their initial values. */
export class Requests {
  length = 0;
  /** The keys as safe integers; see `KeyNumbers`. */
  readonly keys = new Float64Array(BATCH);
  /** The sizes, in bytes. */
  readonly sizes = new Float64Array(BATCH).fill(1);
  /** The timestamps, in the trace's own unit. */
  readonly times = new Float64Array(BATCH);
  readonly operations = new Uint8Array(BATCH);
  /** The time to live in seconds, or 0 if the request has none. */
  readonly ttls = new Float64Array(BATCH);
  /** The position of the key's next read, or `Infinity`. It is filled in by `Future`, not by the parsers. */
  readonly next = new Float64Array(BATCH);
}

export const FORMATS = ['csv', 'twitter', 'oracleGeneral', 'keys'] as const;
export type Format = (typeof FORMATS)[number];

/** Thrown if a line or record of a trace is malformed. The message states what was expected. */
export class BrokenTrace extends TableError {}

/** Gives each byte a character of its own, because the keys of a cache are bytes in no particular encoding. */
export const textOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');

/** Quotes such a text in a message. */
export const shown = (text: string): string =>
  text === '' ? 'nothing' : `"${Buffer.from(text.slice(0, 60), 'latin1').toString()}"`;
