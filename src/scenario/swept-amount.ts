/**
 * Amounts of CPU and memory as the values of a sweep or search.
 *
 * Their notation is ambiguous: `500m` is also a duration, and `2` a count. The place of a value therefore decides.
 */
import { MEBIBYTE } from '../analysis/format.js';
import { numbersFrom } from '../kernel/collect.js';
import { ok } from '../language/expression.js';
import { printCpu, printMemory, readCpu, readMemory } from '../language/pod-quantity.js';
import type { Read } from '../language/problem.js';

export type AmountKind = 'cpu' | 'memory';

const IN_RESOURCES = /^nodes\.[^.]+\.resources\b.*\b(cpu|memory)\W*$/;
const IN_RUNTIME = /^nodes\.[^.]+\.runtime\b.*\b(base|perRequest|perWaiting|perEntry|heap|allocation)\W*$/;

/** @param before the text in front of the number, if the value is a mapping such as `{ cpu: 500m }` */
export function amountKindAt(path: string, before = ''): AmountKind | undefined {
  const place = `${path} ${before}`;
  return IN_RUNTIME.test(place) ? 'memory' : (IN_RESOURCES.exec(place)?.[1] as AmountKind | undefined);
}

/** Reads an amount, and returns it in millicores or in MiB. */
export function readAmount(kind: AmountKind, text: string): Read<number> {
  const read = kind === 'cpu' ? readCpu(text) : readMemory(text);
  if (!read.ok) return read;
  return ok(kind === 'cpu' ? Math.round(1000 * read.value) : read.value / MEBIBYTE);
}

/** Reads both ends of a range. An end in cores needs no unit, so `100m..2` ends at two cores. */
export function readAmountRange(kind: AmountKind, match: RegExpExecArray): Read<readonly [number, number]> {
  const [, from = '', fromUnit = '', to = '', toUnit = ''] = match;
  const isShared = kind === 'memory' || Number(from) > CORES_USUAL;
  const low = readAmount(kind, from + (fromUnit || (isShared ? toUnit : '')));
  const high = readAmount(kind, to + (toUnit || (kind === 'memory' ? fromUnit : '')));
  if (!low.ok) return low;
  return high.ok ? ok([low.value, high.value]) : high;
}

/** In `100..500m`, the first number is in millicores too. In `1..1500m`, it is in cores. */
const CORES_USUAL = 9;

/** From this many MiB, memory is written in whole MiB. */
const WHOLE_MIB_FROM = 16;

/** Writes millicores or MiB as a scenario file does, rounded to what can be written. */
export function amountText(kind: AmountKind, number: number): string {
  if (kind === 'cpu') return printCpu(Math.max(1, Math.round(number)) / 1000);
  const unit = number >= WHOLE_MIB_FROM ? MEBIBYTE : 1024 * number >= WHOLE_MIB_FROM ? 1024 : 1;
  return printMemory(unit * Math.round((number * MEBIBYTE) / unit));
}

const SMALL_CPU = [10, 20, 30, 50, 75, 100, 125, 150, 200, 250, 300, 350, 400, 500, 600, 700, 800, 900];
const CORES = [1, 1.25, 1.5, 1.75, 2, 2.5, 3, 3.5, 4, 5, 6, 7, 8, 10, 12, 14, 16, 20, 24, 32, 48, 64];

/** The amounts that people write, in millicores or MiB, in ascending order. */
export const ROUND_AMOUNTS: Readonly<Record<AmountKind, readonly number[]>> = {
  cpu: [...SMALL_CPU, ...CORES.map((cores) => 1000 * cores)],
  memory: numbersFrom(2, 18).flatMap((power) => [4, 5, 6, 7].map((quarters) => quarters * (1 << power))),
};

/** The smallest round amount that is at least `number`. */
export const roundedUp = (kind: AmountKind, number: number): number =>
  ROUND_AMOUNTS[kind].find((each) => each >= number) ?? Math.ceil(number);

/** The round amount that is nearest to `number`, if one lies within `slack`, and otherwise the number itself. */
export function roundedWithin(kind: AmountKind, number: number, slack: number): number {
  const distance = (each: number) => Math.abs(each - number);
  const nearest = ROUND_AMOUNTS[kind].reduce((a, b) => (distance(b) < distance(a) ? b : a));
  return distance(nearest) <= slack ? nearest : number;
}
