/**
 * Decides the expectations of a scenario from its runs, and says whether more runs are needed.
 *
 * Every command and the test library use this evaluator, so the same seeds give the same estimate and verdict
 * everywhere. Only summary values of each run are kept, so that thousands of runs fit in memory.
 */

import { nothingChecked } from '../../analysis/check/evaluation.js';
import { emptyMetrics, type Metrics, mergeMetrics } from '../../analysis/metrics/metrics.js';
import type { Dilution } from '../../analysis/results/expectation-reason.js';
import type { ExpectationResult, InformationalResult } from '../../analysis/results/result.js';
import type { ViolationRecord } from '../../analysis/run-record.js';
import { CONFIDENCE, mean } from '../../analysis/stats/interval.js';
import { invariant } from '../../kernel/invariant.js';
import { SECOND } from '../../kernel/time.js';
import { boundedBy, isBounded, isStatistical } from '../../scenario/expectations/bounded.js';
import { holds } from '../../scenario/expectations/holds.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { unreached } from '../../scenario/expectations/unreached.js';
import type { Scenario } from '../../scenario/scenario.js';
import { isPermanent } from '../../sim/faults/index.js';
import type { StatedQueue } from '../predict/stated-queue.js';
import type { Collector, FinishedRun, LostRun } from '../run/job.js';
import { schedulesAfter } from '../run/milestones.js';
import { hasDecidingOutages, outagesOf } from '../run/outage.js';
import type { PlannedScenario } from '../run/run-plan.js';
import type { RunSummary } from '../run/summary.js';
import { withCellError } from './bounds/cell-error.js';
import { findWorstRun } from './bounds/checks.js';
import { findOverPeriod } from './bounds/error-budget.js';
import { type Finding, findingOf, type SeedEvaluation, type Standard } from './bounds/finding.js';
import { findingAtGuard } from './bounds/guards.js';
import { poolObserved } from './bounds/informational.js';
import { levelsOf } from './bounds/levels.js';
import { withOutageTime } from './bounds/outage-time.js';
import { dilutionIn, worstOutage } from './bounds/outages.js';
import { findPerRun, typicalRun } from './bounds/per-run.js';
import { type Exceedance, exceedanceOf, findMaximum, findMeasured, findPooled } from './bounds/pooled.js';
import { expectationResultOf } from './bounds/result.js';
import { overWholePeriods } from './bounds/schedules.js';
import { ceilingOf, seedsWithin, shareOfFloor, workOf } from './budget.js';
import { FLOOR, RUN_OVERHEAD, SEEDS } from './constants.js';
import { choicesIn, doubtAbout, growsWith, unlessDueToStart } from './hazards/index.js';
import { isOpenByEpisode } from './open-by-episode.js';
import { goodputOf, totalOf } from './statistics/goodput.js';
import { createShares, isSteady } from './statistics/shares.js';
import { type Metric, metricsOf } from './statistics/statistics.js';
import { createTails } from './statistics/tails.js';
import type { SteadinessTracker } from './steadiness/types.js';
import { trackSteadiness } from './steadiness.js';
import { earlyStandardOf, needsSeeds, seedsFor, seedsWanted, standardOf } from './stopping.js';
import { type Rejection, rejectionBy } from './strained-cell.js';

export interface EvaluatorOptions {
  /** The loads of stations that theory predicts; see `steadiness.ts`. */
  readonly loads?: ReadonlyMap<string, StatedQueue> | undefined;
  /** Replaces the detection of a steady state. */
  readonly steadiness?: SteadinessTracker | undefined;
  /** The one-sided confidence of each verdict. The default is 0.95. */
  readonly confidence?: number;
  /** The maximum number of runs. By default, the work that is left limits them. */
  readonly runsMax?: number;
  /** The work that is left of the ceiling. By default, nothing has been spent. */
  readonly workLeft?: number | undefined;
  /** If set, only the combined verdict of these expectations is needed, so the first failure ends the runs. */
  readonly deciding?: readonly Expectation[];
  /** Set if the verdict is not the answer, as for the values that a search passes by. Three seeds then replace the floor. */
  readonly isScreening?: boolean | undefined;
}

