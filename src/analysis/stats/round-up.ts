/** Round numbers for the lengths and the counts of runs. */

/** Rounds up to two digits. */
export function roundUp(time: number): number {
  if (time === Infinity) return time;
  let step = 1;
  while (time / step > 100) step *= 10;
  return Math.ceil(time / step) * step;
}
