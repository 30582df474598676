/**
 * Parses EDN values (github.com/edn-format/edn) to JSON values.
 *
 * Keywords, symbols and characters become strings; sets and lists become arrays; map keys become strings; tags are
 * dropped. Integers that a double cannot hold become strings of their digits, so that different ones stay different.
 */
import type { Json } from './history.js';

// The package edn-data 1.2 is not used: it reports no positions and takes 2.3 s for 100,000 operations, against 1.3 s
// here.

/** Position and description of a syntax error. */
export interface EdnFault {
  readonly offset: number;
  readonly expected: string;
  readonly hint: string;
}

export interface EdnReader {
  /**
   * Skips white space, commas, comments and discarded forms; returns the offset of the next form, or the text's end.
   */
  skip(): number;
  moveTo(offset: number): void;
  /** Parses one value; `undefined` after a syntax error, which {@link fault} returns. */
  read(): Json | undefined;
  fault(): EdnFault;
  /** Number of maps with one of Jepsen's tuples under the key `value`. */
  tupleValues(): number;
}

/** Maximum nesting depth, to protect the stack. */
const DEPTH_MAX = 200;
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

export function createEdnReader(text: string): EdnReader {
  let at = 0;
  let fault: EdnFault | undefined;
  let tuples = 0;
  /** End of the last tuple. */
  let tupleEnd = -1;
  /** Interned keywords, because a long history has only a few. */
  const keywords = new Map<string, string>();

  /** Aborts parsing the value. */
  function fail(offset: number, expected: string, hint = ''): never {
    fault = { offset, expected, hint };
    throw new Error(expected);
  }

  /** Advances past a match at the current position; returns whether there was one. */
  function pass(pattern: RegExp): boolean {
    pattern.lastIndex = at;
    if (!pattern.test(text)) return false;
    at = pattern.lastIndex;
    return true;
  }

  function take(pattern: RegExp): string | undefined {
    const from = at;
    return pass(pattern) ? text.slice(from, at) : undefined;
  }

  function skip(depth: number): void {
    do while (isBlank(text.charCodeAt(at))) at++;
    while ((text[at] === ';' && pass(COMMENT)) || (text[at] === '#' && discard(depth)));
  }

  function discard(depth: number): boolean {
    if (text[at + 1] !== '_') return false;
    at += 2;
    read(depth + 1);
    return true;
  }

  function read(depth: number): Json {
    skip(depth);
    if (depth > DEPTH_MAX) fail(at, `at most ${DEPTH_MAX} levels of nesting`);
    switch (text[at]) {
      case undefined:
        return fail(at, 'a value');
      case ':':
        return readKeyword();
      case '"':
        return readString();
      case '{':
        return readMap(depth);
      case '[':
        return readItems(']', depth);
      case '(':
        return readItems(')', depth);
      case '#':
        return readTagged(depth);
      case '\\':
        return readCharacter();
      case '}':
      case ']':
      case ')':
        return fail(at, 'a value before the closing bracket');
      default:
        return readAtom();
    }
  }

  function readKeyword(): string {
    const start = at++;
    const token = take(TOKEN)!;
    const known = keywords.get(token);
    if (known !== undefined) return known;
    if (token === '' || token === ':')
      fail(start, 'a keyword such as :read', 'write a name directly after the colon');
    keywords.set(token, token);
    return token;
  }

  function readString(): string {
    const start = at + 1;
    const inner = (take(STRING) ?? fail(at, 'a closing " for this string')).slice(1, -1);
    if (!inner.includes('\\')) return inner;
    return inner.replace(/\\(?:u([0-9a-fA-F]{4})|([\s\S]))/g, (_, hex?: string, char = '', offset = 0) => {
      if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
      if (char === 'u') fail(start + offset, 'four hexadecimal digits after \\u');
      if (`"\\/'`.includes(char)) return char;
      return ESCAPES.get(char) ?? fail(start + offset, 'an escape such as \\n, \\t, \\" or \\u0041');
    });
  }

  function readCharacter(): string {
    const start = at;
    const token = (take(CHARACTER) ?? fail(start, 'a character after the backslash')).slice(1);
    if ([...token].length === 1) return token;
    if (/^u[0-9a-fA-F]{4}$/.test(token)) return String.fromCharCode(Number.parseInt(token.slice(1), 16));
    return NAMED_CHARS.get(token) ?? fail(start, 'a character such as \\a or \\newline');
  }

  function readItems(close: string, depth: number): readonly Json[] {
    const start = at++;
    const items: Json[] = [];
    for (;;) {
      skip(depth);
      if (at >= text.length) fail(start, `a closing ${close} for this bracket`);
      if (text[at] === close) {
        at++;
        return items;
      }
      items.push(read(depth + 1));
    }
  }

  function readMap(depth: number): Json {
    const start = at++;
    const map: { [key: string]: Json } = {};
    for (;;) {
      skip(depth);
      // A map in key position is the start of the next event, which means that the current event was not closed.
      if (at >= text.length || (depth === 0 && text[at] === '{')) fail(start, 'a closing } for this map');
      if (text[at] === '}') {
        at++;
        return map;
      }
      const key = read(depth + 1);
      skip(depth);
      if (text[at] === '}') fail(at, 'a value for the last key of this map');
      const value = read(depth + 1);
      const name = typeof key === 'string' ? key : JSON.stringify(key);
      if (depth === 0 && name === 'value' && tupleEnd === at) tuples++;
      if (name === '__proto__') {
        Object.defineProperty(map, name, { value, enumerable: true, configurable: true, writable: true });
      } else map[name] = value;
    }
  }

  /** Parses what follows `#`: a set, a symbolic number, or a tagged value. */
  function readTagged(depth: number): Json {
    const start = at++;
    if (text[at] === '{') return readItems('}', depth);
    const tag = take(TOKEN)!;
    if (tag === '') fail(start, 'a tag, a set or a discarded form after #');
    if (tag.startsWith('#')) return tag.slice(1); // ##Inf, ##-Inf, ##NaN are not valid in JSON, so their names are returned
    const value = read(depth + 1);
    if (TUPLE.test(tag) && Array.isArray(value) && value.length === 2) tupleEnd = at;
    return value;
  }

  function readAtom(): Json {
    const start = at;
    const token = take(TOKEN)!;
    // Fast path for small non-negative integers, the most frequent tokens.
    if (/^\d{1,15}$/.test(token)) return Number(token);
    if (token === 'nil') return null;
    if (token === 'true' || token === 'false') return token === 'true';
    if (!/^[+-]?\d/.test(token)) return token;
    const hint = 'the supported forms are integers, decimals, ratios such as 1/2, and the suffixes N and M';
    return numberIn(token) ?? fail(start, 'a number', hint);
  }

  /** Runs a parser; returns `undefined` and resets the position if it fails. */
  function attempt<T>(what: () => T): T | undefined {
    const from = at;
    fault = undefined;
    try {
      return what();
    } catch (error) {
      if (fault === undefined) throw error;
      at = from;
      return undefined;
    }
  }

  return {
    skip() {
      attempt(() => skip(0));
      return at;
    },
    moveTo: (offset) => {
      at = offset;
    },
    read: () => attempt(() => read(0)),
    fault: () => fault!,
    tupleValues: () => tuples,
  };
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
