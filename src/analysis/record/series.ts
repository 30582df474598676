/**
 * The series that can be read from the record of a run. The table of phases, the dashboard, the CSV file and bounds all
 * read this one list.
 */

import { cached } from '../../kernel/cached.js';
import { sumOf } from '../../kernel/collect.js';
import { MILLISECOND } from '../../kernel/time.js';
import { edgeName, formatQuantile } from '../format.js';
import { durationCount, statisticOf } from './durations.js';
import type { FlowCount } from './flow.js';
import { cellsIn, type Period } from './grid.js';
import { durationsIn } from './measure.js';
import { quotient, rateIn, type Series, seriesFor, totalIn } from './query.js';
import { nodeSeries, resourceSeries } from './resource-series.js';
import { isScalable } from './scale.js';
import {
  type Counter,
  type Durations,
  type Flow,
  type FlowCell,
  groupOfNode,
  type Measure,
  type MeasureCell,
  type TimeSeries,
} from './time-series.js';
import { COUNT } from './track.js';

const QUANTILES = [0.5, 0.99];

/** Lists the series of a run. Durations have p50, p99 and any further `quantiles`. Values are computed on demand. */
export function seriesOf(record: TimeSeries, quantiles: readonly number[] = []): Series[] {
  const wanted = [...new Set([...QUANTILES, ...quantiles])].sort((a, b) => a - b);
  return [
    ...populationsOf(record).flatMap((each) => flowSeries(record, each, wanted)),
    ...record.resources.flatMap((each) =>
      (each.kind === 'nodes' ? nodeSeries : resourceSeries)(record, each),
    ),
    ...record.measures.flatMap((each) =>
      record.scale && each.unit === 'count' ? [] : measureSeries(record, each, wanted),
    ),
    ...Array.from(
      Map.groupBy(
        record.counters.filter(({ node }) => isScalable(record.scale, groupOfNode(node))),
        ({ node, name }) => `${groupOfNode(node)} ${name}`,
      ).values(),
      (own) => counterSeries(record, own),
    ),
  ];
}

/** Work that is counted together, such as `users`, `users.read` or `api → db`. */
export interface Population {
  readonly kind: Flow['kind'];
  readonly of: string;
  readonly group: string;
  /** Set if the population of a whole client group counts the same work. */
  readonly isPart: boolean;
  cellsIn(period: Period): FlowCell[];
}

export function populationsOf({ flows, grid }: Pick<TimeSeries, 'flows' | 'grid'>): Population[] {
  const used = flows.filter(({ cells }) => cells.some((cell) => cell !== undefined));
  const clients = new Set(used.flatMap(({ kind, group }) => (kind === 'client' ? group : [])));
  const populations = (nameOf: (flow: Flow) => string | false | undefined) =>
    [...Map.groupBy(used, nameOf)].flatMap(([of, own]): Population | [] => {
      const { kind, group } = own[0]!;
      if (!of) return [];
      return {
        kind,
        of,
        group,
        isPart: clients.has(group) && of !== group,
        cellsIn: (period) => own.flatMap(({ cells }) => cellsIn(grid, cells, period)),
      };
    });
  return [
    ...populations(({ kind, group }) => kind === 'client' && group),
    ...populations(
      ({ kind, group, part }) =>
        ({ client: `${group}.${part}`, edge: edgeName({ from: group, to: part }), consumer: group })[kind],
    ),
    ...populations(({ group, keyClass }) => keyClass && `${group}.${keyClass}`),
  ];
}

export const FLOW_NAMES = { client: 'operations', edge: 'calls', consumer: 'jobs' } as const;

