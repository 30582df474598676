/**
 * Parses EDN values (github.com/edn-format/edn) to JSON values.
 *
 * Keywords, symbols and characters become strings; sets and lists become arrays; map keys become strings; tags are
 * dropped. Integers that a double cannot hold become strings of their digits, so that different ones stay different.
 */

import type { Json } from './history.js';
import { DEPTH_MAX } from './problem.js';

// The package edn-data 1.2 is not used: it reports no positions and takes 2.3 s for 100,000 operations, against 1.3 s
// here.

/** Position and description of a syntax error. */
export interface EdnFault {
  readonly offset: number;
  readonly expected: string;
  readonly hint: string;
  /** Whether the text may have been cut off: it ends here, or a string or bracket is never closed. */
  readonly isCut: boolean;
}

const CHARS = { newline: '\n', return: '\r', space: ' ', tab: '\t', formfeed: '\f', backspace: '\b' };
const NAMED_CHARS: ReadonlyMap<string, string> = new Map(Object.entries(CHARS));
const ESCAPES = new Map(Object.entries({ n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' }));
const TUPLE = /^jepsen\.independent[./]tuple$/;

const COMMENT = /;[^\n]*/y;
/** The characters of a symbol, keyword or number. */
const TOKEN = /[^ ,\t-\r\xa0\ufeff"()[\]{};]*/y;
const STRING = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"/y;
/** Matches a character literal. The character after the backslash is always included, so `\(` and `\;` are valid. */
const CHARACTER = /\\[\s\S][^ ,\t-\r\xa0\ufeff"()[\]{};]*/uy;

const isBlank = (code: number): boolean =>
  code === 32 || code === 44 || (code >= 9 && code <= 13) || code === 0xa0 || code === 0xfeff;

export class EdnReader {
  /** Number of maps with one of Jepsen's tuples under the key `value`. */
  tupleValues = 0;
  /** The syntax error for which {@link read} has returned `undefined`. */
  fault: EdnFault | undefined;
  private at = 0;
  /** End of the last tuple. */
  private tupleEnd = -1;
  /** Interned keywords, because a long history has only a few. */
  private readonly keywords = new Map<string, string>();

  constructor(private readonly text: string) {}

  /**
   * Skips white space, commas, comments and discarded forms; returns the offset of the next form, or the text's end.
   */
  skip(): number {
    this.attempt(() => this.skipBlanks(0));
    return this.at;
  }

  moveTo(offset: number): void {
    this.at = offset;
  }

  /** Parses one value; `undefined` after a syntax error. */
  read(): Json | undefined {
    return this.attempt(() => this.readValue(0));
  }

  /** Aborts parsing the value. */
  private fail(offset: number, expected: string, hint = '', isCut = offset >= this.text.length): never {
    this.fault = { offset, expected, hint, isCut };
    throw new Error(expected);
  }

  private failUnclosed(offset: number, close: string, what: string): never {
    return this.fail(offset, `a closing ${close} for this ${what}`, '', true);
  }

  /** Advances past a match at the current position; returns whether there was one. */
  private pass(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    if (!pattern.test(this.text)) return false;
    this.at = pattern.lastIndex;
    return true;
  }

  private take(pattern: RegExp): string | undefined {
    const from = this.at;
    return this.pass(pattern) ? this.text.slice(from, this.at) : undefined;
  }

  private skipBlanks(depth: number): void {
    do while (isBlank(this.text.charCodeAt(this.at))) this.at++;
    while (
      (this.text[this.at] === ';' && this.pass(COMMENT)) ||
      (this.text[this.at] === '#' && this.discard(depth))
    );
  }

  private discard(depth: number): boolean {
    if (this.text[this.at + 1] !== '_') return false;
    this.at += 2;
    this.readValue(depth + 1);
    return true;
  }

  private readValue(depth: number): Json {
    this.skipBlanks(depth);
    if (depth > DEPTH_MAX) this.fail(this.at, `at most ${DEPTH_MAX} levels of nesting`);
    switch (this.text[this.at]) {
      case undefined:
        return this.fail(this.at, 'a value');
      case ':':
        return this.readKeyword();
      case '"':
        return this.readString();
      case '{':
        return this.readMap(depth);
      case '[':
        return this.readItems(']', depth);
      case '(':
        return this.readItems(')', depth);
      case '#':
        return this.readTagged(depth);
      case '\\':
        return this.readCharacter();
      case '}':
      case ']':
      case ')':
        return this.fail(this.at, 'a value before the closing bracket');
      default:
        return this.readAtom();
    }
  }

  private readKeyword(): string {
    const start = this.at++;
    const token = this.take(TOKEN)!;
    const known = this.keywords.get(token);
    if (known !== undefined) return known;
    if (token === '' || token === ':')
      this.fail(start, 'a keyword such as :read', 'write a name directly after the colon');
    this.keywords.set(token, token);
    return token;
  }

  private readString(): string {
    const start = this.at + 1;
    const inner = (this.take(STRING) ?? this.failUnclosed(this.at, '"', 'string')).slice(1, -1);
    if (!inner.includes('\\')) return inner;
    return inner.replace(/\\(?:u([0-9a-fA-F]{4})|([\s\S]))/g, (_, hex?: string, char = '', offset = 0) => {
      if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
      if (char === 'u') this.fail(start + offset, 'four hexadecimal digits after \\u');
      if (`"\\/'`.includes(char)) return char;
      return ESCAPES.get(char) ?? this.fail(start + offset, 'an escape such as \\n, \\t, \\" or \\u0041');
    });
  }

  private readCharacter(): string {
    const start = this.at;
    const token = (this.take(CHARACTER) ?? this.fail(start, 'a character after the backslash')).slice(1);
    if ([...token].length === 1) return token;
    if (/^u[0-9a-fA-F]{4}$/.test(token)) return String.fromCharCode(Number.parseInt(token.slice(1), 16));
    return NAMED_CHARS.get(token) ?? this.fail(start, 'a character such as \\a or \\newline');
  }

  private readItems(close: string, depth: number): readonly Json[] {
    const start = this.at++;
    const items: Json[] = [];
    for (;;) {
      this.skipBlanks(depth);
      if (this.at >= this.text.length) this.failUnclosed(start, close, 'bracket');
      if (this.text[this.at] === close) {
        this.at++;
        return items;
      }
      items.push(this.readValue(depth + 1));
    }
  }

  private readMap(depth: number): Json {
    const start = this.at++;
    const map: { [key: string]: Json } = {};
    for (;;) {
      this.skipBlanks(depth);
      // A map in key position is the start of the next event, which means that the current event was not closed.
      if (this.at >= this.text.length || (depth === 0 && this.text[this.at] === '{'))
        this.failUnclosed(start, '}', 'map');
      if (this.text[this.at] === '}') {
        this.at++;
        return map;
      }
      const key = this.readValue(depth + 1);
      this.skipBlanks(depth);
      if (this.text[this.at] === '}') this.fail(this.at, 'a value for the last key of this map');
      const value = this.readValue(depth + 1);
      const name = typeof key === 'string' ? key : JSON.stringify(key);
      if (depth === 0 && name === 'value' && this.tupleEnd === this.at) this.tupleValues++;
      if (name === '__proto__') {
        Object.defineProperty(map, name, { value, enumerable: true, configurable: true, writable: true });
      } else map[name] = value;
    }
  }

  /** Parses what follows `#`: a set, a symbolic number, or a tagged value. */
  private readTagged(depth: number): Json {
    const start = this.at++;
    if (this.text[this.at] === '{') return this.readItems('}', depth);
    const tag = this.take(TOKEN)!;
    if (tag === '') this.fail(start, 'a tag, a set or a discarded form after #');
    if (tag.startsWith('#')) return tag.slice(1); // ##Inf, ##-Inf, ##NaN are not valid in JSON, so their names are returned
    const value = this.readValue(depth + 1);
    if (TUPLE.test(tag) && Array.isArray(value) && value.length === 2) this.tupleEnd = this.at;
    return value;
  }

  private readAtom(): Json {
    const start = this.at;
    const token = this.take(TOKEN)!;
    // Fast path for small non-negative integers, the most frequent tokens.
    if (/^\d{1,15}$/.test(token)) return Number(token);
    if (token === 'nil') return null;
    if (token === 'true' || token === 'false') return token === 'true';
    if (!/^[+-]?\d/.test(token)) return token;
    const hint = 'the supported forms are integers, decimals, ratios such as 1/2, and the suffixes N and M';
    return numberIn(token) ?? this.fail(start, 'a number', hint);
  }

  /** Runs a parser; returns `undefined` and resets the position if it fails. */
  private attempt<T>(what: () => T): T | undefined {
    const from = this.at;
    this.fault = undefined;
    try {
      return what();
    } catch (error) {
      if (this.fault === undefined) throw error;
      this.at = from;
      return undefined;
    }
  }
}

function numberIn(token: string): Json | undefined {
  const plain = token.replace(/[NM]$/, '');
  // Adding 0 turns -0 into 0.
  const number = Number(plain) + 0;
  if (/^[+-]?\d+N?$/.test(token)) return Number.isSafeInteger(number) ? number : plain.replace(/^\+/, '');
  if (/^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?$/.test(token)) return Number.isFinite(number) ? number : token;
  const [, over, under] = /^([+-]?\d+)\/(\d+)$/.exec(token) ?? [];
  if (Number(under) > 0) return Number(over) / Number(under);
  return /^[+-]?0[xX][0-9a-fA-F]+N?$/.test(token) ? Number.parseInt(plain, 16) : undefined;
}
