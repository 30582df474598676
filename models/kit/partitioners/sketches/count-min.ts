/**
 * The Count-Min sketch estimates the frequency of items in a table of fixed size. It never underestimates.
 *
 * Cormode & Muthukrishnan, "An Improved Data Stream Summary: The Count-Min Sketch and its Applications", Journal of
 * Algorithms 55(1), 2005, §3 and §4.1. The overestimate exceeds ε times the sum of all counts with probability at most
 * δ, with ⌈e/ε⌉ columns and ⌈ln 1/δ⌉ rows.
 */
import { invariant } from '../../../../src/kernel/invariant.js';
import { log } from '../../../../src/kernel/math.js';
import { placeOf, type Word } from './hashed.js';

const { E } = Math;

export interface CountMin {
  readonly width: number;
  readonly depth: number;
  /** The counters, stored row by row. */
  readonly counts: number[];
  /** Sum of all counts. */
  total: number;
}

export function create(width: number, depth: number): CountMin {
  invariant(width > 0 && depth > 0, 'the width and depth are positive');
  return { width, depth, counts: new Array<number>(width * depth).fill(0), total: 0 };
}

/** Creates the smallest sketch whose error exceeds `epsilon` times the total count with probability at most `delta`. */
export const createFor = (epsilon: number, delta: number): CountMin =>
  create(Math.ceil(E / epsilon), Math.max(1, Math.ceil(-log(delta))));

/** Counts an item, and returns its estimate. */
export function add(sketch: CountMin, item: Word, by = 1): number {
  const { width, depth, counts } = sketch;
  sketch.total += by;
  let least = Infinity;
  for (let row = 0; row < depth; row++) {
    const at = row * width + placeOf(item, row, width);
    counts[at]! += by;
    least = Math.min(least, counts[at]!);
  }
  return least;
}

export const estimate = (sketch: CountMin, item: Word): number => add(sketch, item, 0);

/** Halves every count, so that the weight of old items decays. */
export function halve(sketch: CountMin): void {
  sketch.total /= 2;
  sketch.counts.forEach((count, at) => {
    sketch.counts[at] = count / 2;
  });
}
