/** Queries the record for the metrics of edges, nodes and resources in one period. */

import { sumOf } from '../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { EdgeMetrics, NodeMetrics, ResourceMetrics } from '../results/system.js';
import { statisticOf } from './durations.js';
import type { FlowCount } from './flow.js';
import { cellsIn, type Period } from './grid.js';
import { rateIn } from './query.js';
import { resourceSeries, totalOf } from './resource-series.js';
import { factorOf, nodeRatioOf } from './scale.js';
import {
  breakerLevelOf,
  type Flow,
  type FlowCell,
  type Member,
  type Resource,
  type TimeSeries,
} from './time-series.js';

const ERRORS_MAX = 5;
const MEMBERS_MAX = 12;

/** The edges that have carried a request. */
export const edgesIn = ({ flows }: TimeSeries): Flow[] =>
  flows.filter(({ kind, cells }) => kind === 'edge' && cells.some((cell) => cell?.attempts));

/** The metrics of an edge that need no histogram. */
export function edgeCounts(record: TimeSeries, flow: Flow, period: Period) {
  const cells = cellsIn(record.grid, flow.cells, period);
  const total = (field: FlowCount) => sumOf(cells, (cell) => cell[field]);
  const rate = (count: number) => rateIn(record, period, count)?.value ?? 0;
  const share = (part: number, whole: number) => part / Math.max(1, whole);
  const calls = total('due') - total('oneWay');
  const attempts = total('attempts') - total('oneWay');
  const firstCalls = calls - total('repeated');
  return {
    rate_per_s: rate(firstCalls),
    failed: share(total('failed'), calls),
    degraded: share(total('degraded'), calls),
    oneWay_per_s: rate(total('oneWay')),
    attempts_per_s: rate(attempts),
    attemptsFailed: share(total('failedAttempts'), attempts),
    retriesPerCall: share(Math.max(0, attempts - total('hedges') - firstCalls), firstCalls),
    hedgesPerCall: share(total('hedges'), calls),
  };
}

export function edgeMetrics(record: TimeSeries, flow: Flow, period: Period): EdgeMetrics {
  const { group: from, part: to } = flow;
  const cells = cellsIn(record.grid, flow.cells, period);
  const reasons = Map.groupBy(
    cells.flatMap((cell) => [...(cell.reasons ?? [])]),
    ([error]) => error,
  );
  const errors = Array.from(reasons, ([error, own]) => ({
    error,
    count: Math.round(factorOf(record.scale) * sumOf(own, ([, count]) => count)),
  }));
  const breakers = record.resources.find(
    ({ group, name }) => group === from && name === breakerLevelOf(to),
  )?.members;
  return {
    from,
    to,
    ...edgeCounts(record, flow, period),
    errors: errors.sort((a, b) => b.count - a.count).slice(0, ERRORS_MAX),
    p50: percentileOf(cells, 0.5),
    p99: percentileOf(cells, 0.99),
    breakerOpen_s: breakers ? totalOf(record, breakers, period, 'busy') / breakers.length / SECOND : null,
  };
}

function percentileOf(cells: readonly FlowCell[], quantile: number): EdgeMetrics['p99'] {
  const found = statisticOf(
    cells,
    sumOf(cells, ({ failed }) => failed),
    quantile,
  );
  if (found === undefined) return { value_ms: null, missing: 'too few' };
  return found.value === Infinity
    ? { value_ms: null, missing: 'failed' }
    : { value_ms: found.value / MILLISECOND };
}

/** The resources of a group whose limited capacity was used, or at which work has waited. */
export const resourcesAt = ({ resources }: TimeSeries, name: string): Resource[] =>
  resources.filter(
    ({ group, kind, members }) =>
      group === name &&
      kind !== 'nodes' &&
      kind !== 'level' &&
      kind !== 'burst' &&
      members.some(({ capacity, cells }) =>
        cells.some((cell) => cell && (cell.queueMax > 0 || (capacity < Infinity && cell.busy > 0))),
      ),
  );

/** Returns a function that reads the same series as the table of phases. */
export function resourceReader(record: TimeSeries, resource: Resource): (period: Period) => ResourceMetrics {
  const all = resourceSeries(record, resource);
  const { capacity } = resource.members[0]!;
  return (period) => {
    const read = (name: string) =>
      all.find(({ statistic }) => statistic === name)?.valueIn(period)?.value || 0;
    return {
      name: resource.name,
      size: capacity < Infinity ? capacity : null,
      utilisation: capacity < Infinity ? read('busiest') : null,
      queue: read('queue'),
      queueMax: read('queue-max'),
    };
  };
}

export function nodeMetrics(record: TimeSeries, group: string, period: Period): NodeMetrics {
  const nodes = record.resources.find((each) => each.kind === 'nodes' && each.group === group)?.members ?? [];
  const resources = resourcesAt(record, group);
  const rateOf = (own: readonly Member[]) =>
    rateIn(record, period, totalOf(record, own, period, 'completed'))?.value ?? 0;
  const metricsOf = (own: readonly Resource[]) =>
    own.filter(({ members }) => members.length > 0).map((each) => resourceReader(record, each)(period));
  const all = (nodes.length > 1 ? nodes : []).map((each) => ({
    name: each.node,
    rate_per_s: rateOf([each]) / nodeRatioOf(record.scale, group),
  }));
  const busiest = all.toSorted((a, b) => b.rate_per_s - a.rate_per_s).slice(0, MEMBERS_MAX);
  const at = (name: string) =>
    resources.map((each) => ({ ...each, members: each.members.filter(({ node }) => node === name) }));
  return {
    name: group,
    rate_per_s: rateOf(nodes),
    resources: metricsOf(resources),
    members: all
      .filter((each) => busiest.includes(each))
      .map((each) => ({ ...each, resources: metricsOf(at(each.name)) })),
  };
}
