/** The verdict of a scenario. Every command and the test library get it here; `docs/explanation/verdicts.md` has the rules. */

import type { FollowUp } from '../../analysis/results/follow-up.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult, Result } from '../../analysis/results/result.js';
import { worst } from '../../analysis/verdict.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Setting } from '../../scenario/settings.js';
import type { Models } from '../../scenario/source.js';
import { DURATION_MAX, isMovable, notContinued, timeSettings, withTimes } from '../../scenario/timing.js';
import type { EvaluatorOptions } from '../evaluate/evaluator.js';
import { guardReasons, type Outcome, outcomeOfPeriod, verdictOfReason } from '../evaluate/reasons.js';
import { BUDGET, RUNS_FOR_SPREAD } from '../evaluate/stopping.js';
import { changesOf, hasLastingLoad } from '../run/course.js';
import { continuing } from '../run/earlier.js';
import type { Collector } from '../run/job.js';
import { seedsOf } from '../run/simulate.js';
import { type Continuation, continueRun } from './continuation.js';
import { moveFaults } from './moves.js';
import { dueAt, durationWanted } from './needs.js';
import { costOf, isComplete, missesOf, type Procedure, type Trial, trialOf } from './trials.js';

export interface Question {
  /** The scenario as it was parsed, before any times were chosen. */
  readonly scenario: Scenario;
  readonly models: Models;
  /** Whether the number of runs is fixed. Otherwise the stopping rule decides it. */
  readonly hasFixedRuns?: boolean;
  /** A replay is never continued, and its faults stay where they are. The same holds for the cases of a hunt, which have no `timing`. */
  readonly isReplay?: boolean | undefined;
  /** The stopping rule of a search, for runs that replace the measured ones. */
  readonly stopping?: Pick<EvaluatorOptions, 'confidence' | 'tolerance' | 'runsMax'>;
  /** Selects the reasons that a search reports apart from its verdict. They do not end the procedure. */
  readonly isApart?: (reason: Reason) => boolean;
  /** Set if the decision only chooses the next value of a search. A later miss of one seed is then not confirmed. */
  readonly isScouting?: boolean;
}

export interface Decision extends Outcome {
  /** One result for each expectation of the file. */
  readonly expectations: readonly ExpectationResult[];
  readonly followUp: FollowUp;
  /** The seeds of the measured period. */
  readonly seeds: readonly string[];
  /** The runs that show the verdict. If they have other times, they may check fewer expectations than the file has. */
  readonly shown: Trial;
  /** The settings with which the file has the times of those runs. */
  readonly settings: readonly Setting[];
}

/** Decides a scenario from the runs of its measured period. Before a pass, it continues one seed and moves the faults. */
export function* decide(question: Question, first: Trial): Procedure<Decision> {
  const procedure = decideFromRuns(question, first);
  let guards: readonly Reason[] = [];
  let step = procedure.next();
  for (; step.done !== true; step = procedure.next()) {
    const { collector } = step.value;
    const watching: Collector = {
      get wanted() {
        return collector.wanted;
      },
      add(outcome) {
        if (outcome.kind === 'finished' && guards.length === 0) guards = guardReasons([outcome.summary]);
        collector.add(outcome);
      },
    };
    yield { ...step.value, collector: watching };
  }
  const decision = step.value;
  // A check that a guard has stopped has not been passed.
  return guards.length === 0 || decision.verdict === 'fail'
    ? decision
    : { ...decision, verdict: 'inconclusive', reasons: [...guards, ...decision.reasons] };
}

function* decideFromRuns(question: Question, first: Trial): Procedure<Decision> {
  const { scenario: stated, models } = question;
  const { timing } = first.scenario;
  let measured = first;
  let followUp: FollowUp = {};
  const decision = (reasons: readonly Reason[], shown = measured) =>
    decisionOf(stated, measured, { reasons, shown, followUp });
  if (timing === undefined || question.isReplay || !isComplete(first))
    return decision(reasonsOf(question, first));
  if (timing.isContinued) {
    measured = yield* extended(question, first);
    if (measured !== first) followUp = { extendedFrom_s: first.scenario.duration / SECOND };
  }
  if (reasonsOf(question, measured).some((each) => verdictOfReason(each) === 'fail' && !isAboutLater(each)))
    return decision(reasonsOf(question, measured));
  const isGrowing = measured.evaluator.steadiness.steadiness.kind === 'growing';
  if (timing.isContinued && (isGrowing || hasLastingLoad(measured.scenario))) {
    const { missed, unsettled, ...facts }: Continuation = yield* continueRun(
      measured,
      models,
      question.isScouting,
    );
    const staysGrowing = unsettled.some(({ kind }) => kind === 'growing backlog');
    followUp = { ...followUp, ...facts };
    if (missed) return decision(missesOf(missed).reasons, missed);
    if (isGrowing && staysGrowing) return decision(reasonsOf(question, measured));
    // The backlog was no overload, so the measured period counts as it is.
    if (isGrowing) {
      const plain = yield* repeated(question, measured, notContinued(measured.scenario));
      measured = unsettled.length > 0 ? plain : yield* extended(question, plain);
      if (measured !== plain) followUp = { ...followUp, extendedFrom_s: first.scenario.duration / SECOND };
    }
    if (unsettled.length > 0)
      return decision([...unsettled, ...reasonsOf(question, measured).filter((each) => !isAboutLater(each))]);
  }
  const reasons = reasonsOf(question, measured).filter((each) => !isAboutLater(each));
  if (!reasons.every(isDoubtedBound)) return decision(reasons);
  const { tried, missed } = yield* moveFaults(stated, measured, models);
  if (tried > 0) followUp = { ...followUp, faultTimes: tried };
  if (missed === undefined) return decision(reasons);
  const [from_s, to_s] = [measured, missed].map(
    ({ scenario }) => scenario.faults.find(isMovable)!.at / SECOND,
  ) as [number, number];
  followUp = { ...followUp, moved: { from_s, to_s } };
  return decision(missesOf(missed).reasons, missed);
}

