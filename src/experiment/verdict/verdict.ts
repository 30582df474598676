/** The verdict of a scenario. Every command and the test library get it here; `docs/explanation/verdicts.md` has the rules. */

import type { FollowUp } from '../../analysis/results/follow-up.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult, Result } from '../../analysis/results/result.js';
import { worst } from '../../analysis/verdict.js';
import { type Instant, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Setting } from '../../scenario/settings.js';
import type { Models } from '../../scenario/source.js';
import { earlierRun, isMovable, notContinued, timeSettings, withTimes } from '../../scenario/timing.js';
import { ALLOWANCE, ceilingOf, FLOOR, SEEDS, workOf } from '../evaluate/budget.js';
import { type EvaluatorOptions, operationsOf } from '../evaluate/evaluator.js';
import { guardReasons, type Outcome, outcomeOfPeriod, verdictOfReason } from '../evaluate/reasons.js';
import { changesOf, hasLastingLoad } from '../run/course.js';
import { continuing } from '../run/earlier.js';
import { seedsOf } from '../run/simulate.js';
import { continueRun, needsLaterPeriods } from './continuation.js';
import { awaitedIn, type JobTest, testDistantJobs } from './distant-jobs.js';
import { canMove, moveFaults } from './moves.js';
import { dueAt, durationWanted, isGrowing } from './needs.js';
import {
  costOf,
  durationFor,
  type Inquiry,
  isComplete,
  missesOf,
  type Procedure,
  seedsForPass,
  type Trial,
  trialOf,
  watched,
} from './trials.js';

export interface Question {
  /** The scenario as it was parsed, before any times were chosen. */
  readonly scenario: Scenario;
  readonly models: Models;
  /** Whether the number of runs is fixed. Otherwise the stopping rule decides it. */
  readonly hasFixedRuns?: boolean;
  /** A replay is never continued, and its faults stay where they are. The same holds for the cases of a hunt, which have no `timing`. */
  readonly isReplay?: boolean | undefined;
  /** The stopping rule of a search, for runs that replace the measured ones. */
  readonly stopping?: Pick<EvaluatorOptions, 'confidence' | 'runsMax' | 'isScreening' | 'deciding'>;
  /**
   * What the command's budget leaves for this verdict and its first runs. It gets at most the ceiling. Precautions and moved
   * faults do not depend on it, so a small budget may leave a verdict open, but does not hide a failure from them.
   */
  readonly budget?: number | undefined;
  /** The most work for longer runs, if a search would rather try another value. */
  readonly sampleWork?: number | undefined;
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
  /** Whether some results are not those of the measured period, in which their scheduled work has not run. */
  readonly awaitsJobs: boolean;
  /** The work of all runs after the first ones. */
  readonly work: number;
}

/** What the steps have found. `shown` is the trial that gives the reasons. */
interface Findings extends Pick<Decision, 'reasons' | 'shown' | 'followUp'> {
  readonly measured: Trial;
  /** Whether a step was left out, or did not end. */
  readonly isCutShort: boolean;
  /** Results that replace those of the measured period, in which these expectations had nothing to check. */
  readonly later?: readonly ExpectationResult[];
}

/** Decides a scenario from the runs of its measured period. It completes the sample, continues one seed and moves the faults. */
export function* decide(question: Question, first: Trial): Procedure<Decision> {
  const { models, hasFixedRuns, stopping } = question;
  const { scenario, evaluator } = first;
  if (scenario.timing === undefined || question.isReplay || !isComplete(first))
    return decisionOf(question, ofPeriod(question, first, {}), 0);
  const budget = Math.min(ceilingOf(scenario), question.budget ?? Infinity);
  const workLeft = budget - evaluator.runs.length * costOf(first);
  const inquiry = { models, isScreening: Boolean(hasFixedRuns || stopping?.isScreening), workLeft };
  let guards: readonly Reason[] = [];
  const found = yield* watched(examine(question, first, inquiry), (run, own) => {
    const known = earlierRun(own, run.seed)?.duration ?? 0;
    inquiry.workLeft -= workOf(own, run) * Math.max(0, 1 - known / own.duration);
    if (guards.length === 0) guards = guardReasons([run]);
  });
  // A check that a guard has stopped has not been passed.
  return decisionOf(
    question,
    guards.length === 0 || found.reasons.some(isFailure)
      ? found
      : { ...found, reasons: [...guards, ...found.reasons], isCutShort: true },
    workLeft - inquiry.workLeft,
  );
}

const isFailure = (reason: Reason): boolean => verdictOfReason(reason) === 'fail';

