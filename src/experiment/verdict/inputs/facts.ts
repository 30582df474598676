/**
 * Checks that a verdict does not rest on a fact that the file leaves out.
 *
 * A pass must also hold with each fact at its unfavourable end, and a failure with all of them at their favourable ends. A
 * fact that is hardly used costs no run.
 */

import type { Assumed } from '../../../analysis/results/assumed.js';
import type { FactQuestion } from '../../../analysis/results/facts.js';
import type { Reason } from '../../../analysis/results/reason.js';
import { isCost } from '../../../analysis/results/reason-kinds.js';
import {
  type FactValue,
  factText,
  occupies,
  type UnstatedFact,
  withFactValues,
} from '../../../scenario/defaults/facts.js';
import { settingOf } from '../../../scenario/defaults/unstated.js';
import { isCorrectness } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { PlanChanges } from '../../run/run-plan.js';
import type { RunSummary } from '../../run/summary.js';
import { isUnmet } from '../bounds/strain.js';
import { INPUTS } from '../constants.js';
import { isFailure } from '../reasons.js';
import type { Procedure, Question } from '../trials.js';
import { type Bench, type Comparison, halfway, type Nominal } from './bench.js';
import { type NearFact, nearFacts } from './near.js';
import { nextValue, turningPoint } from './turning-point.js';

export interface FactFindings {
  /** The facts on which the verdict rests. */
  readonly questions: readonly FactQuestion[];
  /** The facts that came near a bound, with the end at which the verdict still holds. */
  readonly withstood: readonly FactValue[];
}

const NOTHING: FactFindings = { questions: [], withstood: [] };

/** @param others the runs of the verdict beyond those that show it */
export function* checkFacts(
  question: Question,
  decision: Nominal,
  others: readonly Pick<RunSummary, 'facts'>[],
  bench: Bench,
): Procedure<FactFindings> {
  const { reasons, shown, expectations } = decision;
  const failures = reasons.filter(isFailure);
  const verdict = failures.length > 0 ? 'fail' : 'pass';
  // More runs would not answer a question about a fact, so a bound that lacks only those counts as passed.
  const isOpen = verdict === 'pass' && reasons.some(isObjection);
  if (isOpen || !failures.every((each) => isOfPerformance(each, shown.scenario))) return NOTHING;
  const results = expectations.filter((each) => verdict === 'pass' || each.verdict === 'fail');
  const near = nearFacts(shown.scenario, results, shown.evaluator.runs, others).filter(({ fact }) =>
    canMove(fact, verdict),
  );
  if (near.length === 0) return NOTHING;
  return yield* verdict === 'pass'
    ? checkPass(near, bench, question)
    : checkFailure(near, bench, reasons, question);
}

/** A violated property, or a check of nothing, fails whatever the facts are. */
function isOfPerformance(reason: Reason, { expect }: Scenario): boolean {
  if (reason.kind !== 'expectation') return reason.kind === 'growing backlog' || reason.kind === 'no success';
  const { text, checked, metric } = reason.expectation;
  const own = expect.find((each) => each.text === text);
  return own !== undefined && !isCorrectness(own) && (checked > 0 || metric?.missing !== undefined);
}

const isObjection = (reason: Reason): boolean => reason.kind !== 'expectation' || isUnmet(reason.expectation);

/** Whether the range of a fact has values that could overturn a verdict. */
export function canMove({ watch }: UnstatedFact, verdict: 'pass' | 'fail'): boolean {
  const isBetter = (a: number, b: number) => (isCost(watch.unit) ? a < b : a > b);
  return verdict === 'pass'
    ? isBetter(watch.ordinary, watch.unfavourable)
    : !watch.isOfProduct && isBetter(watch.favourable, watch.ordinary);
}

const compare = (bench: Bench, values: readonly FactValue[], plan?: PlanChanges): Procedure<Comparison> =>
  bench.compare((each) => withFactValues(each, values), plan);

/** What keeps the scenario from passing with these values. */
function* objectionsTo(bench: Bench, values: readonly FactValue[]): Procedure<readonly Reason[]> {
  return (yield* bench.decide((each) => withFactValues(each, values))).reasons.filter(isObjection);
}

const passes = (objections: readonly Reason[]): boolean => objections.length === 0;

/** A fact on which the verdict rests. */
interface Asked {
  readonly fact: UnstatedFact;
  readonly turn: number | undefined;
  readonly objections: readonly Reason[];
}

