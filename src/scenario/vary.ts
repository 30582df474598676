/**
 * Finds the number to vary in a value, for searches and hunts: its position, unit and range.
 *
 *     nodes.server.params.servers                       whole numbers, from 1
 *     nodes.server.params.servers=1..20
 *     clients.users.arrivals                            the rate in poisson(800/s), around its current value
 *     clients.users.arrivals=100/s..2000/s              that rate, from 100/s to 2000/s
 *     nodes.db.params.delay=uniform(1ms, 2ms..20ms)     the second of two numbers
 */
import { fail, ok } from '../language/expression.js';
import { expandSuffix } from '../language/large-number.js';
import { withPlainQuantities } from '../language/loose-quantity.js';
import type { Read } from '../language/problem.js';
import { parseQuantity, type QuantityKind } from '../language/quantity.js';
import { precedesSampleSize } from '../language/sample.js';
import { FROM, NUMBER, rangeOf, withPlainRanges, written } from './sweep-values.js';
import { type AmountKind, amountKindAt, amountText, readAmount } from './swept-amount.js';

/** A number to vary within a setting, and its range. */
export interface Varied {
  readonly path: string;
  readonly from: number;
  readonly to: number;
  /** Whether only whole numbers are allowed. */
  readonly whole: boolean;
  /** Whether the range is the default range, because the user did not specify a range. */
  readonly open: boolean;
  /** The number in the file, if the range is the default range. */
  readonly current?: number;
  /** The text around the number, including its unit. */
  readonly before: string;
  readonly after: string;
  /** Set if the number is in millicores or MiB. Its unit then varies, and is not part of `after`. */
  readonly amount?: AmountKind;
}

/** The value with this number, in the notation of settings. */
export const textOf = (
  { before, after, amount }: Pick<Varied, 'before' | 'after' | 'amount'>,
  number: number,
): string => `${before}${amount ? amountText(amount, number) : written(number)}${after}`;

export interface Current {
  /** The value in the file or its default; `undefined` if unknown. */
  readonly text: string | undefined;
  /** Minimum and maximum of a whole number. */
  readonly min?: number | undefined;
  readonly max?: number | undefined;
}

/** For an integer setting, the default range extends to at least this number, unless its maximum is lower. */
const FAR = 1024;
/** The default range of a quantity extends by this factor above and below the current value. */
const AROUND = 32;

const RANGE = new RegExp(String.raw`${FROM}\s*\.\.\s*${NUMBER}`);
const USERS = /(?<=\busers\s*=\s*)[\d.]+[kM]?/;
const ONE = new RegExp(String.raw`(?<![\w./@-])${NUMBER}(?![\w./])`, 'g');

/**
 * Parses `path` or `path=range`.
 *
 * @param current returns the present value at a path
 */
export function parseVary(text: string, current: (path: string) => Current): Read<Varied> {
  const equals = endOfPath(text);
  const path = (equals < 0 ? text : text.slice(0, equals)).trim();
  if (path === '') return fail({ offset: 0 }, 'a path such as nodes.db.count', text);
  const present = current(path);
  if (equals < 0) {
    const hasValue = (each: string) => current(each).text !== undefined;
    const meant = present.text === undefined ? completionsOf(path).find(hasValue) : undefined;
    return meant === undefined
      ? around(path, present)
      : fail({ offset: 0 }, 'the full path of a setting', path, `did you mean ${meant}?`);
  }
  const given = withPlainRanges(text.slice(equals + 1));
  const match = RANGE.exec(given);
  const at = { offset: equals + 1 + (match?.index ?? 0) };
  if (match === null) return fail(at, 'a range such as 1..20 or 100/s..2000/s', given.trim());
  const [range] = match;
  const after = given.slice(match.index + range.length);
  if (after.trimStart().startsWith(':')) return fail(at, 'a range without steps', given.trim());
  const amount = amountKindAt(path, given.slice(0, match.index));
  const read = rangeOf(match, amount);
  if (!read.ok) return { ...read, problem: { ...read.problem, ...at } };
  const { from, to, unit, whole } = read.value;
  if (!(from < to)) return fail(at, 'a range with the smaller number first', range);
  const isOnlyRange = given.slice(0, match.index).trim() === '' && after.trim() === '';
  const around_ = isOnlyRange ? placeIn(present.text) : undefined;
  const [before, behind] = around_ ?? [given.slice(0, match.index).trimStart(), after.trimEnd()];
  return ok({
    path,
    from,
    to,
    whole,
    open: false,
    before,
    after: `${unit}${behind}`,
    ...(amount && { amount }),
  });
}

