/** What several benchmarks measure by. */

/** Milliseconds of one core that this program has used: other work on the machine counts for nothing. */
export function usedMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1]!;

const ROUND = 50;
const WARM_UP = 100;

/** Seeds per second of the processor: the median over rounds of 50, from seed 51 on, for so many seconds. */
export function seedsPerSecond(work: (seed: string) => unknown, seconds: number): number {
  const rates: number[] = [];
  const until = usedMs() + seconds * 1000;
  for (let seed = 1; usedMs() < until; ) {
    const began = usedMs();
    for (let i = 0; i < ROUND; i++) work(String(seed++));
    if (seed > WARM_UP) rates.push((ROUND / (usedMs() - began)) * 1000);
  }
  return median(rates);
}
