/** What the verdicts of a search show so far: how many values are left to test, and contradictions. */
import { cheapestFirst, type Found, type Goal, type Range, type Verdicts } from './search.js';

/** The number of values that a search typically needs while it has no bracket. */
const WITHOUT_BRACKET = 3;

/** Estimates how many more values a search will try: the number of bisections that its bracket needs. */
export function valuesLeft({ answer, nextCheaper }: Found, { whole, precision }: Range): number {
  if (answer === null || nextCheaper === null) return WITHOUT_BRACKET;
  const gap = Math.abs(answer - nextCheaper);
  let left = 0;
  for (let width = Math.max(whole ? 1 : gap / 1e6, precision * answer); width < gap; width *= 2) left++;
  return left;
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
