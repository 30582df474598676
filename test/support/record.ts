/** Writes and reads the record of a run, for tests that have only a list of operations or a world. */

import type { Operation } from '../../src/analysis/history/history.js';
import type { Metrics } from '../../src/analysis/metrics/metrics.js';
import { auditProblems, nodesIn, operationsIn } from '../../src/analysis/metrics/of-record.js';
import {
  ALL_TIME,
  createGrid,
  type Grid,
  measuredPeriod,
  type Period,
} from '../../src/analysis/record/grid.js';
import { type Ending, OK, type OpenOperation } from '../../src/analysis/record/operations.js';
import { SeriesRecorder } from '../../src/analysis/record/recorder.js';
import type { Resource, TimeSeries } from '../../src/analysis/record/time-series.js';
import type { FaultRecord } from '../../src/analysis/run-record.js';
import { sumOf } from '../../src/kernel/collect.js';
import type { World } from '../../src/sim/world/world.js';

export type Timed = Pick<Operation, 'f' | 'outcome' | 'invokedAt'> & Partial<Operation>;

type Clients = readonly { readonly name: string; readonly operations: readonly Timed[] }[];

export interface RunTimes {
  readonly warmUp: number;
  readonly duration: number;
  readonly faults: readonly Period[];
  /** By default the duration. A run never ends before the last of its responses. */
  readonly endedAt?: number;
}

function endingOf({ outcome, no, degraded, restarted, code, error, node }: Timed): Ending {
  if (outcome === 'ok') return OK;
  return {
    outcome: no ? 'no' : degraded ? 'degraded' : restarted ? 'restarted' : outcome,
    code,
    error: typeof error === 'string' ? error : undefined,
    isTimeout: outcome === 'info' && code === 'timeout' && node === undefined,
  };
}

/** Records operations in the order of time, as a run does. */
export function recordOperations(clients: Clients, times: RunTimes, faults: readonly FaultRecord[] = []) {
  const grid = createGrid(times);
  const clock = { now: 0 };
  const recorder = new SeriesRecorder(grid.borders, clock);
  const activeSince = (since: number) =>
    times.faults.some(({ from, to }) => from <= clock.now && to >= since);
  const events: { readonly at: number; run(): void }[] = [];
  for (const { name, operations } of clients) {
    const group = recorder.operations(name, {
      outages: 'by name',
      ...(times.faults.length > 0 && { faults: { activeSince } }),
    });
    for (const each of operations) {
      let open: OpenOperation;
      events.push({
        at: each.intendedAt ?? each.invokedAt,
        run: () => (open = group.begin(each.name ?? each.f, each.key)),
      });
      if (each.completedAt !== undefined)
        events.push({ at: each.completedAt, run: () => group.end(open, endingOf(each)) });
    }
  }
  for (const { at, run } of events.sort((a, b) => a.at - b.at)) {
    clock.now = at;
    run();
  }
  clock.now = Math.max(clock.now, times.endedAt ?? times.duration);
  for (const group of recorder.clients.values()) group.recordUnfinished(false);
  const outages = [...recorder.clients.values()].flatMap((each) =>
    each.outagesIn(measuredPeriod(grid), faults),
  );
  return { timeSeries: recorder.read(grid), outages };
}

/** The metrics of a run in which the client group `app` has these operations. */
export const metricsOfOperations = (operations: readonly Timed[], times: RunTimes): Metrics =>
  operationsIn(
    recordOperations([{ name: 'app', operations }], times).timeSeries,
    measuredPeriod(times),
    times,
  );

/** The record of a world up to now. By default it has one window, which includes the present instant. */
export function recordOf({ recorder, stations, kernel }: World, grid?: Grid): TimeSeries {
  const duration = kernel.now + 1;
  return recorder.provisionally(() => {
    stations.recordUnfinished();
    return recorder.read(grid ?? createGrid({ warmUp: 0, duration }, recorder.borders, duration));
  });
}

export const stationsOf = ({ resources }: TimeSeries): Resource[] =>
  resources.filter(({ station }) => station);

/** What the audits of all stations find. */
export const problemsIn = (record: TimeSeries): string[] =>
  stationsOf(record).flatMap((each) => auditProblems(record, each));

/** What has become of the jobs of each station, over the whole run. */
export const jobsIn = (record: TimeSeries) =>
  stationsOf(record).map(({ group, name, visits }) => {
    const nodes = nodesIn(record, group, name, ALL_TIME);
    const cells = visits.flatMap((each) => each.cells).filter((cell) => cell !== undefined);
    return {
      group,
      resource: name,
      arrivals: sumOf(nodes, ({ offered }) => offered),
      completed: sumOf(nodes, ({ completed }) => completed),
      dropped: sumOf(cells, ({ dropped }) => sumOf([...(dropped?.values() ?? [])])),
      inSystem: sumOf(cells, ({ unfinished }) => unfinished),
    };
  });

/** The use of a station at each node, in the measured period. */
export const useOfNodes = (record: TimeSeries, group: string, resource: string) =>
  nodesIn(record, group, resource, measuredPeriod(record.grid));

export const arrivalsByNode = (record: TimeSeries, group: string, resource: string): number[] =>
  useOfNodes(record, group, resource).map(({ offered }) => offered);

/** The mean number of busy servers at the first node of a group. */
export const meanBusy = (record: TimeSeries, group: string, resource: string): number =>
  useOfNodes(record, group, resource)[0]!.busy / (record.end - record.grid.warmUp);
