/**
 * Evaluates one candidate value of a sizing search. It adds runs until they show, with the required confidence, that
 * all bounds hold or that one bound is violated. It also stops when no seeds are left.
 *
 * Bounds are checked on the merged metrics, and the confidence comes from the variation between runs. The allowed
 * error is divided equally among the checks (Bonferroni correction), so that repeated checks do not inflate the
 * confidence. For a failure it is also divided among the bounds, because any one bound can cause it.
 *
 * A value that violates a bound by a wide margin fails before the first check (`size/evidence.ts`).
 *
 * A value fails if a backlog grows, even if its metrics are still within their bounds. If the runs end before the
 * queues reach a steady state, the value is evaluated again with longer runs (`size/steady.ts`).
 */

import { countAbove, countOf } from '../../../analysis/metrics/histogram.js';
import { measure } from '../../../analysis/metrics/measure.js';
import { emptyMetrics, type Metrics, mergeMetrics } from '../../../analysis/metrics/metrics.js';
import { warningsIn } from '../../../analysis/results/notes.js';
import { isIdle } from '../../../analysis/run-record.js';
import { boundVerdict } from '../../../analysis/stats/bound.js';
import type { Interval } from '../../../analysis/stats/interval.js';
import type { Tail } from '../../../analysis/stats/pooled-quantile.js';
import { shareVerdict } from '../../../analysis/stats/share-interval.js';
import { pow } from '../../../kernel/math.js';
import type { Duration } from '../../../kernel/time.js';
import { type Bound, evaluateBound } from '../../../scenario/expectations/bound.js';
import { isBounded } from '../../../scenario/expectations/bounded.js';
import { holds } from '../../../scenario/expectations/holds.js';
import type { Measured } from '../../../scenario/expectations/measured.js';
import { metricKeyword } from '../../../scenario/expectations/metrics.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isPermanent } from '../../../sim/faults/index.js';
import { backlogBehind } from '../../evaluate/bounds/behind-backlog.js';
import { qualifiersOf } from '../../evaluate/bounds/bounded.js';
import { trackFamilyNotes } from '../../evaluate/family-notes.js';
import { goodputOf, totalOf } from '../../evaluate/goodput.js';
import { createShares, isAbsolute, isSteady } from '../../evaluate/statistics/shares.js';
import { createTails, timesOf } from '../../evaluate/statistics/tails.js';
import type { StatedQueue } from '../../evaluate/steadiness/station.js';
import { trackSteadiness } from '../../evaluate/steadiness.js';
import { stickyWarnings } from '../../explain/sticky-clients.js';
import type { RunOutcome } from '../../run/job.js';
import { fingerprintOf, type RunSummary } from '../../run/summary.js';
import { type Budget, budgetOf } from './budget.js';
import type { BoundEstimate } from './estimate.js';
import { excessOf } from './evidence.js';
import { type Busiest, busiest } from './load.js';
import { createOthers } from './others.js';
import type { SizeVerdict } from './search.js';
import { durationForShares, runsForQuantile, withAdvice } from './shares.js';
import { longerRuns, whileGrowing, whileSettling } from './steady.js';

export interface EvaluatorOptions {
  /** All seeds that may be used. There must be at least two, and they must be unique. */
  readonly seeds: readonly string[];
  /** One-sided confidence of each verdict, 0.5..1. */
  readonly confidence: number;
  /** Loads of stations, as stated in the scenario; see `steadiness.ts`. */
  readonly loads?: ReadonlyMap<string, StatedQueue>;
  /** Whether bounds on cost are reported in `budget` and do not affect the verdict, if there are other bounds. */
  readonly isCostApart?: boolean;
}