function decisionOf(
  stated: Scenario,
  measured: Trial,
  found: Pick<Decision, 'reasons' | 'shown' | 'followUp'>,
): Decision {
  const { reasons, shown, followUp } = found;
  // At other times, an expectation may have nothing to check. It then keeps its result from the measured period.
  const others = (shown === measured ? [] : shown.evaluator.expectations()).filter(
    ({ verdict, text }) =>
      verdict === 'pass' ||
      reasons.some((each) => each.kind === 'expectation' && each.expectation.text === text),
  );
  return {
    ...found,
    verdict: worst(reasons.map(verdictOfReason)),
    expectations: measured.evaluator
      .expectations()
      .map((each) => others.find(({ text }) => text === each.text) ?? each),
    seeds: measured.evaluator.runs.map(({ seed }) => seed),
    settings:
      shown === measured && followUp.extendedFrom_s === undefined ? [] : timeSettings(stated, shown.scenario),
  };
}

const reasonsOf = ({ isApart }: Question, { scenario, evaluator }: Trial): readonly Reason[] =>
  outcomeOfPeriod(scenario, evaluator).reasons.filter((each) => !isApart?.(each));

/** Whether a reason only predicts what will happen after the measured period. The continuation tests that. */
export function isAboutLater(reason: Reason): boolean {
  const cause = reason.kind === 'expectation' ? reason.expectation.reason : reason;
  return cause !== undefined && 'backlog' in cause ? !cause.backlog.isCertain : dueAt(reason) !== undefined;
}

/** Whether a checker withholds the pass of a bound. At another time of the faults, the bound may plainly fail. */
const isDoubtedBound = (reason: Reason): boolean =>
  reason.kind === 'expectation' &&
  reason.expectation.verdict === 'inconclusive' &&
  reason.expectation.metric !== undefined &&
  reason.expectation.reason?.kind === 'check';

function repeated(
  { models, hasFixedRuns, stopping = {} }: Question,
  { evaluator: { runs } }: Trial,
  scenario: Scenario,
): Procedure<Trial> {
  return hasFixedRuns
    ? trialOf(
        scenario,
        models,
        runs.map(({ seed }) => seed),
      )
    : trialOf(scenario, models, seedsOf(runs[0]!.seed, BUDGET.runsMax), stopping);
}

const EXTENSIONS_MAX = 4;

/** Lengthens runs that cannot decide an expectation for lack of time, as far as the budget allows. */
function* extended(question: Question, first: Trial): Procedure<Trial> {
  let trial = first;
  for (let i = 0; i < EXTENSIONS_MAX; i++) {
    const { scenario, evaluator } = trial;
    const reasons = reasonsOf(question, trial);
    const wanted = reasons.filter((each) => !isAboutLater(each)).map((each) => durationWanted(each, trial));
    const duration = Math.max(0, ...wanted);
    const runs = question.hasFixedRuns ? evaluator.runs.length : RUNS_FOR_SPREAD;
    const isAffordable =
      duration <= DURATION_MAX && (runs * costOf(trial) * duration) / scenario.duration <= BUDGET.events;
    // More quiet time must not decide a bound that a fault has left close.
    const mayDilute = wanted.includes(0) && changesOf(scenario).length > 0;
    if (
      duration <= scenario.duration ||
      !isAffordable ||
      mayDilute ||
      reasons.some((each) => verdictOfReason(each) === 'fail' && durationWanted(each, trial) === 0)
    )
      break;
    const longer = yield* repeated(
      question,
      trial,
      continuing(trial, withTimes(scenario, { duration }, { isChosen: undefined })),
    );
    if (!isComplete(longer)) break;
    trial = longer;
  }
  // If more time has not helped, as with writes that never stop, the reason refers to the stated run.
  return reasonsOf(question, trial).some(
    (each) => verdictOfReason(each) === 'fail' && durationWanted(each, trial) > 0,
  )
    ? first
    : trial;
}

/** Whether an expectation is missed after the measured period, or at another time of the faults. */
export const isElsewhere = ({ followUp }: Decision): boolean =>
  followUp.moved !== undefined || followUp.heldUntil_s !== undefined;

/** The uncertainty of measured inputs can leave an expectation open that the decision passes. */
export function decided(result: Result, decision: Decision | undefined): Result {
  if (decision === undefined) return result;
  const { followUp } = decision;
  const isOwn = ({ kind }: Reason) => kind === 'expectation' || kind === 'inputs incomplete';
  const hasInputs =
    result.uncertainty !== undefined || result.reasons.some(({ kind }) => kind === 'inputs incomplete');
  const reasons = hasInputs
    ? [...result.reasons.filter(isOwn), ...decision.reasons.filter((each) => !isOwn(each))]
    : decision.reasons;
  return {
    ...result,
    verdict: worst(reasons.map(verdictOfReason)),
    reasons,
    ...(Object.keys(followUp).length > 0 && { followUp }),
  };
}
