/**
 * Hashes any state of a model to 64 bits, so that equal values are stored once.
 *
 * Source: Holzmann, The SPIN Model Checker, 2003, chapter 9 (hash compaction).
 */

import { put } from '../../../kernel/collect.js';
import { hashOf, scramble } from '../../../kernel/hash.js';
import { BYTES } from './memory.js';
import { Unsearchable } from './unsearchable.js';

/** Two independent words of 32 bits. */
export interface Hashed {
  readonly low: number;
  readonly high: number;
}

/** 53 of the bits, as a key of a `Map`. */
export const keyOf = ({ low, high }: Hashed): number => (low >>> 0) + (high >>> 11) * 2 ** 32;

const TAG = {
  undefined: 1,
  null: 2,
  false: 3,
  true: 4,
  integer: 5,
  float: 6,
  text: 7,
  list: 8,
  end: 9,
  cycle: 10,
  shared: 11,
  longText: 12,
};
/** The hashes of texts up to this length are kept. */
const SHORT_TEXT_MAX = 64;
const FLOAT = new Float64Array(1);
const WORDS = new Int32Array(FLOAT.buffer);

export class Fingerprints {
  /** The number of words that have been hashed. */
  words = 0;
  /** Those of the last call of `of`. */
  lastWords = 0;
  private low = 0;
  private high = 0;
  /** The containers around the current value. */
  private readonly open: object[] = [];
  /** Values that are known by their identity: functions, and what the simulator has given to a node. */
  private readonly shared = new WeakMap<object, number>();
  private sharedCount = 0;
  private readonly texts = new Map<string, Hashed>();
  private readonly classes = new Map<object, string>();

  get bytes(): number {
    return BYTES.text * this.texts.size;
  }

  /** From now on, this object is equal only to others with the same number. */
  share(value: object, number: number = ++this.sharedCount): number {
    this.shared.set(value, number);
    return number;
  }

  of(...values: readonly unknown[]): Hashed {
    this.low = 0;
    this.high = 1;
    this.open.length = 0;
    const before = this.words;
    for (const value of values) this.add(value);
    this.lastWords = this.words - before;
    return { low: scramble(this.low), high: scramble(this.high) };
  }

  private word(word: number): void {
    const low = Math.imul(this.low ^ word, 0x9e3779b1);
    const high = Math.imul(this.high + word + 1, 0x85ebca6b);
    this.low = (low ^ (high >>> 15)) + 1;
    this.high = high ^ (low >>> 13);
    this.words++;
  }

  private tagged(tag: number, word: number): void {
    this.word(tag);
    this.word(word);
  }

  private add(value: unknown): void {
    if (typeof value === 'number') this.addNumber(value);
    else if (typeof value === 'string') this.addText(value);
    else if (value === undefined) this.word(TAG.undefined);
    else if (value === null) this.word(TAG.null);
    else if (typeof value === 'boolean') this.word(value ? TAG.true : TAG.false);
    else if (typeof value === 'function')
      this.tagged(TAG.shared, this.shared.get(value) ?? this.share(value));
    else if (typeof value === 'object') this.addObject(value);
    else this.addText(`${typeof value} ${String(value)}`);
  }

  private addNumber(value: number): void {
    if ((value | 0) === value) {
      this.tagged(TAG.integer, value);
      return;
    }
    FLOAT[0] = value;
    this.tagged(TAG.float, WORDS[0]!);
    this.word(WORDS[1]!);
  }

  private addText(text: string): void {
    if (text.length > SHORT_TEXT_MAX) {
      this.tagged(TAG.longText, text.length);
      for (let i = 0; i < text.length; i += 2) this.word(text.charCodeAt(i) | (text.charCodeAt(i + 1) << 16));
      return;
    }
    const { low, high } = this.texts.get(text) ?? put(this.texts, text, hashText(text));
    this.tagged(TAG.text ^ (high << 4), low);
  }

  private addObject(value: object): void {
    const { open } = this;
    const around = open.lastIndexOf(value);
    if (around >= 0) {
      this.tagged(TAG.cycle, open.length - around);
      return;
    }
    open.push(value);
    this.word(TAG.list);
    if (Array.isArray(value)) for (let i = 0; i < value.length; i++) this.add(value[i]);
    else if (Object.getPrototypeOf(value) === Object.prototype) this.addFields(value);
    else this.addInstance(value);
    this.word(TAG.end);
    open.pop();
  }

  /** The order of keys counts, because a model may go through them. */
  private addFields(value: object): void {
    const keys = Object.keys(value);
    for (let i = 0; i < keys.length; i++) {
      this.addText(keys[i]!);
      this.add(value[keys[i] as keyof object]);
    }
  }

  private addInstance(value: object): void {
    const number = this.shared.get(value);
    if (number !== undefined) {
      this.tagged(TAG.shared, number);
      return;
    }
    this.addText(this.classes.getOrInsertComputed(Object.getPrototypeOf(value), visibleClass));
    if (value instanceof Map || value instanceof Set || ArrayBuffer.isView(value))
      for (const part of value as Iterable<unknown>) this.add(part);
    else if (value instanceof Date) this.addNumber(value.getTime());
    else this.addFields(value);
  }
}

const hashText = (text: string): Hashed => ({
  low: hashOf(text) | 0,
  high: hashOf(`${text.length} ${text}`),
});

/** Other built-in classes keep their contents where no program can list them. */
const TRANSPARENT = /^(Object|Map|Set|Date|RegExp|\w+\d+Array)$/;

/** The name of a class whose instances show all their state. */
function visibleClass(prototype: object | null): string {
  for (let own = prototype; own !== null; own = Object.getPrototypeOf(own)) {
    const { name } = own.constructor;
    const code = String(own.constructor);
    if (code.includes('[native code]') && TRANSPARENT.test(name)) break;
    if (/this\.#|\[native code]/.test(code))
      throw new Unsearchable(`a state holds a ${name || 'generator'}, whose contents cannot be compared`);
  }
  return prototype?.constructor.name ?? '';
}