const ofPeriod = (question: Question, measured: Trial, followUp: FollowUp, isCutShort = false): Findings => ({
  measured,
  shown: measured,
  reasons: reasonsOf(question, measured),
  followUp,
  isCutShort,
});

function* examine(question: Question, first: Trial, inquiry: Inquiry): Procedure<Findings> {
  const { isContinued } = first.scenario.timing!;
  let measured = yield* sample(question, yield* despiteJobs(question, first, inquiry), inquiry, isContinued);
  let facts: FollowUp = {};
  const goesOn = isContinued && (isGrowing(measured) || hasLastingLoad(measured.scenario));
  let later: readonly ExpectationResult[] = goesOn
    ? awaitedIn(reasonsOf(question, measured), measured.scenario)
    : [];
  const isBelowFloor = () =>
    !inquiry.isScreening && measured.evaluator.runs.length < measured.evaluator.floor;
  const firm = () => withLater(reasonsOf(question, measured), later).filter((each) => !isAboutLater(each));
  const found = (isCutShort: boolean): Findings => {
    const { duration } = first.scenario;
    const longer = measured.scenario.duration > duration && { extendedFrom_s: duration / SECOND };
    const own = ofPeriod(question, measured, { ...longer, ...facts }, isCutShort);
    return { ...own, reasons: withLater(own.reasons, later), later };
  };
  const missedIn = (shown: Trial): Findings => ({ ...found(true), shown, reasons: missesOf(shown).reasons });

  if (firm().some(isFailure) || !isComplete(measured))
    return found(
      isBelowFloor() || canMove(measured.scenario) || (goesOn && needsLaterPeriods(measured, inquiry)),
    );

  if (goesOn) {
    const { missed, unsettled, ...rest } = yield* continueRun(measured, inquiry, question.isScouting);
    facts = rest;
    if (missed) return missedIn(missed);
    if (isGrowing(measured)) {
      if (unsettled.some(isFailure)) return found(true);
      // The backlog was no overload, so the measured period counts as it is.
      const plain = yield* repeated(question, measured, notContinued(measured.scenario), inquiry);
      measured = yield* sample(question, plain, inquiry, unsettled.length === 0);
    }
    if (unsettled.length > 0) return { ...found(true), reasons: [...unsettled, ...firm()] };
    const reached_s = facts.continuedTo_s ?? measured.scenario.duration / SECOND;
    const test = yield* testDistantJobs(measured, reached_s * SECOND, inquiry);
    if (test) [facts, later] = [withJobTest(facts, test, reached_s), [...test.results, ...later]];
    if (test?.missed) return missedIn(test.missed);
  }

  const reasons = firm();
  if (reasons.some(isFailure)) return { ...found(true), reasons };
  const { tried, missed } = yield* moveFaults(question.scenario, measured, inquiry);
  if (tried > 0) facts = { ...facts, faultTimes: tried };
  if (missed && (reasons.length === 0 || missesOf(missed).verdict === 'fail')) {
    const timeOf = ({ scenario }: Trial) => scenario.faults.find(isMovable)!.at / SECOND;
    facts = { ...facts, moved: { from_s: timeOf(measured), to_s: timeOf(missed) } };
    return missedIn(missed);
  }
  const { runs, merged } = measured.evaluator;
  if (reasons.length === 0 && isBelowFloor())
    facts = { ...facts, belowFloor: { runs: runs.length, operations: operationsOf(merged) } };
  return { ...found(reasons.length > 0 && runs.length < FLOOR.seeds && isBelowFloor()), reasons };
}

function withJobTest({ notReached = [], ...facts }: FollowUp, test: JobTest, reached_s: number): FollowUp {
  const others = notReached.filter(({ name }) => !test.paths.includes(name));
  return {
    ...facts,
    shortened: test.shortened,
    ...(test.missed && { heldUntil_s: reached_s }),
    ...(others.length > 0 && { notReached: others }),
  };
}

const withLater = (reasons: readonly Reason[], later: readonly ExpectationResult[]): readonly Reason[] =>
  reasons.flatMap((reason): readonly Reason[] => {
    const expectation = later.find(
      ({ text }) => reason.kind === 'expectation' && reason.expectation.text === text,
    );
    return expectation === undefined
      ? [reason]
      : expectation.verdict === 'pass'
        ? []
        : [{ kind: 'expectation', expectation }];
  });

