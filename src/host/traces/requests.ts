/** The requests of a cache trace, in batches of typed arrays, and what is known about their file. */

export const BATCH = 2 ** 16;

export const [READ, WRITE, DELETE] = [0, 1, 2] as const;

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
  /** The position of the key's next read, or `Infinity`. Readers do not fill it. */
  readonly next = new Float64Array(BATCH);
}

export const FORMATS = ['csv', 'twitter', 'oracleGeneral', 'keys'] as const;
export type Format = (typeof FORMATS)[number];

/** The next line or record of a trace cannot be read. The message says what was expected. */
export class BrokenTrace extends Error {}

/** Bytes as text for names and messages, with `?` for all but printable ASCII and white space. */
export const asciiOf = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => String.fromCharCode(byte))
    .join('')
    .replace(/[^ -~\t\r\n]/g, '?');