/** What is kept of a run. */
export type KeptRun = Omit<
  RunSummary,
  'metrics' | 'collected' | 'counters' | 'deployments' | 'stocks' | 'duringOutages'
>;

export interface Evaluator extends Collector {
  add(outcome: Pick<FinishedRun, 'kind' | 'summary'> | LostRun): void;
  /** The number of runs at the next check, or the number so far if they suffice. */
  readonly wanted: number;
  /** The number of seeds that a pass needs, whether or not they fit under the ceiling. It is known after the first run. */
  readonly floor: number;
  readonly runs: readonly KeptRun[];
  readonly lost: readonly LostRun[];
  readonly merged: Metrics;
  /** Set if a run has strained its cell. */
  readonly rejection: Rejection | undefined;
  readonly steadiness: SteadinessTracker;
  /** The results of `expect`, in the scenario's order. */
  expectations(): readonly ExpectationResult[];
  /** The level of a bound in each run, or `NaN`; see `bounds/levels.ts`. */
  levels(bound: Expectation): readonly number[];
  /** The results of `observe`. They never ask for more runs. */
  informational(): readonly InformationalResult[];
}

export function createEvaluator(scenario: PlannedScenario, options: EvaluatorOptions = {}): Evaluator {
  const { expect, observe } = scenario;
  const standard = standardOf(options.confidence ?? CONFIDENCE);
  // A system with a permanent fault still has a steady state.
  const faults = scenario.faults.filter((fault) => !isPermanent(fault));
  const steadiness =
    options.steadiness ?? trackSteadiness({ ...scenario, faults }, options.loads ?? new Map());
  const evidence = withOutages(createEvidence(scenario, steadiness), scenario);
  const { runs, merged } = evidence;
  const lost: LostRun[] = [];
  let rejection: Rejection | undefined;
  let checked = 0;
  let wanted = 1;
  let floor: number = FLOOR.seeds;
  /** The list is long in a large system, and only a further run can change it. */
  let statistics: readonly Metric[] | undefined;
  const resultOf = (expectation: Expectation, bySeed: readonly SeedEvaluation[]): ExpectationResult => {
    const isStoppedOn = checked > 0 && runs.length > 1 && expect.includes(expectation);
    const found = evidence.find(expectation, bySeed, isStoppedOn ? earlyStandardOf(standard) : undefined);
    statistics ??= metricsOf(scenario, [...merged.stations.values()]);
    return expectationResultOf(expectation, withOutageTime(expectation, found, scenario, merged), bySeed, {
      standard,
      statistics: found.period ? [] : statistics,
      steady: isSteady(steadiness) && scenario.plan?.isChosen ? scenario : undefined,
    });
  };

  return {
    runs,
    lost,
    merged,
    steadiness,
    levels: evidence.levels,
    add(outcome) {
      if (outcome.kind === 'lost') lost.push(outcome);
      else {
        rejection ??= rejectionBy(outcome.summary, scenario);
        evidence.add(outcome.summary);
      }
      statistics = undefined;
      if (runs.length === 1) floor = floorOf(scenario, runs[0]!, merged);
    },
    get rejection() {
      return rejection;
    },
    get floor() {
      return floor;
    },
    get wanted() {
      if (lost.length > 0 || (runs.length > 0 && isConclusive(scenario, runs.at(-1)!, options)))
        return runs.length + lost.length;
      if (runs.length >= wanted && runs.length > checked)
        [checked, wanted] = [runs.length, runsWanted(scenario, evidence, standard, floor, options)];
      return wanted;
    },
    expectations: () =>
      expect.map((expectation, i) => {
        const own = resultOf(expectation, bySeedOf(runs, 'evaluations', i));
        const widened = withCellError(own, expectation, scenario.plan?.cell?.error);
        const result = isStatistical(expectation) ? unlessDueToStart(widened, scenario, runs) : widened;
        const dilution = result.verdict !== 'fail' && evidence.dilutionOf(expectation);
        return dilution ? { ...result, dilution } : result;
      }),
    informational: () =>
      observe.map((expectation, i) =>
        poolObserved(expectation, bySeedOf(runs, 'informational', i), (relevant) =>
          resultOf(expectation, relevant),
        ),
      ),
  };
}

