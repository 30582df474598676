/**
 * Finds the quantities in a longer text that are more than digits and a unit: `5 ms`, `1,200/s`, `10k rps`, `1h30m`.
 *
 * A comma also separates arguments and items, as in `erlang(3,200ms)`. It counts as a thousands separator only where no
 * list can have it: before the unit of a rate, before a unit with a space, and where only one value can follow.
 */
import { GROUPED } from './large-number.js';
import { parseQuantity, standardUnit, unitPattern } from './quantity.js';
import { durationNotation } from './quantity-format.js';

const UNIT = `(?:${unitPattern('time', 'ratio', 'rate', 'size', 'bandwidth')}|[KMGT]i)`;
const GROUPED_NUMBER = String.raw`${GROUPED}(?:\.\d+)?`;
const NUMBER = String.raw`(?:${GROUPED_NUMBER}|\d+(?:\.\d+)?|\.\d+)`;
const ONE_VALUE_FOLLOWS = '(?<=(?:^|[=<>]|[a-z]{3} ) ?)';

const FORMS = [
  String.raw`${NUMBER}[kM]?[ \u00a0\u202f]${UNIT}`,
  `${GROUPED_NUMBER}(?:${unitPattern('rate')})`,
  `${ONE_VALUE_FOLLOWS}${GROUPED_NUMBER}${UNIT}?`,
  String.raw`(?:\d+(?:\.\d+)?(?:${unitPattern('duration')})){2,}`,
];

/** Regular expression for such a quantity. */
export const LOOSE_QUANTITY = String.raw`(?=[-+.\d])(?<![\w./@-])[+-]?(?:${FORMS.join('|')})(?![\w./(=-]|,\d{3}\b)`;

const ALL = new RegExp(LOOSE_QUANTITY, 'g');

/** Rewrites each of them as digits and a unit, for code that finds or changes the numbers of a value. */
export const withPlainQuantities = (text: string): string =>
  text.replace(ALL, (written) => {
    const [, digits = '', unit = ''] = /^([-+.,\d]+)\s*(.*)$/.exec(written)!;
    const sum = /\d/.test(unit) ? parseQuantity('duration', written) : undefined;
    return sum?.ok ? durationNotation(sum.value) : digits.replaceAll(',', '') + standardUnit(unit);
  });