function flowSeries(record: TimeSeries, population: Population, quantiles: readonly number[]): Series[] {
  const { kind, of, group, isPart } = population;
  const name = FLOW_NAMES[kind];
  const series = seriesFor({ source: kind, of, group, name });
  const total = (period: Period, count: FlowCount) =>
    sumOf(population.cellsIn(period), (cell) => cell[count]);
  const rate = (count: FlowCount) => (period: Period) => rateIn(record, period, total(period, count));
  const share = (part: FlowCount, whole: FlowCount) => (period: Period) =>
    quotient(total(period, part), total(period, whole));
  // One-way requests have no outcome.
  const awaited = (period: Period) => total(period, 'due') - total(period, 'oneWay');
  const outcomes =
    (...counts: readonly FlowCount[]) =>
    (period: Period) =>
      quotient(
        sumOf(counts, (count) => total(period, count)),
        awaited(period),
      );

  const errors = isPart ? undefined : 'errors';
  const common = [
    series('throughput', 'goodput', '1/s', rate('completed')),
    series(
      'errors',
      'failed',
      'ratio',
      outcomes('failed', 'fallbacks'),
      kind === 'edge' ? undefined : errors,
    ),
    series(
      'degraded',
      'fallback responses',
      'ratio',
      outcomes('degraded'),
      kind === 'client' ? errors : undefined,
    ),
    ...durationsOf(population.cellsIn, (period) => total(period, 'failed'), quantiles).map(
      ([statistic, read]) =>
        series(statistic, statistic, 'ms', read, statistic === 'p99' && !isPart ? 'latency' : undefined),
    ),
  ];
  if (kind !== 'edge')
    return [
      series('rate', name, '1/s', rate('due'), kind === 'client' && !isPart ? 'traffic' : undefined),
      ...common,
    ];
  if (awaited({ from: 0, to: record.end }) === 0)
    return [series('rate', 'one-way requests', '1/s', rate('sent'))];
  return [
    series('rate', 'attempts sent', '1/s', rate('sent')),
    series('call-rate', 'calls', '1/s', rate('due')),
    series('attempts', 'attempts per call', 'count', share('attempts', 'due'), 'retries'),
    series('failed-attempts', 'failed attempts', 'ratio', share('failedAttempts', 'attempts'), errors),
    ...common,
  ];
}

/** The name of each statistic of durations, and the function that reads it in ms. */
const durationsOf = (
  cellsOf: (period: Period) => readonly Durations[],
  failedIn: (period: Period) => number,
  quantiles: readonly number[],
) =>
  [...quantiles, 'mean' as const, 'max' as const].map((statistic): [string, Series['valueIn']] => [
    typeof statistic === 'number' ? formatQuantile(statistic) : statistic,
    (period) => {
      const found = statisticOf(cellsOf(period), failedIn(period), statistic);
      return found && { ...found, value: found.value / MILLISECOND };
    },
  ]);

function counterSeries(record: TimeSeries, ofNodes: readonly Counter[]): Series {
  const { node, name } = ofNodes[0]!;
  const group = groupOfNode(node);
  const rate = (period: Period) => rateIn(record, period, totalIn(COUNT, record.grid, ofNodes, period).sum);
  return seriesFor({ source: 'measure', of: group, group, name })('rate', name, '1/s', rate, 'counter');
}

function measureSeries(record: TimeSeries, measure: Measure, quantiles: readonly number[]): Series[] {
  const { group, name, description, unit } = measure;
  const series = seriesFor({ source: 'measure', of: group, group, name });
  const cellsOf = (period: Period) => cellsIn(record.grid, measure.cells, period);
  const total = (period: Period, field: 'count' | 'sum' | 'lost') =>
    sumOf(cellsOf(period), (cell) => cell[field]);
  const mean = (period: Period) => quotient(total(period, 'sum'), total(period, 'count'));
  const lost = (period: Period) => total(period, 'lost');
  switch (unit) {
    case 'share':
      return [series('mean', description, 'ratio', mean, 'measure')];
    case 'count': {
      const max = (period: Period) => {
        const found = mean(period);
        return found && { ...found, value: Math.max(...cellsOf(period).map(maximumIn)) };
      };
      return [
        series('mean', `${description}, mean`, 'count', mean, 'measure'),
        series('max', `${description}, max`, 'count', max),
      ];
    }
    case 'duration': {
      const durations = (period: Period) => cellsOf(period).map(durationsIn);
      const lostShare = (period: Period) =>
        quotient(lost(period), lost(period) + sumOf(durations(period), durationCount));
      return [
        ...durationsOf(durations, lost, quantiles).map(([statistic, read]) =>
          series(
            statistic,
            `${description}, ${statistic}`,
            'ms',
            read,
            statistic === 'p99' ? 'measure' : undefined,
          ),
        ),
        series('lost', `${description}, failed or lost`, 'ratio', lostShare, 'errors'),
      ];
    }
  }
}

const maximumIn = cached(({ values, bins }: MeasureCell): number =>
  values
    .concat(Array.from(bins?.values() ?? [], ({ max }) => max))
    .reduce((a, b) => Math.max(a, b), -Infinity),
);
