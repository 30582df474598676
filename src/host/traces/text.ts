/** Parses text traces directly from bytes. It avoids creating strings, because traces can have 100 million lines or more. */
import type { Columns, Layout } from './columns.js';
import { digitsOf, type KeyNumbers } from './key-numbers.js';
import type { Parser } from './parser.js';
import { asciiOf, BrokenTrace, DELETE, type Format, READ, type Requests, WRITE } from './requests.js';

const TAB = 9;
const NEWLINE = 10;
const RETURN = 13;
const SPACE = 32;
const QUOTE = 34;
const HASH = 35;
const DOT = 46;

/**
 * The operations that count as writes: commands of memcached, Redis and HTTP, and SCSI's WRITE(10). Unrecognised
 * operations are reads.
 */
const WRITES =
  /^(w|write|set(ex|nx)?|put|post|patch|add|insert|update|replace|cas|append|prepend|incr|decr|2a)$/i;
const DELETES = /^(d|del|delete|remove|unlink|purge)$/i;
const OPERATIONS_MAX = 1000;
const REPEATS_MAX = 1_000_000;

export class TextParser implements Parser {
  readonly format: Format;
  readonly columns: Columns;
  done = 0;
  private readonly layout: Layout;
  private readonly numbers: KeyNumbers;
  private readonly separator: number;
  /** Column n of the current line lies between the bytes at `bounds[n - 1]` and `bounds[n]`. */
  private readonly bounds: Int32Array;
  /** Operations by a hash of their name. */
  private readonly operations = new Map<number, number>();
  /** Requests that the current line has produced so far. */
  private repeated = 0;
  /** The byte range of the most recently selected field. */
  private from = 0;
  private to = 0;

  constructor(layout: Layout, numbers: KeyNumbers) {
    this.format = layout.format;
    this.columns = layout.columns;
    this.layout = layout;
    this.numbers = numbers;
    this.separator = layout.separator.charCodeAt(0) || -1;
    this.bounds = new Int32Array(layout.fields + 1);
  }

  parse(bytes: Uint8Array, start: number, into: Requests): number {
    const { bounds, separator, layout } = this;
    let fields = 1;
    let quoted = false;
    /** The position at which a quote either opens a field or, right after another quote, continues it. */
    let opens = start;
    while (bytes[opens] === SPACE) opens++;
    let end = opens;
    for (; end < bytes.length; end++) {
      const byte = bytes[end]!;
      if (byte === separator) {
        if (quoted) continue;
        if (byte !== SPACE || bytes[end + 1]! > SPACE) bounds[fields++] = end;
        opens = end + 1;
      } else if (byte > QUOTE) continue;
      else if (byte === NEWLINE) break;
      else if (byte === QUOTE && (quoted || end === opens)) {
        quoted = !quoted;
        opens = end + 1;
      } else if (byte < SPACE && byte !== TAB && byte !== RETURN)
        throw new BrokenTrace(
          `expected text, found the control character 0x${byte.toString(16).padStart(2, '0')}`,
        );
    }
    if (end === bytes.length) return -1;
    bounds[0] = start - 1;
    bounds[fields] = end;
    const isComment = bytes[start] === HASH && layout.fields > 1 && this.columns.key![0] !== 1;
    if (this.done >= layout.skip && !isComment && (fields > 1 || this.select(bytes, 1))) {
      if (fields !== layout.fields)
        throw new BrokenTrace(
          `expected ${layout.fields} fields, found ${fields}: ${shown(bytes, start, end)}`,
        );
      this.add(bytes, into);
      // The line is parsed again for each repetition, because the batch may become full in between.
      if (this.columns.count !== undefined && this.repeats(bytes, this.columns.count[0]!)) return start;
    }
    this.done++;
    return end + 1;
  }

