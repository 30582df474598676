/** Decides a finding, and converts it to the result of its expectation. */

import { isShare } from '../../../analysis/metrics/share-counts.js';
import type { ExpectationReason } from '../../../analysis/results/expectation-reason.js';
import type { ExpectationResult, MetricResult } from '../../../analysis/results/result.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { countNeeded, shareInterval } from '../../../analysis/stats/share-interval.js';
import { studentQuantile } from '../../../analysis/stats/student.js';
import type { Verdict } from '../../../analysis/verdict.js';
import { normalQuantile } from '../../../kernel/math/normal.js';
import { SECOND } from '../../../kernel/time.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { boundedBy, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import { type Expectation, groupOf, isMetric } from '../../../scenario/expectations/index.js';
import type { BoundedMetric } from '../../../scenario/expectations/keyword.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { FEW_RUNS, MARGIN } from '../constants.js';
import type { Metric } from '../statistics/statistics.js';
import { type Finding, finiteValuesOf, isUniform, type SeedEvaluation, type Standard } from './finding.js';
import { commonWindow } from './per-run.js';

/**
 * The verdict that the runs justify. Returns `undefined` if they give no measure of their error. A test only ever
 * confirms the verdict of the value.
 */
export function verdictOf({ verdict, test }: Finding, standard: Standard): Verdict | undefined {
  const tested = test === undefined ? verdict : test(standard);
  if (tested === undefined) return tested;
  return tested === verdict ? verdict : 'inconclusive';
}

/**
 * For a share of exactly 0 or 100 % that the runs meet, the share of independent violations that they could have missed
 * (the rule of three). Returns `undefined` for any other bound.
 */
function undetectedShareOf(
  expectation: Expectation,
  { verdict, checked, sample }: Finding,
  { sequential }: Standard,
): number | undefined {
  const metric = boundedBy(expectation);
  if (verdict !== 'pass' || metric?.unit !== 'ratio' || !countsEvents(expectation)) return undefined;
  if (metric.bound !== (isLowerBetter(metric) ? 0 : 1)) return undefined;
  const count = sample?.count ?? checked;
  return shareInterval({ part: 0, count, effect: 0, batches: count }, 2 * sequential - 1).high;
}

/** Whether a ratio is a share of operations or other events. A utilisation is not. */
function countsEvents(expectation: Expectation): boolean {
  if ('inner' in expectation) return countsEvents(expectation.inner);
  if (expectation.kind === 'bound') return isShare(expectation);
  return expectation.kind === 'measured' ? !expectation.isAmount : expectation.kind === 'series';
}

/** What the results of all expectations of a scenario share. */
export interface Circumstances {
  readonly standard: Standard;
  /** The metrics that have a row in every result. */
  readonly statistics: readonly Metric[];
  /** The times of a run, if they were chosen, and a longer run would measure the same thing. */
  readonly steady: Pick<Scenario, 'duration' | 'warmUp'> | undefined;
}

export function expectationResultOf(
  expectation: Expectation,
  found: Finding,
  bySeed: readonly SeedEvaluation[],
  circumstances: Circumstances,
): ExpectationResult {
  const runs = bySeed.length;
  const tested = verdictOf(found, circumstances.standard);
  const verdict = tested ?? (runs === 1 ? found.verdict : 'inconclusive');
  const isOpen =
    verdict === 'inconclusive' &&
    found.test !== undefined &&
    found.value !== undefined &&
    (runs > 1 || tested !== undefined);
  const reason = isOpen
    ? (found.doubt ?? whyOpen(expectation, found, runs, circumstances))
    : (found.reason ?? { kind: 'check', explanation: found.observed });
  const metric = boundedBy(expectation);
  const undetectedShare = undetectedShareOf(expectation, { ...found, verdict }, circumstances.standard);
  const isAgainst = ({ evaluation }: SeedEvaluation) =>
    isMetric(expectation) ? evaluation.verdict === 'fail' : evaluation.verdict !== 'pass';
  return {
    text: expectation.text,
    verdict,
    observed: found.observed,
    ...(found.brief && { brief: found.brief }),
    ...(found.opensWith && { opensWith: found.opensWith }),
    ...(verdict !== 'pass' && { reason }),
    ...(tested === undefined && verdict !== 'inconclusive' && { isUnconfirmed: true }),
    ...(undetectedShare !== undefined && { undetectedShare }),
    checked: found.checked,
    seeds: verdict === 'pass' ? [] : bySeed.filter(isAgainst).map(({ seed }) => seed),
    ...(metric && { metric: metricResultOf(expectation, found, bySeed, circumstances) }),
  };
}

