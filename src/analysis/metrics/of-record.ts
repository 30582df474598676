/** Queries the record for the metrics of clients and resources in any period of its grid. */

import { greatest, joined, numbersFrom, sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { durationCount, durationSum, histogramOf } from '../record/durations.js';
import { GAUGE } from '../record/gauge.js';
import { ALL_TIME, cellAt, cellsIn, type Grid, type Period, windowsIn } from '../record/grid.js';
import { areasIn, validatedAreaIn } from '../record/key-use.js';
import { lengthOf, totalIn } from '../record/query.js';
import type { FlowCell, MeterSeries, Resource, TimeSeries, VisitCell } from '../record/time-series.js';
import type { DeploymentRecord, RunRecord } from '../run-record.js';
import { type NodeLoads, nodeLoadsOf, PIECES } from './busiest-node.js';
import { countOf, recordBeyond, recordEqualValues } from './histogram.js';
import {
  createOutcomes,
  emptyMetrics,
  entryOf,
  type MeasuredTime,
  type Metrics,
  mergeOutcomes,
  type OperationStats,
  windowAt,
} from './metrics.js';
import { emptyResource, type ResourceMetrics } from './resource.js';
import {
  addCounts,
  emptyStation,
  mergeVisits,
  type StationMetrics,
  type StationWindow,
  type Visits,
} from './station.js';
import { windowOf } from './windows.js';

export interface Circumstances {
  readonly faults: readonly Period[];
  /** When client groups start and stop. */
  readonly clients?: readonly { readonly name: string; readonly from: Instant; readonly until: Instant }[];
}

/** The metrics of the clients, by the name of the operation or by the class of its key. */
export function operationsIn(
  { grid, end, flows }: TimeSeries,
  period: Period,
  { faults, clients = [] }: Circumstances,
  by: 'part' | 'keyClass' = 'part',
): Metrics {
  const metrics = { ...emptyMetrics({ warmUp: period.from, duration: period.to }), step: grid.step, runs: 1 };
  const spans = joined(faults.toSorted((a, b) => a.from - b.from));
  const measured = (start: Instant, until: Instant): MeasuredTime => {
    const overlap = ({ from, to }: Period) =>
      Math.max(0, Math.min(to, until, period.to, end) - Math.max(from, start, period.from));
    const during = sumOf(spans, overlap);
    return { during, outside: overlap(period) - during };
  };
  Object.assign(metrics.time, measured(0, Infinity));
  for (const { name, from, until } of clients) metrics.activeTime.set(name, measured(from, until));
  for (const { kind, group, [by]: name, isDuringFaults, cells } of flows) {
    if (kind !== 'client' || name === undefined) continue;
    const { until = Infinity } = clients.find((each) => each.name === group) ?? {};
    for (let i = cellAt(grid, period.from); grid.borders[i]! < period.to; i++) {
      const cell = cells[i];
      if (cell === undefined) continue;
      const responses = grid.borders[i]! < until ? cell.completed : 0;
      const entry = entryOf(metrics, group, name);
      const total = isDuringFaults ? entry.during : entry.outside;
      addCell(cell, responses, total, windowAt(entry, windowOf(metrics, grid.borders[i]!)));
      if (cell.others) histogramOf([cell.others.failures], entry.failures);
    }
  }
  return metrics;
}

const NO_OUTCOMES = createOutcomes();

function addCell(cell: FlowCell, responses: number, total: OperationStats, window: OperationStats): void {
  const { due: outcomes = NO_OUTCOMES, ended: endings = NO_OUTCOMES } = cell.others ?? {};
  for (const stats of [total, window]) {
    recordBeyond(histogramOf([cell], stats.latency), cell.failed);
    stats.responses += responses;
  }
  mergeOutcomes(total, outcomes);
  total.ok += durationCount(cell) - outcomes.no - outcomes.degraded;
  mergeOutcomes(window, {
    ...endings,
    timedOut: outcomes.timedOut,
    shortestTimeout: outcomes.shortestTimeout,
  });
  window.ok += cell.completed - endings.no - endings.degraded;
}

/** The use of a station at each node of its group. */
export function nodesIn(
  { grid, resources, unlisted }: TimeSeries,
  group: string,
  name: string,
  period: Period,
) {
  const { members = [] } =
    [...resources.filter(({ station }) => station), ...unlisted].find(
      (each) => each.group === group && each.name === name,
    ) ?? {};
  return members.map((member) => ({ node: member.node, ...totalIn(GAUGE, grid, [member], period) }));
}

export const stationsIn = (record: TimeSeries, period: Period): StationMetrics[] =>
  record.resources.flatMap((each) => (each.station ? stationIn(record, each, period) : []));

function stationIn(record: TimeSeries, resource: Resource, period: Period): StationMetrics {
  const { grid } = record;
  const { group, name, members, visits, queueLimit = Infinity } = resource;
  const servers = sumOf(members, ({ capacity }) => capacity);
  const station = emptyStation({ group, resource: name, servers, queueLimit, ...resource.station! });
  for (const { jobClass, cells } of visits) {
    const own = cellsIn(grid, cells, period);
    const times = visitsOf(own);
    mergeVisits(station.all, times);
    if (jobClass !== undefined && own.length > 0) station.classes.set(jobClass, times);
    for (const { dropped = [] } of own) addCounts(station.dropped, dropped);
    station.queueFull += sumOf(own, ({ queueFull }) => queueFull);
  }
  const { waiting, busy, present, offered, completed } = totalIn(GAUGE, grid, members, period);
  const nodes = nodesIn(record, group, name, period);
  const busiest = greatest(nodes, (each) => each.present)!;
  return {
    ...station,
    time: Math.max(0, lengthOf(record, period)),
    uptime: uptimeIn(record, group, period),
    arrivals: offered,
    completed: countOf(station.all.sojourn),
    served: completed,
    areas: { waiting, busy, present },
    busiest: busiest.present,
    busiestBusy: greatest(nodes, (each) => each.busy)!.busy,
    busiestNodes: new Map([[busiest.node, 1]]),
    hottest: greatest(nodes, (each) => each.offered)!.offered,
    loads: loadsIn(grid, members, period),
    windows: windowsIn(grid, period.to).map((window) => stationWindow(grid, resource, window)),
  };
}

/** The busy time of the nodes, in units of `capacity`. If the period has too few cells to validate the busiest, earlier cells help. */
function loadsIn(grid: Grid, members: Resource['members'], period: Period, capacity = 1): NodeLoads[] {
  if (members.length < 2 || period.to <= 0 || capacity === Infinity) return [];
  const end = cellAt(grid, period.to - 1) + 1;
  const loadsFrom = (first: number) => {
    const steps = numbersFrom(0, end - first);
    return nodeLoadsOf(
      members.map(({ cells }) => steps.map((i) => (cells[first + i]?.busy ?? 0) / capacity)),
    );
  };
  const first = cellAt(grid, period.from);
  const own = loadsFrom(first);
  if (end - first >= PIECES / 2 || own.mean === 0) return [own];
  const longer = loadsFrom(Math.max(0, end - PIECES));
  const scale = own.mean / longer.mean;
  const validated = Math.min(own.highest, scale * longer.validated);
  const noise = Math.max(
    scale * scale * longer.noise,
    own.variance - scale * scale * (longer.variance - longer.noise),
  );
  return [{ ...own, validated, noise }];
}

function visitsOf(cells: readonly VisitCell[]): Visits {
  const sojourn = histogramOf(cells);
  const wait = histogramOf(cells.map(({ waits }) => waits));
  recordEqualValues(wait, 0, countOf(sojourn) - countOf(wait));
  const delayed = sumOf(cells, (cell) => cell.delayed + cell.unservedDelayed);
  return { wait, sojourn, delayed, unserved: sumOf(cells, ({ unserved }) => unserved) };
}

function stationWindow(grid: Grid, { members, visits }: Resource, period: Period): StationWindow {
  const { waiting, busy, present } = totalIn(GAUGE, grid, members, period);
  const window = { waiting, busy, present, customers: 0, delayed: 0, dropped: 0, waitSum: 0, sojournSum: 0 };
  for (const { cells } of visits)
    for (const cell of cellsIn(grid, cells, period)) {
      window.customers += durationCount(cell);
      window.delayed += cell.delayed;
      if (cell.dropped) window.dropped += sumOf([...cell.dropped.values()]);
      window.waitSum += durationSum(cell.waits);
      window.sojournSum += durationSum(cell);
    }
  return window;
}

/** The time integral of the number of running nodes of a group. */
export function uptimeIn({ grid, resources }: TimeSeries, group: string, period: Period): number {
  const { members = [] } = resources.find((each) => each.kind === 'nodes' && each.group === group) ?? {};
  return totalIn(GAUGE, grid, members, period).busy;
}

/** Relative tolerance between the two sides of Little's law. */
const LITTLE_TOLERANCE = 1e-9;

/**
 * Checks that the counts of a station balance over the whole run, and obey Little's law (Operations Research 9(3), 1961):
 * the time integral of the number of jobs, from the gauges, equals the sum of their times, from the visits. Any problem
 * is a bug in Foretell.
 */
export function auditProblems({ grid }: TimeSeries, resource: Resource): readonly string[] {
  const { group, name, members, visits } = resource;
  const { present, customers, dropped, sojournSum } = stationWindow(grid, resource, ALL_TIME);
  const { offered } = totalIn(GAUGE, grid, members, ALL_TIME);
  const cells = visits.flatMap((each) => cellsIn(grid, each.cells, ALL_TIME));
  const inSystem = sumOf(cells, ({ unfinished }) => unfinished);
  const times = sojournSum + sumOf(cells, ({ unservedTime }) => unservedTime);
  const problems: string[] = [];
  if (offered !== customers + dropped + inSystem)
    problems.push(
      `${offered} arrived, but ${customers} completed, ${dropped} were dropped and ${inSystem} are still present`,
    );
  // Negated so that NaN counts as a problem.
  if (!(Math.abs(present - times) <= LITTLE_TOLERANCE * times))
    problems.push(
      `Little's law is violated: the number of jobs adds up to ${present} ns, but their times to ${times} ns`,
    );
  return problems.map((problem) => `${group}'s ${name}: ${problem}`);
}

/** The metrics of pools, and of the resources that models report. `deployments` are the groups that change size. */
export const metersIn = (
  record: TimeSeries,
  period: Period,
  deployments: readonly DeploymentRecord[] = [],
): ResourceMetrics[] =>
  record.meters.map((meter) => {
    const { grid } = record;
    const { members, keys, capacity } = meter;
    const { offered, completed, rejected, waiting, busy, spare, busiestKey } = totalIn(
      GAUGE,
      grid,
      members,
      period,
    );
    const deployment = deployments.find(({ group }) => group === meter.group);
    const running = uptimeIn(record, meter.group, period) / lengthOf(record, period) || meter.nodes;
    const mean = busy / running / (deployment ? 1 : Math.max(1, members.length / meter.nodes));
    // In a group that changes size, the node with the largest total is merely the one that has existed longest.
    const isAveraged = deployment?.keepsNodes === false;
    const busiest = (isAveraged ? [] : members).reduce(
      (most, each) => Math.max(most, totalIn(GAUGE, grid, [each], period).busy),
      mean,
    );
    return {
      ...emptyResource(meter),
      time: Math.max(0, lengthOf(record, period)),
      offered,
      completed,
      rejected,
      waiting,
      ...(keys.classes.length + busiestKey > 0
        ? busiestKeysIn(meter, period)
        : {
            busy: mean / capacity,
            busiest: busiest / capacity,
            ...(isAveraged ? { isAveraged } : { loads: loadsIn(grid, members, period, capacity) }),
          }),
      ...(meter.isBatched && { spare: spare / members.length / capacity }),
      windows: windowsIn(grid, period.to)
        .map((window) => totalIn(GAUGE, grid, members, window))
        .map(({ waiting, busy, offered, completed, rejected }) => ({
          waiting,
          busy,
          offered,
          completed,
          dropped: rejected,
        })),
    };
  });

function busiestKeysIn({ keys, capacity, isRate }: MeterSeries, period: Period) {
  const busiestByClass = new Map<string, number>();
  let busiest = 0;
  const areas = areasIn(keys, period);
  for (let i = 0; i < areas.length; i++) {
    const keyClass = keys.classes[i];
    const busy = areas[i]! / capacity;
    busiest = Math.max(busiest, busy);
    if (keyClass !== undefined && busy > (busiestByClass.get(keyClass) ?? 0))
      busiestByClass.set(keyClass, busy);
  }
  return {
    busy: busiest,
    busiest,
    ...(isRate && { validated: validatedAreaIn(keys, period) / capacity }),
    ...(busiestByClass.size > 0 && { busiestByClass }),
  };
}

/** The counters that have counted in a period. */
export const countersIn = ({ grid, counters }: TimeSeries, period: Period): RunRecord['counters'] =>
  counters.flatMap(({ node, name, cells }) => {
    const own = cellsIn(grid, cells, period);
    return own.length === 0 ? [] : { node, name, value: sumOf(own, ({ sum }) => sum) };
  });
