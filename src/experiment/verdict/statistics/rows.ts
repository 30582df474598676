/**
 * Builds the rows of a result. Each row holds one metric, aggregated over all runs.
 *
 * Latencies, rates and ratios come from merged metrics. Counts (outcomes, events, counters) are means per run, so that
 * scenarios with different numbers of runs are comparable.
 */

import type { MetricSubject } from '../../../analysis/metrics/measure.js';
import { BUSIEST, ENDINGS, QUEUE_FULL, statsOf } from '../../../analysis/metrics/metrics.js';
import { factorOf, isScalable, nodeRatioOf } from '../../../analysis/record/scale.js';
import type { MetricResult, Row } from '../../../analysis/results/result.js';
import { isRowOf } from '../../../analysis/results/subject.js';
import { mean, meanInterval } from '../../../analysis/stats/interval.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keyClassesOf } from '../../../sim/workload/key-classes.js';
import type { RunSummary } from '../../run/summary.js';
import { type Estimate, nameOfStation, partsOf, type Reading } from './statistics.js';

/** The data of one run from which rows are built: its metric values by index, and its counts by name. */
export interface RunMetrics {
  readonly statistics: readonly Reading[];
  readonly counts: readonly Count[];
}

/** A count in one run. */
export interface Count {
  readonly metric: string;
  readonly of: string;
  readonly operation: string;
  readonly value: number;
}

const ALL = 'all';
const NS_PER_MS = 1e6;

export function rowsOf(estimates: readonly Estimate[], runs: readonly RunMetrics[]): readonly Row[] {
  const shares = new Map(
    estimates.flatMap(({ statistic: { what }, value }) =>
      what.metric.kind === 'availability' ? [[operationOf(what), value ?? 1]] : [],
    ),
  );
  const measured = estimates.flatMap(({ statistic, value, ciLow, ciHigh, missing }): Row[] => {
    if (!statistic.row) return [];
    const { metric, operation, station } = statistic.what;
    // A class without customers at this station has no rows.
    if (station !== undefined && operation !== undefined && value === null && missing === undefined)
      return [];
    const quantile = metric.kind === 'quantile' ? { quantile: metric.quantile } : {};
    const name = { metric: statistic.metric, of: statistic.of, operation: operation ?? ALL, ...quantile };
    const part = statistic.isKeyClass && { isKeyClass: statistic.isKeyClass };
    const row = { ...name, ...part, value, unit: statistic.unit, ciLow, ciHigh, runs: runs.length };
    if (missing !== undefined) {
      const least = 'atLeast' in missing ? { at_least_ms: missing.atLeast / NS_PER_MS } : {};
      const successful = 'successful' in missing ? missing.successful : undefined;
      const successfulField = successful === undefined ? {} : { successful_ms: successful / NS_PER_MS };
      return [{ ...row, missing: missing.why, ...least, ...successfulField }];
    }
    const succeeded = shares.get(operationOf(statistic.what)) ?? 1;
    const partly =
      (metric.kind === 'mean' || metric.kind === 'max') && station === undefined && succeeded < 1;
    return [partly ? { ...row, succeeded } : row];
  });
  return [...measured, ...countRows(runs.map(({ counts }) => counts))];
}

const operationOf = ({ of, operation }: MetricSubject): string => JSON.stringify([of, operation ?? null]);

/** The counts of one run: outcomes by client and operation, events, and counters by node group. */
export function countsOf(
  scenario: Pick<Scenario, 'clients' | 'keyClasses'>,
  run: RunSummary,
): readonly Count[] {
  const outcomes = scenario.clients.flatMap((group) =>
    [...partsOf(group), ...keyClassesOf(group, scenario.keyClasses)].flatMap((operation) => {
      const { name } = group;
      const stats = statsOf(run.metrics, name, operation, 'always');
      const endings = stats.degraded > 0 ? ([...ENDINGS, 'degraded'] as const) : ENDINGS;
      return endings.map(
        (metric): Count => ({
          metric,
          of: name,
          operation: operation ?? ALL,
          value: factorOf(run.metrics.scale) * stats[metric],
        }),
      );
    }),
  );
  const events = { metric: 'events', of: 'run', operation: ALL, value: run.events };
  return [...outcomes, ...customers(run), events, ...counters(run)];
}

