/** Reads the answer of a search, and any contradiction, from the verdicts of its values. */

import type { Goal } from '../../../analysis/stats/crossing/range.js';
import type { Crossing } from '../../../analysis/stats/crossing.js';
import type { Verdict } from '../../../analysis/verdict.js';

export type Verdicts = readonly { readonly number: number; readonly verdict: Verdict }[];

export const cheapestFirst = (goal: Goal, tried: Verdicts): Verdicts =>
  tried.toSorted((a, b) => (goal === 'smallest' ? a.number - b.number : b.number - a.number));

/** The nearest value beyond the answer, or `null` if there is none. */
export function nextCheaperOf({ goal, answer }: Crossing, tried: Verdicts): number | null {
  const sorted = cheapestFirst(goal, tried);
  return sorted[sorted.findIndex(({ number }) => number === answer) - 1]?.number ?? null;
}

/**
 * Finds the closest pair of values in which the cheaper one passes and the more expensive one fails.
 */
export function contradiction(
  goal: Goal,
  tried: Verdicts,
): { readonly meets: number; readonly fails: number } | undefined {
  const sorted = cheapestFirst(goal, tried);
  for (const [i, { number: fails, verdict }] of sorted.entries()) {
    if (verdict !== 'fail') continue;
    const meeting = sorted.slice(0, i).findLast((each) => each.verdict === 'pass');
    if (meeting !== undefined) return { meets: meeting.number, fails };
  }
  return undefined;
}
