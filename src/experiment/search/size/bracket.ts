/** Finds verdicts of a search that contradict each other. */
import { cheapestFirst, type Goal, type Verdicts } from './search.js';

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
