/** A log of numbered entries on disk, with group commit. */
import { objectList } from '../../src/model/index.js';
import { noteWritten } from './engine/store.js';
import { finishSync, type GroupCommit, noWrites, type SyncContext, startSync } from './group-commit.js';

/** An entry with its index, from 1. */
export interface Numbered {
  readonly index: number;
  readonly epoch: number;
}

/** The start of a log, whose entries are no longer in memory. */
export interface Freed {
  readonly length: number;
  /** The index at which each epoch starts. */
  readonly starts: readonly Numbered[];
}

export const NOTHING_FREED: Freed = { length: 0, starts: [] };

export interface Entries<Entry> {
  freed: Freed;
  /** The entries after the freed ones. */
  readonly log: Entry[];
}

export interface DurableLog<Entry> extends Entries<Entry>, GroupCommit {
  /**
   * `durableIndex` is the index of the last durable entry. `syncingIndex` is the last index that the sync in progress
   * covers.
   */
  durableIndex: number;
  syncingIndex: number;
}

/** The parts of `Context` that the log uses. */
interface Ctx extends SyncContext {
  readonly disk: SyncContext['disk'] & {
    log(name: string): readonly unknown[];
    append(name: string, record: unknown): void;
    truncate(name: string, length: number): void;
  };
  sometimes(condition: 'entries are cut from a log'): void;
}

/**
 * Reads the log when a node starts. Entries after the first gap are discarded, because a crash interrupted their
 * write.
 */
export function openLog<Entry extends Numbered>(
  { disk }: Pick<Ctx, 'disk'>,
  freed = NOTHING_FREED,
): DurableLog<Entry> {
  const records = disk.log('log') as readonly Entry[];
  const log = objectList<Entry>();
  for (const entry of records) {
    if (entry?.index !== freed.length + log.length + 1) break;
    log.push(entry);
  }
  if (records.length > log.length) disk.truncate('log', log.length);
  return { freed, log, durableIndex: freed.length + log.length, syncingIndex: 0, ...noWrites() };
}

/** Returns the epoch of the entry at `index`. The result is 0 for index 0, and -1 if there is no such entry. */
export function epochAt(entries: Entries<Numbered>, index: number): number {
  if (index > entries.freed.length) return entryAt(entries, index)?.epoch ?? -1;
  const { starts } = entries.freed;
  for (let i = starts.length - 1; i >= 0; i--) if (starts[i]!.index <= index) return starts[i]!.epoch;
  return 0;
}

export const entryAt = <Entry>({ freed, log }: Entries<Entry>, index: number): Entry | undefined =>
  log[index - freed.length - 1];

export const lastIndexOf = ({ freed, log }: Entries<unknown>): number => freed.length + log.length;

/** The entries after the index `after` and up to `last`, without the freed ones. */
export const entriesBetween = <Entry>({ freed, log }: Entries<Entry>, after: number, last: number): Entry[] =>
  log.slice(Math.max(0, after - freed.length), Math.max(0, last - freed.length));

export function store<Entry>(state: DurableLog<Entry>, entry: Entry, ctx: Ctx): void {
  state.log.push(entry);
  ctx.disk.append('log', entry);
  noteWritten(ctx, entry);
  state.writes += 1;
}

/** Truncates the log to its first `length` entries. */
export function cut(state: DurableLog<unknown>, length: number, ctx: Ctx): void {
  ctx.sometimes('entries are cut from a log');
  state.log.length = length - state.freed.length;
  ctx.disk.truncate('log', state.log.length);
  state.writes += 1;
  state.durableIndex = Math.min(state.durableIndex, length);
  state.syncingIndex = Math.min(state.syncingIndex, length);
}

/** Starts a sync if one is due. Call it after every handler. */
export function syncLog(state: DurableLog<unknown>, ctx: Ctx): void {
  if (startSync(state, ctx)) state.syncingIndex = lastIndexOf(state);
}

/** Records that a sync is complete. Returns false if a later sync has replaced it. */
export function logSynced(state: DurableLog<unknown>, writes: number): boolean {
  if (!finishSync(state, writes)) return false;
  state.durableIndex = Math.max(state.durableIndex, state.syncingIndex);
  return true;
}
