/**
 * Results of claims that were judged but not demanded, over all runs: holds, violated, unknown, or not asked.
 *
 * Pooled like expectations, except that runs in which there was nothing to judge are ignored. If that is true of all
 * runs, the result is `not asked`, never `holds`.
 */

import type { Judgement } from '../../analysis/check/judgement.js';
import type { Finding, JudgedResult } from '../../analysis/results/result.js';
import type { Verdict } from '../../analysis/verdict.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { type AllRuns, type Heard, poolExpectation } from './pool.js';

const FINDINGS: Readonly<Record<Verdict, Finding>> = {
  pass: 'holds',
  fail: 'violated',
  inconclusive: 'unknown',
};

const judgedNothing = ({ judged, verdict, idle }: Judgement): boolean =>
  idle === 'nothing to judge' || (judged === 0 && verdict === 'fail');

export function poolJudged(expectation: Expectation, heard: readonly Heard[], all: AllRuns): JudgedResult {
  const asked = heard.filter(({ judgement }) => !judgedNothing(judgement));
  const first = heard.find((each) => !asked.includes(each));
  if (asked.length === 0) {
    const { text } = expectation;
    const observed = first?.judgement.observed ?? 'no run';
    return { text, finding: 'not asked', observed, judged: 0, seeds: [] };
  }
  const { text, verdict, observed, judged } = poolExpectation(expectation, asked, all).result;
  const finding = FINDINGS[verdict];
  const those = verdict === 'pass' ? [] : asked.filter(({ judgement }) => judgement.verdict === verdict);
  const seeds = those.map(({ seed }) => seed);
  const inRuns =
    expectation.kind !== 'bound' && expectation.kind !== 'measured' && seeds.length > 0 && asked.length > 1;
  const seen = inRuns ? `${finding} in ${seeds.length} of ${asked.length} runs` : observed;
  return { text, finding, observed: seen, judged, seeds };
}
