/**
 * Detects whether a backlog grows permanently, or only fluctuates.
 *
 * A level is the mean queue length over a span of time. In a steady state, the changes between consecutive levels nearly
 * cancel out. In an overloaded queue, their sum is significantly positive. The changes of several runs can be pooled.
 */

/** Sums over the changes between consecutive mean queue lengths (levels), pooled over all runs. */
export interface Changes {
  count: number;
  sum: number;
  squares: number;
  /** Number of runs, and the sums of their first and last levels. */
  runs: number;
  first: number;
  last: number;
}

export const noChanges = (): Changes => ({ count: 0, sum: 0, squares: 0, runs: 0, first: 0, last: 0 });

/** The maximum number of time spans per run. Shorter spans would add no information. */
const LEVELS_MAX = 20;
const LEVELS_MIN = 5;

/** Adds one run's mean queue lengths, measured over consecutive equal time spans. Fewer than five are ignored. */
export function addLevels(changes: Changes, levels: readonly number[]): void {
  const joined = joinLevels(levels);
  if (joined.length < LEVELS_MIN) return;
  changes.runs += 1;
  changes.first += joined[0]!;
  changes.last += joined.at(-1)!;
  for (let i = 1; i < joined.length; i++) {
    const change = joined[i]! - joined[i - 1]!;
    changes.count += 1;
    changes.sum += change;
    changes.squares += change * change;
  }
}

/**
 * Returns the mean change in queue length divided by its standard error. For stable M/M/1 queues at loads up to 0.98,
 * this exceeds 3 in fewer than 1 of 200 experiments after 30 simulated seconds, and even more rarely later.
 */
export function growthOf({ count, sum, squares }: Changes): number {
  if (count < 2 || sum <= 0) return 0;
  const spread = Math.sqrt(Math.max(0, squares - (sum * sum) / count));
  return spread === 0 ? Infinity : sum / spread;
}

function joinLevels(levels: readonly number[]): readonly number[] {
  const groups = Math.min(LEVELS_MAX, levels.length);
  const start = (group: number) => Math.floor((group * levels.length) / groups);
  return Array.from({ length: groups }, (_, group) => {
    const own = levels.slice(start(group), start(group + 1));
    return own.reduce((sum, level) => sum + level, 0) / own.length;
  });
}
