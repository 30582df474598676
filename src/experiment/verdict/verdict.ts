/**
 * The verdict of a scenario. Every command and the test library get it here; `docs/contributing/verdicts.md` has the rules.
 *
 * `times/horizon.ts` has chosen the times. The verdict completes the sample, and then probes other times.
 */

import { decidingEpisode } from '../../analysis/results/deciding-episode.js';
import type { FollowUp } from '../../analysis/results/follow-up.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult, Result } from '../../analysis/results/result.js';
import { worst } from '../../analysis/verdict.js';
import { SECOND } from '../../kernel/time.js';
import type { Override } from '../../scenario/settings.js';
import { timeSettings, withTimes } from '../run/other-times.js';
import { withPlan } from '../run/run-plan.js';
import type { RunSummary } from '../run/summary.js';
import { addedWorkOf, ceilingOf } from './budget.js';
import { FLOOR } from './constants.js';
import { operationsOf } from './evaluator.js';
import type { InputChange } from './inputs/bench.js';
import { checkInputs, type InputFindings } from './inputs/check.js';
import { widenedRows } from './inputs/widen.js';
import { spontaneousCollapse } from './probes/collapse.js';
import { distantJobs } from './probes/distant-jobs.js';
import { distantLimits } from './probes/distant-limits.js';
import { rareEpisodes } from './probes/episodes.js';
import { type Findings, firmReasonsOf, withFacts } from './probes/findings.js';
import { laterPeriods } from './probes/later-periods.js';
import { leaderPlaces } from './probes/leader-places.js';
import { movedFaults } from './probes/moved-faults.js';
import { luckyPlacements } from './probes/placements.js';
import { realDay } from './probes/real-day.js';
import { guardReasons, isAwaited, isFailure, type Outcome, verdictOfReason } from './reasons.js';
import { repeated, sample } from './sample.js';
import { rejectionBy } from './strained-cell.js';
import { outlasts } from './times/brief.js';
import { chooseTimes, hasOpenTimes, insteadOfBrief } from './times/horizon.js';
import {
  awaitsEpisode,
  costOf,
  type Inquiry,
  isComplete,
  type Procedure,
  type Question,
  reasonsOf,
  type Trial,
  watched,
} from './trials.js';

export type { Question };

export interface Decision extends Outcome, InputFindings {
  /** One result for each expectation of the file. */
  readonly expectations: readonly ExpectationResult[];
  readonly followUp: FollowUp;
  /** The seeds of the measured period. */
  readonly seeds: readonly string[];
  /** The runs that show the verdict. If they have other times, they may check fewer expectations than the file has. */
  readonly shown: Trial;
  /** The settings with which the file has the times of those runs. */
  readonly settings: readonly Override[];
  /** Whether some results are not those of the measured period, in which they had nothing to check or a compressed day. */
  readonly hasOtherResults: boolean;
}

interface Conclusion extends Required<Omit<Findings, 'continued'>> {
  /** Whether a step was left out, or did not end. */
  readonly isCutShort: boolean;
}

/** What a pass must withstand beyond its measured period, in this order. */
const PROBES = [
  laterPeriods,
  distantLimits,
  distantJobs,
  leaderPlaces,
  movedFaults,
  realDay,
  rareEpisodes,
  spontaneousCollapse,
  luckyPlacements,
];

/** Decides a scenario from the first runs of its measured period. */
export function* decide(question: Question, first: Trial): Procedure<Decision> {
  const runs: Pick<RunSummary, 'facts'>[] = [];
  const decision = yield* watched(decideUnstrained(question, first), ({ facts }) => runs.push({ facts }));
  if (first.scenario.timing === undefined || question.isReplay || question.inputs === 'given')
    return decision;
  const evidence = { others: runs, isElsewhere: isElsewhere(decision) };
  const checked = yield* checkInputs(question, decision, evidence, (change) =>
    decideChanged(question, first, change),
  );
  return checked.expectations === decision.expectations ? checked : { ...checked, hasOtherResults: true };
}

/** A pass needs a cell that none of its runs has strained. */
function* decideUnstrained(question: Question, first: Trial): Procedure<Decision> {
  let rejected = first.evaluator.rejection;
  const decision = yield* watched(decideAsSimulated(question, first), (run, scenario) => {
    rejected ??= rejectionBy(run, scenario);
  });
  if (decision.verdict !== 'pass' || rejected === undefined) {
    const strained = decision.shown.evaluator.rejection?.group;
    return strained ? { ...decision, followUp: { ...decision.followUp, strained } } : decision;
  }
  const stated = hasOpenTimes(question.scenario) ? question.scenario : withTimes(first.scenario, {});
  const larger = yield* chooseTimes(stated, question.models, question, rejected);
  const inquiry = {
    ...question,
    isScreening: question.stopping?.isScreening === true,
    workLeft: ceilingOf(larger),
  };
  return {
    ...(yield* decideUnstrained(question, yield* repeated(first, larger, inquiry))),
    hasOtherResults: true,
  };
}