/** The runs' evaluations of the expectation with this index. */
export const bySeedOf = (
  runs: readonly KeptRun[],
  list: 'evaluations' | 'informational',
  index: number,
): SeedEvaluation[] =>
  runs.flatMap((run) => {
    const evaluation = run[list][index];
    return evaluation === undefined ? [] : { seed: run.seed, evaluation };
  });

interface Evidence extends Pick<Evaluator, 'runs' | 'merged' | 'steadiness' | 'levels'> {
  add(run: RunSummary): void;
  /** @param early the standard for stopping, if the interval is to allow for it */
  find(expectation: Expectation, bySeed: readonly SeedEvaluation[], early?: Standard): Finding;
}

/** Reads the bounds without a window in each outage too. The worst outage decides, unless only the whole run violates a bound. */
function withOutages(whole: Evidence, scenario: PlannedScenario) {
  const outages = outagesOf(scenario).map((outage) => ({
    outage,
    during: createEvidence(outage.scenario, trackSteadiness(outage.scenario, new Map())),
  }));
  const worstOf = (expectation: Expectation, early?: Standard) =>
    worstOutage(
      expectation,
      outages.map(({ outage, during }) => {
        const bySeed = bySeedOf(during.runs, 'evaluations', outage.scenario.expect.indexOf(expectation));
        return { outage, found: during.find(expectation, bySeed, early) };
      }),
    );
  return {
    ...whole,
    add(run: RunSummary): void {
      whole.add(run);
      for (const [i, each] of run.duringOutages?.entries() ?? []) outages[i]?.during.add(each);
    },
    find(expectation: Expectation, bySeed: readonly SeedEvaluation[], early?: Standard): Finding {
      const overall = whole.find(expectation, bySeed, early);
      const worst = hasDecidingOutages(scenario) ? worstOf(expectation, early) : undefined;
      if (worst === undefined) return overall;
      const { found, outage } = worst;
      const isPartial = whole.runs.some(({ isAtGuard }) => isAtGuard);
      if (found.verdict !== 'fail' && (isPartial || overall.verdict === 'fail')) return overall;
      const isRecovered = outage.to < scenario.duration;
      return { ...found, period: { from_s: outage.from / SECOND, to_s: outage.to / SECOND, isRecovered } };
    },
    dilutionOf: (expectation: Expectation): Dilution | undefined =>
      hasDecidingOutages(scenario) ? undefined : dilutionIn(expectation, worstOf(expectation)),
  };
}

/** A latency or a queue length that keeps growing exceeds any upper bound. */
function behindBacklog(
  expectation: Expectation,
  found: Finding,
  bySeed: readonly SeedEvaluation[],
  { steadiness }: SteadinessTracker,
  scenario: Scenario,
): Finding {
  if (steadiness.kind !== 'growing') return found;
  const hasOverdueWork =
    boundedBy(expectation)?.unit === 'duration' &&
    bySeed.every(({ evaluation }) => evaluation.durationNeeded !== undefined);
  const isCounted = growsWith(steadiness.backlog, expectation, found.value, scenario);
  if (found.qualifiers?.missing !== 'growing' && !hasOverdueWork && !isCounted) return found;
  const { verdict } = found;
  // A maximum that still grows has no value that most runs meet.
  const metric = boundedBy(expectation)!;
  const { observed } =
    hasOverdueWork || metric.isMaximum ? (typicalRun(metric, bySeed) ?? bySeed[0]!).evaluation : found;
  if (verdict === 'fail' || holds(metric, Infinity)) return { ...found, test: undefined };
  const reason = { kind: 'backlog', backlog: steadiness.backlog, observed } as const;
  // The interval is that of the value so far, which has not decided the bound.
  return {
    ...found,
    interval: undefined,
    test: undefined,
    verdict: 'fail',
    observed: `${observed}, and growing`,
    reason,
  };
}

