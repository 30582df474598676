/** Computes the value, confidence interval and result row of each metric that an expectation puts a bound on. */
import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { type Measure, measure } from '../../../analysis/metrics/measure.js';
import type { MetricResult, Row } from '../../../analysis/results/result.js';
import { isRowOf } from '../../../analysis/results/subject.js';
import { type Interval, meanInterval, sectionedInterval } from '../../../analysis/stats/interval.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { boundedBy, isLowerBetter, valueOverRuns } from '../../../scenario/expectations/bounded.js';
import { type Expectation, groupOf } from '../../../scenario/expectations/index.js';
import type { BoundedMetric } from '../../../scenario/expectations/keyword.js';
import { evaluateMeasured, metricsIn } from '../../../scenario/expectations/measured.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import { intervalOf, type Metric } from '../statistics/statistics.js';
import { whyUnreliable } from '../statistics/trust.js';
import type { AllRuns } from './pool.js';

/** A metric's value and interval in the unit of results, or why there is no value. */
export type Estimated = Pick<Row, 'value' | 'ciLow' | 'ciHigh' | 'missing' | 'at_least_ms' | 'succeeded'>;

/** The standard metrics of a scenario, with their rows. */
interface Standard {
  readonly statistics: readonly Metric[];
  readonly rows: readonly Row[];
}

const NONE = { value: null, ciLow: null, ciHigh: null };

/** Returns `undefined` if the expectation has no bound. `evaluations` has one entry per run. */
export function metricResultOf(
  expectation: Expectation,
  evaluations: readonly Evaluation[],
  all: AllRuns,
  standard: Standard,
): Omit<MetricResult, 'population'> | undefined {
  const metric = boundedBy(expectation);
  if (metric === undefined) return undefined;
  const { name, bound, isMaximum: maximum, chart } = metric;
  const { unit, scale } = UNITS[metric.unit];
  const better = isLowerBetter(metric) ? 'lower' : 'higher';
  const head = { name, unit, better, bound: bound / scale, maximum, ...(chart && { chart }) } as const;
  const row = { metric: name, of: groupOf(expectation), operation: 'all' };
  if (expectation.kind !== 'bound') {
    const value = pooledValue(expectation, evaluations, all.measures);
    return { ...head, ...estimated(metric, value, evaluations), row, ...measureOf(expectation) };
  }
  const own = { ...head, ...ofBound(expectation, metric, evaluations, all), row };
  const key = maximum ? undefined : standardKey(expectation, standard.statistics);
  const shared = key && standard.rows.find((each) => isRowOf({ row: key }, each));
  if (key === undefined || shared === undefined) return own;
  return { ...own, value: shared.value, ciLow: shared.ciLow, ciHigh: shared.ciHigh, row: key };
}

/** Identifies the row of a model's measure whose mean or maximum the expectation bounds. */
function measureOf(expectation: Expectation): Pick<MetricResult, 'measured'> {
  if (expectation.kind !== 'measured') return {};
  const { metric, measure, keyClass } = expectation;
  return metric.kind === 'quantile' || keyClass !== undefined ? {} : { measured: measure };
}

/** Creates rows for the metrics that have a bound but are not in `rows` yet. */
export function boundedRows(metrics: readonly MetricResult[], rows: readonly Row[], runs: number): Row[] {
  const own = metrics.filter((metric) => !rows.some((row) => isRowOf(metric, row)));
  return [...new Map(own.map((metric) => [metric.name, metric])).values()].map(
    ({ row, value, unit, ciLow, ciHigh, missing, at_least_ms, succeeded }) => ({
      ...{ ...row, value, unit, ciLow, ciHigh, runs },
      ...(missing !== undefined && { missing }),
      ...(at_least_ms !== undefined && { at_least_ms }),
      ...(succeeded !== undefined && { succeeded }),
    }),
  );
}

