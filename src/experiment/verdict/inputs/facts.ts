/**
 * Checks that a verdict does not rest on a fact that the file leaves out.
 *
 * A pass must also hold with each fact at its unfavourable end, and a failure with all of them at their favourable ends. A
 * fact that is hardly used costs no run. The others first get a few runs with the seeds of the verdict, and a verdict of their
 * own only if those come near a bound.
 */

import type { Assumed } from '../../../analysis/results/assumed.js';
import { type FactQuestion, isCost } from '../../../analysis/results/facts.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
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
import { withTimes } from '../../run/other-times.js';
import type { PlanChanges } from '../../run/run-plan.js';
import type { RunSummary } from '../../run/summary.js';
import { isUnmet, strainOf } from '../bounds/strain.js';
import { FLOOR, INPUTS } from '../constants.js';
import { isFailure, type Outcome } from '../reasons.js';
import { type Procedure, type Question, reasonsOf, type Trial, trialOf } from '../trials.js';
import { type NearFact, nearFacts } from './near.js';
import { turningPoint } from './turning-point.js';

/** A verdict with the ordinary values, and the runs that show it. */
interface Decision extends Outcome {
  readonly expectations: readonly ExpectationResult[];
  readonly shown: Trial;
}

export interface FactFindings {
  /** The facts on which the verdict rests. */
  readonly questions: readonly FactQuestion[];
  /** The facts that came near a bound, with the end at which the verdict still holds. */
  readonly withstood: readonly FactValue[];
}

/** Gives the verdict of a variant, without this check. */
export type Decider = (change: <S extends Scenario>(scenario: S) => S) => Procedure<Decision>;

interface Bench {
  readonly scenario: Scenario;
  /** For each expectation, the share of its bound that it uses with the ordinary values. */
  readonly strains: readonly number[];
  /** Compares a few runs with the same runs of the verdict. */
  compare(values: readonly FactValue[], plan?: PlanChanges): Procedure<Comparison>;
  /** The reasons of the verdict with these values. */
  reasons(values: readonly FactValue[]): Procedure<readonly Reason[]>;
}

interface Comparison {
  /** For each expectation, the share of its bound that it would use in all runs. It is `NaN` if these runs cannot tell. */
  readonly strains: readonly number[];
  /** The reasons that no expectation covers, if the runs of the verdict lack them, and if they have them too. */
  readonly added: readonly Reason[];
  readonly kept: readonly Reason[];
  readonly reasons: readonly Reason[];
  /** Whether they miss a bound by so much that no other runs would meet it. */
  readonly isClearMiss: boolean;
}

const NOTHING: FactFindings = { questions: [], withstood: [] };

