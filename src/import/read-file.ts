/** Detects the format of a file, and passes its content to the reader. The readable part of a broken file is kept. */
import { formatCount } from '../analysis/format.js';
import { put } from '../kernel/collect.js';
import { HEAD_LINES } from '../language/table/table.js';
import { JSON_FORMATS, TEXT_FORMATS } from './formats.js';
import type { Format, Found, Reader } from './found.js';
import { inMebibytes, JSON_BYTES_MAX, LimitError } from './limits.js';
import { refusalOfJson, refusalOfText } from './refusals.js';

const PROBLEMS_MAX = 10;

/**
 * Receives the lines of one file. JSON lines and text are streamed, but a multi-line JSON document is parsed at the
 * end.
 */
export class FileReader {
  private mode: 'unknown' | 'json lines' | 'json document' | 'text' = 'unknown';
  private held: string[] = [];
  private heldLength = 0;
  /** The part of a document that follows the lines that are held. */
  private readonly rest: string[] = [];
  private lines = 0;
  private problems = 0;
  /** Set when the first lines have matched no format, so that the rest need not be read. */
  isRefused = false;
  private textReader: Reader<string> | undefined;
  /** The lines of a JSON lines file may have different formats. */
  private readonly jsonReaders = new Map<Format<unknown>, Reader<unknown>>();
  /** The number of JSON values that match no format, and the line of the first, by reason. */
  private readonly refused = new Map<string, { readonly line: number; count: number }>();

  constructor(
    private readonly file: string,
    private readonly found: Found,
  ) {}

  line(text: string): void {
    this.lines++;
    if (this.mode === 'unknown' && (text.trim() !== '' || this.lines === HEAD_LINES))
      this.mode = this.modeOf(text);
    if (this.mode === 'json lines') this.jsonLine(text, this.lines);
    else if (this.textReader !== undefined) this.guarded(this.lines, () => this.textReader!.add(text));
    else if (this.hold(text) >= HEAD_LINES && this.mode === 'text') this.beginText();
    // If the second line is a complete document, the file is JSON lines and its first line is broken.
    else if (
      this.mode === 'json document' &&
      this.held.length === 2 &&
      text.startsWith('{') &&
      this.isKnown(text)
    ) {
      this.mode = 'json lines';
      for (const [i, each] of this.held.splice(0).entries()) this.jsonLine(each, i + 1);
    }
  }

  /** Whether the lines so far begin one JSON document, which is parsed at the end. */
  get isDocument(): boolean {
    return this.mode === 'json document' && this.lines > 2;
  }

  /** Takes the next part of a document, which may begin and end within a line. */
  more(text: string): void {
    this.heldLength += text.length;
    checkLength(this.heldLength);
    this.rest.push(text);
  }

  /** If the rest of the file could not be read, `broken` gives the reason. */
  end(broken?: string): void {
    const rest = this.rest.join('');
    if (broken !== undefined) this.report(this.lines + (rest.match(/\n/g)?.length ?? 0) + 1, broken);
    if (this.mode === 'json document') this.document(this.held.concat(rest || []).join('\n'));
    else if (this.mode === 'text' && this.textReader === undefined) this.beginText();
    else if (this.mode === 'unknown' && broken === undefined) this.report(undefined, 'the file is empty');
    const { file, problems, textReader, jsonReaders } = this;
    // The limit is for single lines. A problem of the whole file is always reported.
    this.problems = 0;
    for (const [reason, { line, count }] of this.refused)
      if (jsonReaders.size === 0) this.report(undefined, reason);
      else this.report(line, `${reason} (${formatCount(count, 'line')})`);
    for (const reader of [textReader, ...jsonReaders.values()])
      this.guarded(undefined, () => reader?.end?.());
    if (problems > PROBLEMS_MAX)
      this.found.problems.push({
        file,
        line: undefined,
        reason: `${problems - PROBLEMS_MAX} more lines could not be read`,
      });
  }

  /** Returns the number of lines that are held. */
  private hold(text: string): number {
    this.heldLength += text.length + 1;
    checkLength(this.heldLength);
    return this.held.push(text);
  }

