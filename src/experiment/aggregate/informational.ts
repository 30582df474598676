/**
 * Results of claims that were judged but not demanded, over all runs: pass, fail, inconclusive, or not checked.
 *
 * Pooled like expectations, except that runs in which there was nothing to judge are ignored. If that is true of all
 * runs, the result is `not checked`, never `pass`.
 */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import type { InformationalResult } from '../../analysis/results/result.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { type AllRuns, type Heard, poolExpectation } from './pool.js';

const nothingChecked = ({ checked, verdict, idle }: Evaluation): boolean =>
  idle === 'nothing to judge' || (checked === 0 && verdict === 'fail');

export function poolEvaluated(
  expectation: Expectation,
  heard: readonly Heard[],
  all: AllRuns,
): InformationalResult {
  const asked = heard.filter(({ evaluation }) => !nothingChecked(evaluation));
  const first = heard.find((each) => !asked.includes(each));
  if (asked.length === 0) {
    const { text } = expectation;
    const observed = first?.evaluation.observed ?? 'no run';
    return { text, finding: 'not checked', observed, checked: 0, seeds: [] };
  }
  const { text, verdict, observed, checked } = poolExpectation(expectation, asked, all).result;
  const those = verdict === 'pass' ? [] : asked.filter(({ evaluation }) => evaluation.verdict === verdict);
  const seeds = those.map(({ seed }) => seed);
  const inRuns =
    expectation.kind !== 'bound' && expectation.kind !== 'measured' && seeds.length > 0 && asked.length > 1;
  const seen = inRuns
    ? `${verdict === 'fail' ? 'violated' : verdict} in ${seeds.length} of ${asked.length} runs`
    : observed;
  return { text, finding: verdict, observed: seen, checked, seeds };
}
