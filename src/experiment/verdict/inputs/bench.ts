/** Tests a verdict with other values of its uncertain inputs: first in a few runs with its seeds, and then by a verdict of their own. */

import type { Reason } from '../../../analysis/results/reason.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { withTimes } from '../../run/other-times.js';
import type { PlanChanges } from '../../run/run-plan.js';
import { strainOf } from '../bounds/strain.js';
import { FLOOR, INPUTS } from '../constants.js';
import { isFailure, type Outcome } from '../reasons.js';
import { type Procedure, type Question, reasonsOf, type Trial, trialOf } from '../trials.js';

/** A verdict with the inputs as written, and the runs that show it. */
export interface Nominal extends Outcome {
  readonly expectations: readonly ExpectationResult[];
  readonly shown: Trial;
}

/** Gives some inputs of a scenario other values. */
export type InputChange = <S extends Scenario>(scenario: S) => S;

/** Gives the verdict of a variant, without the check of its inputs. */
export type Decider = (change: InputChange) => Procedure<Nominal>;

export interface Bench {
  readonly scenario: Scenario;
  /** For each expectation, the share of its bound that it uses with the inputs as written. */
  readonly strains: readonly number[];
  /** Compares a few runs with the same runs of the verdict. */
  compare(change: InputChange, plan?: PlanChanges): Procedure<Comparison>;
  readonly decide: Decider;
}

export interface Comparison {
  /** For each expectation, the share of its bound that it would use in all runs. It is `NaN` if these runs cannot tell. */
  readonly strains: readonly number[];
  /** The reasons that no expectation covers, if the runs of the verdict lack them, and if they have them too. */
  readonly added: readonly Reason[];
  readonly kept: readonly Reason[];
  readonly reasons: readonly Reason[];
  /** Whether they miss a bound by so much that no other runs would meet it. */
  readonly isClearMiss: boolean;
  /** Whether a pass or a failure keeps so much of its distance to the bounds that it needs no verdict of its own. */
  readonly isHarmless: boolean;
}

/** The strain at which half of the distance to the bound is left. */
export const halfway = (strain: number): number => (1 + strain) / 2;

/** The least number of a verdict's first runs that a comparison repeats. */
export const fewOf = (runs: readonly unknown[]): number => Math.ceil(runs.length / FLOOR.seeds);

export function createBench(question: Question, { shown, reasons: own }: Nominal, decide: Decider): Bench {
  const { scenario } = shown;
  const strainsOf = (trial: Trial) => trial.evaluator.expectations().map(strainOf);
  const othersOf = (trial: Trial) => reasonsOf(trial, question).filter(({ kind }) => kind !== 'expectation');
  const results = shown.evaluator.expectations();
  const all = results.map(strainOf);
  const stillPasses = (strain: number, i: number) => strain <= Math.max(all[i]!, halfway(all[i]!));
  const stillFails = (strain: number, i: number) =>
    results[i]!.verdict === 'fail' && strain >= Math.min(INPUTS.clearMiss, halfway(all[i]!));
  let base: Trial | undefined;
  return {
    scenario,
    strains: all,
    decide,
    *compare(change, plan) {
      base ??= yield* sampleOf(shown, question);
      const seeds = base.evaluator.runs.map(({ seed }) => seed);
      const trial = yield* trialOf(change(withTimes(scenario, {}, plan)), question.models, seeds);
      const before = strainsOf(base);
      const strains = strainsOf(trial).map(
        (each, i) => each + (all[i]! - before[i]!) * Math.min(1, each / before[i]! || 1),
      );
      const known = new Set(othersOf(base).map(({ kind }) => kind));
      const { added = [], kept = [] } = Object.groupBy(othersOf(trial), ({ kind }) =>
        known.has(kind) ? 'kept' : 'added',
      );
      const reasons = reasonsOf(trial, question);
      return {
        strains,
        added,
        kept,
        reasons,
        isClearMiss: before.every((each) => each <= 1) && reasons.some(isFarMiss),
        isHarmless: own.some(isFailure)
          ? kept.some(isFailure) || strains.some(stillFails)
          : added.length === 0 && strains.every(stillPasses) && trial.evaluator.rejection === undefined,
      };
    },
  };
}

const isFarMiss = (reason: Reason): boolean =>
  reason.kind === 'expectation' && isFailure(reason) && strainOf(reason.expectation) > INPUTS.clearMiss;

/** The first runs of a trial: a tenth of them, or as many as it takes to measure every bound. */
function* sampleOf(shown: Trial, { models }: Question): Procedure<Trial> {
  const seeds = shown.evaluator.runs.map(({ seed }) => seed);
  for (let count = fewOf(seeds); count < seeds.length; count *= 2) {
    const trial = yield* trialOf(shown.scenario, models, seeds.slice(0, count));
    if (!trial.evaluator.expectations().map(strainOf).some(Number.isNaN)) return trial;
  }
  return shown;
}
