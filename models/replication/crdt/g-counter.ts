/**
 * A G-counter, which can only grow (Shapiro et al., INRIA RR-7506, 2011, specification 6).
 *
 * The counter has one total per replica, which only that replica increases. The larger of two totals is therefore the
 * newer one, and merging takes the maximum.
 */

/** The total that each replica has added, by replica index. A missing entry counts as 0. */
export type GCounter = readonly number[];

export const EMPTY_G_COUNTER: GCounter = [];

/**
 * Returns the delta to send after an addition, which contains only this replica's new total. Merging it is idempotent.
 */
export function deltaOfG(counter: GCounter, replica: number, amount: number): GCounter {
  if (amount < 0) throw new RangeError(`a G-counter cannot add ${amount}`);
  return Array.from({ length: replica + 1 }, (_, index) =>
    index === replica ? (counter[index] ?? 0) + amount : 0,
  );
}

export function mergeG(a: GCounter, b: GCounter): GCounter {
  const length = Math.max(a.length, b.length);
  return Array.from({ length }, (_, index) => Math.max(a[index] ?? 0, b[index] ?? 0));
}

export const valueOfG = (counter: GCounter): number => counter.reduce((sum, total) => sum + total, 0);
