/** The grid of a sweep: all combinations of values, numbered from 0, the last parameter changing fastest. */

type Axes = readonly { readonly values: readonly unknown[] }[];

/** Maximum number of points that are in memory at once. */
export const POINTS_HELD = 10_000;
/** Maximum number of points that the result of a larger sweep lists. */
const POINTS_LISTED = 1024;

const product = (factors: readonly number[]): number => factors.reduce((all, each) => all * each, 1);

export const sizeOf = (axes: Axes): number => product(axes.map(({ values }) => values.length));

/** The number of the point that has these indices of values. */
export const indexOf = (axes: Axes, at: readonly number[]): number =>
  axes.reduce((index, { values }, i) => index * values.length + at[i]!, 0);

/** Inverse of {@link indexOf}. */
export const placeOf = (axes: Axes, index: number): readonly number[] =>
  axes.map(({ values }, i) => Math.floor(index / sizeOf(axes.slice(i + 1))) % values.length);

/**
 * The numbers of the points that a result lists, in ascending order. A grid of up to {@link POINTS_HELD} points is
 * listed in full. A larger grid is reduced to evenly spaced values, from the first to the last of each parameter.
 */
export function listedPoints(axes: Axes): readonly number[] {
  const counts = axes.map(({ values }) => values.length);
  if (product(counts) > POINTS_HELD)
    while (product(counts) > POINTS_LISTED) counts[counts.indexOf(Math.max(...counts))]! -= 1;
  return axes.reduce<readonly number[]>(
    (indices, { values: { length } }, i) => {
      const step = (length - 1) / Math.max(1, counts[i]! - 1);
      const chosen = Array.from({ length: counts[i]! }, (_, k) => Math.round(k * step));
      return indices.flatMap((index) => chosen.map((value) => index * length + value));
    },
    [0],
  );
}
