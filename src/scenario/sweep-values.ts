/**
 * Parses values to sweep over: a list, or a range with the number of steps, anywhere in a value.
 *
 *     1, 2, 4..16:4                    1, 2, 4, 8, 12, 16
 *     poisson(100/s..900/s:9)          poisson(100/s), poisson(200/s), … poisson(900/s)
 *     10ms..100ms:4                    10ms, 40ms, 70ms, 100ms
 *     1..1000:4log                     1, 10, 100, 1000 (logarithmic steps)
 *     128Mi..1Gi:4log                  128Mi, 256Mi, 512Mi, 1Gi, at the path of an amount of memory
 *
 * A range includes both ends. Intermediate values are rounded to a few digits, or to integers if both ends are integers
 * without a unit. Duplicates are removed.
 */
import { pow } from '../kernel/math.js';
import { fail, ok } from '../language/expression.js';
import { expandSuffix } from '../language/large-number.js';
import { withPlainQuantities } from '../language/loose-quantity.js';
import type { Read } from '../language/problem.js';
import { parseQuantity, type QuantityKind } from '../language/quantity.js';
import { type AmountKind, amountKindAt, amountText, readAmountRange, roundedWithin } from './swept-amount.js';

/** Maximum number of values of one parameter. */
export const MOST_VALUES = 1000;

const KINDS: readonly QuantityKind[] = ['duration', 'rate', 'ratio', 'size', 'bandwidth'];

/** A number with an optional unit. */
export const NUMBER = String.raw`([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)([A-Za-z\u00b5\u03bc%]*(?:\/[A-Za-z]+)?)`;
/**
 * A number with an optional unit at the start of a range, where the dots of `1..16` must not become part of the number.
 */
export const FROM = String.raw`([+-]?(?:\d+(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?)([A-Za-z\u00b5\u03bc%]*(?:\/[A-Za-z]+)?)`;
const RANGE = new RegExp(String.raw`${FROM}\s*\.\.\s*${NUMBER}(?:\s*:\s*([^\s,()[\]{}]+)(\s*log\b)?)?`);
const HALF_A_RANGE = /(?<=\d[A-Za-zµμ%/]*)\.\.(?![./\w])|(?<![./\w)])\.\.(?=\d)/;
const STEPS = /^(\d{1,9})(log)?$/;

/** Parses the values of a sweep. There must be at least one value. `path` identifies amounts of CPU and memory. */
export function parseValues(text: string, path = ''): Read<readonly string[]> {
  const values: string[] = [];
  for (const { text: part, offset } of partsOf(text)) {
    if (part === '') return fail({ offset }, 'a value', 'nothing');
    const expanded = expand(part.includes('..') ? withPlainRanges(part) : part, offset, path);
    if (!expanded.ok) return expanded;
    for (const value of expanded.value) if (!values.includes(value)) values.push(value);
    if (values.length > MOST_VALUES) return fail({ offset }, `at most ${MOST_VALUES} values`, 'more');
  }
  return ok(values);
}

/** Rewrites the ends of a range, as in `5 ms..1m30s`, as digits and a unit. */
export const withPlainRanges = (text: string): string =>
  withPlainQuantities(text.replaceAll('..', '…')).replaceAll('…', '..');

interface Part {
  readonly text: string;
  readonly offset: number;
}

/** Splits at commas outside brackets and quotes. */
function partsOf(text: string): readonly Part[] {
  const parts: Part[] = [];
  let depth = 0;
  let quote = '';
  let from = 0;
  for (let at = 0; at <= text.length; at++) {
    const character = text[at] ?? '';
    if (quote !== '') quote = character === quote ? '' : quote;
    else if (character === '"' || character === "'") quote = character;
    else if ('([{'.includes(character) && character !== '') depth += 1;
    else if (')]}'.includes(character) && character !== '') depth -= 1;
    if (at < text.length && (character !== ',' || depth > 0 || quote !== '')) continue;
    const raw = text.slice(from, at);
    parts.push({ text: raw.trim(), offset: from + raw.length - raw.trimStart().length });
    from = at + 1;
  }
  return parts;
}

