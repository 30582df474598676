/**
 * Reads tables in CSV (RFC 4180) line by line, with Papa Parse. The first lines decide the separator, the header and the
 * decimal mark. Titles above the header, repeated headers and empty rows are skipped.
 */
import Papa from 'papaparse';
import { greatest } from '../../kernel/collect.js';
import { TableError } from './error.js';
import { type DecimalMark, marksIn } from './numbers.js';

export type Fields = readonly string[];

export interface Layout {
  /** The separator of fields, or an empty string if the table has one column. A space stands for any number of them. */
  readonly separator: string;
  /** The fields of the header in lower case, if there is one. */
  readonly titles: Fields | undefined;
  /** The fields of the header, or else of the first row. */
  readonly first: Fields;
  /** The number of columns, without empty ones at the end. */
  readonly width: number;
  /** The number of lines before the first row. */
  readonly skip: number;
  readonly mark: DecimalMark;
  /** Whether a line that begins with `#` is a comment. */
  readonly hasComments: boolean;
}

/** The number of lines from which a layout is detected. */
export const HEAD_LINES = 200;
const TITLE_LINES_MAX = 20;
export const ROW_LINES_MAX = 1000;
const SPACE = 32;
/** The start of a comment. An error of a spreadsheet, such as `#N/A` or `#DIV/0!`, is none. */
const COMMENT = /^\s*#(?!N\/A|[A-Z/0]+[!?])/;

/** Excel's way to state the separator in the first line. */
const STATED_SEPARATOR = /^"?sep=(.)"?[,;\t]*$/i;

/** A title without the differences of spelling, so that `Time Stamp`, `time_stamp` and `@timestamp` name the same column. */
export const keyOf = (title: string): string => title.toLowerCase().replace(/[\s_@-]/g, '');

/** The units that a title may state, with their values in nanoseconds or in bytes. */
const TITLE_UNITS = { ns: 1, us: 1e3, ms: 1e6, s: 1e9, kB: 1e3, MB: 1e6, KiB: 2 ** 10, MiB: 2 ** 20 };

interface Title {
  readonly bare: string;
  readonly unit?: string;
  readonly scale?: number;
}

/** Splits a title such as `latency_ms` or `size (kB)` into its name and its unit, if it has one. */
export function unitIn(title: string): Title {
  const [, bare, written] = /^(.*?)[\s_([-]+([a-zµ]+)[)\]]?$/.exec(title.toLowerCase()) ?? [];
  const [unit, scale] =
    Object.entries(TITLE_UNITS).find(([name]) => name.toLowerCase() === written?.replace('µ', 'u')) ?? [];
  return unit === undefined ? { bare: title } : { bare: bare!, unit, scale: scale! };
}

/** Whether a spreadsheet's user has added the row to sum up the others. */
export const isTotalRow = (fields: Fields): boolean => /^(grand )?(total|sum)s?:?$/i.test(fields[0]!);

/**
 * @param head the first lines of the table
 * @param isHeader recognises a header by its fields in lower case
 * @param fallback the separator of a line that has none of the usual ones
 */
export function layoutOf(
  head: readonly string[],
  isHeader: (titles: Fields) => boolean,
  fallback = '',
): Layout {
  const stated = STATED_SEPARATOR.exec(head[0] ?? '')?.[1];
  const starts = head.slice(0, HEAD_LINES).map((line, index) => {
    const text = stated !== undefined && index === 0 ? '' : line.replace(COMMENT, '');
    const separator = stated ?? (separatorOf(text) || fallback);
    const fields = new Splitter(separator).parse(text).fields;
    return {
      index,
      separator,
      fields,
      isComment: text !== line,
      titles: fields.map((each) => each.toLowerCase()),
    };
  });
  const rows = starts.filter(({ fields, isComment }) => !isComment && fields.some(Boolean));
  const [top = { index: starts.length, separator: '', fields: [] }] = rows;
  // Titles begin with a word, so the search ends at a row that begins with a number.
  const header = rows
    .slice(0, TITLE_LINES_MAX)
    .find(
      ({ fields, titles }, i) =>
        /^\d/.test(fields[0]!) || ((i === 0 || fields.length > 1) && isHeader(titles)),
    );
  // libCacheSim and NumPy write the header as a comment.
  const above = starts[top.index - 1];
  const comment = above?.isComment && above.fields.length === top.fields.length ? above : undefined;
  const found = [header, comment].find((each) => each !== undefined && isHeader(each.titles));
  const { separator, fields: first } = found ?? top;
  const skip = found === undefined ? top.index : found.index + 1;
  const splitter = new Splitter(separator);
  const body = head.slice(skip, HEAD_LINES).map((line) => splitter.parse(line).fields);
  const marks = marksIn(body.flat());
  const width = Math.max(
    0,
    ...[first, ...(found ? [] : body)].map((fields) =>
      fields.length === first.length ? fields.findLastIndex(Boolean) + 1 : 0,
    ),
  );
  // Spreadsheets write semicolons where the comma is the decimal mark.
  const usual = separator === ';' ? undefined : '.';
  const mark = marks.length === 1 ? marks[0] : marks.length === 0 ? usual : undefined;
  return { separator, titles: found?.titles, first, width, skip, mark, hasComments: true };
}

