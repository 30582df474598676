/** Large numbers: with the suffix `k` (thousand) or `M` (million), as in `1.5k`, or with commas, as in `1,500`. */

/** Regular expression for a whole number with thousands separators. */
export const GROUPED = '[1-9][0-9]{0,2}(?:,[0-9]{3})+';

/** Regular expression for a large number, for editors. */
export const LARGE_NUMBER = `^(?:([0-9]+(?:\\.[0-9]+)?)([kM])|${GROUPED})$`;

const PATTERN = new RegExp(LARGE_NUMBER);

/** Converts a text such as `10M` or `1,500` to its number. Returns any other value unchanged. */
export function expandSuffix<T>(value: T): T | number {
  const match = typeof value === 'string' ? PATTERN.exec(value) : null;
  if (match === null) return value;
  const [whole, digits, suffix] = match;
  // Scaling in the exponent is exact, whereas 1.001 * 1000 is not a whole number.
  return Number(digits === undefined ? whole.replaceAll(',', '') : `${digits}e${suffix === 'k' ? 3 : 6}`);
}
