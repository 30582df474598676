/**
 * Finds the number that changes between the values of a sweep, and its unit, for the axes of charts.
 *
 *     poisson(100/s), poisson(200/s)      100, 200 in 1/s
 *     uniform(1ms, 2ms), uniform(1ms, 3s) 2, 3000 in ms
 *     sticky, random                      not numeric
 */
import { expandSuffix } from '../language/large-number.js';
import { withPlainQuantities } from '../language/loose-quantity.js';
import { parseQuantity, type QuantityKind } from '../language/quantity.js';
import { type AmountKind, amountKindAt, readAmount } from './swept-amount.js';

export type SweptUnit = 'count' | 'ms' | '1/s' | 'ratio' | 'bytes' | 'bytes/s' | 'cores' | 'MiB';

export interface SweptNumbers {
  /** The unit of the numbers, or `null` if the values are not numeric. */
  readonly unit: SweptUnit | null;
  /** One number per value. */
  readonly numbers: readonly (number | null)[];
}

interface Kind {
  readonly kind: QuantityKind;
  readonly unit: SweptUnit;
  /** Divisor to convert from the quantity's base unit. */
  readonly over: number;
}

const KINDS: readonly Kind[] = [
  { kind: 'duration', unit: 'ms', over: 1e6 },
  { kind: 'rate', unit: '1/s', over: 1 },
  { kind: 'ratio', unit: 'ratio', over: 1 },
  { kind: 'size', unit: 'bytes', over: 1 },
  { kind: 'bandwidth', unit: 'bytes/s', over: 1 },
];

/** Matches standalone numbers: not those in `db/1`, `p99` or `0.5.1`. */
const NUMBER =
  /(?<![\w./-])[+-]?(?:\d+(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?(?:[A-Za-zµμ%]*(?:\/[A-Za-z]+)?)(?![\w./])/g;

/** `path` identifies amounts of CPU and memory. */
export function sweptNumbers(written: readonly string[], path = ''): SweptNumbers {
  const values = written.map(withPlainQuantities);
  const notNumeric: SweptNumbers = { unit: null, numbers: values.map(() => null) };
  const found = values.map((text) => text.match(NUMBER) ?? []);
  const skeletons = new Set(values.map((text) => text.replace(NUMBER, '#').replace(/\s+/g, '')));
  const [first] = found;
  if (skeletons.size !== 1 || first === undefined) return notNumeric;
  const differing = first.map((_, i) => i).filter((i) => found.some((numbers) => numbers[i] !== first[i]));
  const position = values.length === 1 && first.length === 1 ? 0 : differing[0];
  if (position === undefined || differing.length > 1) return notNumeric;
  const texts = found.map((numbers) => numbers[position]!);
  const amount = amountKindAt(path, values[0]!.split(NUMBER)[position]);
  return (amount ? asAmounts(amount, texts) : inOneUnit(texts)) ?? notNumeric;
}

function asAmounts(kind: AmountKind, texts: readonly string[]): SweptNumbers | undefined {
  const read = texts.map((text) => readAmount(kind, text));
  if (!read.every((one) => one.ok)) return undefined;
  const [unit, over] = kind === 'cpu' ? (['cores', 1000] as const) : (['MiB', 1] as const);
  return { unit, numbers: read.map(({ value }) => value / over) };
}

/** Converts the numbers to one unit, provided that they are all the same kind of quantity. Zeros need no unit. */
function inOneUnit(texts: readonly string[]): SweptNumbers | undefined {
  const plain = texts.map((text) => Number(expandSuffix(text)));
  if (plain.every((number) => Number.isFinite(number))) {
    const shares = plain.some((number) => !Number.isInteger(number)) && plain.every((n) => n >= 0 && n <= 1);
    return { unit: shares ? 'ratio' : 'count', numbers: plain };
  }
  for (const { kind, unit, over } of KINDS) {
    const read = texts.map((text) => parseQuantity(kind, text, { signed: true }));
    if (read.every((one) => one.ok)) return { unit, numbers: read.map((one) => one.value / over) };
  }
  return undefined;
}
