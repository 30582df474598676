/**
 * A hash ring with 2^64 positions and a fast search for the point that follows a position.
 *
 * Points are grouped into slots by their leading bits. There are about as many slots as points, so a search takes one or
 * two steps.
 */
import { invariant } from '../../../../../src/kernel/invariant.js';
import { fraction } from '../../hash/word.js';

export interface Point {
  readonly high: number;
  readonly low: number;
  /** Index of the member. */
  readonly member: number;
}

export interface Ring {
  /** Number of points. */
  readonly size: number;
  /** Index of the first point at or after a position. */
  readonly next: (high: number, low: number) => number;
  readonly memberAt: (point: number) => number;
  /** Walks around the ring from the given point, and yields each member the first time that it appears. */
  readonly walk: (point: number) => Iterable<number>;
  /** Yields each member once, by the distance of its nearest point on either side of a position. */
  readonly nearest: (high: number, low: number) => Iterable<number>;
  /** Distance from a position to a point, as a share of the ring. */
  readonly distance: (high: number, low: number, point: number) => number;
  /** All points in ring order. */
  readonly points: () => readonly Point[];
  /** The share of the ring that each member owns. */
  readonly shares: () => readonly number[];
}

/** Slots with up to this many points are sorted by insertion. */
const INSERTED_MAX = 16;

/** Builds a ring. If two points have the same position, the point of the earlier member wins. */
export function createRing(points: readonly Point[], members: number): Ring {
  const size = points.length;
  invariant(size > 0, 'a ring has points');
  const shift = Math.max(0, Math.clz32(size) - 1);
  const slots = firstInSlot(points, shift);
  const sorted = sortPoints(points, shift, slots);
  const highs = new Uint32Array(size);
  const lows = new Uint32Array(size);
  const owners = new Int32Array(size);
  sorted.forEach((point, i) => {
    const { high, low, member } = points[point]!;
    highs[i] = high;
    lows[i] = low;
    owners[i] = member;
  });

  const next = (high: number, low: number): number => {
    let i = slots[high >>> shift]!;
    while (i < size && (highs[i]! < high || (highs[i]! === high && lows[i]! < low))) i++;
    return i === size ? 0 : i;
  };
  const place = (point: number) => fraction(highs[point]!, lows[point]!);
  return {
    size,
    next,
    memberAt: (point) => owners[point]!,
    *walk(point) {
      const seen = new Set<number>();
      for (let i = 0; i < size && seen.size < members; i++) {
        const member = owners[(point + i) % size]!;
        if (!seen.has(member)) yield member;
        seen.add(member);
      }
    },
    *nearest(high, low) {
      const at = fraction(high, low);
      const seen = new Set<number>();
      let ahead = next(high, low);
      let behind = ahead + size - 1;
      while (ahead <= behind && seen.size < members) {
        const isAhead = (place(ahead % size) - at + 1) % 1 <= (at - place(behind % size) + 1) % 1;
        const member = owners[(isAhead ? ahead++ : behind--) % size]!;
        if (!seen.has(member)) yield member;
        seen.add(member);
      }
    },
    distance(high, low, point) {
      const ahead = place(point) - fraction(high, low);
      return ahead < 0 ? ahead + 1 : ahead;
    },
    points: () => Array.from(sorted, (point) => points[point]!),
    shares() {
      const shares = new Array<number>(members).fill(0);
      for (let i = 0; i < size; i++) {
        const arc = i === 0 ? place(0) + (1 - place(size - 1)) : place(i) - place(i - 1);
        shares[owners[i]!]! += arc;
      }
      return shares;
    },
  };
}

/** Returns the index of each slot's first point in the sorted order. A final entry holds the number of points. */
function firstInSlot(points: readonly Point[], shift: number): Uint32Array {
  const slots = new Uint32Array((0xffffffff >>> shift) + 2);
  for (const { high } of points) slots[(high >>> shift) + 1]! += 1;
  for (let slot = 1; slot < slots.length; slot++) slots[slot]! += slots[slot - 1]!;
  return slots;
}

/** Sorts the points by position and then by member, using a bucket sort over the slots. */
function sortPoints(points: readonly Point[], shift: number, slots: Uint32Array): Uint32Array {
  const sorted = new Uint32Array(points.length);
  const free = slots.slice();
  points.forEach(({ high }, i) => {
    const slot = high >>> shift;
    sorted[free[slot]!] = i;
    free[slot]! += 1;
  });
  const order = (i: number, j: number) => {
    const a = points[i]!;
    const b = points[j]!;
    return a.high - b.high || a.low - b.low || a.member - b.member;
  };
  for (let slot = 0; slot + 1 < slots.length; slot++) sortSlot(sorted, slots[slot]!, slots[slot + 1]!, order);
  return sorted;
}

/** Sorts the points of one slot. Small slots use insertion sort, which is faster than the built-in sort. */
function sortSlot(
  sorted: Uint32Array,
  from: number,
  to: number,
  order: (i: number, j: number) => number,
): void {
  if (to - from > INSERTED_MAX) {
    sorted.subarray(from, to).sort(order);
    return;
  }
  for (let at = from + 1; at < to; at++) {
    const point = sorted[at]!;
    let hole = at;
    for (; hole > from && order(sorted[hole - 1]!, point) > 0; hole--) sorted[hole] = sorted[hole - 1]!;
    sorted[hole] = point;
  }
}
