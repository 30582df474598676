/** Estimates from one run how much an unstated fact could change it. Both estimates are meant to be too high. */

import { OF_TRANSFER } from '../../analysis/cost.js';
import { isRecorded, resultOf } from '../../analysis/observed.js';
import { cellsIn, type Grid, type Period, windowsIn } from '../../analysis/record/grid.js';
import { thinningOf } from '../../analysis/record/scale.js';
import type { Cells, GaugeCell, Member, TimeSeries } from '../../analysis/record/time-series.js';
import type { PodUse } from '../../analysis/results/pods.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { FactWatch } from '../../scenario/defaults/unstated.js';
import { STARTS } from '../../sim/deployments/lifecycle.js';
import { TRAFFIC } from '../../sim/world/wire/traffic.js';
import { timesOf } from './unstated-effects.js';

/** What the run would have at the unfavourable end of the fact. */
export interface FactUse {
  /** In the busiest window: the utilisation of a capacity or of memory, or the number of requests that a time adds to those in progress. For a priced size, the share of the budget that it takes. */
  readonly load: number;
  /** The time that a request may take longer. */
  readonly delay: Duration;
}

const UNUSED: FactUse = { load: 0, delay: 0 };
const UNKNOWN: FactUse = { load: Infinity, delay: Infinity };

/** The windows in which a use is counted, and their length. */
interface Windows {
  readonly grid: Grid;
  readonly periods: readonly Period[];
  readonly step: Duration;
}

/** @param isBrief whether the whole run counts as one window; its own are so short that chance would fill the busiest */
export function useOfFact(group: string, watch: FactWatch, record: RunRecord, isBrief = false): FactUse {
  const { load, delay } = simulatedUse(group, watch, record, isBrief);
  const thinning = watch.transfer ? 1 : thinningOf(record.timeSeries.scale, group);
  return { load: thinning * load, delay };
}

function simulatedUse(group: string, watch: FactWatch, record: RunRecord, isBrief: boolean): FactUse {
  const { seenIn, unit, unfavourable } = watch;
  if (watch.event !== undefined) return timesOf(watch.event, group, record) > 0 ? UNKNOWN : UNUSED;
  if (seenIn === undefined) return UNKNOWN;
  if (seenIn === STARTS) {
    const { starts = 0 } = record.deployments?.find((of) => of.group === group) ?? {};
    return starts > 0 || record.pods?.some((of) => of.group === group && of.killCount > 0) ? UNKNOWN : UNUSED;
  }
  if (seenIn === TRAFFIC.name) {
    const bytes = (isRecorded(record, TRAFFIC) && resultOf(record, TRAFFIC).get(group)) || 0;
    const delay = (bytes * SECOND) / unfavourable;
    return { load: delay / record.timeSeries.grid.step, delay };
  }
  if (watch.transfer !== undefined) {
    const { senders, budget } = watch.transfer;
    const bills = (record.costs ?? []).filter(
      (of) => senders.includes(of.group) && OF_TRANSFER.includes(of.item),
    );
    return {
      load: (sumOf(bills, ({ perMonth }) => perMonth) * unfavourable) / watch.ordinary / budget,
      delay: 0,
    };
  }
  const { resources, unlisted, measures } = record.timeSeries;
  const isOwn = (of: { readonly group: string; readonly name: string }) =>
    of.group === group && of.name === seenIn;
  const members = [...resources, ...unlisted].filter(isOwn).flatMap((each) => each.members);
  if (watch.room !== undefined) {
    const free = freeMemory(watch.room, record.pods?.find((of) => of.group === group)?.memory);
    return { load: (unfavourable * peakOf(members)) / Math.max(1, free), delay: 0 };
  }
  const { grid } = record.timeSeries;
  const windows = isBrief
    ? { grid, periods: [{ from: 0, to: grid.duration }], step: Number(grid.duration) }
    : { grid, periods: windowsIn(grid), step: grid.step };
  if (unit !== 'duration') return ofCapacity(watch, members, windows);
  const counts = [
    ...members.map(({ cells }) => perWindow(windows, cells, ({ offered }) => offered)),
    ...measures.filter(isOwn).map(({ cells }) => perWindow(windows, cells, ({ count }) => count)),
  ];
  return ofTime(watch, counts, windows, record.timeSeries);
}

const perWindow = <Cell>(
  { grid, periods }: Windows,
  cells: Cells<Cell>,
  read: (cell: Cell) => number,
): number[] => periods.map((window) => sumOf(cellsIn(grid, cells, window), read));

/** The most jobs that one node has held. */
const peakOf = (members: readonly Member[]): number =>
  members
    .flatMap(({ cells }) => cells)
    .reduce((most, cell) => Math.max(most, cell ? cell.busyMax + cell.queueMax : 0), 0);

/** The bytes that the fullest node had left, below `room` and in its heap. */
function freeMemory(room: number, memory: PodUse['memory']): number {
  const { peak_bytes = 0, heap } = memory ?? {};
  const inHeap = heap ? heap.limit_bytes - Math.max(0, ...heap.peaks.map((each) => each ?? 0)) : Infinity;
  return Math.min(room - peak_bytes, inHeap);
}

/** A count is a number of servers. Any other capacity is the speed of one server. */
function ofCapacity(
  { unit, ordinary, unfavourable }: FactWatch,
  members: readonly Member[],
  windows: Windows,
): FactUse {
  const factor = (unit === 'count' ? 1 : ordinary) / unfavourable;
  const uses = members.map((member): FactUse => {
    const { cells } = member;
    const all = cells.filter((cell): cell is GaugeCell => cell !== undefined);
    // A meter may report a share of its server.
    const peak = factor * Math.ceil(peakOf([member]));
    if (peak === 0) return UNUSED;
    const service =
      sumOf(all, ({ busy }) => busy) /
      Math.max(
        1,
        sumOf(all, ({ offered }) => offered),
      );
    const busiest = Math.max(...perWindow(windows, cells, ({ busy }) => busy));
    return { load: (factor * busiest) / windows.step, delay: Math.max(0, peak - 1) * service };
  });
  return uses.reduce(greaterUse, UNUSED);
}

/** @param counts how often each node spends the time in each window */
function ofTime(
  { favourable, unfavourable }: FactWatch,
  counts: readonly number[][],
  { periods, step }: Windows,
  series: TimeSeries,
): FactUse {
  const sums = periods.map((_, i) => sumOf(counts, (each) => each[i]!));
  const total = sumOf(sums);
  if (total === 0) return UNUSED;
  const clients = series.flows.filter(({ kind }) => kind === 'client');
  const operations = sumOf(clients, ({ cells }) => sumOf(cells, (cell) => cell?.due ?? 0));
  const spread = unfavourable - favourable;
  return {
    load: (spread * Math.max(...sums)) / step,
    delay: spread * Math.max(1, total / (operations || total)),
  };
}

export const greaterUse = (a: FactUse, b: FactUse): FactUse => ({
  load: Math.max(a.load, b.load),
  delay: Math.max(a.delay, b.delay),
});
