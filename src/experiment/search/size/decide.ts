/** Gives a value the verdict of `foretell run`. Until then, it has only the verdict of its measured period. */

import { decidingEpisode } from '../../../analysis/results/deciding-episode.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { Runner } from '../../run/runs.js';
import { isAboutLater, verdictOfReason } from '../../verdict/reasons.js';
import { durationWanted } from '../../verdict/sample.js';
import { decideMeasured } from '../../verdict/study.js';
import type { Trial } from '../../verdict/trials.js';
import type { Variant } from '../../verdict/variants.js';
import { type Decision, isElsewhere, type Question } from '../../verdict/verdict.js';
import {
  concernsValue,
  evaluationOf,
  hasMetric,
  type SizeEvaluation,
  type SizeEvaluatorOptions,
} from './evaluate.js';
import { overBudget, type TestedValue } from './outcome.js';
import { probeAt } from './probe.js';

/** Whether only longer runs can confirm or dismiss a reason. */
export const needsTime = (reason: Reason, trial: Trial): boolean =>
  isAboutLater(reason) || durationWanted(reason, trial) > 0;

/** Whether longer runs or other times of the faults may still change the verdict. */
export function isProvisional({ evaluation, followUp }: TestedValue): boolean {
  const { verdict, reasons, trial } = evaluation;
  if (followUp !== undefined || overBudget(evaluation).length > 0) return false;
  const firm = reasons.filter((each) => !needsTime(each, trial));
  return (
    verdict === 'pass' ||
    (firm.length < reasons.length && firm.every((each) => verdictOfReason(each) !== 'fail'))
  );
}

/** Selects the reasons that do not decide a value. */
export const isApartIn =
  ({ trial, budget, unevaluated }: SizeEvaluation) =>
  (reason: Reason): boolean =>
    reason.kind === 'expectation'
      ? budget.some(({ text }) => text === reason.expectation.text) ||
        (reason.expectation.verdict !== 'fail' &&
          unevaluated.some(({ text }) => text === reason.expectation.text))
      : !concernsValue(reason, trial.scenario);

/** Returns `undefined` if it is interrupted. With `isScouting`, the result is not final, and only a pass is confirmed. */
export async function decideValue(
  value: TestedValue,
  variant: Variant,
  options: SizeEvaluatorOptions & { readonly runner: Runner; readonly hasStatedRuns?: boolean },
  { isScouting = false, ...limits }: Pick<Question, 'isScouting' | 'budget' | 'sampleWork'>,
): Promise<TestedValue | undefined> {
  const { runner, confidence, seeds, hasStatedRuns } = options;
  if (!isProvisional(value)) return { ...value, probe: { ...value.probe, isFinal: true } };
  const stopping = { confidence, isScreening: isScouting, ...(hasStatedRuns && { runsMax: seeds.length }) };
  const terms = {
    stopping,
    isApart: isApartIn(value.evaluation),
    isScouting,
    inputs: 'given',
    ...limits,
  } as const;
  const decision = await decideMeasured(variant, value.evaluation.trial, terms, runner);
  if (decision === undefined) return undefined;
  const { followUp, shown, settings } = decision;
  const evaluation = evaluationAfter(decision, value.evaluation);
  const isConfirmed = !isScouting || (followUp.heldUntil_s ?? decidingEpisode(followUp)) === undefined;
  const { excess, side } = probeAt(value.number, evaluation, isConfirmed);
  // The metric of another period lies on another curve.
  const probe = {
    ...value.probe,
    excess: isElsewhere(decision) ? Infinity : excess,
    side,
    isFinal: !isScouting,
  };
  const excesses = [value.probe.excess, probe.excess];
  return {
    ...value,
    evaluation,
    probe,
    followUp,
    ...(Math.min(...excesses) < 0 && Math.max(...excesses) === Infinity && side && { isOverturned: true }),
    times: [...value.times, ...settings],
    ...(!isElsewhere(decision) && { duration: shown.scenario.duration }),
  };
}

/** The load and the warnings are those of the runs that show the verdict. Costs stay comparable between values. */
function evaluationAfter(
  { verdict, reasons, expectations, shown }: Decision,
  own: SizeEvaluation,
): SizeEvaluation {
  const { budget, costs, billed, events, fingerprints, trial } = own;
  return {
    ...(shown === trial ? own : evaluationOf(shown.scenario, shown.scenario.expect, shown.evaluator)),
    verdict,
    reasons,
    bounds: own.bounds.map(
      (bound) => expectations.filter(hasMetric).find(({ text }) => text === bound.text) ?? bound,
    ),
    budget,
    costs,
    billed,
    events,
    fingerprints,
    trial,
  };
}