function decisionOf(
  { scenario: stated }: Question,
  { measured, isCutShort, later = [], ...found }: Findings,
  work: number,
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
      .map((each) => [...others, ...later].find(({ text }) => text === each.text) ?? each)
      .map((each) => (isCutShort ? asCutShort(each) : each)),
    awaitsJobs: later.length > 0,
    work,
    seeds: measured.evaluator.runs.map(({ seed }) => seed),
    settings:
      shown === measured && followUp.extendedFrom_s === undefined ? [] : timeSettings(stated, shown.scenario),
  };
}

const asCutShort = (result: ExpectationResult): ExpectationResult =>
  result.verdict === 'pass' && result.metric ? { ...result, isCutShort: true } : result;

const reasonsOf = ({ isApart }: Question, { scenario, evaluator }: Trial): readonly Reason[] =>
  outcomeOfPeriod(scenario, evaluator).reasons.filter((each) => !isApart?.(each));

/** Whether a reason only predicts what will happen after the measured period. The continuation tests that. */
export function isAboutLater(reason: Reason): boolean {
  const cause = reason.kind === 'expectation' ? reason.expectation.reason : reason;
  return cause !== undefined && 'backlog' in cause ? !cause.backlog.isCertain : dueAt(reason) !== undefined;
}

function repeated(
  { hasFixedRuns, stopping }: Question,
  { evaluator: { runs } }: Trial,
  scenario: Scenario,
  { models, isScreening, workLeft }: Inquiry,
): Procedure<Trial> {
  const seeds = hasFixedRuns ? runs.map(({ seed }) => seed) : seedsOf(runs[0]!.seed, SEEDS.max);
  return trialOf(scenario, models, seeds, hasFixedRuns ? undefined : { ...stopping, isScreening, workLeft });
}

/** Completes a sample that has ended early because an expectation must wait for scheduled work. */
function* despiteJobs(question: Question, first: Trial, inquiry: Inquiry): Procedure<Trial> {
  const { scenario, evaluator } = first;
  if (!scenario.timing!.isContinued || awaitedIn(reasonsOf(question, first), scenario).length === 0)
    return first;
  const deciding = scenario.expect.filter((_, i) => evaluator.expectations()[i]!.checked > 0);
  const stopping = { ...question.stopping, deciding };
  return yield* repeated({ ...question, stopping }, first, { ...scenario }, inquiry);
}

/** Brings runs that have only screened a design up to the floor, and lengthens runs that end too early to decide. */
function* sample(question: Question, first: Trial, inquiry: Inquiry, mayLengthen: boolean): Procedure<Trial> {
  const wanted = Math.min(question.stopping?.runsMax ?? Infinity, seedsForPass(first));
  const isThin = !inquiry.isScreening && first.evaluator.runs.length < wanted && !isGrowing(first);
  const full =
    isThin && reasonsOf(question, first).every(isAboutLater)
      ? yield* repeated(question, first, first.scenario, inquiry)
      : first;
  let trial = full;
  for (let i = 0; mayLengthen && i < LENGTHENINGS_MAX; i++) {
    const { scenario, evaluator } = trial;
    const duration = durationToDecide(reasonsOf(question, trial), trial);
    const workLeft = Math.min(inquiry.workLeft, (question.sampleWork ?? Infinity) / ALLOWANCE.sample);
    const seeds = question.hasFixedRuns ? evaluator.runs.length : SEEDS.min;
    if (duration <= scenario.duration || duration > durationFor((ALLOWANCE.sample * workLeft) / seeds, trial))
      break;
    const longer = continuing(trial, withTimes(scenario, { duration }, { isChosen: undefined }));
    const next = yield* repeated(question, trial, longer, { ...inquiry, workLeft });
    if (!isComplete(next)) break;
    trial = next;
  }
  // If more time has not helped, as with writes that never stop, the reason refers to the stated run.
  return reasonsOf(question, trial).some((each) => isFailure(each) && durationWanted(each, trial) > 0)
    ? full
    : trial;
}

export const LENGTHENINGS_MAX = 4;

/** The duration that the reasons ask for, or 0 if a failure stands anyway, or if quiet time would dilute a fault. */
function durationToDecide(reasons: readonly Reason[], trial: Trial): Instant {
  const wanted = reasons.filter((each) => !isAboutLater(each)).map((each) => durationWanted(each, trial));
  const mayDilute = wanted.includes(0) && changesOf(trial.scenario).length > 0;
  const hasFailed = reasons.some((each) => isFailure(each) && durationWanted(each, trial) === 0);
  return mayDilute || hasFailed ? 0 : Math.max(0, ...wanted);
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
    ...(decision.expectations.some(({ isCutShort }) => isCutShort) && {
      expectations: result.expectations.map(asCutShort),
    }),
    ...(Object.keys(followUp).length > 0 && { followUp }),
  };
}
