/** The interface of the parsers of trace formats. */
import type { Columns } from './columns.js';
import type { Format, Requests } from './requests.js';

/** The parser of one format. */
export interface Parser {
  readonly format: Format;
  readonly columns: Columns;
  /** Lines or records that were parsed. */
  readonly done: number;
  /** Parses the next bytes of the file into the batch, and yields the batch whenever it is full. */
  add(bytes: Uint8Array, into: Requests): Iterable<Requests>;
  /** Parses what is left at the end of the file. */
  end(into: Requests): Iterable<Requests>;
}