/** Says why the runs do not decide a bound, and how many would. */
function whyOpen(
  expectation: Expectation,
  found: Finding,
  runs: number,
  { standard, steady }: Circumstances,
): ExpectationReason {
  const { bound, unit } = found.metric ?? boundedBy(expectation)!;
  const { value = Infinity, interval, sample } = found;
  const { scale } = UNITS[unit];
  if (found.isRough && interval)
    return {
      kind: 'too short',
      low: Math.max(0, interval.low) / scale,
      high: interval.high < Infinity ? interval.high / scale : null,
    };
  const effortFor = (growth: number) =>
    Number.isFinite(growth) &&
    growth > 1 && {
      runsNeeded: roundUp(Math.ceil(growth * runs)),
      ...(steady &&
        sample && {
          durationNeeded_s: roundUp(
            Math.ceil((steady.warmUp + growth * (steady.duration - steady.warmUp)) / SECOND),
          ),
        }),
    };
  if (sample !== undefined && isUniform(sample)) {
    const needed = countNeeded(sample, bound, standard.sequential);
    const { low, high } = shareInterval(sample, 2 * standard.sequential - 1);
    const limit = sample.part === 0 ? high : low;
    return {
      kind: 'too few',
      limit,
      runs,
      ...(needed < Infinity && { needed: roundUp(needed) }),
      ...effortFor((MARGIN.uniform * needed) / sample.count),
    };
  }
  const level = (1 + standard.confidence) / 2;
  if (sample !== undefined)
    return {
      kind: 'close',
      runs,
      ...effortFor((MARGIN.other * countNeeded(sample, bound, level)) / sample.count),
    };
  // The width of an interval falls with the square root of the number of runs, and with the quantile of Student's t.
  const reach =
    interval === undefined
      ? Infinity
      : ((value < bound ? interval.high : interval.low) - value) / (bound - value);
  const later = runs === 1 ? reach : (reach * normalQuantile(level)) / studentQuantile(level, runs - 1);
  const growth = Math.max(MARGIN.other * Math.max(1, later * later), FEW_RUNS / runs);
  return { kind: 'close', runs, ...effortFor(growth) };
}

function metricResultOf(
  expectation: Expectation,
  found: Finding,
  bySeed: readonly SeedEvaluation[],
  { statistics }: Circumstances,
): MetricResult {
  const metric = found.metric ?? boundedBy(expectation)!;
  const { name, bound, isMaximum, chart } = metric;
  const { unit, scale } = UNITS[metric.unit];
  const shared =
    expectation.kind === 'bound' && !isMaximum && !found.metric
      ? standardKey(expectation, found, statistics)
      : undefined;
  const window = expectation.kind === 'in every' && commonWindow(metric, bySeed);
  return {
    name,
    unit,
    better: isLowerBetter(metric) ? 'lower' : 'higher',
    bound: bound / scale,
    maximum: isMaximum,
    ...(found.violating && { violating: found.violating }),
    ...(found.isLowerBound && { isLowerBound: true }),
    ...(found.resource && { resource: found.resource }),
    ...(chart && { chart }),
    ...(found.metric && { isOfPeriod: true }),
    ...(found.outage && { outage_s: found.outage / SECOND }),
    ...(found.period && { period: found.period }),
    ...estimateIn(metric, found, finiteValuesOf(bySeed)),
    ...(found.isRough && { isRough: true }),
    ...(found.isSequential && { isSequential: true }),
    row: shared ?? { metric: name, of: groupOf(expectation), operation: 'all' },
    ...measureOf(expectation),
    ...(window && { window: { from_s: window.from / SECOND, to_s: window.to / SECOND, text: window.when } }),
    population: found.checked,
  };
}

/** The value and its interval in the unit of results, or why there is no value. */
function estimateIn(
  { unit }: BoundedMetric,
  { value, interval, qualifiers }: Finding,
  values: readonly number[],
) {
  const none = { value: null, ciLow: null, ciHigh: null, ...qualifiers };
  if (value === undefined || qualifiers?.missing !== undefined) return none;
  // An infinite value is reported as missing, because JSON cannot represent `Infinity`.
  if (value === Infinity) return { ...none, missing: 'failed', at_least_ms: 0 } as const;
  const { scale } = UNITS[unit];
  if (interval === undefined || interval.high === Infinity) return { ...none, value: value / scale };
  const floor = values.some((each) => each < 0) ? -Infinity : 0;
  const ceiling = unit === 'ratio' && !values.some((each) => each > 1) ? 1 : Infinity;
  return {
    ...none,
    value: value / scale,
    ciLow: Math.min(value, Math.max(floor, interval.low)) / scale,
    ciHigh: Math.max(value, Math.min(ceiling, interval.high)) / scale,
  };
}

/** Identifies the row of a model's measure that the expectation bounds. */
function measureOf(expectation: Expectation): Pick<MetricResult, 'measured' | 'percentile'> {
  if (expectation.kind !== 'measured') return {};
  const { metric, measure, keyClass } = expectation;
  if (keyClass !== undefined) return {};
  return metric.kind === 'quantile'
    ? { percentile: { measured: measure, quantile: metric.quantile } }
    : { measured: measure };
}

/** Returns the key of the standard result row for the bound's metric, if there is such a row. */
function standardKey(
  bound: Bound,
  { resource }: Finding,
  metrics: readonly Metric[],
): MetricResult['row'] | undefined {
  const idOf = ({ metric, of, operation, during, station }: Metric['what']) =>
    JSON.stringify([metric, of, operation, during, station?.resource, station?.statistic]);
  const id = idOf(resource ? { ...bound, station: { ...bound.station!, resource } } : bound);
  const statistic = metrics.find(({ row, what }) => row && idOf(what) === id);
  if (statistic === undefined) return undefined;
  const quantile = bound.metric.kind === 'quantile' && { quantile: bound.metric.quantile };
  return { metric: statistic.metric, of: statistic.of, operation: bound.operation ?? 'all', ...quantile };
}
