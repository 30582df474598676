/** Finds the series that the expectations of a scenario are about. They are the first rows of the table of phases. */

import { formatQuantile } from '../../../analysis/format.js';
import type { Series } from '../../../analysis/record/query.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import { greatest } from '../../../kernel/collect.js';
import { boundedBy, isStatistical } from '../../../scenario/expectations/bounded.js';
import { type Expectation, groupOf, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Metric } from '../../../scenario/expectations/metrics.js';
import type { Scenario } from '../../../scenario/scenario.js';

export interface Subject {
  readonly series: Series;
  /** The expectation that bounds the series, if any. */
  readonly expectation?: Expectation;
  readonly isLowerWorse: boolean;
}

const ORDER = ['fail', 'inconclusive', 'pass'];
/** The errors, duration and rate of the leading client group are always shown. */
const OF_CLIENTS = ['errors', 'p99', 'p50', 'rate'];
const OF_RESOURCES: Partial<Record<Metric['kind'], string>> = {
  utilisation: 'busiest',
  throughput: 'throughput',
  dropped: 'rejected',
  queue: 'queue',
};

export const quantilesOf = ({ expect }: Scenario): number[] =>
  expect
    .map(withoutWindow)
    .flatMap((each) =>
      (each.kind === 'bound' || each.kind === 'measured') && each.metric.kind === 'quantile'
        ? each.metric.quantile
        : (each.kind === 'series' && each.quantile) || [],
    );

/** Lists the bounded series, those of failed expectations first, and then the series of the leading client group. */
export function subjectsOf(
  { expect, clients, warmUp, duration }: Scenario,
  results: readonly Pick<ExpectationResult, 'verdict'>[],
  all: readonly Series[],
): Subject[] {
  const ordered = ORDER.flatMap((verdict) => expect.filter((_, i) => results[i]?.verdict === verdict));
  const bounded = ordered.flatMap((expectation): Subject[] => {
    const series = boundedSeries(withoutWindow(expectation), all);
    if (series === undefined) {
      // A metric that is not a series, such as the lag of a pipeline, is represented by the longest queue.
      const isOfNodes =
        isStatistical(expectation) && clients.every(({ name }) => name !== groupOf(expectation));
      const queues = all.filter(({ signal }) => isOfNodes && signal === 'queue');
      const longest = greatest(queues, ({ valueIn }) => valueIn({ from: warmUp, to: duration })?.value ?? 0);
      return longest === undefined ? [] : [{ series: longest, isLowerWorse: false }];
    }
    const isLowerWorse = series.statistic !== 'errors' && boundedBy(expectation)!.comparison.startsWith('>');
    return [{ series, expectation, isLowerWorse }];
  });
  const leading = [...ordered.map(groupOf), ...clients.map(({ name }) => name)].find((name) =>
    all.some(({ source, of }) => source === 'client' && of === name),
  );
  const ofClients = OF_CLIENTS.flatMap((statistic) =>
    all.filter((each) => each.source === 'client' && each.of === leading && each.statistic === statistic),
  );
  return [...bounded, ...ofClients.map((series) => ({ series, isLowerWorse: false }))].filter(
    ({ series }, i, subjects) => subjects.findIndex((other) => other.series === series) === i,
  );
}

export function boundedSeries(bound: Expectation, all: readonly Series[]): Series | undefined {
  const find = (of: string, name: string, statistic: string | undefined) =>
    all.find((each) => each.of === of && each.name === name && each.statistic === statistic);
  if (bound.kind === 'series') return find(bound.of, bound.name, bound.statistic);
  if (bound.kind === 'measured') return find(bound.group, bound.measure, statisticOf(bound.metric));
  if (bound.kind !== 'bound') {
    const { name, statistic } = boundedBy(bound)?.series ?? {};
    const named = all.filter((each) => each.name === name && each.statistic === statistic);
    // A measure may be taken elsewhere, as a broker measures the lag of its consumers.
    const isUnique = named.length === 1 && named[0]!.source === 'measure';
    return named.find(({ of }) => isUnique || of === groupOf(bound));
  }
  const { of, operation, station, metric } = bound;
  if (station !== undefined)
    return station.among === undefined ? find(of, station.resource, OF_RESOURCES[metric.kind]) : undefined;
  return find(operation === undefined ? of : `${of}.${operation}`, 'operations', statisticOf(metric));
}

function statisticOf(metric: Metric): string {
  if (metric.kind === 'quantile') return formatQuantile(metric.quantile);
  return metric.kind === 'availability' ? 'errors' : metric.kind;
}
