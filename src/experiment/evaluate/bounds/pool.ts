/**
 * Pools the evaluations of all runs into one verdict for each expectation.
 *
 * For histories and invariants, the worst run decides. Bounds are checked on the merged metrics of all runs, never on
 * averages of percentiles; the runs determine only the confidence interval. A bound on a share also needs enough
 * operations (`shares.ts`).
 */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { formatCount, formatDuration, seedList } from '../../../analysis/format.js';
import type { MeasureRecord } from '../../../analysis/run-record.js';
import { meanInterval, sectionedInterval } from '../../../analysis/stats/interval.js';
import { type ShareSample, shareInterval } from '../../../analysis/stats/share-interval.js';
import { worst } from '../../../analysis/verdict.js';
import { sumOf } from '../../../kernel/collect.js';
import { type Bound, evaluateBound } from '../../../scenario/expectations/bound.js';
import { type CostBound, evaluateCost } from '../../../scenario/expectations/cost.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import { summaryOf } from '../../../scenario/expectations/index.js';
import {
  evaluateMeasured,
  type Measured,
  metricsIn,
  sharesByRun,
} from '../../../scenario/expectations/measured.js';
import { isAbsolute, isSteady, sampleOfMeasure, withEnough } from '../statistics/shares.js';
import { intervalOf, type Together } from '../statistics/statistics.js';
import { whyUnreliable } from '../statistics/trust.js';
import { inSteadyState, measuredInSteadyState } from './long-run.js';
import type { Pooled, SeedEvaluation } from './pooled.js';
import { poolWindowed } from './windowed.js';

/** Pools an expectation over runs, which come in the order of their seeds. */
export function poolExpectation(
  expectation: Expectation,
  bySeed: readonly SeedEvaluation[],
  all: AllRuns,
): Pooled {
  if (expectation.kind === 'in every') return poolWindowed(expectation, bySeed);
  if (expectation.kind === 'cost') return poolCost(expectation, bySeed);
  if (expectation.kind === 'measured') return poolMeasured(expectation, bySeed, all);
  return expectation.kind === 'bound' ? poolBound(expectation, bySeed, all) : poolRuns(expectation, bySeed);
}

/** Data of all runs together. */
export interface AllRuns extends Together {
  /** The models' measures, by run. */
  readonly measures: readonly (readonly MeasureRecord[])[];
}

function poolBound(bound: Bound, bySeed: readonly SeedEvaluation[], all: AllRuns): Pooled {
  const values = bySeed.flatMap(({ evaluation }) => evaluation.value ?? []);
  const { merged, steadiness } = all;
  const extent = { ...merged, isSteady: isSteady(steadiness) };
  const sample = all.shares.sample(bound, extent.isSteady);
  const around = (estimate: number) => {
    if (whyUnreliable(bound, steadiness) !== undefined || isUniform(sample)) return undefined;
    return intervalOf(bound, estimate, { runs: bySeed.length, values }, all);
  };
  const evaluated = inSteadyState(bound, evaluateBound(bound, merged, around), steadiness);
  const noun = bound.station === undefined ? 'operation' : 'request';
  return poolMetric(bound, withEnough(bound, evaluated, sample, extent, noun), bySeed, sample);
}

/** Evaluates the pooled values of all runs, with a confidence interval. */
function poolMeasured(bound: Measured, bySeed: readonly SeedEvaluation[], all: AllRuns): Pooled {
  const { measures, merged, steadiness } = all;
  const values = bySeed.flatMap(({ evaluation }) => evaluation.value ?? []);
  const extent = { ...merged, isSteady: isSteady(steadiness) };
  const perRun = bound.unit === 'ratio' && !bound.isAmount ? sharesByRun(bound, measures) : [];
  const sample = sampleOfMeasure(perRun, extent.isSteady);
  const around = (estimate: number) => {
    if (isUniform(sample)) return undefined;
    if (sample !== undefined && (extent.isSteady || bySeed.length > 1)) return shareInterval(sample);
    if (bound.metric.kind === 'max' || values.length < bySeed.length) return undefined;
    return values.includes(Infinity) ? undefined : sectionedInterval(estimate, values);
  };
  const metrics = metricsIn(bound, measures.flat());
  const evaluated = withEnough(
    bound,
    measuredInSteadyState(bound, evaluateMeasured(bound, metrics, around), steadiness),
    sample,
    extent,
    'value',
  );
  return poolMetric(bound, evaluated, bySeed, sample);
}

/** A real bill covers many periods like the measured one, so the bound applies to the mean cost of the runs. */
function poolCost(bound: CostBound, bySeed: readonly SeedEvaluation[]): Pooled {
  const values = bySeed.flatMap(({ evaluation }) => evaluation.value ?? []);
  if (values.length < bySeed.length) return poolRuns(bound, bySeed);
  const { verdict, observed, checked, reason } = evaluateCost(bound, values);
  const against = bySeed.filter(({ evaluation }) => verdict === 'fail' && evaluation.verdict === 'fail');
  const seeds = against.map(({ seed }) => seed);
  return { result: { text: bound.text, verdict, observed, checked, seeds }, reason };
}

