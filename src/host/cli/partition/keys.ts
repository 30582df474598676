/**
 * Parses `--keys`: a list, a file, or a number of keys.
 *
 * Keys are hashed immediately and stored as numbers, because ten million objects would not fit in memory.
 */
import { existsSync } from 'node:fs';
import { HASHES, type Keys, rawKey, type Settings } from '../../../../models/kit/partitioners/index.js';
import { clip } from '../../../../reports/pages/terminal-text.js';
import { linesOf } from '../../../language/table/lines.js';
import { BYTES_MAX, readText } from '../../files/read.js';
import { UsageError } from '../exit.js';
import { expandCount } from '../option-values.js';

export const COUNT_MAX = 10_000_000;
/** Maximum length of a key in messages. */
const SHOWN_MAX = 40;

interface Texts {
  readonly length: number;
  readonly at: (index: number) => string;
  /** Position of a key in the input, for messages. */
  readonly place: (index: number) => string;
}

/**
 * Parses `--keys`. A whole number is a count, and stands for the keys 0, 1, 2, … A file must have one key per line and
 * no empty lines. Anything else is a comma-separated list; a trailing comma makes a single word a list.
 */
export function readKeys(text: string, settings: Settings): Keys {
  const texts = textsOf(expandCount(text), settings.raw);
  if (texts.length > COUNT_MAX)
    throw new UsageError(`--keys: ${text} has ${texts.length} keys; the maximum is ${COUNT_MAX}`);
  const { length, at } = texts;
  const highs = new Uint32Array(length);
  const lows = new Uint32Array(length);
  const hash = settings.raw ? undefined : HASHES[settings.hash].hash;
  const bits = settings.hash === 'ketama' ? 32 : 64;
  for (let i = 0; i < length; i++) {
    const { high, low } = hash === undefined ? readRaw(texts, i, bits) : hash(at(i));
    highs[i] = high;
    lows[i] = low;
  }
  let current = 0;
  const key = {
    high: 0,
    low: 0,
    get text() {
      return at(current);
    },
  };
  return {
    length,
    at(index) {
      current = index;
      key.high = highs[index]!;
      key.low = lows[index]!;
      return key;
    },
  };
}

function textsOf(text: string, raw: boolean): Texts {
  if (/^\d+$/.test(text) && (Number(text) <= COUNT_MAX || !raw)) return counted(text);
  if (text.includes(',')) return listed(text);
  if (existsSync(text)) return keysIn(text);
  if (!raw && /^[-+]?[\d._]+(e[-+]?\d+)?$/i.test(text))
    throw new UsageError(
      `--keys: ${text} is neither a whole number nor a file; if it is a key, add a trailing comma: ${text},`,
    );
  return /[./\\]/.test(text) ? keysIn(text) : listed(text);
}

function counted(text: string): Texts {
  const length = Number(text);
  if (length === 0) throw new UsageError('--keys takes at least one key');
  if (length > COUNT_MAX)
    throw new UsageError(
      `--keys: the maximum count is ${COUNT_MAX}, not ${text}; if it is a key, add a trailing comma: ${text},`,
    );
  return { length, at: (index) => `${index}`, place: () => '--keys' };
}

function listed(text: string): Texts {
  const tokens = text.replace(/,$/, '').split(',');
  if (tokens.includes(''))
    throw new UsageError(
      `--keys takes a file, comma-separated keys, or a count; ${
        tokens.every((token) => token === '') ? 'there is no key' : 'there is nothing between two commas'
      } in "${clip(text, SHOWN_MAX)}"`,
    );
  return { length: tokens.length, at: (index) => tokens[index]!, place: () => '--keys' };
}

function keysIn(path: string): Texts {
  const lines = linesOf(readText(path, BYTES_MAX.keys));
  const tokens = lines.filter((line) => line !== '');
  if (tokens.length === 0) throw new UsageError(`${path}: the file contains no keys; write one key per line`);
  return {
    length: tokens.length,
    at: (index) => tokens[index]!,
    place(index) {
      let seen = -1;
      const line = lines.findIndex((each) => each !== '' && ++seen === index);
      return `${path}:${line + 1}`;
    },
  };
}

function readRaw(texts: Texts, index: number, bits: 32 | 64) {
  const text = texts.at(index).trim();
  const key = rawKey(text);
  if (key !== undefined && (bits === 64 || key.high === 0)) return key;
  throw new UsageError(
    `${texts.place(index)}: with --raw, keys are hashes: numbers below 2^${bits}, decimal or such as 0xdeadbeef, not "${clip(text, SHOWN_MAX)}"`,
  );
}
