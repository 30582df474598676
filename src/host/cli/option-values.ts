/** Parsers for option values such as numbers, shares, durations and shard numbers. */

import { Option } from 'commander';
import { expandSuffix } from '../../language/large-number.js';
import { parseQuantity } from '../../language/quantity.js';
import { didYouMean } from '../../language/suggest.js';
import { UsageError } from './exit.js';

/** An option that takes a share between two limits, with or without %. Only `allowsUpper` admits a limit itself. */
export function share(
  flags: string,
  description: string,
  above: number,
  below: number,
  { allowsUpper = false } = {},
): Option {
  const [name] = flags.split(' ');
  return new Option(flags, description).argParser((text) => {
    const percent = /^(\d+(?:\.\d+)?|\.\d+) ?%$/.exec(text)?.[1];
    const value = percent === undefined ? Number(text === '' ? Number.NaN : text) : Number(`${percent}e-2`);
    if (value > above && (value < below || (allowsUpper && value === below))) return value;
    throw new UsageError(`${name} takes a share between ${above * 100}% and ${below * 100}%, not "${text}"`);
  });
}

/** Parses `2/8`, the second of eight parts. */
export function shard(text: string): { readonly index: number; readonly of: number } {
  const [, index, of] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (index !== undefined && of !== undefined && index >= 1 && index <= of) return { index, of };
  throw new UsageError(`--shard takes a shard number and the number of shards, such as 2/8, not "${text}"`);
}

/** Parses `0..6`, or a single number. */
export function range(option: string): (text: string) => { readonly min: number; readonly max: number } {
  return (text) => {
    const [, low, high = low] = /^(\d{1,3})(?:\.\.(\d{1,3}))?$/.exec(text) ?? [];
    const min = Number(low);
    const max = Number(high);
    if (low !== undefined && min <= max) return { min, max };
    throw new UsageError(`${option} takes a number or a range, such as 0..6, not "${text}"`);
  };
}

/** Returns the entry of `names` that equals `name`, ignoring case. `what` is the noun for the error message. */
export function known<T extends string>(what: string, name: string, names: readonly T[]): T {
  const found = names.find((each) => each.toLowerCase() === name.toLowerCase());
  if (found !== undefined) return found;
  const hint = didYouMean(name, names) ?? `choose from ${names.join(', ')}`;
  throw new UsageError(`there is no ${what} "${name}"; ${hint}`);
}

export function nanoseconds(option: string): (text: string) => number {
  return (text) => {
    const length = parseQuantity('duration', text);
    if (length.ok && length.value > 0) return length.value;
    throw new UsageError(`${option} takes a duration, such as 5s, not "${text}"`);
  };
}

/** Parses a size in bytes. */
export function bytes(option: string): (text: string) => number {
  return (text) => {
    const size = parseQuantity('size', text);
    if (size.ok && size.value > 0 && size.value < Infinity) return size.value;
    throw new UsageError(`${option} takes a size, such as 2kB, not "${text}"`);
  };
}

/** Parses a simulated time, which may be 0. */
export function instant(option: string): (text: string) => number {
  return (text) => {
    const time = parseQuantity('duration', text === '0' ? '0s' : text);
    if (time.ok && time.value >= 0) return time.value;
    throw new UsageError(`${option} takes a time with a unit, such as 1.5s or 200ms, not "${text}"`);
  };
}

export function milliseconds(option: string): (text: string) => number {
  return (text) => nanoseconds(option)(text) / 1e6;
}

/** Returns a parser that collects the values of a repeatable option. */
export function several(
  option: string,
): (text: string, before: readonly string[] | undefined) => readonly string[] {
  return (text, before = []) => [...before, someText(option)(text)];
}

export const wholeNumber =
  (option: string, min: number, max?: number) =>
  (text: string): number =>
    readNumber(`${option} takes`, text, { min, max, whole: true });

/** Expands the suffixes of counts: `10k` becomes `10000`, and `1M` becomes `1000000`. Other text is unchanged. */
export const expandCount = (text: string): string => String(expandSuffix(text));

/** Parses a number. `takes` is the start of the error message. */
export function readNumber(
  takes: string,
  text: string,
  { min, max, whole }: { readonly min: number; readonly max?: number | undefined; readonly whole: boolean },
): number {
  const value = text.trim() === '' ? NaN : Number(expandCount(text));
  if (value >= min && value <= (max ?? Number.MAX_VALUE) && (!whole || Number.isSafeInteger(value)))
    return value;
  const range = max === undefined ? `from ${min}` : `from ${min} to ${max}`;
  throw new UsageError(`${takes} a ${whole ? 'whole ' : ''}number ${range}, not "${text}"`);
}

export function someText(option: string): (text: string) => string {
  return (text) => {
    if (text.trim() !== '') return text;
    throw new UsageError(`${option} needs a value that is not empty`);
  };
}
