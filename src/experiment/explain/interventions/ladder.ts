/** The round values that lie above or below a value of a scenario, such as `pool(25)` and `pool(30)` for `pool(20)`. */

import { numbersFrom, sumOf } from '../../../kernel/collect.js';
import { parseQuantity } from '../../../language/quantity.js';
import { durationNotation } from '../../../language/quantity-format.js';
import type { Override } from '../../../scenario/settings.js';
import { type NumberIn, numbersIn } from '../../../scenario/vary.js';

export interface Rung {
  readonly text: string;
  /** The ratio of the larger to the smaller of the old and the new number. */
  readonly factor: number;
}

const ROUND = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8];
const EXPONENTS = numbersFrom(-6, 22);
const ROUND_NUMBERS = EXPONENTS.flatMap((exponent) => ROUND.map((digits) => Number(`${digits}e${exponent}`)));

/** Small counts, such as numbers of nodes, are all round. */
const WHOLE_NUMBERS = [...ROUND_NUMBERS.filter(Number.isInteger), 7, 9].sort((a, b) => a - b);

/**
 * Returns the values within `factorMax`, the nearest first. The list is empty if the text has no number above 0.
 *
 * @param isDistribution whether all durations, or all sizes, are scaled together; otherwise only the first number changes
 */
export function ladderOf(
  text: string,
  direction: 'more' | 'less',
  factorMax: number,
  isDistribution: boolean,
): Rung[] {
  const numbers = numbersIn(text).filter(({ number }) => number > 0);
  const amounts = isDistribution
    ? numbers.filter((each) => durationOf(each) !== undefined || isSize(each))
    : [];
  const changed = amounts.length > 0 ? amounts : numbers.slice(0, 1);
  const [first] = changed;
  if (first === undefined) return [];
  const current = durationOf(first) ?? first.number;
  const isWhole = first.unit === '' && Number.isInteger(current);
  return (isWhole ? WHOLE_NUMBERS : ROUND_NUMBERS)
    .map((value) => ({ value, factor: direction === 'more' ? value / current : current / value }))
    .filter(({ factor }) => factor > 1 && factor <= factorMax)
    .sort((a, b) => a.factor - b.factor)
    .map(({ value, factor }) => ({ text: scaledText(text, changed, value / current), factor }));
}

/** The factor that leads from the first number of `text` to that of `target`, or 0 if either has no number above 0. */
export function factorBetween(text: string, target: string, direction: 'more' | 'less'): number {
  const [from, to] = [text, target].map((each) => {
    const [first] = numbersIn(each);
    return first && (durationOf(first) ?? first.number);
  });
  if (!from || !to) return 0;
  return direction === 'more' ? to / from : from / to;
}

/** The sum of the durations in a text, in ns. */
export const totalDuration = (text: string): number =>
  sumOf(numbersIn(text), (each) => durationOf(each) ?? 0);

export const changesDuration = (settings: readonly Override[]): boolean =>
  settings.some(({ value }) => totalDuration(value) > 0);

/** The unit `m` is left as it is, because it also stands for millicores. */
function durationOf({ number, unit }: NumberIn): number | undefined {
  const read = unit === '' || unit === 'm' ? undefined : parseQuantity('duration', `${number}${unit}`);
  return read?.ok ? read.value : undefined;
}

const isSize = ({ unit }: NumberIn): boolean => unit !== '' && parseQuantity('size', `1${unit}`).ok;

function scaledText(text: string, numbers: readonly NumberIn[], ratio: number): string {
  const rounded = (value: number) => Number((value * ratio).toPrecision(2));
  return numbers.reduceRight((result, each) => {
    const duration = durationOf(each);
    const scaled =
      duration === undefined
        ? `${rounded(each.number)}${each.unit}`
        : durationNotation(Math.ceil(rounded(duration)));
    return each.before + scaled + result.slice(text.length - each.after.length + each.unit.length);
  }, text);
}