export interface SizeEvaluation extends Busiest {
  /** The resource whose backlog grows without bound, if there is one. */
  readonly backlog?: string;
  readonly verdict: SizeVerdict;
  /** Estimates for the expectations that have a metric, in the scenario's order. */
  readonly bounds: readonly BoundEstimate[];
  /**
   * The metric of each bound as measured in these runs. It is present even if a backlog grows and `bounds` has no
   * value.
   */
  readonly measured: readonly (number | null)[];
  readonly runs: number;
  readonly fingerprints: readonly string[];
  /** The bill of each run. */
  readonly costs: readonly RunSummary['costs'][];
  readonly budget?: Budget | undefined;
  /** The nodes that are down for the whole of the last run. */
  readonly downNodes: readonly string[];
  /** The merged metrics of these runs. */
  readonly metrics: Metrics;
  /** Why an invariant or an expectation without a metric is violated. */
  readonly violated: string | undefined;
  /** Expectations without a metric that had no verdict, each with the reason. */
  readonly unevaluated: readonly string[];
  /** A warning about missing runs. */
  readonly caution: string | undefined;
  /** The warnings about these runs. */
  readonly warnings?: readonly string[];
  /** Recommended duration, if runs end before queues are in a steady state. */
  readonly longer: Duration | undefined;
  /** Recommended duration, if all runs together have too few operations for a bound on a share. */
  readonly longerForShares?: Duration | undefined;
}

export interface SizeEvaluator {
  /** Adds the next run, in the order of seeds. Returns true if the value is decided or no runs are left. */
  take(outcome: RunOutcome): boolean;
  checked(): SizeEvaluation;
}

/** The first check takes place after this many runs. The number of runs doubles for each further check. */
const FIRST_CHECK_RUNS = 5;
/** The share of the allowed error probability that is reserved for failing a value early, between two checks. */
const EARLY_ERROR = 0.1;

/** Numbers of runs after which to check. */
export function checkpointsOf(runsMax: number): readonly number[] {
  const checkpoints: number[] = [];
  for (let runs = FIRST_CHECK_RUNS; runs < runsMax; runs *= 2) checkpoints.push(runs);
  return [...checkpoints, runsMax];
}

/**
 * The smallest limit on the number of runs, from `from` on, with which a value can pass if all its runs agree. This is
 * the case for a bound on a percentile that no operation exceeds, and only the sign test then applies (`boundVerdict`).
 */
export function runsToPass(confidence: number, from: number): number {
  let runs = from;
  while (1 - checkpointsOf(runs).length * pow(0.5, runs) < confidence) runs += 1;
  return runs;
}

/**
 * Creates an evaluator that requires all expectations of `scenario` to hold. Expectations other than bounds on clients
 * or stations are checked in `others.ts`.
 */