  private modeOf(line: string) {
    // A Helm template or a log may also begin with a bracket.
    if (!/^\s*(\{(?!\{)|\[(?!\w))/.test(line)) return 'text';
    // To avoid needless parsing, first test whether the line ends with a closing bracket.
    return line.length < 1e7 && /[\]}]\s*$/.test(line) && parsed(line) !== undefined
      ? 'json lines'
      : 'json document';
  }

  private isKnown(line: string): boolean {
    const value = this.held[0]!.length > 2 ? parsed(line) : undefined;
    return value !== undefined && JSON_FORMATS.some((format) => format.matches(value));
  }

  private jsonLine(text: string, line: number): void {
    if (text.trim() === '') return;
    const value = parsed(text);
    if (value !== undefined) this.json(value, line);
    else this.document(text, line);
  }

  private document(text: string, firstLine = 1): void {
    const whole = parsed(text);
    const { value, line, reason } =
      whole === undefined ? salvage(text) : { value: whole, line: 1, reason: '' };
    if (whole === undefined) this.report(firstLine + line - 1, reason);
    if (value !== undefined) this.json(value, firstLine);
  }

  private json(value: unknown, line: number): void {
    const { file, found, jsonReaders, refused } = this;
    const format = [...jsonReaders.keys(), ...JSON_FORMATS].find((each) => each.matches(value));
    // A tool such as jq may have collected the lines of a file in a list.
    if (format === undefined && Array.isArray(value) && JSON_FORMATS.some((each) => each.matches(value[0]))) {
      for (const item of value) this.json(item, line);
      return;
    }
    if (format === undefined) {
      const reason = refusalOfJson(value);
      (refused.get(reason) ?? put(refused, reason, { line, count: 0 })).count++;
      return;
    }
    const reader = jsonReaders.get(format) ?? put(jsonReaders, format, format.start(file, found, value));
    this.guarded(line, () => reader.add(value));
  }

  private beginText(): void {
    const head = this.held.join('\n');
    const format = TEXT_FORMATS.find((each) => each.matches(head));
    this.isRefused = format === undefined;
    if (this.isRefused) this.report(undefined, refusalOfText(head));
    const reader = format?.start(this.file, this.found, head) ?? { add() {} };
    this.textReader = reader;
    for (const [i, text] of this.held.splice(0).entries()) this.guarded(i + 1, () => reader.add(text));
  }

  private guarded(line: number | undefined, read: () => void): void {
    try {
      read();
    } catch (error) {
      if (error instanceof LimitError) throw error;
      const isShape = error instanceof TypeError || !(error instanceof Error);
      this.report(line, isShape ? 'the data does not have the structure of its format' : error.message);
    }
  }

  private report(line: number | undefined, reason: string): void {
    if (++this.problems <= PROBLEMS_MAX) this.found.problems.push({ file: this.file, line, reason });
  }
}

/** Throws {@link LimitError} if a text of this length cannot be parsed as a whole. */
export function checkLength(length: number): void {
  if (length > JSON_BYTES_MAX)
    throw new LimitError(
      `a JSON document or a line is larger than ${inMebibytes(JSON_BYTES_MAX)}; split it into several files, or write one export on each line`,
    );
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const TOKEN = /\s*(?:"(?:[^"\\\n]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null|[[\]{}:,])/y;

/** The tokens that may follow each token. `v` stands for the end of a value, and `k` for a key. */
const isAllowed = (last: string, next: string, closer: string | undefined): boolean => {
  if (last === 'k') return next === ':';
  if (last === 'v') return closer !== undefined && (next === ',' || next === closer);
  if (next === closer && last !== ',' && last !== ':') return true;
  return closer === '}' && last !== ':' ? next === '"' : !']}:,'.includes(next);
};

/**
 * Parses the document up to the last complete object of an array. Also returns the line and kind of the first error.
 */
function salvage(text: string): { value: unknown; line: number; reason: string } {
  let at = 0;
  let last = ':';
  let closers = '';
  let kept = { length: 0, closers };
  for (;;) {
    TOKEN.lastIndex = at;
    const next = TOKEN.exec(text)?.[0].trimStart()[0];
    if (next === undefined || !isAllowed(last, next, closers[0])) break;
    at = TOKEN.lastIndex;
    const isKey = next === '"' && closers[0] === '}' && last !== ':';
    if (next === '{' || next === '[') closers = (next === '{' ? '}' : ']') + closers;
    else if (next === '}' || next === ']') closers = closers.slice(1);
    last = isKey ? 'k' : '{[:,'.includes(next) ? next : 'v';
    if (closers === '' || (next === '}' && closers[0] === ']')) kept = { length: at, closers };
  }
  const rest = text.slice(at).trimStart();
  let line = 1;
  for (let i = text.indexOf('\n'); i >= 0 && i < text.length - rest.length; i = text.indexOf('\n', i + 1))
    line++;
  const isCutOff = closers !== '' && /^("[^"]*|[\w.+-]*)$/.test(rest.trimEnd());
  const reason = isCutOff ? 'the JSON is cut off' : 'the JSON is invalid from here on';
  try {
    return { value: JSON.parse(text.slice(0, kept.length) + kept.closers), line, reason };
  } catch {
    return { value: undefined, line, reason };
  }
}
