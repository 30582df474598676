/** The state of a task: its position in each partition, its watermark and its windows. A checkpoint is a copy of it. */
import type { Instant } from '../../../src/model/index.js';
import type { LogRecord, PartitionName } from '../protocol.js';
import type { Params } from './params.js';

export interface Source {
  readonly partition: PartitionName;
  offset: number | 'earliest';
  /** The latest event time that was read. */
  latest: Instant;
  isIdle: boolean;
}

/** The event count of one key in one window, and the count that was last written to the sink. */
export interface Pane {
  count: number;
  emitted: number;
}

export interface Task {
  readonly sources: readonly Source[];
  watermark: Instant;
  /** The windows that still accept events, in order of time. Panes are indexed by {@link rowOf}. */
  readonly windows: { readonly end: Instant; hasFired: boolean; readonly panes: Record<string, Pane> }[];
}

/** Writes a result to the sink. */
export type Emit = (end: Instant, row: string, pane: Pane) => void;

export const BEFORE_ALL = Number.MIN_SAFE_INTEGER;

export const newTask = (partitions: readonly PartitionName[]): Task => ({
  sources: partitions.map((partition) => ({
    partition,
    offset: 'earliest',
    latest: BEFORE_ALL,
    isIdle: false,
  })),
  watermark: BEFORE_ALL,
  windows: [],
});

/** A window includes its start and excludes its end. */
export const windowEndOf = (time: Instant, size: number): Instant => (Math.floor(time / size) + 1) * size;

/** Events are not shuffled between tasks, so a key that occurs in several partitions has a result for each. */
export const rowOf = (partition: PartitionName, { key }: LogRecord): string =>
  `key ${JSON.stringify(key)} of ${partition}`;

/** Counts an event in its window. Returns false if the event is too late, and is dropped. */
export function add(task: Task, source: Source, record: LogRecord, params: Params, emit: Emit): boolean {
  const time = record.timestamp;
  const end = windowEndOf(time, params.windowSize);
  if (end + params.allowedLateness <= task.watermark) return false;
  const { windows } = task;
  let place = windows.findLastIndex((each) => each.end <= end);
  if (windows[place]?.end !== end)
    windows.splice(++place, 0, { end, hasFired: end <= task.watermark, panes: {} });
  const { panes, hasFired } = windows[place]!;
  const row = rowOf(source.partition, record);
  panes[row] ??= { count: 0, emitted: 0 };
  panes[row].count++;
  if (hasFired) fire(end, row, panes[row], emit);
  if (time > source.latest) {
    source.latest = time;
    advance(task, params, emit);
  }
  return true;
}

/** Moves the watermark to the minimum of the active partitions, emits the windows that it passes, and drops expired ones. */
export function advance(task: Task, { watermarkDelay, allowedLateness }: Params, emit: Emit): void {
  let slowest = Infinity;
  for (const { latest, isIdle } of task.sources) if (!isIdle) slowest = Math.min(slowest, latest);
  // If all partitions are idle, the order in which they became idle must not matter (FLINK-7728).
  if (slowest === Infinity) slowest = Math.max(...task.sources.map(({ latest }) => latest));
  task.watermark = Math.max(task.watermark, slowest - watermarkDelay);
  const { windows, watermark } = task;
  for (const window of windows) {
    if (window.end > watermark) break;
    if (window.hasFired) continue;
    window.hasFired = true;
    for (const [row, pane] of Object.entries(window.panes)) fire(window.end, row, pane, emit);
  }
  while (windows.length > 0 && windows[0]!.end + allowedLateness <= watermark) windows.shift();
}

function fire(end: Instant, row: string, pane: Pane, emit: Emit): void {
  emit(end, row, pane);
  pane.emitted = pane.count;
}