export function createSizeEvaluator(
  scenario: Scenario,
  { seeds, confidence, loads = new Map(), isCostApart = false }: EvaluatorOptions,
): SizeEvaluator {
  const bounds = scenario.expect.filter((each): each is Bound => each.kind === 'bound');
  const merged = emptyMetrics(scenario);
  const values = bounds.map((): (number | undefined)[] => []);
  const tails = createTails(bounds.filter(({ metric }) => metric.kind === 'quantile'));
  const beyond = bounds.map((): Tail[] => []);
  const sections = createSections(scenario);
  // Permanent faults are ignored here, because a system with a permanent fault still has a steady state.
  const faults = scenario.faults.filter((fault) => !isPermanent(fault));
  const steadiness = trackSteadiness({ ...scenario, faults }, loads);
  const checks = checkpointsOf(seeds.length);
  const performance = scenario.expect.filter((each) => isBounded(each) && each.kind !== 'cost');
  const isApart = isCostApart && performance.length > 0;
  const bounded = isApart ? performance : scenario.expect.filter(isBounded);
  const costs: RunSummary['costs'][] = [];
  const fingerprints: string[] = [];
  const others = createOthers(scenario, { confidence, checks: checks.length, bounds: bounded.length });
  const broken: string[] = [];
  const families = trackFamilyNotes(scenario);
  const shares = createShares(bounds.filter((bound) => !isAbsolute(bound)));
  const maybeShares = [...bounds, ...scenario.expect.filter((each) => each.kind === 'measured')];
  const shareOf = (bound: Bound | Measured) => {
    if (bound.kind === 'measured') return others.shareOf(bound, isSteady(steadiness));
    return isAbsolute(bound) ? undefined : shares.sample(bound, isSteady(steadiness));
  };
  const perCheckOf = (most: number) => 1 - (1 - confidence) / checkpointsOf(most).length;
  const perCheck = perCheckOf(seeds.length);
  /** For each bound, the product of `excessOf` over all runs; see `evidence.ts`. */
  const evidence = bounds.map(() => 1);
  const errorOf = (i: number) => bounded.length / evidence[i]!;
  const isRefuted = (i: number) => errorOf(i) <= EARLY_ERROR * (1 - confidence);
  // A growing backlog is further evidence, so the violated bound then needs only the usual confidence.
  const isHopeless = (i: number) =>
    isRefuted(i) || (errorOf(i) <= 1 - confidence && steadiness.steadiness.kind === 'growing');
  let downNodes: readonly string[] = [];
  let events = 0;
  let runs = 0;
  let last: SizeEvaluation | undefined;

  const metricOf = (bound: Bound, i: number): BoundEstimate => {
    const pooled = evaluateBound(bound, merged);
    const own = values[i]!.flatMap((value) => value ?? []);
    const ofQuantile = bound.metric.kind === 'quantile';
    const known = own.length === runs || ofQuantile ? own : sections.values(bound);
    const common = { bound, qualifiers: qualifiersOf(measure(merged, bound)) };
    const plain = { ...common, value: finite(pooled.value), low: null, high: null, confidenceReached: null };
    if (pooled.value === undefined) {
      // A load so light that no operation arrived says nothing about the design.
      const isEmpty = scenario.clients.length > 0 && totalOf(goodputOf(merged, []), 'offered') === 0;
      const verdict = pooled.verdict === 'fail' && !isEmpty ? 'fail' : 'inconclusive';
      const more =
        bound.metric.kind === 'quantile' && runsForQuantile(bound.metric.quantile, pooled.checked, runs);
      return { ...plain, verdict, observed: pooled.observed, ...more };
    }
    // The value is within the bound, but too many operations failed.
    if (pooled.verdict === 'fail' && holds(bound, pooled.value))
      return { ...plain, verdict: 'fail', observed: pooled.observed };
    const share = shareOf(bound);
    if (known === undefined && share === undefined) {
      const observed = `${pooled.observed}; too few operations to compute a confidence level`;
      return { ...plain, verdict: 'inconclusive', observed };
    }
    const estimate = share
      ? shareVerdict(share, { comparison: bound.comparison, limit: bound.bound }, perCheck)
      : confidenceReachedOf(bound, pooled.value, known!, beyond[i]!);
    const tests = checks.length * (estimate.favours === 'fail' ? bounded.length : 1);
    const confidenceReached =
      estimate.confidenceReached === undefined
        ? null
        : Math.max(0.5, 1 - tests * (1 - estimate.confidenceReached));
    // The verdict is inconclusive if the bound lies in the same histogram bucket as the value.
    const tooClose = pooled.verdict === 'inconclusive';
    return {
      ...common,
      verdict:
        !tooClose && confidenceReached !== null && confidenceReached >= confidence
          ? estimate.favours
          : 'inconclusive',
      value: finite(pooled.value),
      ...limitsOf(bound, estimate.limits),
      confidenceReached: tooClose ? 0.5 : confidenceReached,
      observed: pooled.observed,
    };
  };
  const withEvidence = (bound: Bound, i: number): BoundEstimate => {
    const metric = metricOf(bound, i);
    if (!isRefuted(i)) return metric;
    const confidenceReached = Math.max(metric.confidenceReached ?? 0, 1 - errorOf(i));
    return { ...metric, verdict: 'fail', confidenceReached };
  };
  const confidenceReachedOf = (
    bound: Bound,
    value: number,
    known: readonly number[],
    all: readonly Tail[],
  ) => {
    const { metric, comparison } = bound;
    if (metric.kind !== 'quantile')
      return boundVerdict(known, { comparison, limit: bound.bound }, { confidence, estimate: value });
    // p99 < x means that less than 1 % of the values exceed x. The share above x in each run therefore gives the
    // variance, including the effect of bursts.
    const ratios = all.flatMap(({ above, count }) => (count === 0 ? [] : [above / count]));
    const [above, count] = all.reduce(([a, c], tail) => [a + tail.above, c + tail.count], [0, 0]);
    return boundVerdict(
      ratios,
      { comparison, limit: 1 - metric.quantile },
      { confidence, estimate: above / count },
    );
  };
  const limitsOf = (bound: Bound, limits: Interval | undefined) => {
    const { metric } = bound;
    const of = metric.kind === 'quantile' ? tails.interval(bound, metric.quantile) : limits;
    const most = metricKeyword(metric).unit === 'ratio' ? 1 : Infinity;
    return { low: finite(of && Math.max(0, of.low)), high: finite(of && Math.min(most, of.high)) };
  };
  const check = (): SizeEvaluation => {
    const found = steadiness.steadiness;
    const metrics = [...bounds.map(withEvidence), ...others.statistics(isSteady(steadiness))];
    const seen = bounded.map((each) => metrics.find(({ bound }) => bound === each)!);
    const violated = others.violated();
    const growing = found.kind === 'growing';
    const verdict =
      growing || violated !== undefined ? 'fail' : together(seen.map((metric) => metric.verdict));
    const missesBound = growing || seen.some((metric) => metric.verdict === 'fail');
    const longer = verdict === 'fail' ? undefined : longerRuns(scenario, runs, steadiness);
    const isShort = verdict === 'inconclusive' && broken.length === 0 && longer === undefined;
    const samples = maybeShares.map((bound) =>
      isShort && seen[bounded.indexOf(bound)]!.verdict === 'inconclusive' ? shareOf(bound) : undefined,
    );
    const extent = { ...scenario, runs, events, isSteady: isSteady(steadiness) };
    return {
      verdict:
        (broken.length > 0 && violated === undefined) || longer !== undefined ? 'inconclusive' : verdict,
      bounds: seen.map((metric) => {
        const backlog = backlogBehind(metric.bound, found);
        if (backlog !== undefined) return whileGrowing(metric, backlog);
        const at = maybeShares.findIndex(({ text }) => text === metric.bound.text);
        if (samples[at] !== undefined)
          return withAdvice({ ...metric, bound: maybeShares[at]! }, samples[at], extent, perCheckOf);
        return longer === undefined ? metric : whileSettling(metric, longer);
      }),
      measured: seen.map(({ value }) => value),
      runs,
      fingerprints,
      costs,
      budget: isApart ? budgetOf(scenario, costs) : undefined,
      downNodes,
      metrics: merged,
      ...busiest(scenario, merged, growing),
      ...(growing && { backlog: found.of }),
      violated,
      unevaluated: others.unevaluated(),
      caution: broken[0],
      warnings: [...(missesBound ? stickyWarnings(scenario) : []), ...warningsIn(families.notes())],
      longer,
      longerForShares: durationForShares(maybeShares, samples, extent),
    };
  };
  const take = (outcome: RunOutcome): boolean => {
    if (outcome.kind === 'lost') {
      broken.push(`the run with seed ${outcome.seed} was lost: ${outcome.why}`);
      return true;
    }
    const { summary, seed } = outcome;
    if (summary.stopped !== undefined) broken.push(`seed ${seed} stopped before the end: ${summary.stopped}`);
    const idle = scenario.faults.find(
      (fault, i) => isPermanent(fault) && !isOfPlace(fault) && isIdle(summary.faults[i]!),
    );
    if (idle !== undefined) broken.push(`${idle.text} had no effect with seed ${seed}`);
    downNodes = scenario.faults.flatMap((fault, i) => (keepsDown(fault) ? summary.faults[i]!.nodes : []));
    mergeMetrics(merged, summary.metrics);
    sections.add(summary.metrics);
    steadiness.add(summary.metrics, summary.deployments);
    others.add(summary);
    fingerprints.push(fingerprintOf(summary));
    costs.push(summary.costs);
    families.add(summary);
    runs += 1;
    tails.add(summary.metrics);
    shares.add(summary.metrics);
    events += summary.events;
    for (const [i, bound] of bounds.entries()) {
      const times = timesOf(summary.metrics, bound);
      beyond[i]!.push({ above: countAbove(times, bound.bound), count: countOf(times) });
      values[i]!.push(evaluateBound(bound, summary.metrics).value);
      // The product is capped so that it stays finite.
      evidence[i] = Math.min(1e12, evidence[i]! * excessOf(bound, summary.metrics, scenario));
    }
    const isDue = checks.includes(runs) || steadiness.isOverrun || bounds.some((_, i) => isHopeless(i));
    if (broken.length === 0 && !isDue) return false;
    last = check();
    const decided = broken.length > 0 || last.longer !== undefined || last.verdict !== 'inconclusive';
    return decided || runs === seeds.length;
  };
  return { take, checked: () => last ?? check() };
}

