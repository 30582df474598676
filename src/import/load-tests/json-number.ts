/** Reads the numbers in the JSON of load tests, which a converter may have put in quotes. */

/** Throws if the value is no number. */
export function jsonNumber(value: unknown, name: string): number {
  const number = typeof value === 'string' && value !== '' ? Number(value) : value;
  if (typeof number === 'number' && Number.isFinite(number)) return number;
  throw new Error(`${name} is not a number`);
}
