/** Compares the reasons for which values fail. Two requirements conflict if one needs a larger value and the other a smaller one. */

import { isViolated } from '../../../analysis/results/subject.js';
import type { SizingResult } from '../../../analysis/results/sweep.js';
import type { Range } from '../../../analysis/stats/crossing/range.js';
import { valueBetween } from '../../../analysis/stats/crossing/range.js';
import type { SizeEvaluation } from './evaluate.js';

interface Tested {
  readonly number: number;
  readonly evaluation: SizeEvaluation;
}

/** A mean or maximum also fails if too few operations succeed. That is another reason than a value beyond its bound. */
const failedIn = ({ reasons }: SizeEvaluation): string[] =>
  reasons
    .flatMap((each) =>
      each.kind === 'expectation' && each.expectation.verdict === 'fail' ? each.expectation : [],
    )
    .map(({ text, metric }) => ({
      text,
      lacksSuccesses: metric?.succeeded !== undefined && metric.value !== null && !isViolated(metric),
    }))
    .sort((a, b) => Number(a.lacksSuccesses) - Number(b.lacksSuccesses))
    .map(({ text, lacksSuccesses }) => (lacksSuccesses ? `${text} (too few operations succeed)` : text));

/** The expectations that fail. Without any, the bounds that are closest to failing. */
function unmetIn(evaluation: SizeEvaluation): readonly string[] {
  const open = evaluation.bounds.filter(({ verdict }) => verdict !== 'pass');
  const violated = open.filter(({ metric }) => isViolated(metric));
  const failed = failedIn(evaluation);
  return failed.length > 0 ? failed : (violated.length > 0 ? violated : open).map(({ text }) => text);
}

const backlogsIn = ({ reasons }: SizeEvaluation): string[] =>
  reasons.flatMap((each) => (each.kind === 'growing backlog' ? each.backlog.group : []));

const areDisjoint = (a: readonly string[], b: readonly string[]): boolean =>
  a.length > 0 && b.length > 0 && !a.some((each) => b.includes(each));

/** Whether a bound fails only because no work reaches its subject, as behind a cache that holds every key. */
export const isUnused = ({ bounds }: SizeEvaluation): boolean =>
  bounds.some(({ verdict, checked }) => verdict === 'fail' && checked === 0);

/** Whether two values miss different expectations or overload different groups, or only one leaves a subject unused. */
export const areOpposed = (a: SizeEvaluation, b: SizeEvaluation): boolean =>
  isUnused(a) !== isUnused(b) ||
  areDisjoint(unmetIn(a), unmetIn(b)) ||
  areDisjoint(backlogsIn(a), backlogsIn(b));

/** Finds an expectation that the small values fail and another that the large values fail, if these ranges meet. */
export function conflictIn(
  tried: readonly Tested[],
  range: Range,
  describe: (number: number) => { readonly number: number },
): SizingResult['conflict'] {
  const rising = tried.toSorted((a, b) => a.number - b.number);
  const low = longestFailure(rising);
  const high = longestFailure(rising.toReversed());
  if (low === undefined || high === undefined) return undefined;
  if (low.number < high.number && valueBetween(range, low.number, high.number) !== undefined)
    return undefined;
  return {
    low: low.text,
    upTo: describe(low.number).number,
    high: high.text,
    from: describe(high.number).number,
  };
}

/** The expectation that fails for the most values at the start of the list, unless it fails for all of them. */
function longestFailure(values: readonly Tested[]): { text: string; number: number } | undefined {
  let failing = values[0] ? failedIn(values[0].evaluation) : [];
  for (const [i, { evaluation }] of values.entries()) {
    const [text] = failing;
    if (text === undefined) break;
    failing = failing.filter((each) => failedIn(evaluation).includes(each));
    if (failing.length === 0) return { text, number: values[i - 1]!.number };
  }
  return undefined;
}