/** The paths that result from adding the parts that are easily forgotten: `nodes.`, `clients.` and `params.`. */
const completionsOf = (path: string): readonly string[] =>
  [path, `nodes.${path}`, `clients.${path}`].flatMap((each) => [
    each,
    each.replace(/^nodes\.[^.]+\./, '$&params.'),
  ]);

/** A number found in a value, such as `80ms` in `lognormal(p50=80ms, p99=1s)`. `after` begins with the unit. */
export interface NumberIn extends Pick<Varied, 'before' | 'after'> {
  readonly number: number;
  readonly unit: string;
}

/** Returns the numbers in a value, except for sample sizes and digits in names such as `db/1`, `p99` and `got@16`. */
export const numbersIn = (value: string): readonly NumberIn[] =>
  [...withPlainQuantities(value).matchAll(ONE)]
    .map(({ 1: digits = '', 2: unit = '', index, input }) => ({
      number: Number(digits),
      unit,
      before: input.slice(0, index),
      after: input.slice(index + digits.length),
    }))
    .filter(({ before }) => !precedesSampleSize(before));

/** The value with all its quantities of this kind multiplied by a factor. Daily users count as a rate. */
export const scaled = (value: string, kind: QuantityKind, factor: number): string =>
  withPlainQuantities(value)
    .replace(ONE, (text, digits: string, unit: string) =>
      unit !== '' && parseQuantity(kind, text).ok ? `${written(factor * Number(digits))}${unit}` : text,
    )
    .replace(USERS, (text) =>
      kind === 'rate' ? String(Math.max(1, Math.round(factor * Number(expandSuffix(text))))) : text,
    );

/** Returns the text before and after the number in a value that contains exactly one number, or exactly one rate. */
function placeIn(value = ''): readonly [before: string, after: string] | undefined {
  const all = numbersIn(value);
  const rates = all.filter(({ number, unit }) => unit !== '' && parseQuantity('rate', `${number}${unit}`).ok);
  const [one, second] = rates.length === 1 ? rates : all;
  return one === undefined || second !== undefined
    ? undefined
    : [one.before, one.after.slice(one.unit.length)];
}

/** The default range around the value in the file. */
function around(path: string, { text: present, min = 1, max = Infinity }: Current): Read<Varied> {
  const at = { offset: 0 };
  const place = placeIn(present);
  const example = `as in ${path}=1..20 or ${path}=100/s..2000/s`;
  if (present === undefined || place === undefined) {
    const what = present === undefined ? 'no value in the file' : present;
    return fail(
      at,
      `a range, ${example}`,
      what,
      'you can omit the range only if the value in the file contains exactly one number or one rate',
    );
  }
  const [before, after] = place;
  const number = withPlainQuantities(present).slice(before.length, -after.length || undefined);
  const amount = amountKindAt(path);
  const read = amount && readAmount(amount, number);
  const [, digits = '', unit = ''] =
    new RegExp(NUMBER).exec(String(read?.ok ? read.value : expandSuffix(number))) ?? [];
  const value = Number(digits);
  const whole = !read?.ok && unit === '' && Number.isInteger(value);
  if (!whole && value <= 0)
    return fail(at, `a range, ${example}`, present, 'a default range cannot be derived from the value 0');
  const from = whole ? Math.max(1, min) : value / AROUND;
  const to = whole ? Math.min(max, Math.max(FAR, value * AROUND)) : value * AROUND;
  if (from >= to) return fail(at, `a range, ${example}`, present, `the only allowed value is ${from}`);
  return ok({
    path,
    from,
    to,
    whole,
    open: true,
    current: value,
    before,
    after: `${unit}${after}`,
    ...(amount && read?.ok && { amount }),
  });
}

/** The position of the `=` that ends a path, or -1. A key may contain one in parentheses, as `batch(size=8)` does. */
export function endOfPath(text: string): number {
  for (let at = 0, depth = 0; at < text.length; at++) {
    if (text[at] === '=' && depth === 0) return at;
    depth += Number(text[at] === '(') - Number(text[at] === ')');
  }
  return -1;
}
