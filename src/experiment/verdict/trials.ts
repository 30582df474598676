/**
 * The runs that a verdict needs. The procedures of this folder are generators that yield them, so that the same code
 * serves the commands, which have worker threads, and the test library, which is synchronous.
 */

import type { Drift } from '../../analysis/record/stocks.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult } from '../../analysis/results/result.js';
import { mean } from '../../analysis/stats/interval.js';
import { worst } from '../../analysis/verdict.js';
import type { Instant } from '../../kernel/time.js';
import {
  boundedBy,
  isLowerBetter,
  isStatistical,
  limitsImprovement,
} from '../../scenario/expectations/bounded.js';
import { type Expectation, isMetric, withoutWindow } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import { DURATION_MAX } from '../../scenario/timing.js';
import { theoryOf } from '../predict/theory.js';
import { hasConstantLoad } from '../run/constant-load.js';
import type { Collector } from '../run/job.js';
import { dueAt } from '../run/milestones.js';
import type { PlannedScenario } from '../run/run-plan.js';
import { seedAt } from '../run/seeds.js';
import { seedsOf } from '../run/simulate.js';
import { changesOf } from '../run/stated-changes.js';
import type { RunSummary } from '../run/summary.js';
import { scaleOf } from './bounds/finding.js';
import { ceilingOf, seedsWithin, workOf } from './budget.js';
import { ALLOWANCE, FRESH_FROM, SEEDS } from './constants.js';
import { createEvaluator, type Evaluator, type EvaluatorOptions } from './evaluator.js';
import { type Course, isExplained, unsettledReasons } from './hazards/index.js';
import { isOpenByEpisode } from './open-by-episode.js';
import { type Outcome, outcomeOf, outcomeOfPeriod, verdictOfReason } from './reasons.js';

/** The driver passes the runs of these seeds to the collector, until it has as many as it wants. */
export interface Request {
  readonly scenario: PlannedScenario;
  readonly seeds: readonly string[];
  readonly collector: Collector;
  /** Single runs that will probably be requested next. A driver may begin them on idle cores. */
  readonly upcoming?: readonly { readonly scenario: PlannedScenario; readonly seed: string }[];
  /** A request without seeds tells the user why a long wait follows, and how long it is. */
  readonly notice?: { readonly reason: string; readonly wait: string };
}

export type Procedure<T> = Generator<Request, T, void>;

/** A scenario with its runs. */
export interface Trial {
  readonly scenario: PlannedScenario;
  readonly evaluator: Evaluator;
}

/** The mean work of a run. */
export const costOf = ({ scenario, evaluator: { runs } }: Trial): number =>
  mean(runs.map((run) => workOf(scenario, run)));

/** The duration of a run that is this much work. */
export const durationFor = (work: number, trial: Trial): Instant =>
  Math.min(DURATION_MAX, (trial.scenario.duration * work) / Math.max(1, costOf(trial)));

/** The seeds that a pass needs, as far as they fit under the ceiling. */
export const seedsForPass = (trial: Trial): number =>
  Math.min(trial.evaluator.floor, seedsWithin(ceilingOf(trial.scenario), costOf(trial)));

export const precautionReach = (trial: Trial): Instant =>
  durationFor(ALLOWANCE.precaution * ceilingOf(trial.scenario), trial);

export const courseOf = ({ scenario, evaluator }: Trial): Course => ({
  scenario,
  runs: evaluator.runs,
  drifts: evaluator.steadiness.drifts,
  meters: [...evaluator.merged.meters.values()],
});

/** The drifts about which only a longer run can tell more. */
export function driftsOf(trial: Trial): readonly Drift[] {
  const course = courseOf(trial);
  return course.drifts.filter((each) => !isExplained(each, course));
}

export const isGrowing = ({ evaluator }: Trial): boolean =>
  evaluator.steadiness.steadiness.kind === 'growing';

/** The processes that the models report as unfinished, with the times at which they will have acted. */
export const pendingIn = ({ scenario, evaluator }: Trial): readonly Reason[] =>
  unsettledReasons(scenario, evaluator.runs).filter((reason) => dueAt(reason) !== undefined);

export const reasonsOf = ({ scenario, evaluator }: Trial, { isApart }: Question): readonly Reason[] =>
  outcomeOfPeriod(scenario, evaluator).reasons.filter((each) => !isApart?.(each));

/** Whether a bound is on a statistic that more time only makes more precise. */
export const isOfWholeRun = (bound: Expectation): boolean => isMetric(bound) && !boundedBy(bound)!.isMaximum;

/** What the runs are for, as far as that decides their length. */
export interface Purpose {
  /** Set for a value of a search, which steps outward if runs near saturation are too short for a verdict. */
  readonly isSearched?: boolean;
  /** Set if the search checks the cell of its answer against the whole system, so that its other values need no check. */
  readonly isCheckedLater?: boolean;
  /** Set if the caller reads the record of a run, which must then have the full size. */
  readonly needsFullSize?: boolean | undefined;
}

