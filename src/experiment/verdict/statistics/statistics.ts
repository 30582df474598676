/**
 * The list of all metrics of a scenario, and their values for one run and for all runs together.
 *
 * The list depends only on the scenario, so a run's values can be computed when it ends and its raw data dropped.
 */

import {
  busiestOf,
  type Measurable,
  type Measure,
  type MetricSubject,
  measure,
  measureStats,
  momentsOf,
} from '../../../analysis/metrics/measure.js';
import { type Metrics, type OperationStats, statsOf, timeOf } from '../../../analysis/metrics/metrics.js';
import type { StationMetrics } from '../../../analysis/metrics/station.js';
import { factorOf } from '../../../analysis/record/scale.js';
import type { NoResponse, NoValue } from '../../../analysis/results/result.js';
import { CONFIDENCE, type Interval } from '../../../analysis/stats/interval.js';
import { shareInterval } from '../../../analysis/stats/share-interval.js';
import { intervalAround } from '../../../analysis/stats/skewness.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { ClientGroup } from '../../../sim/workload/client-group.js';
import { keyClassesOf } from '../../../sim/workload/key-classes.js';
import { FEW_RUNS } from '../constants.js';
import type { SteadinessTracker } from '../steadiness/types.js';
import { busiestNodeInterval, nodeUtilisationsOf } from './busiest-node.js';
import { intervalOfOneRun } from './one-run.js';
import { changesByDesign, isSteady, type Shares } from './shares.js';
import type { Tails } from './tails.js';
import { whyUnreliable } from './trust.js';

export interface Metric {
  readonly what: MetricSubject;
  /** Name of the metric in rows. */
  readonly metric: string;
  /** The subject shown in the row: `what.of`, plus the resource's name if the group has several resources. */
  readonly of: string;
  readonly unit: 'ms' | '1/s' | 'ratio' | 'count';
  /** Divisor that converts a measured value to the unit. */
  readonly scale: number;
  /** Maximum possible value. */
  readonly ceiling: number;
  /** True if the metric has a row in the results, false if it is only a point in a chart. */
  readonly row: boolean;
  /** Set if `what.operation` is a class of keys. */
  readonly isKeyClass?: true;
}

/** A metric over all runs, with its confidence interval. */
export interface Estimate {
  readonly statistic: Metric;
  readonly value: number | null;
  readonly ciLow: number | null;
  readonly ciHigh: number | null;
  /** Why there is no value, although there were operations. */
  readonly missing: Missing | undefined;
}

/**
 * Why a value is missing: the runs are insufficient, the value does not exist, or the percentile falls on a failed
 * operation.
 */
export type Missing =
  { readonly why: Exclude<NoValue, NoResponse> } | Extract<Measure, { kind: 'no response' }>;

/** Quantiles in the rows of results. */
export const ROW_QUANTILES: readonly number[] = [0.5, 0.9, 0.99, 0.999];
/** Ten points per decade of 1 - q, down to one in a million: evenly spaced on the logarithmic axis of tail charts. */
export const CURVE_QUANTILES: readonly number[] = [10, 100, 1000, 10_000, 100_000, 1_000_000].flatMap((n) =>
  [9, 8, 7, 6, 5, 4, 3, 2, 1].map((beyond) => (n - beyond) / n),
);
const NS_PER_MS = 1e6;

/** A resource of a node group. */
type Station = Pick<StationMetrics, 'group' | 'resource' | 'servers'>;

/**
 * Lists all metrics of a scenario. Each client group has metrics for all operations together, then for each operation
 * and each class of keys.
 * Each station has metrics for all customers together, then for each class that is named after an operation.
 */
export function metricsOf(
  scenario: Pick<Scenario, 'clients' | 'keyClasses'>,
  stations: readonly Station[],
): readonly Metric[] {
  const clients = scenario.clients.flatMap((group) => [
    ...partsOf(group).flatMap((operation) =>
      metricsOfOne(group.name, operation, group.transactions !== undefined),
    ),
    ...keyClassesOf(group, scenario.keyClasses)
      .flatMap((name) => metricsOfOne(group.name, name, false))
      .map((metric): Metric => ({ ...metric, isKeyClass: true })),
  ]);
  const names = [...new Set(scenario.clients.flatMap(({ operations }) => operations.map(({ f }) => f)))];
  const classes = names.length > 1 ? names : [];
  const curves = scenario.clients.length === 0;
  return [...clients, ...stations.flatMap((station) => metricsOfStation(station, stations, classes, curves))];
}

/** Lists the operations to report: `undefined` (all operations together), then each operation if there are several. */
export const partsOf = ({ operations }: Pick<ClientGroup, 'operations'>): readonly (string | undefined)[] =>
  operations.length === 1 ? [undefined] : [undefined, ...operations.map(({ f }) => f)];

/** Value of a metric, or `undefined` if there was nothing to measure. */
export type Reading = number | Missing | undefined;

