/**
 * Arguments of theories: converts `--arrivals 1.6/s` or `--service 'erlang(3, 20ms)'` to a number or a distribution in
 * seconds.
 */

import { SERVERS_MAX } from '../../../analysis/stats/theory.js';
import {
  type Distribution,
  inSeconds,
  mean,
  parseDistribution,
} from '../../../language/distributions/index.js';
import { parseQuantity, type ReadKind } from '../../../language/quantity.js';
import { readText } from '../../files/read-write.js';
import { UsageError } from '../exit.js';
import { readNumber } from '../option-values.js';

/** Definition of an argument, for parsing, help and lists. */
export interface Argument<T> {
  /** Placeholder after the option in the help: `rate`, `time`, `n`, … */
  readonly placeholder: string;
  readonly about: string;
  readonly required: boolean;
  /** Whether it can be repeated; `read` then gets all values. */
  readonly repeats: boolean;
  /** Parses the values. Throws a UsageError without the option's name. */
  readonly read: (texts: readonly string[]) => T;
}

/** Maximum size of a file with measurements. */
const MAX_DATA_BYTES = 50 * 2 ** 20;
const COUNT_MAX = 10_000_000;

/** An argument with one value; the last one counts if it is repeated. */
export const single = <T>(placeholder: string, about: string, read: (text: string) => T): Argument<T> => ({
  placeholder,
  about,
  required: true,
  repeats: false,
  read: (texts) => read(texts.at(-1) ?? ''),
});

/** Makes an argument optional, with the default `undefined`. */
export const optional = <T>(argument: Argument<T>): Argument<T | undefined> => ({
  ...argument,
  required: false,
  read: (texts) => (texts.length === 0 ? undefined : argument.read(texts)),
});

export const many = <T>(
  placeholder: string,
  about: string,
  read: (text: string) => T,
): Argument<readonly T[]> => ({
  placeholder,
  about,
  required: true,
  repeats: true,
  read: (texts) => texts.map(read),
});

/** A positive number of customers, jobs or requests per second. */
export const rate = (about: string) => single('rate', about, positiveRate);

/** A mean time in seconds. Accepts `3/s` for 1/3 s, which has no exact decimal form. */
export const meanTime = (about: string) => single('time', about, readMeanTime);

export const distribution = (about: string) => single('distribution', about, readDistribution);

export const ratio = (about: string) => single('share', about, (text) => quantity('ratio', text));

export const whole = (about: string, min = 1, max = COUNT_MAX) =>
  single('n', about, (text) => readWhole(text, min, max));

export const servers = (about = 'how many serve at once') => whole(about, 1, SERVERS_MAX);

/** A number of at least `min`. */
export const number = (about: string, min = 0) =>
  single('x', about, (text) => {
    const value = Number(text);
    if (text.trim() !== '' && Number.isFinite(value) && value >= min) return value;
    const bound = min === Number.MIN_VALUE ? 'above 0' : `of at least ${min}`;
    throw new UsageError(`takes a number ${bound}, not "${text}"`);
  });

export const choice = <const T extends string>(about: string, options: readonly T[]): Argument<T> =>
  single(options.join('|'), about, (text) => {
    const found = options.find((option) => option === text);
    if (found !== undefined) return found;
    throw new UsageError(`takes ${options.join(' or ')}, not "${text}"`);
  });

export const dataFile = (about: string) => single('file', about, (path) => path);

export const positiveRate = (text: string): number => positive(quantity('rate', text), 'a rate');

export function readMeanTime(text: string): number {
  if (parseQuantity('rate', text).ok) return 1 / positive(quantity('rate', text), 'a rate');
  if (!text.includes('(')) return positive(quantity('time', text) / 1e9, 'a time');
  const read = readDistribution(text);
  if (read.kind === 'exponential') return read.mean;
  throw new UsageError(`takes a mean time: these times are exponential, not ${read.kind}`);
}

export function readDistribution(text: string): Distribution {
  const readFile = (path: string) => readText(path, MAX_DATA_BYTES);
  const read = parseDistribution(text, { of: 'time', readFile, words: {} });
  if (read.ok) {
    positive(mean(read.value), 'a time');
    return inSeconds(read.value);
  }
  const { expected, received, hint } = read.problem;
  throw new UsageError(`takes ${expected}, not ${received}${hint === undefined ? '' : `; ${hint}`}`);
}

export function quantity(kind: ReadKind, text: string): number {
  const read = parseQuantity(kind, text);
  if (read.ok) return read.value;
  const { expected, received, hint } = read.problem;
  throw new UsageError(`takes ${expected}, not "${received}"${hint === undefined ? '' : `; ${hint}`}`);
}

export const readWhole = (text: string, min: number, max: number): number =>
  readNumber('takes', text, { min, max, whole: true });

function positive(value: number, what: string): number {
  if (value > 0) return value;
  throw new UsageError(`takes ${what} above zero`);
}