export interface Question extends Purpose {
  /** The scenario as it was parsed, before any times were chosen. */
  readonly scenario: Scenario;
  readonly models: Models;
  /** Whether the number of runs is fixed. Otherwise the stopping rule decides it. */
  readonly hasFixedRuns?: boolean;
  /** A replay is never continued, and its faults stay where they are. The same holds for the cases of a hunt, which have no `timing`. */
  readonly isReplay?: boolean | undefined;
  /** The other version that recorded the failure of a replay. Its run may have been a different one, so a replay cannot pass. */
  readonly recordedBy?: string | undefined;
  /** The stopping rule of a search, for runs that replace the measured ones. */
  readonly stopping?: Pick<EvaluatorOptions, 'confidence' | 'runsMax' | 'isScreening' | 'deciding'>;
  /**
   * What is left of the command's budget after the first runs. A verdict gets at most the ceiling. Precautions and moved
   * faults do not depend on it, so a small budget may leave a verdict open, but does not hide a failure from them.
   */
  readonly budget?: number | undefined;
  /** The most work for longer runs, if a search would rather try another value. */
  readonly sampleWork?: number | undefined;
  /** Selects the reasons that a search reports apart from its verdict. They do not end the procedure. */
  readonly isApart?: (reason: Reason) => boolean;
  /**
   * How far the uncertain inputs are examined. They are `given` for the values that a search passes by. Its answer has only its
   * `facts` checked, because the search is repeated for the measured inputs. If they are only `checked`, a question has no turning
   * point. With `intervals`, the effects of measured inputs are found even if they cannot change the verdict.
   */
  readonly inputs?: 'given' | 'facts' | 'checked' | 'intervals';
  /** Set if the decision only chooses the next value of a search. A later miss of one seed is then not confirmed. */
  readonly isScouting?: boolean;
}

/** What the steps of one verdict share. */
export interface Inquiry extends Question {
  /** See `EvaluatorOptions`. */
  readonly isScreening: boolean;
  /** The work that is left of the verdict's budget. It falls with each run. */
  readonly workLeft: number;
}

/** The same procedure, which also reports each finished run. */
export function* watched<T>(
  procedure: Procedure<T>,
  onRun: (run: RunSummary, scenario: PlannedScenario) => void,
): Procedure<T> {
  for (let step = procedure.next(); ; step = procedure.next()) {
    if (step.done === true) return step.value;
    const { scenario, collector } = step.value;
    const watching: Collector = {
      get wanted() {
        return collector.wanted;
      },
      add(outcome) {
        if (outcome.kind === 'finished') onRun(outcome.summary, scenario);
        collector.add(outcome);
      },
    };
    yield { ...step.value, collector: watching };
  }
}

export const isComplete = ({ evaluator: { runs, lost } }: Trial): boolean =>
  lost.length === 0 && runs.every(({ stopped }) => stopped === undefined);

/** An evaluator that knows the loads that theory predicts. */
export const evaluatorOf = (scenario: PlannedScenario, models: Models, rule?: EvaluatorOptions): Evaluator =>
  createEvaluator(scenario, { loads: theoryOf(scenario, models, []).loads, ...rule });

/** Runs all seeds or, with `stopping`, as many as the stopping rule asks for. */
export function* trialOf(
  scenario: PlannedScenario,
  models: Models,
  seeds: readonly string[],
  stopping?: EvaluatorOptions,
  upcoming: Request['upcoming'] = [],
): Procedure<Trial> {
  const evaluator = evaluatorOf(scenario, models, stopping);
  yield { scenario, seeds, collector: stopping ? evaluator : { add: evaluator.add }, upcoming };
  return { scenario, evaluator };
}

export function* notice(scenario: PlannedScenario, reason: string, wait: string): Procedure<void> {
  yield { scenario, seeds: [], collector: { add() {} }, notice: { reason, wait } };
}

/**
 * The expectations that must hold at any time. Those with trials of their own are left out. So are lower bounds that may
 * describe the effect of a fault or a burst, such as `errors(app) > 5%`. A measure that must be true in most cases, such
 * as `mean(users.connected) > 99%`, describes the usual state instead, unless it is the outcome of a plan.
 */
