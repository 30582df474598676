/** Reads a cache trace of any format in batches, and stops at the first malformed line. */
import { type Columns, layoutOf, type Stated } from './columns.js';
import { KeyNumbers } from './key-numbers.js';
import { hasRecords, OracleParser, RECORD_BYTES } from './oracle.js';
import type { Parser } from './parser.js';
import { asciiOf, BATCH, BrokenTrace, type Format, Requests } from './requests.js';
import { TextParser } from './text.js';

/** The maximum length of a line in bytes, which is also how much is read to detect the format. */
const LINE_MAX = 2 ** 16;
const NEWLINE = 10;

/** A stream of requests that can be read only once. The other fields are set once the first batch has been read. */
export interface Trace extends Iterable<Requests> {
  readonly format: Format | 'generated';
  readonly columns: Columns;
  /** The malformed line or record at which reading stopped, counted from 1, with an error message. */
  readonly broken?: { readonly line: number; readonly message: string } | undefined;
  /** Whether the collision table overflowed, so that some keys are identified only by a 53-bit hash. */
  readonly hashed?: boolean;
}

/**
 * @param chunks the file's bytes; the iterator may throw {@link BrokenTrace}, and may reuse its buffer between chunks
 * @param hint the hint to show if the columns cannot be detected
 */
export function readTrace(
  name: string,
  chunks: Iterable<Uint8Array>,
  stated: Stated,
  hint: string,
  numbers = new KeyNumbers(),
): Trace {
  const batch = new Requests();
  let parser: Parser | undefined;
  let broken: Trace['broken'];
  let rest: Uint8Array = new Uint8Array(0);

  function begin(): Parser {
    if (stated.format === undefined ? hasRecords(rest) : stated.format === 'oracleGeneral')
      return new OracleParser(numbers);
    if (rest[0] === 0xef && rest[1] === 0xbb && rest[2] === 0xbf) rest = rest.subarray(3); // byte order mark
    if (rest.subarray(0, rest.indexOf(NEWLINE)).includes(0))
      throw new BrokenTrace(
        'expected UTF-8 text or oracleGeneral records, uncompressed or in gzip or zstd, found other bytes',
      );
    return new TextParser(layoutOf(asciiOf(rest.subarray(0, LINE_MAX)), stated, hint), numbers);
  }

  /** Parses all complete lines. */
  function* drain(): Generator<Requests> {
    parser ??= begin();
    for (rest = fill(parser, rest, batch); batch.length === BATCH; rest = fill(parser, rest, batch)) {
      yield batch;
      batch.length = 0;
    }
    if (rest.length > LINE_MAX) throw new BrokenTrace('expected the end of the line within 64 KiB');
  }

  function* fullBatches(): Generator<Requests> {
    for (const chunk of withError(chunks)) {
      if (chunk instanceof BrokenTrace) {
        yield* drain();
        throw chunk;
      }
      rest = joined(rest, chunk);
      if (rest.length >= LINE_MAX) yield* drain();
    }
    yield* drain();
    if (rest.length === 0) return;
    if (parser instanceof OracleParser)
      throw new BrokenTrace(`expected ${RECORD_BYTES} bytes, found ${rest.length}; the file is truncated`);
    rest = joined(rest, Uint8Array.of(NEWLINE));
    yield* drain();
  }

  return {
    get format() {
      return parser!.format;
    },
    get columns() {
      return parser!.columns;
    },
    get broken() {
      return broken;
    },
    get hashed() {
      return numbers.overflowed;
    },
    *[Symbol.iterator]() {
      for (const each of withError(fullBatches())) {
        if (each instanceof BrokenTrace) {
          const line = (parser?.done ?? 0) + 1;
          const place = parser instanceof OracleParser ? ` record ${line}` : line;
          broken = { line, message: `${name}:${place}: ${each.message}` };
        } else yield each;
      }
      if (batch.length > 0) yield batch;
    },
  };
}

/** Parses until the batch is full or the bytes end. Returns the bytes that are left. */
function fill(parser: Parser, bytes: Uint8Array, batch: Requests): Uint8Array {
  let at = 0;
  while (at < bytes.length && batch.length < BATCH) {
    const end = parser.parse(bytes, at, batch);
    if (end < 0) break;
    at = end;
  }
  return bytes.subarray(at);
}

/** Yields the items, followed by the error that ended the iteration, if there was one. */
function* withError<T>(items: Iterable<T>): Generator<T | BrokenTrace> {
  try {
    yield* items;
  } catch (error) {
    if (!(error instanceof BrokenTrace)) throw error;
    yield error;
  }
}

function joined(first: Uint8Array, second: Uint8Array): Uint8Array {
  const both = new Uint8Array(first.length + second.length);
  both.set(first);
  both.set(second, first.length);
  return both;
}