/** @param others the runs of the verdict beyond those that show it */
export function* checkFacts(
  question: Question,
  decision: Decision,
  others: readonly Pick<RunSummary, 'facts'>[],
  decide: Decider,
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
  const bench = yield* createBench(question, shown, decide);
  return yield* verdict === 'pass'
    ? checkPass(near, bench, question)
    : checkFailure(near, bench, decision, question);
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

function* checkPass(near: readonly NearFact[], bench: Bench, question: Question): Procedure<FactFindings> {
  const before = bench.strains;
  const endOf = (fact: UnstatedFact): FactValue => [fact, fact.watch.unfavourable];
  const keepsMargin = ({ strains, added }: Comparison) =>
    added.length === 0 && strains.every((each, i) => each <= Math.max(before[i]!, halfway(before[i]!)));
  const all = near.map(({ fact }) => fact);
  const seen = near.flatMap(({ fact, isUsedElsewhere }) => (isUsedElsewhere ? [] : fact));
  const areHarmless = seen.length > 0 && keepsMargin(yield* bench.compare(seen.map(endOf)));
  const asked = new Map<UnstatedFact, FactQuestion>();
  const withstood: FactValue[] = [];
  // An unlimited capacity hides what a longer time would cost it, so it is tested after such times, and with those that hold.
  const isOccupied = (fact: UnstatedFact) => Number(all.some((each) => occupies(each, fact)));
  for (const fact of all.toSorted((a, b) => isOccupied(a) - isOccupied(b))) {
    if (asked.size === INPUTS.questionsMax || (areHarmless && seen.includes(fact))) continue;
    const times = all.filter((each) => occupies(each, fact) && !asked.has(each));
    const values = [fact, ...times].map(endOf);
    const few = yield* bench.compare(values);
    if (seen.includes(fact) && keepsMargin(few)) continue;
    const objections = (few.isClearMiss ? few.reasons : yield* bench.reasons(values)).filter(isObjection);
    const ends = [fact.watch.unfavourable, fact.watch.ordinary] as const;
    if (objections.length === 0) withstood.push(endOf(fact));
    else asked.set(fact, yield* ask(fact, ends, objections, withValues(bench, times.map(endOf)), question));
  }
  return { questions: [...asked.values()], withstood };
}

const withValues = (bench: Bench, given: readonly FactValue[]): Bench => ({
  ...bench,
  compare: (values, plan) => bench.compare([...given, ...values], plan),
  reasons: (values) => bench.reasons([...given, ...values]),
});

function* checkFailure(
  near: readonly NearFact[],
  bench: Bench,
  { shown, reasons }: Decision,
  question: Question,
): Procedure<FactFindings> {
  const results = shown.evaluator.expectations();
  const ends = near.map(({ fact }): FactValue => [fact, fact.watch.favourable]);
  const { strains, kept } = yield* bench.compare(ends);
  const isMissed = (strain: number, i: number) =>
    results[i]!.verdict === 'fail' && strain >= Math.min(INPUTS.clearMiss, halfway(strainOf(results[i]!)));
  if (kept.some(isFailure) || strains.some(isMissed)) return NOTHING;
  if ((yield* bench.reasons(ends)).some(isObjection)) return { questions: [], withstood: ends };
  const questions: FactQuestion[] = [];
  for (const end of ends) {
    const [fact, favourable] = end;
    if (
      questions.length < INPUTS.questionsMax &&
      (ends.length === 1 || !(yield* bench.reasons([end])).some(isObjection))
    )
      questions.push(yield* ask(fact, [fact.watch.ordinary, favourable], reasons, bench, question));
  }
  const together = ends.map(([fact, value]) => ({
    ...questionOf(fact, value, reasons, bench.scenario),
    isJoint: true as const,
  }));
  return { questions: questions.length > 0 ? questions : together, withstood: [] };
}

/** The strain at which half of the distance to the bound is left. */
const halfway = (strain: number): number => (1 + strain) / 2;

function* ask(
  fact: UnstatedFact,
  ends: readonly [bad: number, good: number],
  objections: readonly Reason[],
  bench: Bench,
  { facts }: Question,
): Procedure<FactQuestion> {
  const isTight = (strain: number, i: number) =>
    strain > Math.max(INPUTS.clearPass, bench.strains[i]! > 1 ? 0 : halfway(bench.strains[i]!));
  function* seemsToPass(value: number): Procedure<boolean> {
    const stopsIfHopeless = { factor: INPUTS.clearMiss, misses: 0 };
    const { strains, added, kept } = yield* bench.compare([[fact, value]], { stopsIfHopeless });
    return added.length === 0 && !kept.some(isFailure) && !strains.some(isTight);
  }
  function* passes(value: number): Procedure<boolean> {
    return !(yield* bench.reasons([[fact, value]])).some(isObjection);
  }
  const turn = facts === 'checked' ? undefined : yield* turningPoint(fact.watch, ends, seemsToPass, passes);
  return questionOf(fact, turn, objections, bench.scenario);
}

function questionOf(
  fact: UnstatedFact,
  turn: number | undefined,
  objections: readonly Reason[],
  scenario: Scenario,
): FactQuestion {
  const { unit, noun, favourable, unfavourable } = fact.watch;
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

function* createBench(question: Question, shown: Trial, decide: Decider): Procedure<Bench> {
  const { scenario } = shown;
  const base = yield* sampleOf(shown, question);
  const seeds = base.evaluator.runs.map(({ seed }) => seed);
  const strainsOf = (trial: Trial) => trial.evaluator.expectations().map(strainOf);
  const othersOf = (trial: Trial) => reasonsOf(trial, question).filter(({ kind }) => kind !== 'expectation');
  const all = strainsOf(shown);
  const before = strainsOf(base);
  const known = othersOf(base);
  const isKnown = (reason: Reason) => known.some(({ kind }) => kind === reason.kind);
  return {
    scenario,
    strains: all,
    *compare(values, plan) {
      const trial = yield* trialOf(
        withFactValues(withTimes(scenario, {}, plan), values),
        question.models,
        seeds,
      );
      const others = othersOf(trial);
      const reasons = reasonsOf(trial, question);
      const isFar = (each: Reason) =>
        each.kind === 'expectation' && isFailure(each) && strainOf(each.expectation) > INPUTS.clearMiss;
      return {
        strains: strainsOf(trial).map(
          (each, i) => each + (all[i]! - before[i]!) * Math.min(1, each / before[i]! || 1),
        ),
        added: others.filter((each) => !isKnown(each)),
        kept: others.filter(isKnown),
        reasons,
        isClearMiss: before.every((each) => each <= 1) && reasons.some(isFar),
      };
    },
    *reasons(values) {
      return (yield* decide((each) => withFactValues(each, values))).reasons;
    },
  };
}

/** The first runs of a trial: a tenth of them, or as many as it takes to measure every bound. */
function* sampleOf(shown: Trial, { models }: Question): Procedure<Trial> {
  const seeds = shown.evaluator.runs.map(({ seed }) => seed);
  for (let count = Math.ceil(seeds.length / FLOOR.seeds); count < seeds.length; count *= 2) {
    const trial = yield* trialOf(shown.scenario, models, seeds.slice(0, count));
    if (!trial.evaluator.expectations().map(strainOf).some(Number.isNaN)) return trial;
  }
  return shown;
}