  private add(bytes: Uint8Array, into: Requests): void {
    const { time, key, size, operation, ttl } = this.columns;
    const i = into.length;
    if (time !== undefined) into.times[i] = this.time(bytes, time[0]!);
    if (!this.select(bytes, key![0]!)) throw this.broken(bytes, 'a key', key![0]!);
    into.keys[i] = this.numbers.ofText(bytes, this.from, this.to);
    if (operation !== undefined) into.operations[i] = this.operation(bytes, operation[0]!);
    if (size !== undefined) {
      let sum = 0;
      for (let n = 0; n < size.length; n++)
        sum += this.whole(bytes, size[n]!, 'a size in bytes', into.operations[i] === DELETE);
      into.sizes[i] = sum;
    }
    if (ttl !== undefined) into.ttls[i] = this.whole(bytes, ttl[0]!, 'a TTL in seconds', true);
    into.length++;
  }

  /** Whether the current line must be repeated, according to its count column. An empty count or 0 means one request. */
  private repeats(bytes: Uint8Array, column: number): boolean {
    const what = `a count of at most ${REPEATS_MAX}`;
    const count = this.whole(bytes, column, what, true);
    if (count > REPEATS_MAX) throw this.broken(bytes, what, column);
    this.repeated = this.repeated + 1 < count ? this.repeated + 1 : 0;
    return this.repeated > 0;
  }

  /** Sets `from` and `to` to the bounds of a field, excluding spaces and quotes. Returns false if the field is empty. */
  private select(bytes: Uint8Array, column: number): boolean {
    let from = this.bounds[column - 1]! + 1;
    let to = this.bounds[column]!;
    while (from < to && bytes[from]! <= SPACE) from++;
    while (from < to && bytes[to - 1]! <= SPACE) to--;
    const quotes = bytes[from] === QUOTE && to - from > 1 && bytes[to - 1] === QUOTE ? 1 : 0;
    this.from = from + quotes;
    this.to = to - quotes;
    return this.from < this.to;
  }

  private whole(bytes: Uint8Array, column: number, what: string, optional: boolean): number {
    if (!this.select(bytes, column) && optional) return 0;
    const value = digitsOf(bytes, this.from, this.to);
    if (value <= Number.MAX_SAFE_INTEGER) return value;
    throw this.broken(bytes, what, column);
  }

  private time(bytes: Uint8Array, column: number): number {
    this.select(bytes, column);
    const { from, to } = this;
    let value = digitsOf(bytes, from, to);
    if (Number.isNaN(value)) {
      let dot = to - 1;
      let scale = 1;
      for (; dot > from && bytes[dot] !== DOT; dot--) scale *= 10;
      if (dot > from) value = digitsOf(bytes, from, dot) + digitsOf(bytes, dot + 1, to) / scale;
    }
    if (Number.isNaN(value)) value = timeOf(asciiOf(bytes.subarray(from, to)));
    if (Number.isFinite(value)) return value;
    throw this.broken(bytes, 'a time such as 12.5 or 2026-01-31T12:00:00Z', column);
  }

  private operation(bytes: Uint8Array, column: number): number {
    if (!this.select(bytes, column)) throw this.broken(bytes, 'an operation', column);
    let hash = 0;
    for (let at = this.from; at < this.to; at++) hash = (hash * 131 + bytes[at]!) & 0x3fffffff;
    const known = this.operations.get(hash);
    if (known !== undefined || this.operations.size === OPERATIONS_MAX) return known ?? READ;
    const name = asciiOf(bytes.subarray(this.from, this.to));
    const operation = WRITES.test(name) ? WRITE : DELETES.test(name) ? DELETE : READ;
    this.operations.set(hash, operation);
    return operation;
  }

  private broken(bytes: Uint8Array, what: string, column: number): BrokenTrace {
    return new BrokenTrace(`expected ${what} in column ${column}, found ${shown(bytes, this.from, this.to)}`);
  }
}

/** Parses a number or an ISO date, and returns dates as Unix seconds. A date without a time zone is taken as UTC. */
function timeOf(text: string): number {
  const [, day, clock, zone = 'Z'] =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:[\d.]+)(Z|[+-]\d\d:\d\d)?$/.exec(text) ?? [];
  return day === undefined ? Number(text || NaN) : Date.parse(`${day}T${clock}${zone}`) / 1000;
}

const shown = (bytes: Uint8Array, from: number, to: number): string =>
  from >= to
    ? 'nothing'
    : `"${asciiOf(bytes.subarray(from, Math.min(to, from + 60)))
        .replace(/\s+/g, ' ')
        .trim()}"`;
