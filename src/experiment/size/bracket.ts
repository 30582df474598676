/** What the verdicts of a search show so far: the best answer, its bracket, and contradictions. */
import type { Found, Goal, Range, SizeVerdict } from './search.js';

/** The values tried, in the order of the search. */
type Verdicts = readonly { readonly number: number; readonly verdict: SizeVerdict }[];

/** The cheapest value that has passed, and the nearest cheaper value that has not. */
export function bestSoFar(tried: Verdicts, wanted: Goal | undefined, byDefault: Goal): Found {
  const passed = tried.find(({ verdict }) => verdict === 'pass');
  const failed = tried.find(({ verdict }) => verdict === 'fail');
  const goal =
    wanted ?? (passed && failed ? (failed.number < passed.number ? 'smallest' : 'largest') : byDefault);
  const sorted = cheapestFirst(goal, tried);
  const at = sorted.findIndex(({ verdict }) => verdict === 'pass');
  return { goal, answer: sorted[at]?.number ?? null, nextCheaper: sorted[at - 1]?.number ?? null };
}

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

const cheapestFirst = (goal: Goal, tried: Verdicts): Verdicts =>
  tried.toSorted((a, b) => (goal === 'smallest' ? a.number - b.number : b.number - a.number));
