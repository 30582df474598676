/**
 * Results of the `observe` expectations over all runs: pass, fail, inconclusive, or not checked.
 *
 * They are pooled like other expectations, except that runs with nothing to check are ignored. If no run had anything
 * to check, the result is `not checked`, never `pass`.
 */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import type { ExpectationResult, InformationalResult } from '../../../analysis/results/result.js';
import { isStatistical } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { SeedEvaluation } from './finding.js';

const nothingChecked = ({ checked, verdict, idle }: Evaluation): boolean =>
  idle === 'nothing to check' || (checked === 0 && verdict === 'fail');

export function poolObserved(
  expectation: Expectation,
  bySeed: readonly SeedEvaluation[],
  resultOf: (relevant: readonly SeedEvaluation[]) => ExpectationResult,
): InformationalResult {
  const relevant = bySeed.filter(({ evaluation }) => !nothingChecked(evaluation));
  const first = bySeed.find((each) => !relevant.includes(each));
  if (relevant.length === 0) {
    const { text } = expectation;
    const observed = first?.evaluation.observed ?? 'no run';
    return { text, finding: 'not checked', observed, checked: 0, seeds: [] };
  }
  const { text, verdict, observed, opensWith, checked } = resultOf(relevant);
  const those = verdict === 'pass' ? [] : relevant.filter(({ evaluation }) => evaluation.verdict === verdict);
  const seeds = those.map(({ seed }) => seed);
  const inRuns = !isStatistical(expectation) && seeds.length > 0 && relevant.length > 1;
  if (!inRuns) return { text, finding: verdict, observed, ...(opensWith && { opensWith }), checked, seeds };
  const often = `${verdict === 'fail' ? 'violated' : verdict} in ${seeds.length} of ${relevant.length} runs`;
  return { text, finding: verdict, observed: often, opensWith: 'runs', checked, seeds };
}
