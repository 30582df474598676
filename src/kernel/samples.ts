/** Helpers that round numbers and propose smaller values when a failing run is shrunk. */

/** Number of significant digits of a whole number: 1 for 200, 3 for 137; 0 for 0. */
export function digitsOf(n: number): number {
  let rest = Math.abs(n);
  if (rest === 0) return 0;
  while (rest % 10 === 0) rest /= 10;
  return String(rest).length;
}

/** Rounds down to this many significant digits. */
export function roundedDown(n: number, digits: number): number {
  const unit = unitOf(n, digits);
  return Math.floor(n / unit) * unit;
}

/** Rounds up to this many significant digits. */
export function roundedUp(n: number, digits: number): number {
  const unit = unitOf(n, digits);
  return Math.ceil(n / unit) * unit;
}

/** Numbers below `n` with fewer digits, the roundest first; never 0. */
export const rounderBelow = (n: number): readonly number[] => rounder(n, roundedDown);

/** Numbers above `n` with fewer digits, the roundest first. */
export const rounderAbove = (n: number): readonly number[] => rounder(n, roundedUp);

const rounder = (n: number, rounded: (n: number, digits: number) => number): readonly number[] =>
  [1, 2].map((digits) => rounded(n, digits)).filter((value) => value > 0 && digitsOf(value) < digitsOf(n));

/** The value of the last digit that is kept. */
function unitOf(n: number, digits: number): number {
  let unit = 1;
  for (let rest = Math.floor(n / 10); String(rest).length >= digits && rest > 0; rest = Math.floor(rest / 10))
    unit *= 10;
  return unit;
}

/** Yields smaller counts to try in ascending order: 1, then about n/2, 3n/4 and so on up to `n - 1`. */
export function* smallerCounts(n: number): Iterable<number> {
  if (n <= 1) return;
  yield 1;
  for (let step = Math.floor(n / 2); step >= 1; step = Math.floor(step / 2)) if (n - step > 1) yield n - step;
}

/**
 * Returns round durations from `least` up to but excluding `n`, the shortest first. The last is only slightly shorter
 * than `n`.
 */
export function smallerNumbers(n: number, least: number): readonly number[] {
  const eighths = [1, 4, 6, 7].map((share) => roundedDown(Math.floor((n / 8) * share), 1));
  const values = [least, ...eighths, roundedDown(n, 1), roundedDown(n, 2)];
  return [...new Set(values)].filter((value) => value >= least && value < n);
}