/** Values of all statistics, from the data of one run or of merged runs. */
export function readMetrics(statistics: readonly Metric[], metrics: Metrics): readonly Reading[] {
  const cache = new Map<string, OperationStats>();
  const ofClients = (what: MetricSubject) => {
    const { of, operation, during } = what;
    const key = JSON.stringify([of, operation ?? null, during]);
    const stats = cache.get(key) ?? statsOf(metrics, of, operation, during);
    cache.set(key, stats);
    return measureStats(
      stats,
      timeOf(metrics, during, of) / factorOf(metrics.scale),
      what,
      momentsOf(metrics, what),
    );
  };
  return statistics.map(({ what, scale }) => {
    const measured = what.station === undefined ? ofClients(what) : measure(metrics, what);
    if (measured.kind === 'measured') return measured.value / scale;
    if (measured.kind === 'no response') return measured;
    return measured.kind === 'nothing' ? undefined : { why: measured.kind };
  });
}

/**
 * Estimates metrics over all runs. The value comes from the merged metrics, and its interval from the differences
 * between runs. There is no interval unless every run has a value, because the runs with a value would be a biased
 * sample.
 */
export function estimate(
  metrics: readonly Metric[],
  runs: readonly { readonly statistics: readonly Reading[] }[],
  all: PooledRuns,
): readonly Estimate[] {
  const estimates = readMetrics(metrics, all.merged).map((value, i): Estimate => {
    const metric = metrics[i]!;
    const why = typeof value === 'number' ? whyUnreliable(metric.what, all.steadiness) : undefined;
    const missing = typeof value === 'object' ? value : why && { why };
    if (typeof value !== 'number' || missing !== undefined)
      return { statistic: metric, value: null, ciLow: null, ciHigh: null, missing };
    const known = runs.flatMap((run) => numberIn(run.statistics[i]));
    const per = { runs: runs.length, values: known.map((each) => each * metric.scale) };
    const interval = intervalOf(metric.what, value * metric.scale, per, all);
    // If the interval of a quantile reaches into the failed operations, it has no upper end and is omitted.
    if (interval === undefined || interval.high === Infinity)
      return { statistic: metric, value, ciLow: null, ciHigh: null, missing };
    const ciLow = Math.max(0, Math.min(value, interval.low / metric.scale));
    const ciHigh = Math.min(metric.ceiling, Math.max(value, interval.high / metric.scale));
    return { statistic: metric, value, ciLow, ciHigh, missing };
  });
  const subjects = Map.groupBy(estimates, subjectOf);
  return estimates.map((each) => aboveLowerQuantiles(each, subjects.get(subjectOf(each))!));
}

const subjectOf = ({ statistic: { of, metric, what } }: Estimate): string =>
  `${metric} ${of} ${what.operation}`;

/**
 * Raises the lower end of a quantile's interval, which a few very different runs can put below the measured median.
 * By Markov's inequality, the measured share beyond the true quantile exceeds 40 times its mean with a probability of
 * at most 2.5 %, however the values depend on each other. The true p99 is therefore at least the measured p60.
 * Any quantile above the median is also at least the lower end of the median's interval.
 */
function aboveLowerQuantiles(estimate: Estimate, ofSubject: readonly Estimate[]): Estimate {
  const beyond = ({ statistic: { what } }: Estimate) =>
    what.metric.kind === 'quantile' ? 1 - what.metric.quantile : Number.NaN;
  if (estimate.ciLow === null) return estimate;
  const shareMin = beyond(estimate) / ((1 - CONFIDENCE) / 2);
  const floors = ofSubject.flatMap((each) => (beyond(each) >= shareMin ? (each.value ?? []) : []));
  const median = beyond(estimate) < 0.5 ? ofSubject.find((each) => beyond(each) === 0.5) : undefined;
  return { ...estimate, ciLow: Math.max(estimate.ciLow, median?.ciLow ?? 0, ...floors) };
}

/** Data of all runs together. */
export interface PooledRuns {
  readonly merged: Metrics;
  readonly tails: Tails;
  readonly shares: Shares;
  readonly steadiness: SteadinessTracker;
}

/** The values of a metric by run, in the metric's unit. Runs without a value are left out. */
export interface PerRun {
  readonly runs: number;
  readonly values: readonly number[];
}

/**
 * The confidence interval of a metric. For a share, see `share-interval.ts`. For a quantile, it is computed from the
 * number of values beyond the quantile in each run. For other metrics, it is computed from the per-run values and
 * their skewness, provided that every run has one. A single run is split into time windows. Maxima have no interval.
 */