/** Expands a range into its values. Text without a range yields a single value. */
function expand(part: string, offset: number, path: string): Read<readonly string[]> {
  const match = RANGE.exec(part);
  if (match === null) {
    const dots = HALF_A_RANGE.exec(part);
    if (dots === null) return ok([part]);
    return fail({ offset: offset + dots.index }, 'a range with both ends and steps, as in 1..16:4', part);
  }
  const [range, , , , , stepsText, log] = match;
  const [from, fromUnit, to, toUnit] = endsOf(match);
  const at = { offset: offset + match.index };
  const before = part.slice(0, match.index);
  const after = part.slice(match.index + range.length);
  if (RANGE.test(after))
    return fail(at, 'one range in each value', 'two ranges', 'to vary two values, use two --set options');
  const found = STEPS.exec(`${stepsText ?? ''}${log === undefined ? '' : 'log'}`);
  const count = Number(found?.[1] ?? 0);
  if (found === null || count < 2)
    return fail(at, `a range with at least 2 values, as in ${from}${fromUnit}..${to}${toUnit}:5`, range);
  if (count > MOST_VALUES) return fail(at, `at most ${MOST_VALUES} values`, String(count));
  const amount = amountKindAt(path, before);
  const read = rangeOf(match, amount);
  if (!read.ok) return { ...read, problem: { ...read.problem, ...at } };
  const { from: low, to: high, unit, whole } = read.value;
  const geometric = found[2] !== undefined;
  if (geometric && (low <= 0 || high <= 0))
    return fail(at, 'a range above zero for logarithmic steps', range);
  if (low === high) return fail(at, 'a range with two different ends', range);
  const numbers = Array.from({ length: count }, (_, i) => {
    if (i === 0) return low;
    if (i === count - 1) return high;
    const share = i / (count - 1);
    const exact = geometric ? low * pow(high / low, share) : low + (high - low) * share;
    if (amount === undefined)
      return readable(exact, geometric ? Math.abs(exact) : Math.abs(high - low) / (count - 1), whole);
    const step = geometric ? exact * (pow(high / low, 1 / (count - 1)) - 1) : (high - low) / (count - 1);
    return roundedWithin(amount, exact, Math.abs(step) * AMOUNT_SLACK);
  });
  const textOf = (number: number) => (amount ? amountText(amount, number) : `${written(number)}${unit}`);
  return ok(numbers.map((number) => `${before}${textOf(number)}${after}`));
}

/** An amount moves by at most this share of a step to become round. */
const AMOUNT_SLACK = 0.125;

/** The ends of a matched range in one unit. Amounts are in millicores or MiB, and have no `unit`. */
export function rangeOf(
  match: RegExpExecArray,
  amount: AmountKind | undefined,
): Read<{ readonly from: number; readonly to: number; readonly unit: string; readonly whole: boolean }> {
  if (amount !== undefined) {
    const read = readAmountRange(amount, match);
    return read.ok ? ok({ from: read.value[0], to: read.value[1], unit: '', whole: false }) : read;
  }
  const [low, lowUnit, high, highUnit] = endsOf(match);
  const unit = lowUnit === '' ? highUnit : lowUnit;
  const ratio = highUnit === '' ? 1 : ratioOf(highUnit, unit);
  if (ratio === undefined)
    return fail({ offset: 0 }, 'two units of the same kind', `${lowUnit} and ${highUnit}`);
  const from = Number(low);
  const to = Number(high) * ratio;
  const whole = unit === '' && Number.isInteger(from) && Number.isInteger(to) && !/\./.test(low + high);
  return ok({ from, to, unit, whole });
}

/** Returns the number and unit of both ends of a matched range. The suffixes in `1k..10M` are expanded to digits. */
function endsOf(match: RegExpExecArray): readonly [string, string, string, string] {
  const [, from = '', fromUnit = '', to = '', toUnit = ''] = match;
  if (!/^[kM]?$/.test(fromUnit) || !/^[kM]?$/.test(toUnit)) return [from, fromUnit, to, toUnit];
  return [String(expandSuffix(from + fromUnit)), '', String(expandSuffix(to + toUnit)), ''];
}

/** Returns how many `unit` make up one `other`, or `undefined` if the two units measure different quantities. */
function ratioOf(other: string, unit: string): number | undefined {
  if (other === unit) return 1;
  for (const kind of KINDS) {
    const a = parseQuantity(kind, `1${other}`);
    const b = parseQuantity(kind, `1${unit}`);
    if (a.ok && b.ok) return a.value / b.value;
  }
  return undefined;
}

/** Rounds to a hundredth of `step`, or to whole numbers. */
function readable(value: number, step: number, whole: boolean): number {
  if (whole) return Math.round(value);
  let digits = 2;
  for (let size = step; size < 1 && digits < 15; size *= 10) digits += 1;
  for (let size = step; size >= 10 && digits > 0; size /= 10) digits -= 1;
  return Number(value.toFixed(digits));
}

/** Formats a number without the rounding errors of unit conversions, and without an exponent where possible. */
export const written = (value: number): string => String(Number(value.toPrecision(12)));