/** Whether scheduled work begins only after the runs, and may then give an expectation something to check. */
const awaitsSchedule = (scenario: Scenario): boolean =>
  scenario.timing?.isContinued === true && schedulesAfter(scenario.duration, scenario).length > 0;

const NOT_YET = 'nothing was checked before its scheduled work';
const AWAITED: Finding = {
  verdict: 'inconclusive',
  observed: NOT_YET,
  checked: 0,
  value: undefined,
  reason: { kind: 'check', explanation: NOT_YET, isAwaited: true },
};

/** Accumulates runs, and finds what they show about an expectation. */
function createEvidence(scenario: Scenario, steadiness: SteadinessTracker): Evidence {
  const bounds = [...scenario.expect, ...scenario.observe].filter((each) => each.kind === 'bound');
  const exceedances = new Map(bounds.map((bound) => [bound, [] as Exceedance[]]));
  const merged = emptyMetrics(scenario);
  const tails = createTails(bounds.filter(({ metric }) => metric.kind === 'quantile'));
  const all = { merged, steadiness, tails, shares: createShares(bounds) };
  const runs: KeptRun[] = [];

  const findOwn = (
    expectation: Expectation,
    bySeed: readonly SeedEvaluation[],
    early?: Standard,
  ): Finding | undefined => {
    if (!isStatistical(expectation)) return undefined;
    if (expectation.kind === 'bound') {
      const find = expectation.metric.kind === 'max' ? findMaximum : findPooled;
      return (
        findOverPeriod(expectation, scenario, runs) ??
        find(expectation, bySeed, exceedances.get(expectation)!, { ...all, early })
      );
    }
    if (expectation.kind !== 'measured' || expectation.metric.kind === 'max')
      return findPerRun(expectation, bySeed, early);
    return findMeasured(
      expectation,
      bySeed,
      runs.map(({ measures }) => measures),
      { ...all, early },
      scenario.clients.every(({ arrivals }) => arrivals.kind !== 'closed'),
    );
  };

  return {
    runs,
    merged,
    steadiness,
    levels: (bound) => levelsOf(bound, scenario.expect.indexOf(bound), runs, exceedances),
    add(run: RunSummary) {
      const { metrics, collected, counters, deployments, stocks, duringOutages, ...kept } = run;

      invariant(
        kept.evaluations.length === scenario.expect.length,
        'every expectation is evaluated in every run',
      );
      for (const [bound, own] of exceedances) own.push(exceedanceOf(bound, metrics, scenario));
      tails.add(metrics);
      all.shares.add(metrics);
      steadiness.add(run);
      mergeMetrics(merged, metrics);
      runs.push(kept);
    },
    find(expectation: Expectation, bySeed: readonly SeedEvaluation[], early?: Standard): Finding {
      if (bySeed.length === 0) return findingOf(nothingChecked('no run has finished'));
      const found = findOwn(expectation, bySeed, early) ?? findWorstRun(expectation, bySeed);
      // The metrics of an aborted run are incomplete, but a violation in another run still counts.
      if (runs.some(({ aborted }) => aborted) && (isStatistical(expectation) || found.verdict !== 'fail'))
        return {
          ...found,
          verdict: 'inconclusive',
          observed: 'not checked',
          opensWith: undefined,
          reason: undefined,
          test: undefined,
        };
      if (runs.some(({ isAtGuard }) => isAtGuard))
        return findingAtGuard(expectation, found, { scenario, runs, merged, bySeed });
      const idle = unreached(expectation, scenario, found.value);
      if (idle !== undefined) return findingOf(idle);
      if (found.verdict === 'fail' && found.checked === 0 && awaitsSchedule(scenario)) return AWAITED;
      const whole = overWholePeriods(expectation, found, scenario, runs);
      const complete = behindBacklog(expectation, whole, bySeed, steadiness, scenario);
      return withDoubts(expectation, complete, runs, scenario);
    },
  };
}

