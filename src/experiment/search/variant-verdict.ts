/** The times and the verdict of one variant in a sweep, a comparison or a search. */

import type { RunPeriod } from '../../analysis/results/follow-up.js';
import type { Result } from '../../analysis/results/result.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Point } from '../run/job.js';
import { notContinued, withTimes } from '../run/other-times.js';
import type { Runner } from '../run/runs.js';
import { seedsWithin } from '../verdict/budget.js';
import { outcomeOfPeriod } from '../verdict/reasons.js';
import { hasOpenTimes } from '../verdict/times/horizon.js';
import { costOf, type Trial } from '../verdict/trials.js';
import { runProcedure } from '../verdict/variants.js';
import { type Decision, decide, decided, type Question } from '../verdict/verdict.js';

/** If the time of a fault is among the varied paths, it is the subject of the question, and no fault moves. */
export const withVariedFaultsPinned = (scenario: Scenario, varied: readonly string[]): Scenario =>
  varied.some((path) => /^faults\W\d+\W+at$/.test(path))
    ? { ...scenario, faults: scenario.faults.map((fault) => ({ ...fault, isPinned: true })) }
    : scenario;

/** Gives a scenario that states no duration the period that was chosen for one of its variants. */
export const withPeriod = (scenario: Scenario, period: RunPeriod | undefined): Scenario =>
  hasOpenTimes(scenario) && period
    ? withTimes(scenario, {
        warmUp: Math.round(period.warmUp_s * SECOND),
        duration: Math.round(period.duration_s * SECOND),
        open: [],
      })
    : scenario;

/**
 * Decides a variant. A varied duration is neither lengthened nor continued.
 * Returns `undefined` if the verdict of the measured period stands, or if the command is interrupted.
 *
 * @param share the work that a point of a sweep may use. Without `sampleWork`, the number of runs is fixed.
 */
export async function decideVariant(
  stated: Point,
  { scenario, evaluator }: Trial,
  varied: readonly string[],
  runner: Runner,
  share: Pick<Question, 'budget' | 'sampleWork'> = { budget: runner.budget?.left },
): Promise<Decision | undefined> {
  const isKept = varied.includes('duration');
  if (evaluator.runs.length === 0 || (isKept && outcomeOfPeriod(scenario, evaluator).verdict !== 'pass'))
    return undefined;
  const limited = isKept ? notContinued(scenario) : scenario;
  const measured = { scenario: withVariedFaultsPinned(limited, varied), evaluator };
  const runs =
    share.sampleWork === undefined
      ? { hasFixedRuns: true }
      : { stopping: { runsMax: seedsWithin(share.sampleWork, costOf(measured)) } };
  return runProcedure(decide({ ...stated, ...runs, ...share }, measured), stated, runner);
}

/** Whether a backlog that grew in the measured period settled later. The metrics must then be read anew from the shown runs. */
export const hasSettled = (
  { scenario, evaluator }: Trial,
  decision: Decision | undefined,
): decision is Decision =>
  decision !== undefined &&
  decision.shown.evaluator !== evaluator &&
  decision.shown.scenario.timing?.isContinued !== scenario.timing?.isContinued &&
  decision.followUp.continuedTo_s !== undefined &&
  decision.followUp.moved === undefined;

/** The rows remain those of the measured period, so that variants can be compared. The expectations are the decided ones. */
export function withDecision(result: Result, decision: Decision | undefined): Result {
  if (decision === undefined) return result;
  if (decision.settings.length === 0) return decided(result, decision);
  const { reasons, expectations } = decision;
  return decided({ ...result, reasons, expectations }, decision);
}
