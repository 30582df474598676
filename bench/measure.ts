/** Measurement helpers that several benchmarks share. */

/** CPU time in milliseconds that this process has used. Other work on the machine does not affect it. */
export function usedMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1]!;

const ROUND = 50;
const WARM_UP = 100;
const ROUNDS_MIN = 3;

/** Seeds per CPU second: the median over rounds of 50 seeds, starting at seed 51, for the given time and at least three rounds. */
export function seedsPerSecond(work: (seed: string) => unknown, seconds: number): number {
  const rates: number[] = [];
  const until = usedMs() + seconds * 1000;
  for (let seed = 1; usedMs() < until || rates.length < ROUNDS_MIN;) {
    const began = usedMs();
    for (let i = 0; i < ROUND; i++) work(String(seed++));
    if (seed > WARM_UP) rates.push((ROUND / (usedMs() - began)) * 1000);
  }
  return median(rates);
}
