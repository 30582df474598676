/**
 * Computes all subset sums of a list of amounts, as ranges of integers. Adjacent ranges are merged, so many small
 * amounts give a single range.
 */
import { countHolding } from '../../../kernel/collect.js';

/** A range of integers that includes both ends. */
export type Range = readonly [number, number];

const STEPS_MAX = 4_000_000;

/** Returns all subset sums as sorted ranges, or `undefined` if there are too many ranges. */
export function sumsOf(base: number, amounts: readonly number[]): readonly Range[] | undefined {
  let ranges: readonly Range[] = [[base, base]];
  let steps = 0;
  // Process small amounts first: they merge into ranges, which large amounts then only shift and copy.
  const bySize = amounts.filter((amount) => amount !== 0).sort((a, b) => Math.abs(a) - Math.abs(b) || a - b);
  for (const amount of bySize) {
    steps += 2 * ranges.length;
    if (steps > STEPS_MAX) return undefined;
    const moved = ranges.map(([from, to]): Range => [from + amount, to + amount]);
    ranges = united(ranges, moved);
  }
  return ranges;
}

/** Merges two sorted lists. */
function united(a: readonly Range[], b: readonly Range[]): readonly Range[] {
  const result: [number, number][] = [];
  for (let i = 0, j = 0; i < a.length || j < b.length; ) {
    const takesFirst = j === b.length || (i < a.length && a[i]![0] <= b[j]![0]);
    const [from, to] = takesFirst ? a[i++]! : b[j++]!;
    const last = result.at(-1);
    if (last !== undefined && from <= last[1] + 1) last[1] = Math.max(last[1], to);
    else result.push([from, to]);
  }
  return result;
}

export function holds(ranges: readonly Range[], value: number): boolean {
  const range = ranges[countHolding(ranges.length, (i) => ranges[i]![1] < value)];
  return range !== undefined && range[0] <= value;
}