export function intervalOf(
  subject: MetricSubject,
  value: number,
  { runs, values }: PerRun,
  { merged, tails, shares, steadiness }: PooledRuns,
  confidence = CONFIDENCE,
): Interval | undefined {
  const what = busiestOf(merged, subject);
  const { metric } = what;
  // If the variance does not exist, the spread of the runs says little about the error of the mean.
  if (metric.kind === 'max' || momentsOf(merged, what) <= 2) return undefined;
  // If the load changes by design, differences between the windows of one run are not sampling error.
  if (runs === 1 && changesByDesign(steadiness)) return undefined;
  const sample = shares.sample(what, isSteady(steadiness));
  if (sample !== undefined) return shareInterval(sample, confidence);
  const { independent } = steadiness.reliability(what.of, what.station?.resource, what.operation);
  const ofOneRun = () => intervalOfOneRun(what, value, { merged, tails, independent, confidence });
  const nodes = nodeUtilisationsOf(what, value, merged);
  if (nodes?.mean.length === runs) return busiestNodeInterval(nodes, value, confidence, ofOneRun);
  if (runs === 1) return ofOneRun();
  const between = values.length < runs ? undefined : intervalAround(value, values, confidence);
  if (metric.kind !== 'quantile') return between;
  const counted = tails.interval(what, metric.quantile, independent !== undefined, confidence);
  if (counted === undefined || between === undefined || runs >= FEW_RUNS) return counted;
  return { low: Math.min(counted.low, between.low), high: Math.max(counted.high, between.high) };
}

const numberIn = (reading: Reading): readonly number[] => (typeof reading === 'number' ? [reading] : []);

function metricsOfOne(client: string, operation: string | undefined, mayAbort: boolean): Metric[] {
  const statistic = (metric: Measurable, row = true): Metric => ({
    what: { metric, of: client, operation, during: 'always', station: undefined },
    of: client,
    row,
    ...NAMED[metric.kind],
  });
  const quantiles = CURVE_QUANTILES.map((quantile) =>
    statistic({ kind: 'quantile', quantile }, ROW_QUANTILES.includes(quantile)),
  );
  const others = ['mean', 'max', 'throughput', 'availability', 'errors'] as const;
  const aborts = mayAbort ? (['aborted', 'deadlocks'] as const) : [];
  return [...quantiles, ...[...others, ...aborts].map((kind) => statistic({ kind }))];
}

/** Lists the waiting-time and response-time metrics of a station, first for all customers and then for each class. */
function metricsOfStation(
  { group, resource, servers }: Station,
  all: readonly Station[],
  classes: readonly string[],
  curves: boolean,
): Metric[] {
  const common = { of: nameOfStation({ group, resource }, all), row: true };
  const statistic = (
    metric: Measurable,
    operation: string | undefined,
    part: 'wait' | 'sojourn',
  ): Metric => ({
    what: { metric, of: group, operation, during: 'always', station: { resource, statistic: part } },
    ...common,
    ...NAMED[metric.kind],
    ...((metric.kind === 'mean' || metric.kind === 'quantile') && { metric: part }),
  });
  const times = (operation: string | undefined) =>
    (['wait', 'sojourn'] as const).flatMap((part) => [
      statistic({ kind: 'mean' }, operation, part),
      ...ROW_QUANTILES.map((q) => statistic(quantile(q), operation, part)),
    ]);
  const quantile = (q: number) => ({ kind: 'quantile', quantile: q }) as const;
  const curve = CURVE_QUANTILES.filter((q) => curves && !ROW_QUANTILES.includes(q)).map((q) => ({
    ...statistic(quantile(q), undefined, 'sojourn'),
    row: false,
  }));
  const whole = (['utilisation', 'delayed', 'queue', 'in system', 'throughput', 'dropped'] as const)
    .filter((kind) => kind !== 'utilisation' || servers !== Infinity)
    .map((kind) => statistic({ kind }, undefined, 'sojourn'));
  return [...whole, ...[undefined, ...classes].flatMap(times), ...curve];
}

/**
 * The name of a station in rows. A group's first resource uses the group's name; other resources add their own name.
 */
export function nameOfStation(
  { group, resource }: Pick<Station, 'group' | 'resource'>,
  all: readonly Pick<Station, 'group' | 'resource'>[],
): string {
  const first = all.find((each) => each.group === group);
  return first?.resource === resource ? group : `${group} ${resource}`;
}

type Named = Pick<Metric, 'metric' | 'unit' | 'scale' | 'ceiling'>;
const time = (metric: string): Named => ({ metric, unit: 'ms', scale: NS_PER_MS, ceiling: Infinity });
const share = (metric: string): Named => ({ metric, unit: 'ratio', scale: 1, ceiling: 1 });
const count = (metric: string): Named => ({ metric, unit: 'count', scale: 1, ceiling: Infinity });

/** Name of each metric in rows, and its unit. */
const NAMED: Readonly<Record<Measurable['kind'], Named>> = {
  quantile: time('latency'),
  mean: time('latency mean'),
  max: time('latency max'),
  throughput: { ...count('throughput'), unit: '1/s' },
  availability: share('availability'),
  errors: share('errors'),
  degraded: share('degraded'),
  aborted: share('aborted'),
  deadlocks: share('deadlocks'),
  utilisation: share('utilisation'),
  delayed: share('wait probability'),
  dropped: share('dropped'),
  queue: count('queue length'),
  'in system': count('in system'),
};
