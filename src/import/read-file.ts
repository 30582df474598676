/** Detects the format of a file, and passes its content to the reader. The readable part of a broken file is kept. */
import { listed } from '../kernel/text.js';
import { JSON_FORMATS, TEXT_FORMATS } from './formats.js';
import type { Format, Found, Reader } from './found.js';

/** The number of lines from which the format of a text is detected. */
const HEAD_LINES = 200;
const PROBLEMS_MAX = 10;

/**
 * Receives the lines of one file. JSON lines and text are streamed, but a multi-line JSON document is parsed at the
 * end.
 */
export class FileReader {
  private mode: 'unknown' | 'json lines' | 'json document' | 'text' = 'unknown';
  private held: string[] = [];
  private lines = 0;
  private problems = 0;
  private reader: Reader<never> | 'unknown format' | undefined;

  constructor(
    private readonly file: string,
    private readonly found: Found,
  ) {}

  line(text: string): void {
    this.lines++;
    if (this.mode === 'unknown' && text.trim() !== '') this.mode = this.modeOf(text);
    if (this.mode === 'json lines') this.jsonLine(text, this.lines);
    else if (this.mode === 'text' && this.reader !== undefined) this.pass(text, this.lines);
    else if (this.held.push(text) >= HEAD_LINES && this.mode === 'text') this.beginText();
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

  /** If the rest of the file could not be read, `broken` gives the reason. */
  end(broken?: string): void {
    if (broken !== undefined) this.report(this.lines + 1, broken);
    if (this.mode === 'json document') this.document(this.held.join('\n'));
    else if (this.mode === 'text' && this.reader === undefined) this.beginText();
    else if (this.mode === 'unknown' && broken === undefined) this.report(undefined, 'the file is empty');
    const { reader, file, problems } = this;
    if (typeof reader === 'object') this.guarded(undefined, () => reader.end?.());
    if (problems > PROBLEMS_MAX)
      this.found.problems.push({
        file,
        line: undefined,
        reason: `${problems - PROBLEMS_MAX} more lines could not be read`,
      });
  }

  private modeOf(line: string) {
    if (!/^\s*[[{]/.test(line)) return 'text';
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
    if (this.reader === 'unknown format' || text.trim() === '') return;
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
    this.choose(JSON_FORMATS, value);
    this.pass(value, line);
  }

  private beginText(): void {
    this.choose(TEXT_FORMATS, this.held.join('\n'));
    for (const [i, text] of this.held.splice(0).entries()) this.pass(text, i + 1);
  }

  private choose<Item>(formats: readonly Format<Item>[], first: Item): void {
    if (this.reader !== undefined) return;
    this.reader =
      formats.find((format) => format.matches(first))?.start(this.file, this.found) ?? 'unknown format';
    const names = [...JSON_FORMATS, ...TEXT_FORMATS].map(({ name }) => name);
    if (this.reader === 'unknown format') this.report(undefined, `the format is none of ${listed(names)}`);
  }

  private pass(item: unknown, line: number): void {
    const { reader } = this;
    if (typeof reader === 'object') this.guarded(line, () => reader.add(item as never));
  }

  private guarded(line: number | undefined, read: () => void): void {
    try {
      read();
    } catch (error) {
      const isShape = error instanceof TypeError || !(error instanceof Error);
      this.report(line, isShape ? 'the data does not have the structure of its format' : error.message);
    }
  }

  private report(line: number | undefined, reason: string): void {
    if (++this.problems <= PROBLEMS_MAX) this.found.problems.push({ file: this.file, line, reason });
  }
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