/** The verdict of a variant, from the same first seed. It has times of its own if the file leaves them out. */
function* decideChanged(question: Question, first: Trial, change: InputChange): Procedure<Decision> {
  const stated = withPlan(change(question.scenario), { cell: first.scenario.plan?.cell });
  const scenario = hasOpenTimes(stated)
    ? yield* chooseTimes(stated, question.models, question)
    : change(withTimes(first.scenario, {}));
  const runsMax = Math.max(FLOOR.seeds, first.evaluator.runs.length);
  const own = {
    ...question,
    scenario: stated,
    stopping: { ...question.stopping, runsMax, isScreening: true },
  };
  const measured = yield* repeated(first, scenario, {
    ...own,
    isScreening: true,
    workLeft: ceilingOf(scenario),
  });
  return yield* decideUnstrained(own, measured);
}

function* decideAsSimulated(question: Question, first: Trial): Procedure<Decision> {
  const { hasFixedRuns, stopping, budget = Infinity } = question;
  const { scenario, evaluator } = first;
  if (scenario.timing === undefined || question.isReplay || !isComplete(first))
    return decisionOf(question, first, unlessRecorded(ofPeriod(first, question, false), question));
  const workLeft = Math.min(budget, ceilingOf(scenario) - evaluator.runs.length * costOf(first));
  const inquiry = { ...question, isScreening: Boolean(hasFixedRuns || stopping?.isScreening), workLeft };
  let guards: readonly Reason[] = [];
  const found = yield* watched(examine(first, inquiry), (run, own) => {
    inquiry.workLeft -= addedWorkOf(own, run);
    if (guards.length === 0) guards = guardReasons([run]);
  });
  const { shown, reasons } = found.end;
  // A check that a guard has stopped has not been passed.
  const stopped = guards.length > 0 &&
    !reasons.some(isFailure) && { end: { shown, reasons: [...guards, ...reasons] }, isCutShort: true };
  return decisionOf(question, first, { ...found, ...stopped });
}

const ofPeriod = (measured: Trial, question: Question, isCutShort: boolean): Conclusion => ({
  measured,
  followUp: {},
  results: [],
  end: { shown: measured, reasons: reasonsOf(measured, question) },
  isCutShort,
});

function unlessRecorded(found: Conclusion, { recordedBy }: Question): Conclusion {
  const { shown, reasons } = found.end;
  if (recordedBy === undefined || reasons.length > 0) return found;
  return { ...found, end: { shown, reasons: [{ kind: 'other version', version: recordedBy }] } };
}

function* examine(first: Trial, inquiry: Inquiry): Procedure<Conclusion> {
  const isBelowFloor = ({ evaluator: { runs, floor } }: Trial) => !inquiry.isScreening && runs.length < floor;
  const hasFailed = (found: Findings) => firmReasonsOf(found, inquiry).some(isFailure);
  const sampled = yield* sample(first, inquiry, first.scenario.timing!.isContinued);
  if (isTooBrief(sampled, inquiry)) {
    const ordinary = yield* insteadOfBrief(first.scenario, inquiry.models, inquiry);
    return yield* examine(yield* repeated(first, ordinary, inquiry), inquiry);
  }
  const order = new Set(awaitsEpisode(sampled) ? [rareEpisodes, ...PROBES] : PROBES);
  const probes = [...order].filter(({ applies }) => applies(sampled));
  const results = sampled.evaluator.expectations().filter(isAwaited);
  let found: Findings = { measured: sampled, followUp: {}, results };
  if (hasFailed(found) || !isComplete(sampled))
    return ofPeriod(sampled, inquiry, isBelowFloor(sampled) || probes.length > 0);
  for (const { run } of probes) if (!found.end && !hasFailed(found)) found = yield* run(found, inquiry);

  const { measured, end = { shown: measured, reasons: firmReasonsOf(found, inquiry) } } = found;
  const { runs, merged } = measured.evaluator;
  if (end.reasons.length > 0) {
    const isThin = isBelowFloor(measured) && runs.length < FLOOR.seeds;
    return { ...found, end, isCutShort: found.end !== undefined || hasFailed(found) || isThin };
  }
  const belowFloor = { runs: runs.length, operations: operationsOf(merged) };
  return { ...withFacts(found, isBelowFloor(measured) ? { belowFloor } : {}), end, isCutShort: false };
}

