/** Turns the rows of a text trace into requests. */
import { SECOND } from '../../kernel/time.js';
import { Lines } from '../../language/table/lines.js';
import { numberOf } from '../../language/table/numbers.js';
import { checkWidth, type Fields, Rows, unitIn } from '../../language/table/table.js';
import { secondsOf } from '../../language/table/times.js';
import type { Columns, TraceLayout } from './columns.js';
import type { KeyNumbers } from './key-numbers.js';
import type { Parser } from './parser.js';
import {
  BATCH,
  BrokenTrace,
  DELETE,
  type Format,
  READ,
  type Requests,
  shown,
  textOf,
  WRITE,
} from './requests.js';

/**
 * The operations that count as writes: commands of memcached, Redis and HTTP, and SCSI's WRITE(10). Unrecognised
 * operations are reads.
 */
const WRITES =
  /^(w|write|set(ex|nx)?|put|post|patch|add|insert|update|replace|cas|append|prepend|incr|decr|2a)$/i;
const DELETES = /^(d|del|delete|remove|unlink|purge)$/i;
// biome-ignore lint/suspicious/noControlCharactersInRegex: they show that a file is damaged.
const CONTROL = /[\0-\x08\x0b\x0c\x0e-\x1f]/;
const REPEATS_MAX = 1_000_000;
/** The maximum length of a line in bytes, which is also how much is read to detect the format. */
export const LINE_MAX = 2 ** 16;

/** The unit of a numeric time is applied later, by `Pass`. */
const unscaled = (): number => SECOND;

export class TextParser implements Parser {
  readonly format: Format;
  readonly columns: Columns;
  done = 0;
  private readonly lines = new Lines();
  private readonly rows: Rows;
  /** For each column whose title states a unit, the value of that unit. */
  private readonly scales: readonly (number | undefined)[];

  constructor(
    private readonly layout: TraceLayout,
    private readonly numbers: KeyNumbers,
  ) {
    this.format = layout.format;
    this.columns = layout.columns;
    this.rows = new Rows(layout);
    this.scales = layout.titles?.map((title) => unitIn(title).scale) ?? [];
  }

  *add(bytes: Uint8Array, into: Requests): Generator<Requests> {
    const text = textOf(bytes);
    const isClean = !CONTROL.test(this.lines.rest + text);
    for (const line of this.lines.add(text)) {
      if (!isClean) checkText(line);
      const fields = this.layout.isRaw
        ? [line.replace(/^[ \t]+|[ \t]+$/g, '')].filter(Boolean)
        : this.rows.add(line);
      for (let left = fields?.length ? this.countOf(fields) : 0; left > 0; left--) {
        this.addRequest(fields!, into);
        if (into.length === BATCH) yield into;
      }
      this.done++;
    }
    if (this.lines.rest.length > LINE_MAX)
      throw new BrokenTrace('expected the end of the line within 64 KiB');
  }

  *end(into: Requests): Generator<Requests> {
    if (this.lines.rest !== '') yield* this.add(Buffer.from('\n'), into);
    this.rows.end();
  }

  /** The number of requests that a row stands for. An empty count or 0 means one. */
  private countOf(fields: Fields): number {
    checkWidth(fields, this.layout.width);
    const column = this.columns.count?.[0];
    if (column === undefined) return 1;
    const what = `a count of at most ${REPEATS_MAX}`;
    const count = this.whole(fields, column, what, true);
    if (count > REPEATS_MAX) throw broken(fields, column, what);
    return count || 1;
  }

  private addRequest(fields: Fields, into: Requests): void {
    const { time, key, size, operation, ttl } = this.columns;
    const i = into.length;
    if (time !== undefined) {
      into.times[i] = secondsOf(fields[time[0]! - 1]!, this.layout.mark, unscaled);
      if (Number.isNaN(into.times[i]))
        throw broken(fields, time[0]!, 'a time such as 12.5 or 2026-01-31T12:00:00Z');
    }
    into.keys[i] = this.numbers.ofText(required(fields, key![0]!, 'a key'));
    if (operation !== undefined) {
      const name = required(fields, operation[0]!, 'an operation');
      into.operations[i] = WRITES.test(name) ? WRITE : DELETES.test(name) ? DELETE : READ;
    }
    if (size !== undefined) {
      let sum = 0;
      for (const column of size) sum += this.bytes(fields, column, into.operations[i] === DELETE);
      into.sizes[i] = sum;
    }
    if (ttl !== undefined) into.ttls[i] = this.whole(fields, ttl[0]!, 'a TTL in seconds', true);
    into.length++;
  }

  private bytes(fields: Fields, column: number, isOptional: boolean): number {
    const scale = this.scales[column - 1];
    if (scale === undefined || fields[column - 1] === '')
      return this.whole(fields, column, 'a size in bytes', isOptional);
    const bytes = Math.round(scale * numberOf(fields[column - 1]!, this.layout.mark));
    if (Number.isSafeInteger(bytes) && bytes >= 0) return bytes;
    throw broken(fields, column, 'a size');
  }

  private whole(fields: Fields, column: number, what: string, isOptional: boolean): number {
    const field = fields[column - 1]!;
    const value = field === '' && isOptional ? 0 : numberOf(field, this.layout.mark);
    if (Number.isSafeInteger(value) && value >= 0) return value;
    throw broken(fields, column, what);
  }
}

function checkText(line: string): void {
  const code = CONTROL.exec(line)?.[0].charCodeAt(0).toString(16).padStart(2, '0');
  if (code !== undefined) throw new BrokenTrace(`expected text, found the control character 0x${code}`);
}

function required(fields: Fields, column: number, what: string): string {
  if (fields[column - 1] === '') throw broken(fields, column, what);
  return fields[column - 1]!;
}

const broken = (fields: Fields, column: number, what: string): BrokenTrace =>
  new BrokenTrace(`expected ${what} in column ${column}, found ${shown(fields[column - 1]!)}`);