/** Counts, for each station, its nodes, its arrivals and the customers that it dropped. */
function customers({ metrics }: RunSummary): readonly Count[] {
  const stations = [...metrics.stations.values()];
  const factor = factorOf(metrics.scale);
  return stations.flatMap((station): Count[] => {
    const { arrivals, dropped, queueFull, nodes, busiest, time } = station;
    const count = (metric: string, value: number) => ({
      metric,
      of: nameOfStation(station, stations),
      operation: ALL,
      value,
    });
    return [
      count('nodes', Math.round(nodeRatioOf(metrics.scale, station.group) * nodes)),
      ...(nodes > 1 && time > 0 ? [count(BUSIEST, ((station.thinning ?? 1) * busiest) / time)] : []),
      count('arrivals', factor * arrivals),
      ...(queueFull > 0 ? [count(QUEUE_FULL, factor * queueFull)] : []),
      ...[...dropped].map(([why, value]) => count(`dropped: ${why}`, factor * value)),
    ];
  });
}

function counters({ counters: all, metrics: { scale } }: RunSummary): readonly Count[] {
  const list = all.filter(({ node }) => isScalable(scale, groupOf(node)));
  const sums = Map.groupBy(list, ({ node, name }) => JSON.stringify([groupOf(node), name]));
  return [...sums.values()].map((alike): Count => {
    const { node, name: metric } = alike[0]!;
    return {
      metric,
      of: groupOf(node),
      operation: ALL,
      value: factorOf(scale) * sumOf(alike, ({ value }) => value),
    };
  });
}

/** The group in a node's name: `db` for `db/3`. */
function groupOf(node: string): string {
  const slash = node.lastIndexOf('/');
  return slash < 0 ? node : node.slice(0, slash);
}

/** Builds rows with the mean of each count per run. A count that a run lacks is taken as 0. */
function countRows(runs: readonly (readonly Count[])[]): readonly Row[] {
  const series = new Map<string, { readonly count: Count; readonly values: number[] }>();
  runs.forEach((counts, run) => {
    for (const count of counts) {
      const key = JSON.stringify([count.of, count.operation, count.metric]);
      const values = series.get(key)?.values ?? new Array<number>(runs.length).fill(0);
      values[run] = count.value;
      if (!series.has(key)) series.set(key, { count, values });
    }
  });
  return [...series.values()].map(({ count: { metric, of, operation }, values }): Row => {
    const interval = meanInterval(values);
    return {
      metric,
      of,
      operation,
      value: mean(values),
      unit: 'count',
      ciLow: interval ? Math.max(0, interval.low) : null,
      ciHigh: interval ? interval.high : null,
      runs: runs.length,
    };
  });
}

/** Gives a row the interval on which the runs stopped, if a bound on its metric has one. */
export function withSequentialInterval(row: Row, metrics: readonly MetricResult[]): Row {
  const bounded = metrics.find((metric) => metric.isSequential && !metric.isRough && isRowOf(metric, row));
  return bounded === undefined ? row : { ...row, ciLow: bounded.ciLow, ciHigh: bounded.ciHigh };
}

/** Creates rows for the metrics that have a bound but are not in `rows` yet. */
export function boundedRows(metrics: readonly MetricResult[], rows: readonly Row[], runs: number): Row[] {
  const own = metrics.filter((metric) => !rows.some((row) => isRowOf(metric, row)));
  return [...new Map(own.map((metric) => [metric.name, metric])).values()].map(
    ({ row, value, unit, ciLow, ciHigh, missing, at_least_ms, succeeded, isLowerBound }) => ({
      ...row,
      value,
      unit,
      ciLow,
      ciHigh,
      runs,
      ...(missing !== undefined && { missing }),
      ...(at_least_ms !== undefined && { at_least_ms }),
      ...(succeeded !== undefined && { succeeded }),
      ...(isLowerBound && { isLowerBound }),
    }),
  );
}
