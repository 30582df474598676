/** Gathers the evidence for one value of a search in stages, so that the search can leave the value after any of them. */

import { isCloseCall } from '../../../analysis/results/reason-kinds.js';
import type { ByEffort } from '../../../analysis/stats/crossing/fit.js';
import { sumOf } from '../../../kernel/collect.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { theoryOf } from '../../predict/theory.js';
import { withPlan } from '../../run/run-plan.js';
import type { Runner } from '../../run/runs.js';
import { seedsOf } from '../../run/simulate.js';
import { needsPilots } from '../../run/warm-up.js';
import { ceilingOf, workOf } from '../../verdict/budget.js';
import { ALLOWANCE, CLOSE_SHARE, FLOOR, RUN_OVERHEAD, SEEDS } from '../../verdict/constants.js';
import { hasOpenTimes } from '../../verdict/times/horizon.js';
import { costOf, isComplete, seedsForPass, type Trial } from '../../verdict/trials.js';
import type { SeedOptions } from '../../verdict/until-ci.js';
import { runVariant, type Variant } from '../../verdict/variants.js';
import { decideValue, isProvisional } from './decide.js';
import type { SizeEvaluation, SizeEvaluator, SizeEvaluatorOptions } from './evaluate.js';
import { createSizeEvaluator } from './evaluate.js';
import type { TestedValue } from './outcome.js';
import { probeAt } from './probe.js';

export interface EvidenceOptions extends SizeEvaluatorOptions {
  /** Whether the user has chosen the number of seeds. Otherwise a budget limits the runs of a close value. */
  readonly hasStatedRuns?: boolean;
  readonly runner: Runner;
}

/** The options that all values of a search share. */
export const evidenceOptionsOf = (
  { seed, runs, confidence }: Pick<SeedOptions, 'seed' | 'runs'> & Pick<EvidenceOptions, 'confidence'>,
  { scenario }: LoadedScenario,
  runner: Runner,
): EvidenceOptions => ({
  seeds: seedsOf(seed ?? scenario.seed, Math.max(2, runs ?? SEEDS.max)),
  hasStatedRuns: runs !== undefined,
  confidence,
  runner,
});

/** What a search has learned from its other values. */
interface SearchState {
  /** Whether a later period, or another time of the faults, has overturned the result of a measured period. */
  isMisled: boolean;
  isCostly: boolean;
  /** Fewer runs have been seen to hide a failure, so they are no sign that a value holds. */
  runsToHold: number;
  /** What was left of the budget before this round. Its values run side by side. */
  workLeft: number;
}

export const searchStateOf = ({ budget }: Runner): SearchState => ({
  isMisled: false,
  isCostly: false,
  runsToHold: 0,
  workLeft: budget?.left ?? Infinity,
});

/** The most by which the worth of a close value raises its budget. */
const WORTH_MAX = 8;

/** A run of this much work takes a noticeable part of a second. Smaller ones are made three at a time. */
const COSTLY_WORK = 80_000;

/** A run that misses a bound by less is completed, because its metrics help to choose the next value. */
const HOPELESS = { factor: 20, misses: 0 };

export const sampleWorkOf = ({ evaluation: { trial } }: TestedValue): number =>
  sumOf(trial.evaluator.runs, (run) => workOf(trial.scenario, run));

export const isCostly = (trial: Trial): boolean => costOf(trial) >= COSTLY_WORK;

/**
 * Yields the value after one run, after three, after the floor, after each doubling, and with the verdict of
 * `foretell run`. It ends early if the command is interrupted.
 *
 * @param variant the scenario of the value, with the bounds as expectations
 * @param worth a factor on the budget
 */