function separatorOf(line: string): string {
  const unquoted = line.replace(/"[^"]*"/g, '');
  return (
    [...'\t;'].find((each) => unquoted.includes(each)) ??
    greatest(['', ',', '|'], (each) => (each === '' ? 1 : unquoted.split(each).length))!
  );
}

/** Turns the lines of a table, from its first line, into rows. */
export class Rows {
  /** The number of lines that were added. */
  lines = 0;
  private readonly splitter: Splitter;
  /** The lines of a row that continues inside quotes. */
  private open: string[] = [];

  constructor(private readonly layout: Layout) {
    this.splitter = new Splitter(layout.separator);
  }

  /** Returns the row that the line completes, if any. Throws {@link TableError} for a malformed row. */
  add(line: string): Fields | undefined {
    const { layout, open } = this;
    if (this.lines++ < layout.skip) return undefined;
    if (open.length === 0 && layout.hasComments && COMMENT.test(line)) return undefined;
    if (open.length > 0 && !line.includes('"')) return this.hold(line);
    const { fields, error } = this.splitter.parse(open.length === 0 ? line : [...open, line].join('\n'));
    if (error === 'MissingQuotes') return this.hold(line);
    if (open.length > 0) this.open = [];
    if (error !== undefined) throw new TableError('a quoted field goes on after its closing quote');
    return fields.some(Boolean) && !this.isHeader(fields) ? fields : undefined;
  }

  /** Throws {@link TableError} if the table ends inside quotes. */
  end(): void {
    const { length } = this.open.splice(0);
    if (length > 0)
      throw new TableError(
        `a quote in line ${this.lines - length + 1} is not closed, so ${length === 1 ? '1 line is' : `${length} lines are`} left out`,
      );
  }

  private hold(line: string): undefined {
    if (this.open.push(line) === ROW_LINES_MAX) this.end();
  }

  /** Files are often concatenated. In a single column, a repeated title is a value. */
  private isHeader(fields: Fields): boolean {
    const { titles = [] } = this.layout;
    return (
      titles.length > 1 &&
      titles.every((title, i) => title.length === fields[i]?.length && title === fields[i].toLowerCase())
    );
  }
}

/** Throws {@link TableError} unless a row has `width` fields. It may have further empty ones. */
export function checkWidth(fields: Fields, width: number): void {
  if (fields.length < width || fields.findLastIndex(Boolean) >= width)
    throw new TableError(`expected ${width} ${width === 1 ? 'field' : 'fields'}, found ${fields.length}`);
}

class Splitter {
  private readonly parser: Papa.Parser;

  constructor(private readonly separator: string) {
    this.parser = new Papa.Parser({ delimiter: separator || Papa.UNIT_SEP, newline: '\r' });
  }

  parse(line: string): { readonly fields: Fields; readonly error: string | undefined } {
    const text = this.separator === ' ' ? line.replace(/^ +| +$| +(?= )/g, '') : line;
    if (text !== '' && !text.includes('"')) return { fields: this.unquoted(text), error: undefined };
    const { data, errors }: Papa.ParseResult<string[]> = this.parser.parse(text, 0, false);
    return { fields: (data[0] ?? []).map(trimmed), error: errors[0]?.code };
  }

  /** A line without quotes needs no parser. That halves the time for a cache trace, which may have 100 million lines. */
  private unquoted(line: string): Fields {
    const fields: string[] = [];
    for (let from = 0, to = 0; to >= 0; from = to + 1) {
      to = this.separator === '' ? -1 : line.indexOf(this.separator, from);
      fields.push(trimmed(line.slice(from, to < 0 ? line.length : to)));
    }
    return fields;
  }
}

/** Removes the spaces around a field, and the quotes that they have hidden from the parser. */
function trimmed(field: string): string {
  if (field.charCodeAt(0) > SPACE && field.charCodeAt(field.length - 1) > SPACE) return field;
  return field.replace(/^[ \t]+|[ \t]+$/g, '').replace(/^"(.*)"$/, '$1');
}