/** The maximum number of sections (groups of merged runs), and the minimum number that a confidence interval needs. */
const SECTIONS_MAX = 20;
const SECTIONS_MIN = 5;

/**
 * Merges runs into "sections" of two, four or eight runs if a single run has too few operations. All sections have the
 * same number of runs, and leftover runs are ignored.
 */
function createSections(scenario: Scenario) {
  let size = 1;
  let sections: Metrics[] = [];
  /** Metrics of the incomplete section, and its number of runs. */
  let open: Metrics[] = [];
  let runs = 0;
  const together = (parts: readonly Metrics[]) => {
    const sum = emptyMetrics(scenario);
    for (const part of parts) mergeMetrics(sum, part);
    return sum;
  };
  const halve = (parts: readonly Metrics[]) =>
    Array.from({ length: Math.floor(parts.length / 2) }, (_, i) => together(parts.slice(2 * i, 2 * i + 2)));
  return {
    add(metrics: Metrics) {
      open.push(metrics);
      runs += 1;
      if (runs < size) return;
      sections.push(together(open));
      [open, runs] = [[], 0];
      if (sections.length <= SECTIONS_MAX) return;
      // The number of sections is odd here: the last one becomes the start of the next section.
      [open, runs] = [sections.slice(-1), size];
      sections = halve(sections);
      size *= 2;
    },
    /** The metric's value in each section, or `undefined` if too few sections have a value. */
    values(bound: Bound): readonly number[] | undefined {
      for (let parts: readonly Metrics[] = sections; parts.length >= SECTIONS_MIN; parts = halve(parts)) {
        const metrics = parts.flatMap((part) => evaluateBound(bound, part).value ?? []);
        if (metrics.length === parts.length) return metrics;
      }
      return undefined;
    },
  };
}

/** Combines the verdicts on all bounds. Every bound must hold, so one violation fails the value. */
function together(verdicts: readonly SizeVerdict[]): SizeVerdict {
  if (verdicts.includes('fail')) return 'fail';
  return verdicts.includes('inconclusive') ? 'inconclusive' : 'pass';
}

/** Converts an infinite or missing value to `null`, because JSON has no `Infinity`. */
const finite = (value: number | undefined): number | null =>
  value === undefined || value === Infinity ? null : value;

/**
 * Whether a fault targets a zone or region. Such a fault may hit nothing, because a small group may have no node there.
 */
const isOfPlace = ({ action }: Scenario['faults'][number]): boolean =>
  action.kind === 'outage' && 'nodes' in action && 'place' in (action.nodes as object);

const keepsDown = (fault: Scenario['faults'][number]): boolean =>
  isPermanent(fault) && ['crash', 'outage', 'pause'].includes(fault.action.kind);