/** The value of a measure or of a keyword expectation's metric over all runs, in the metric's unit. */
export function pooledValue(
  expectation: Exclude<Expectation, Bound>,
  evaluations: readonly Evaluation[],
  measures: AllRuns['measures'],
): number | undefined {
  if (expectation.kind !== 'measured') return valueOverRuns(boundedBy(expectation)!, evaluations);
  return evaluateMeasured(expectation, metricsIn(expectation, measures.flat())).value;
}

/** Converts a value and its confidence interval to the result unit. By default, the interval uses the per-run values. */
export function estimated(
  metric: BoundedMetric,
  value: number | undefined,
  evaluations: readonly Evaluation[],
  around = (finite: number) => intervalOverRuns(metric, finite, evaluations),
): Estimated {
  if (value === undefined) return NONE;
  // An infinite value is reported as missing, because JSON cannot represent `Infinity`.
  if (!Number.isFinite(value)) return { ...NONE, missing: 'failed', at_least_ms: 0 };
  const { scale } = UNITS[metric.unit];
  const interval = around(value);
  if (interval === undefined || interval.high === Infinity) return { ...NONE, value: value / scale };
  const floor = evaluations.some((each) => (each.value ?? 0) < 0) ? -Infinity : 0;
  const ceiling =
    metric.unit === 'ratio' && !evaluations.some((each) => (each.value ?? 0) > 1) ? 1 : Infinity;
  return {
    value: value / scale,
    ciLow: Math.min(value, Math.max(floor, interval.low)) / scale,
    ciHigh: Math.max(value, Math.min(ceiling, interval.high)) / scale,
  };
}

/** Returns the row fields that say why a value is missing, or what share of the operations succeeded. */
export function qualifiersOf(measured: Measure): Pick<Row, 'missing' | 'at_least_ms' | 'succeeded'> {
  if (measured.kind === 'too few' || measured.kind === 'no mean') return { missing: measured.kind };
  if (measured.kind === 'no response')
    return { missing: measured.why, at_least_ms: measured.atLeast / UNITS.duration.scale };
  if (measured.kind === 'nothing' || (measured.succeeded ?? 1) === 1) return {};
  return { succeeded: measured.succeeded! };
}

/**
 * Computes a confidence interval only if every run has a value. Otherwise the runs with a value would be a biased
 * sample.
 */
function intervalOverRuns(
  { isMaximum }: BoundedMetric,
  value: number,
  evaluations: readonly Evaluation[],
): Interval | undefined {
  const values = valuesOf(evaluations).filter(Number.isFinite);
  if (values.length < evaluations.length) return undefined;
  return isMaximum ? meanInterval(values) : sectionedInterval(value, values);
}

const valuesOf = (evaluations: readonly Evaluation[]) => evaluations.flatMap(({ value }) => value ?? []);

function ofBound(
  bound: Bound,
  metric: BoundedMetric,
  evaluations: readonly Evaluation[],
  all: AllRuns,
): Estimated {
  const measured = measure(all.merged, bound);
  const qualifiers = qualifiersOf(measured);
  if (measured.kind !== 'measured') return { ...NONE, ...qualifiers };
  const missing = whyUnreliable(bound, all.steadiness);
  if (missing !== undefined) return { ...NONE, missing };
  const perRun = { runs: evaluations.length, values: valuesOf(evaluations) };
  const around = metric.isMaximum ? undefined : (value: number) => intervalOf(bound, value, perRun, all);
  return { ...estimated(metric, measured.value, evaluations, around), ...qualifiers };
}

/** Returns the key of the standard result row for the bound's metric, if there is such a row. */
function standardKey(bound: Bound, metrics: readonly Metric[]): MetricResult['row'] | undefined {
  const idOf = ({ metric, of, operation, during, station }: Metric['what']) =>
    JSON.stringify([metric, of, operation, during, station?.resource, station?.statistic]);
  const statistic = metrics.find(({ row, what }) => row && idOf(what) === idOf(bound));
  if (statistic === undefined) return undefined;
  const quantile = bound.metric.kind === 'quantile' && { quantile: bound.metric.quantile };
  return { metric: statistic.metric, of: statistic.of, operation: bound.operation ?? 'all', ...quantile };
}
