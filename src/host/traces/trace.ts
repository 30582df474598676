/** Reads a cache trace of any format in batches, and stops at the first malformed line. */
import { TableError } from '../../language/table/error.js';
import { type Columns, type Stated, traceLayoutOf } from './columns.js';
import { KeyNumbers } from './key-numbers.js';
import { hasRecords, OracleParser } from './oracle.js';
import type { Parser } from './parser.js';
import { BrokenTrace, type Format, Requests, textOf } from './requests.js';
import { LINE_MAX, TextParser } from './text.js';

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
  let head = Buffer.alloc(0);

  /** Chooses the parser, and gives it the start of the file. */
  function* begin(): Generator<Requests> {
    if (stated.format === undefined ? hasRecords(head) : stated.format === 'oracleGeneral')
      parser = new OracleParser(numbers);
    else {
      if (head.toString('hex', 0, 3) === 'efbbbf') head = head.subarray(3); // byte order mark
      const text = textOf(head.subarray(0, LINE_MAX));
      if (/^[^\n]*\0/.test(text))
        throw new BrokenTrace(
          'expected UTF-8 text or oracleGeneral records, uncompressed or in gzip or zstd, found other bytes, such as UTF-16',
        );
      parser = new TextParser(traceLayoutOf(text, stated, hint), numbers);
    }
    yield* parser.add(head, batch);
  }

  function* fullBatches(): Generator<Requests> {
    let error: TableError | undefined;
    for (const chunk of withError(chunks)) {
      if (chunk instanceof TableError) error = chunk;
      else if (parser !== undefined) yield* parser.add(chunk, batch);
      else {
        head = Buffer.concat([head, chunk]);
        if (head.length >= LINE_MAX) yield* begin();
      }
    }
    if (parser === undefined) yield* begin();
    if (error !== undefined) throw error;
    yield* parser!.end(batch);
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
        if (each instanceof TableError) {
          const line = (parser?.done ?? 0) + 1;
          const place = parser instanceof OracleParser ? ` record ${line}` : line;
          broken = { line, message: `${name}:${place}: ${each.message}` };
        } else {
          yield each;
          batch.length = 0;
        }
      }
      if (batch.length > 0) yield batch;
    },
  };
}

/** Yields the items, followed by the error that ended the iteration, if there was one. */
function* withError<T>(items: Iterable<T>): Generator<T | TableError> {
  try {
    yield* items;
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    yield error;
  }
}