/** Withholds a pass while the runs may have missed what breaks the bound. */
function withDoubts(
  bound: Expectation,
  found: Finding,
  runs: readonly KeptRun[],
  scenario: Scenario,
): Finding {
  const reason = found.verdict === 'pass' && !found.metric && doubtAbout(bound, found, runs, scenario);
  if (!reason) return found;
  if (!('runsNeeded' in reason)) return { ...found, verdict: 'inconclusive', reason, test: undefined };
  return runs.length === 1
    ? { ...found, test: () => undefined }
    : { ...found, test: () => 'inconclusive', doubt: reason };
}

/** Whether one of the expectations is about the rule that was violated. */
export const isNamedBy = (expectations: readonly Expectation[], { group, rule }: ViolationRecord): boolean =>
  expectations.some(
    (each) => each.kind === 'invariant' && each.group === group && (each.rule ?? rule) === rule,
  );

/** Whether one run alone prevents a pass, because it violates a safety property or was not completed. */
function isConclusive(
  scenario: Scenario,
  { stopped, violations, evaluations }: KeptRun,
  { deciding = scenario.expect }: EvaluatorOptions,
): boolean {
  const { expect, observe } = scenario;
  const isTolerated = (violation: ViolationRecord) => isNamedBy(observe, violation);
  return (
    stopped !== undefined ||
    !violations.every(isTolerated) ||
    expect.some(
      (each, i) =>
        !isStatistical(each) &&
        evaluations[i]!.verdict === 'fail' &&
        (evaluations[i]!.checked > 0 || (deciding.includes(each) && !awaitsSchedule(scenario))),
    )
  );
}

export const operationsOf = (metrics: Metrics): number => totalOf(goodputOf(metrics, []), 'offered');

const floorOf = (scenario: Scenario, first: KeptRun, metrics: Metrics): number =>
  Math.max(
    FLOOR.seeds,
    Math.min(
      scenario.expect.some(isBounded) ? Infinity : FLOOR.propertySeeds,
      Math.round(1 / shareOfFloor(operationsOf(metrics), RUN_OVERHEAD + workOf(scenario, first))),
    ),
    seedsFor(Math.max(choicesIn(scenario, metrics), first.episodes?.choices ?? 0)),
  );

/** Applies the stopping rule at a checkpoint. */
function runsWanted(
  scenario: Scenario,
  { runs, steadiness: { steadiness }, find }: Evidence,
  standard: Standard,
  floor: number,
  { runsMax, workLeft = ceilingOf(scenario), deciding, isScreening }: EvaluatorOptions,
): number {
  const done = runs.length;
  const bounds = (deciding ?? scenario.expect).filter(needsSeeds);
  const affordable = seedsWithin(workLeft, mean(runs.map((run) => workOf(scenario, run))));
  const most = runsMax ?? affordable;
  if (bounds.length === 0 || done >= most) return done;
  // A growing backlog fails the scenario whatever the bounds say. One run of a stable queue can look like that.
  if (steadiness.kind === 'growing') return steadiness.backlog.isCertain ? done : Math.max(2, done);
  const isForced = (bound: Expectation) =>
    done >= Math.min(floor, affordable) && isOpenByEpisode(scenario, runs, scenario.expect.indexOf(bound));
  if (bounds.every(isForced)) return done;
  const findings = new Map(
    bounds
      .filter((each) => !isForced(each))
      .map(
        (each) => [each, find(each, bySeedOf(runs, 'evaluations', scenario.expect.indexOf(each)))] as const,
      )
      .filter(([, found]) => found !== AWAITED),
  );
  const counts = { done, floor: isScreening ? SEEDS.min : Math.min(floor, affordable), most };
  // A single run has only one pilot run, so `--runs 1` would not reproduce it.
  const least = scenario.warmUpBy.kind === 'time' ? 1 : 2;
  return Math.max(least, seedsWanted(findings, standard, counts, deciding === undefined));
}