export function requirementsOf(scenario: Scenario): readonly Expectation[] {
  const isConstant = changesOf(scenario).length === 0;
  const hasPlan = (name: string) => scenario.timing?.plans.some(({ group }) => group === name);
  return scenario.expect.filter((each) => {
    const inner = withoutWindow(each);
    const metric = boundedBy(each);
    if (each.kind === 'stable' || each.kind === 'no-collapse' || limitsImprovement(inner)) return false;
    if (metric === undefined || isLowerBetter(metric) || isConstant || inner !== each) return true;
    if (each.kind === 'measured')
      return metric.unit === 'ratio' && metric.bound > 0.5 && !hasPlan(each.group);
    return (
      each.kind === 'bound' &&
      (each.metric.kind === 'availability' ||
        (each.metric.kind === 'throughput' && hasConstantLoad(scenario)))
    );
  });
}

/** By how much a value misses its bound, as a share of the bound. It is 0 if it holds, or if there was nothing to check. */
function missOf({ verdict, checked, metric, reason }: ExpectationResult): number {
  // A growing backlog only predicts a miss.
  if (verdict === 'pass' || checked === 0 || reason?.kind === 'backlog') return 0;
  if (metric?.value == null) return verdict === 'fail' || metric?.at_least_ms !== undefined ? Infinity : 0;
  const excess = (metric.better === 'lower' ? 1 : -1) * (metric.value - metric.bound);
  return excess > 0 ? excess / scaleOf(metric) : Number(verdict === 'fail');
}

/** Like {@link missOf}, but it also counts a percentile with too few values, if too many of them miss the bound. */
const suspicionOf = (result: ExpectationResult): number =>
  missOf(result) || (result.reason?.kind === 'check' && result.reason.excess) || 0;

/** The expectations and rules that a trial misses. All else that it finds may be due to its unusual times. */
export function missesOf(
  { scenario, evaluator }: Trial,
  sizeOf = missOf,
): Outcome & { readonly size: number } {
  const expectations = evaluator.expectations();
  const reasons = outcomeOf(scenario, expectations, evaluator.runs, []).reasons.filter(
    (each) => each.kind === 'violation' || (each.kind === 'expectation' && sizeOf(each.expectation) > 0),
  );
  const sizes = reasons.map((each) => (each.kind === 'expectation' ? sizeOf(each.expectation) : Infinity));
  return { verdict: worst(reasons.map(verdictOfReason)), reasons, size: Math.max(0, ...sizes) };
}

/** The evaluator knows what a run has shown before a guard stopped it. Any other incomplete run shows nothing. */
const isEvidence = ({ evaluator: { runs, lost } }: Trial): boolean =>
  lost.length === 0 && runs.every(({ stopped, isAtGuard }) => stopped === undefined || isAtGuard);

export const isMissed = (trial: Trial): boolean => isEvidence(trial) && missesOf(trial).size > 0;

/** What a single run may miss. More runs must {@link confirm} it. */
export const suspicionsOf = (trial: Trial): ReturnType<typeof missesOf> => missesOf(trial, suspicionOf);

export const isSuspected = (trial: Trial): boolean => isEvidence(trial) && suspicionsOf(trial).size > 0;

/** Tests what one run has missed on fresh seeds, by the usual stopping rule. A violation of safety needs no second run. */
export function* confirm(
  suspect: Trial,
  { models, isScreening, workLeft }: Inquiry,
  variant = suspect.scenario,
): Procedure<Trial> {
  const { reasons } = suspicionsOf(suspect);
  const results = suspect.evaluator.expectations();
  const expect = variant.expect.filter((_, i) => results[i]!.checked > 0);
  const deciding = variant.expect.filter((each, i) => isStatistical(each) && suspicionOf(results[i]!) > 0);
  const { seed } = suspect.evaluator.runs[0]!;
  if (deciding.length < reasons.length) return yield* trialOf({ ...variant, expect }, models, [seed]);
  return yield* trialOf({ ...variant, expect }, models, seedsOf(seedAt(seed, FRESH_FROM), SEEDS.max), {
    deciding,
    isScreening,
    workLeft,
  });
}

export function* confirmedMiss(suspect: Trial, inquiry: Inquiry): Procedure<Trial | undefined> {
  const fresh = isSuspected(suspect) ? yield* confirm(suspect, inquiry) : undefined;
  const isLeftToEpisode = fresh && missesOf(fresh).verdict !== 'fail' && awaitsEpisode(fresh);
  return fresh && isMissed(fresh) && !isLeftToEpisode ? fresh : undefined;
}

/** Whether a bound is open because of a rare episode, which has yet to be forced. */
export const awaitsEpisode = ({ scenario, evaluator }: Trial): boolean =>
  evaluator
    .expectations()
    .some(({ verdict }, i) => verdict === 'inconclusive' && isOpenByEpisode(scenario, evaluator.runs, i));

/** The scenario with only these expectations. Observed rules stay, because they excuse their violations. */
export const checking = (scenario: PlannedScenario, expect: readonly Expectation[]): PlannedScenario => ({
  ...scenario,
  expect,
  observe: scenario.observe.filter(({ kind }) => kind === 'invariant'),
});