export async function* evidenceFor(
  number: number,
  variant: Variant,
  worth: number,
  options: EvidenceOptions,
  state: Readonly<SearchState> = searchStateOf(options.runner),
): AsyncGenerator<TestedValue, void, void> {
  const { seeds } = options;
  const { scenario: stated } = variant;
  const { isMisled } = state;
  const shareOf = (part: number) => Math.min(part * ceilingOf(stated), ALLOWANCE.sample * state.workLeft);
  const work = shareOf(CLOSE_SHARE * Math.min(worth, WORTH_MAX));
  const earlier = new Map<number, number>();
  const testedOf = (
    evaluation: SizeEvaluation,
    isDecided: boolean,
    effort?: ByEffort<number>,
  ): TestedValue => {
    const { duration } = evaluation.trial.scenario;
    const probe = { ...probeAt(number, evaluation, isDecided, effort), earlier: new Map(earlier) };
    return { number, evaluation, probe, stated, times: [], duration, requestedDuration: duration };
  };
  // Pilot runs must reach their end.
  if (state.isCostly && !needsPilots(stated) && !hasOpenTimes(stated)) {
    const scenario = withPlan(stated, { stopsIfHopeless: HOPELESS });
    const first = await createSample({ ...variant, scenario }, options)(1);
    if (first && !isComplete(first.evaluation().trial)) yield testedOf(first.evaluation(), false);
  }
  const extend = createSample(variant, options);
  for (let wanted = 1; ;) {
    const sample = await extend(wanted);
    if (sample === undefined) return;
    const needed = sample.wanted;
    const evaluation = sample.evaluation();
    const { runs, trial, verdict, reasons } = evaluation;
    const usual = Math.min(seeds.length, seedsForPass(trial));
    const within = (budget: number) =>
      options.hasStatedRuns
        ? seeds.length
        : Math.min(seeds.length, Math.max(usual, Math.floor(budget / (costOf(trial) + RUN_OVERHEAD))));
    // Another value would have too few operations as well, so only a close one is left at its budget.
    const isClose = verdict !== 'inconclusive' || reasons.some(isCloseCall);
    const most = within(isClose ? work : shareOf(ALLOWANCE.sample));
    const isDecided = needed <= runs || runs >= most || !isComplete(trial);
    const tested = testedOf(evaluation, isDecided, { usual, most: within(work) });
    const isLast = isDecided && (verdict !== 'pass' || runs >= usual);
    const isEarly =
      (runs < SEEDS.min && (isMisled || !isCostly(trial))) ||
      (runs < state.runsToHold && tested.probe.excess < 0);
    const limits = {
      budget: state.workLeft,
      sampleWork: isClose && verdict !== 'pass' ? work : undefined,
    };
    if (isMisled && runs <= SEEDS.min && (isLast || !isEarly) && isProvisional(tested)) {
      const scouted = await decideValue(tested, variant, options, { ...limits, isScouting: true });
      if (scouted === undefined) return;
      yield scouted;
    } else if (isLast ? isProvisional(tested) : !isEarly && !Number.isNaN(tested.probe.excess))
      if (!isMisled || runs <= SEEDS.min) yield tested;
    if (isLast) {
      const decided =
        (await asOverload(tested, variant, options, limits)) ??
        (await decideValue(tested, variant, options, limits));
      if (decided !== undefined) yield decided;
      return;
    }
    earlier.set(runs, tested.probe.excess);
    wanted = Math.min(most, runs < SEEDS.min ? needed : isDecided ? usual : Math.max(FLOOR.seeds, 2 * runs));
  }
}

/**
 * If a backlog grows in the runs of a value, a later miss of one seed is enough for its failure. Fresh seeds would only
 * confirm the time of the miss, and a slight overload takes very long to get there.
 */
async function asOverload(
  tested: TestedValue,
  variant: Variant,
  options: EvidenceOptions,
  limits: Parameters<typeof decideValue>[3],
): Promise<TestedValue | undefined> {
  if (!tested.evaluation.isGrowing || tested.probe.side !== 'fail') return undefined;
  const scouted = await decideValue(tested, variant, options, { ...limits, isScouting: true });
  return scouted?.evaluation.verdict === 'fail'
    ? { ...scouted, probe: { ...scouted.probe, side: 'fail', isFinal: true } }
    : undefined;
}

/** Returns a function that brings the runs of a scenario up to a number. It returns `undefined` if it is interrupted. */
function createSample(stated: Variant, options: EvidenceOptions) {
  const { runner, seeds } = options;
  let sample: SizeEvaluator | undefined;
  let variant = stated;
  let done = 0;
  return async (runs: number): Promise<SizeEvaluator | undefined> => {
    const collect = (timed: Variant) => {
      variant = timed;
      const { scenario, models } = timed;
      sample ??= createSizeEvaluator(scenario, { loads: theoryOf(scenario, models, []).loads, ...options });
      return { add: sample.add, wanted: runs - done };
    };
    const collector = await runVariant(variant, { seeds: seeds.slice(done), isPart: true, collect }, runner);
    done = runs;
    return collector && sample;
  };
}
