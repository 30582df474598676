/** The interface of the parsers of trace formats. */
import type { Columns } from './columns.js';
import type { Format, Requests } from './requests.js';

/** The parser of one format. */
export interface Parser {
  readonly format: Format;
  readonly columns: Columns;
  /** Lines or records that were parsed. */
  readonly done: number;
  /** Parses the line or record at `at` into the batch. Returns where it ends, or -1 if it is incomplete. */
  parse(bytes: Uint8Array, at: number, into: Requests): number;
}
