/**
 * Exact sums of whole numbers beyond 2^53.
 *
 * A sum is two cells of a typed array, `high * 2^52 + low`, so that adding allocates nothing.
 */

/** Number of cells per sum. */
export const SUM_CELLS = 2;
/** 2^52. Adding two whole numbers below this limit is exact, so the low part of a sum is kept below it. */
export const EXACT = 4_503_599_627_370_496;
const HALF = 67_108_864; // 2^26

/** Adds a whole number, 0 <= x < 2^53, to the sum at `cell`. */
export function addTo(sums: Float64Array, cell: number, x: number): void {
  if (x >= EXACT) {
    x -= EXACT;
    sums[cell + 1]! += 1;
  }
  const sum = sums[cell]! + x;
  if (sum < EXACT) sums[cell] = sum;
  else {
    sums[cell] = sum - EXACT;
    sums[cell + 1]! += 1;
  }
}

/** Adds `count * x`, whole numbers, count < 2^26 and x < 2^53. */
export function addProduct(sums: Float64Array, cell: number, count: number, x: number): void {
  const product = count * x;
  if (product < EXACT) addTo(sums, cell, product);
  else {
    // Splits x into halves of 26 bits, so that each product is exact.
    const high = count * Math.floor(x / HALF);
    sums[cell + 1]! += Math.floor(high / HALF);
    addTo(sums, cell, (high % HALF) * HALF);
    addTo(sums, cell, count * (x % HALF));
  }
}

/** Returns the sum at `cell` in `sums` minus the sum at `other` in `less`, rounded only once. */
export function difference(sums: Float64Array, cell: number, less: Float64Array, other: number): number {
  return (sums[cell + 1]! - less[other + 1]!) * EXACT + (sums[cell]! - less[other]!);
}
