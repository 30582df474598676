/** The suffixes `k` (thousand) and `M` (million) of large numbers, as in `1.5k` and `10M`. */

/** Regular expression for a number with a suffix, for editors. */
export const LARGE_NUMBER = '^([0-9]+(?:\\.[0-9]+)?)([kM])$';

const PATTERN = new RegExp(LARGE_NUMBER);

/** Converts a text such as `10M` to its number. Returns any other value unchanged. */
export function expandSuffix<T>(value: T): T | number {
  const match = typeof value === 'string' ? PATTERN.exec(value) : null;
  // Scaling in the exponent is exact, whereas 1.001 * 1000 is not a whole number.
  return match === null ? value : Number(`${match[1]}e${match[2] === 'k' ? 3 : 6}`);
}