/** Whether brief runs show a sign of something slow. The verdict then begins again with ordinary runs, for which the probes are made. */
function isTooBrief(measured: Trial, inquiry: Inquiry): boolean {
  if (!measured.scenario.plan?.isBrief || !isComplete(measured)) return false;
  const hasFailed = firmReasonsOf({ measured, followUp: {}, results: [] }, inquiry).some(isFailure);
  return outlasts(measured) || (!hasFailed && PROBES.some(({ needsTime }) => needsTime?.(measured)));
}

function decisionOf(
  { scenario: stated }: Question,
  { scenario: { duration } }: Trial,
  { measured, followUp, results, end: { shown, reasons }, isCutShort }: Conclusion,
): Decision {
  const isExtended = measured.scenario.duration > duration;
  // At other times, an expectation may have nothing to check. It then keeps its result from the measured period.
  const others = [
    ...reasons.flatMap((each) => (each.kind === 'expectation' ? each.expectation : [])),
    ...(shown === measured ? [] : shown.evaluator.expectations()).filter(({ verdict }) => verdict === 'pass'),
  ];
  return {
    verdict: worst(reasons.map(verdictOfReason)),
    reasons,
    expectations: measured.evaluator
      .expectations()
      .map((each) => [...others, ...results].find(({ text }) => text === each.text) ?? each)
      .map((each) => (isCutShort ? asCutShort(each) : each)),
    followUp: { ...(isExtended && { extendedFrom_s: duration / SECOND }), ...followUp },
    seeds: measured.evaluator.runs.map(({ seed }) => seed),
    shown,
    settings: shown === measured && !isExtended ? [] : timeSettings(stated, shown.scenario),
    hasOtherResults: results.length > 0,
  };
}

const asCutShort = (result: ExpectationResult): ExpectationResult =>
  result.verdict === 'pass' && result.metric ? { ...result, isCutShort: true } : result;

/** Whether an expectation is missed after the measured period, with the leader in one place, at another time of the faults, in a longer day or by a rare episode. */
export const isElsewhere = ({ followUp }: Decision): boolean =>
  followUp.leader !== undefined ||
  followUp.moved !== undefined ||
  followUp.heldUntil_s !== undefined ||
  followUp.longerDay?.isMissed === true ||
  decidingEpisode(followUp) !== undefined;

/** Whether a backlog that grew in the measured period settled later. The metrics must then be read anew from the shown runs. */
export const hasSettled = (
  { scenario, evaluator }: Trial,
  decision: Decision | undefined,
): decision is Decision =>
  decision !== undefined &&
  decision.shown.evaluator !== evaluator &&
  decision.shown.scenario.timing?.isContinued !== scenario.timing?.isContinued &&
  decision.followUp.continuedTo_s !== undefined &&
  (decision.followUp.leader ?? decision.followUp.moved) === undefined;

/** Replaces the provisional verdict of a result. */
export function decided(result: Result, decision: Decision | undefined): Result {
  if (decision === undefined) return result;
  const { verdict, reasons, expectations, followUp, effects } = decision;
  const asks = reasons.some(({ kind }) => kind === 'unstated facts');
  const withstood = decision.assumed?.filter(
    ({ setting }) => !result.assumed?.some((own) => own.setting === setting),
  );
  return {
    ...result,
    verdict,
    reasons,
    ...(expectations.some(({ isCutShort }) => isCutShort) && {
      expectations: result.expectations.map(asCutShort),
    }),
    ...(effects && {
      expectations: result.expectations.map(
        (own) => expectations.find(({ text }) => text === own.text) ?? own,
      ),
      ...widenedRows(result.rows, expectations, effects),
    }),
    ...(asks && { expectations }),
    ...(withstood?.length && { assumed: [...(result.assumed ?? []), ...withstood] }),
    ...(Object.keys(followUp).length > 0 && { followUp }),
  };
}

/** The rows remain those of the measured period, so that variants can be compared. The expectations are the decided ones. */
export function withDecision(result: Result, decision: Decision | undefined): Result {
  if (decision === undefined) return result;
  if (decision.settings.length === 0 && !decision.hasOtherResults) return decided(result, decision);
  return decided({ ...result, expectations: decision.expectations }, decision);
}