function* checkPass(near: readonly NearFact[], bench: Bench, question: Question): Procedure<FactFindings> {
  const endOf = (fact: UnstatedFact): FactValue => [fact, fact.watch.unfavourable];
  const all = near.map(({ fact }) => fact);
  const seen = near.flatMap(({ fact, isUsedElsewhere }) => (isUsedElsewhere ? [] : fact));
  const areHarmless = seen.length > 0 && (yield* compare(bench, seen.map(endOf))).isHarmless;
  const unseen = all.filter((fact) => !seen.includes(fact));
  const together = all
    .filter((each) => unseen.some((fact) => fact === each || occupies(each, fact)))
    .map(endOf);
  // One verdict can clear all facts that the few runs of a comparison do not use.
  const areWithstood =
    unseen.length > 1 &&
    (yield* compare(bench, together)).isHarmless &&
    passes(yield* objectionsTo(bench, together));
  const settled = [...(areHarmless ? seen : []), ...(areWithstood ? unseen : [])];
  const asked: Asked[] = [];
  const withstood: FactValue[] = areWithstood ? unseen.map(endOf) : [];
  // An unlimited capacity hides what a longer time would cost it, so it is tested after such times, and with those that hold.
  const isOccupied = (fact: UnstatedFact) => Number(all.some((each) => occupies(each, fact)));
  for (const fact of all.toSorted((a, b) => isOccupied(a) - isOccupied(b))) {
    if (asked.length === INPUTS.questionsMax || settled.includes(fact)) continue;
    const times = all.filter((each) => occupies(each, fact) && !asked.some((own) => own.fact === each));
    const values = [fact, ...times].map(endOf);
    const few = yield* compare(bench, values);
    if (seen.includes(fact) && few.isHarmless) continue;
    const objections = few.isClearMiss ? few.reasons.filter(isObjection) : yield* objectionsTo(bench, values);
    const ends = [fact.watch.unfavourable, fact.watch.ordinary] as const;
    if (passes(objections)) withstood.push(endOf(fact));
    else asked.push({ fact, objections, turn: yield* turnOf(fact, ends, times.map(endOf), bench, question) });
  }
  const joint = yield* withJointTurns(asked, bench);
  return { questions: joint.map((each) => questionOf(each, bench.scenario)), withstood };
}

/** Each turning point uses up the whole margin, so several of them move back until the scenario passes with all. */
function* withJointTurns(asked: readonly Asked[], bench: Bench): Procedure<readonly Asked[]> {
  if (asked.length < 2 || asked.some(({ turn }) => turn === undefined)) return asked;
  let values = asked.map(({ fact, turn }): FactValue => [fact, turn!]);
  for (let factor = INPUTS.answerTolerance; factor < 2 * INPUTS.stride; factor *= factor) {
    if (passes(yield* objectionsTo(bench, values)))
      return asked.map((each, i) => ({ ...each, turn: values[i]![1] }));
    values = values.map(([fact, value]) => [fact, nextValue(fact.watch, value, fact.watch.ordinary, factor)]);
  }
  return asked.map((each) => ({ ...each, turn: undefined }));
}

function* checkFailure(
  near: readonly NearFact[],
  bench: Bench,
  objections: readonly Reason[],
  question: Question,
): Procedure<FactFindings> {
  const ends = near.map(({ fact }): FactValue => [fact, fact.watch.favourable]);
  if ((yield* compare(bench, ends)).isHarmless) return NOTHING;
  if (!passes(yield* objectionsTo(bench, ends))) return { questions: [], withstood: ends };
  const questions: FactQuestion[] = [];
  for (const end of ends) {
    const [fact, favourable] = end;
    if (questions.length === INPUTS.questionsMax) break;
    if (ends.length > 1 && !passes(yield* objectionsTo(bench, [end]))) continue;
    const turn = yield* turnOf(fact, [fact.watch.ordinary, favourable], [], bench, question);
    questions.push(questionOf({ fact, turn, objections }, bench.scenario));
  }
  const together = ends.map(([fact, turn]) => ({
    ...questionOf({ fact, turn, objections }, bench.scenario),
    isJoint: true as const,
  }));
  return { questions: questions.length > 0 ? questions : together, withstood: [] };
}

/** @param given the values of other facts meanwhile */
function* turnOf(
  fact: UnstatedFact,
  ends: readonly [bad: number, good: number],
  given: readonly FactValue[],
  bench: Bench,
  { inputs }: Question,
): Procedure<number | undefined> {
  const isTight = (strain: number, i: number) =>
    strain > Math.max(INPUTS.clearPass, bench.strains[i]! > 1 ? 0 : halfway(bench.strains[i]!));
  function* seemsToPass(value: number): Procedure<boolean> {
    const stopsIfHopeless = { factor: INPUTS.clearMiss, misses: 0 };
    const { strains, added, kept } = yield* compare(bench, [...given, [fact, value]], { stopsIfHopeless });
    return added.length === 0 && !kept.some(isFailure) && !strains.some(isTight);
  }
  function* isConfirmed(value: number): Procedure<boolean> {
    return passes(yield* objectionsTo(bench, [...given, [fact, value]]));
  }
  return inputs === 'checked' ? undefined : yield* turningPoint(fact.watch, ends, seemsToPass, isConfirmed);
}

function questionOf({ fact, turn, objections }: Asked, scenario: Scenario): FactQuestion {
  const { unit, noun, favourable, unfavourable, beside } = fact.watch;
  const textOf = (value: number) => factText([fact, value], scenario);
  return {
    setting: settingOf(fact),
    group: fact.group,
    noun: noun ?? fact.path.at(-1)!,
    unit,
    assumed: fact.text,
    low: textOf(Math.min(favourable, unfavourable)),
    high: textOf(Math.max(favourable, unfavourable)),
    ...(turn !== undefined && { passesWith: textOf(turn) }),
    ...(beside !== undefined && { beside }),
    ...(turn !== undefined && (turn - favourable) * (turn - unfavourable) > 0 && { isBeyondRange: true }),
    expectations: objections.flatMap((each) => (each.kind === 'expectation' ? each.expectation.text : [])),
  };
}

/** The line under `Assumed` for a fact at whose end the verdict holds. */
export const assumedOf = (end: FactValue, scenario: Scenario): Assumed => ({
  setting: settingOf(end[0]),
  value: end[0].text,
  effect: 'withstood',
  end: factText(end, scenario),
  amount: 1,
});
