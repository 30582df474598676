/** Chooses the value of a search at which reruns confirm the bottleneck, and the changes that they try. */

import { isOfSafety } from '../../../analysis/results/reason-kinds.js';
import { isViolated } from '../../../analysis/results/subject.js';
import type { SizingResult } from '../../../analysis/results/sweep.js';
import { firstFew } from '../../../kernel/text.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { createBench } from '../../explain/interventions/bench.js';
import { confirmBottleneck } from '../../explain/interventions/bottleneck.js';
import { addsCapacity, type Candidate } from '../../explain/interventions/candidate.js';
import { candidatesOf } from '../../explain/interventions/candidates.js';
import type { Runner } from '../../run/runs.js';
import { GROWTH } from '../../verdict/constants.js';
import { costOf, isGrowing } from '../../verdict/trials.js';
import type { SizeEvaluation } from './evaluate.js';
import { PRECISION } from './find.js';
import type { TestedValue } from './outcome.js';
import type { Sized, Sizing } from './run.js';
import { isLoad } from './slo.js';

const FAULTS_NAMED_MAX = 3;

/** Makes no runs if the search has itself shown that the varied part of the design decides. */
export async function bottleneckOf(
  { source, fixed, axis, request }: Sizing,
  sized: Sized,
  runner: Runner,
): Promise<Pick<SizingResult, 'bottleneck' | 'relief'>> {
  const failing = nearestFailure(sized);
  const hasPass = sized.tried.some(({ evaluation }) => evaluation.verdict === 'pass');
  if (sized.result.unstated) return {};
  if (!request.advice || !failing || runner.stopped || (hasPass && !isLoad(axis.parameter.path))) return {};
  const { number, evaluation, followUp } = failing;
  const { scenario: timed } = evaluation.trial;
  // A backlog grows long before it violates a bound, so shorter runs show what relieves it.
  const isOfBacklog = followUp?.heldUntil_s !== undefined && isGrowing(evaluation.trial);
  const times = isOfBacklog ? [] : failing.times;
  const texts = isOfBacklog ? [] : violatedTexts(evaluation);
  const settings = [
    ...fixed,
    ...axis.settingsAt(number),
    ...times,
    // Other expectations, such as a recovery, may be invalid without the faults.
    ...(hasPass || texts.length === 0 ? [] : [{ path: 'expect', value: JSON.stringify(texts) }]),
  ];
  const shown =
    (hasPass && times.length === 0 && timed.plan?.isChosen) || timed.plan?.cell ? timed : undefined;
  const bench = createBench({ source, settings }, 'confirming the bottleneck', runner, shown);
  const { scenario } = bench.load([]) ?? {};
  if (scenario === undefined) return {};
  // A budget is no resource, and the price of a node does not grow with its hardware.
  if (
    hasPass &&
    texts.length > 0 &&
    scenario.expect.every(({ kind, text }) => kind === 'cost' || !texts.includes(text))
  )
    return {};
  const clues = {
    scenario,
    failed: scenario.expect.flatMap(({ text }, i) => (texts.includes(text) ? i : [])),
    isOfSafety: evaluation.reasons.some(isOfSafety),
    faulted: scenario.faults.length > 0 ? [] : undefined,
  };
  // Any change can hide a violation by luck. The faults of `--surviving` are part of the question.
  const all = clues.isOfSafety ? [] : candidatesOf({ source, settings });
  const kinds = [
    all.filter(addsCapacity),
    hasPass || request.surviving || !clues.faulted ? [] : [faultRemoval(scenario)],
    all.filter(({ factor: { role } }) => role === 'setting' || role === 'work'),
    // Work that holds a resource of another group, such as a lock, ranks below all settings of that group.
    all.filter(({ factor: { role } }) => role === 'work'),
  ];
  const found = await confirmBottleneck(bench, kinds, clues, sized.result.seeds.slice(0, evaluation.runs));
  return found ? { ...found, relief: { ...found.relief, at: axis.describe(number).text } } : {};
}

/**
 * The first value beyond the answer that fails or, without an answer, the most favourable one. Runs are longest right at
 * saturation, so a value just beyond it takes its place if its runs are much cheaper.
 */
function nearestFailure({ tried, chosen, result }: Sized): TestedValue | undefined {
  const ease = ({ number }: TestedValue) => (result.goal === 'smallest' ? number : -number);
  const beyond = tried.filter((each) => chosen === undefined || ease(each) < ease(chosen));
  const failures = beyond
    .filter(({ evaluation }) => evaluation.verdict === 'fail')
    .sort((a, b) => ease(b) - ease(a));
  const [first] = failures;
  const isSubstitute = ({ number, evaluation }: TestedValue) =>
    Math.abs(number / first!.number - 1) <= 2 * PRECISION &&
    GROWTH * costOf(evaluation.trial) < costOf(first!.evaluation.trial);
  return failures.find(isSubstitute) ?? first;
}

/** The failed expectations, without the bounds that fail only because a backlog grows. */
const violatedTexts = ({ reasons, bounds, isGrowing: grows }: SizeEvaluation): readonly string[] =>
  [
    ...bounds.filter(({ metric }) => !grows || metric.value === null || isViolated(metric)),
    ...reasons.flatMap((each) => (each.kind === 'expectation' && isOfSafety(each) ? each.expectation : [])),
  ].flatMap(({ text, verdict }) => (verdict === 'fail' ? text : []));

function faultRemoval({ faults }: Scenario): Candidate {
  const texts = faults.map(({ text }) => text);
  return {
    factor: { subject: 'the faults', value: firstFew(texts, FAULTS_NAMED_MAX), role: 'environment' },
    against: ['faults'],
    steps: [{ label: 'remove the faults', settings: [{ path: 'faults', value: '[]' }], factor: 1 }],
    direction: 'other',
    isStated: true,
    weight: 1,
  };
}
