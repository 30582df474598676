/** The error message of a failed property: the explanation of the minimal case, and how to reproduce it. */

import { formatCount, formatStepTime } from '../../analysis/format.js';
import { subjectOf } from '../../experiment/explain/chain/subject.js';
import { replayChain } from '../../experiment/explain/chain.js';
import { failureOf } from '../../experiment/explain/detail/failure.js';
import { sizeText } from '../../experiment/hunt/minimal.js';
import { networkConditionsOf } from '../../experiment/run/network-conditions.js';
import { listed } from '../../kernel/text.js';
import { evaluateRuns } from './evaluate.js';
import { compose, explain, failedRun, lines } from './explain.js';
import type { Loaded } from './load.js';
import type { Shrunk, Written } from './minimal.js';
import { type Run, runScenario } from './run.js';

export interface Finding {
  /** Number of the failing case, from 1. */
  readonly ordinal: number;
  readonly runs: number;
  /** The options that reproduce the failing case directly. */
  readonly at: string;
}

export function explainFailure(
  { models }: Loaded,
  { failure, smallest, tried, finished }: Shrunk,
  { before, after, path, replay }: Written,
  { ordinal, runs, at }: Finding,
): string {
  const run = runScenario({ scenario: smallest, models });
  const [expectation] = failure.expect;
  const evaluated = expectation && evaluateRuns([run], expectation);
  const subject = subjectOf(failure.expect, evaluated ? [evaluated.evaluation] : [], run.record);
  const chain = subject === undefined ? [] : replayChain(smallest, models, run.record, subject);
  const timeline =
    evaluated === undefined
      ? ofViolation(run, failure.signature)
      : explain(evaluated, [], chain.length === 0);
  const steps = chain.flatMap(({ time_s, text, isWitness }, i) =>
    lines(
      `${formatStepTime(time_s)}: ${text}`,
      `${isWitness ? '*' : ''}${i + 1}. `.padStart(7),
      ' '.repeat(7),
    ),
  );
  const network = networkConditionsOf(smallest.network);
  const plan = smallest.faults.map(({ text }) => text);
  const size = `${sizeText(before)} became ${sizeText(after)}`;
  const how = `Found in case ${ordinal} of ${runs}. Shrunk in ${formatCount(tried, 'run')}: ${size}${finished ? '' : '; shrinking stopped early, so a smaller case may exist'}.`;
  return compose([
    timeline.split('\n'),
    steps.length === 0
      ? []
      : ['  Steps that lead to the violation (those marked with * contradict each other):', ...steps],
    lines(how),
    network.length === 0 ? [] : lines(`The network has ${listed(network)}.`),
    plan.length === 0
      ? []
      : ['  Remaining faults:', ...plan.flatMap((text) => lines(text, '    ', '      '))],
    [`  Reproduce: ${replay ?? path}`, `  In this test: ${at}`],
  ]);
}

/** Explains the violation of a rule that is always checked, such as that no handler throws. */
function ofViolation({ scenario, record }: Run, signature: string): string {
  const result = failedRun(record.seed);
  const timeline = failureOf({ ...scenario, expect: [] }, record, {
    evaluations: [],
    informational: [],
    result,
    replay: '',
  });
  return compose([
    lines(timeline?.title ?? signature, ''),
    lines(timeline?.explanation ?? ''),
    lines(timeline?.context ?? ''),
  ]);
}