/** Whether the share is exactly 0 or 100 %. The number of operations is then reported in place of an interval. */
const isUniform = (sample: ShareSample | undefined): boolean =>
  sample !== undefined && (sample.part === 0 || sample.part === sample.count);

function poolMetric(
  bound: Bound | Measured,
  pooled: Evaluation,
  bySeed: readonly SeedEvaluation[],
  share: ShareSample | undefined,
): Pooled {
  const { text, metric } = bound;
  const { verdict, checked, reason } = pooled;
  // A passing maximum, or a share of exactly 0 or 100 %, holds only for these runs. Another run could violate it.
  const isOfTheseRuns = metric.kind === 'max' || (isUniform(share) && isAbsolute(bound));
  const scope = bySeed.length === 1 ? 'this run' : 'these runs';
  const observed = pooled.observed + (verdict === 'pass' && isOfTheseRuns ? `, in ${scope} only` : '');
  const against = bySeed.filter(({ evaluation }) => evaluation.verdict === 'fail').map(({ seed }) => seed);
  const seeds = verdict === 'pass' ? [] : against;
  return { result: { text, verdict, observed, checked, seeds }, reason };
}

function poolRuns(expectation: Expectation, bySeed: readonly SeedEvaluation[]): Pooled {
  const { text } = expectation;
  const runs = bySeed.length;
  const checked = bySeed.reduce((sum, { evaluation }) => sum + evaluation.checked, 0);
  const verdict = worst(bySeed.map(({ evaluation }) => evaluation.verdict));
  const bad = bySeed.filter(({ evaluation }) => evaluation.verdict !== 'pass');
  const seeds = bad.map(({ seed }) => seed);
  const first = bad.find(({ evaluation }) => evaluation.verdict === verdict);
  if (first === undefined) return poolPassed(expectation, bySeed, checked);
  if (runs === 1)
    return {
      result: { text, verdict, observed: first.evaluation.observed, checked, seeds },
      reason: first.evaluation.reason,
    };
  const worstSeeds = bySeed
    .filter(({ evaluation }) => evaluation.verdict === verdict)
    .map(({ seed }) => seed);
  const observed = `${verdict === 'fail' ? 'fails' : 'is inconclusive'} in ${formatCount(worstSeeds.length)} of ${formatCount(runs, 'run')}`;
  return {
    result: { text, verdict, observed: observed + meanNote(expectation, bySeed), checked, seeds },
    reason: `${observed} (${seedList(worstSeeds)}); seed ${first.seed}: ${first.evaluation.reason}`,
  };
}

/** The mean duration with its confidence interval. It is empty unless there are several runs, each with a finite value. */
function meanNote(expectation: Expectation, bySeed: readonly SeedEvaluation[]): string {
  if (summaryOf(expectation) !== 'the longest and the mean') return '';
  const values = bySeed.map(({ evaluation }) => evaluation.value ?? Infinity);
  const interval = values.every(Number.isFinite) ? meanInterval(values) : undefined;
  if (interval === undefined || values.every((value) => value === 0)) return '';
  const [mean, low, high] = [
    sumOf(values, (value) => value) / values.length,
    interval.low,
    interval.high,
  ].map((each) => formatDuration(Math.max(0, each)));
  return `; mean ${mean} (95 % interval: ${low} to ${high})`;
}

/**
 * Pools an expectation that passed in all runs, and lists the rules that were never tested. Untested rules do not
 * change the verdict, because a scenario cannot test every rule. However, an expectation that names a rule fails if
 * that rule was never tested.
 */
function poolPassed(
  expectation: Expectation,
  evaluations: readonly SeedEvaluation[],
  checked: number,
): Pooled {
  const [one, ...others] = evaluations.map(({ evaluation }) => evaluation.untested);
  const untested = (one ?? []).filter((rule) => others.every((rules) => rules.includes(rule)));
  // For an expectation with a time limit, report the run that took longest.
  const longest = evaluations.reduce((a, b) =>
    (b.evaluation.value ?? 0) > (a.evaluation.value ?? 0) ? b : a,
  );
  const summary = summaryOf(expectation);
  const seen =
    summary === 'checks' || summary === 'operations'
      ? formatCount(checked, summary === 'checks' ? 'check' : 'operation')
      : longest.evaluation.observed;
  const which =
    summary === 'one run'
      ? 'one of '
      : summary === 'an absence'
        ? 'any of '
        : summary === 'the longest' || summary === 'the longest and the mean'
          ? 'the worst of '
          : '';
  const runs = evaluations.length === 1 ? '' : ` in ${which}${formatCount(evaluations.length, 'run')}`;
  const untestedNote = untested.length === 0 ? '' : `; never tested: ${untested.join(', ')}`;
  const observed = `${seen}${runs}${meanNote(expectation, evaluations)}${untestedNote}`;
  return {
    result: { text: expectation.text, verdict: 'pass', observed, checked, seeds: [] },
    reason: undefined,
  };
}
