/**
 * The in-memory Raft log, which holds the entries after the latest snapshot (§5.3).
 *
 * Indices start at 1; a lookup outside the log returns `undefined` or term -1.
 */
import { countHolding, objectList } from '../../../src/model/index.js';
import type { Entry } from './messages.js';

export interface Log {
  /** Index and term of the last entry that the snapshot covers. Both are 0 if there is no snapshot. */
  snapshotIndex: number;
  snapshotTerm: number;
  /** The entry with index `snapshotIndex + 1 + i` is at `i`. */
  readonly entries: Entry[];
}

export const lastIndex = (log: Log): number => log.snapshotIndex + log.entries.length;

export const lastTerm = (log: Log): number =>
  log.entries.length === 0 ? log.snapshotTerm : log.entries[log.entries.length - 1]!.term;

export function entryAt({ entries, snapshotIndex }: Log, index: number): Entry | undefined {
  const at = index - snapshotIndex - 1;
  return at >= 0 && at < entries.length ? entries[at] : undefined;
}

/** Term of the entry at `index`, -1 if it is not in the log. */
export function termAt(log: Log, index: number): number {
  if (index === log.snapshotIndex) return log.snapshotTerm;
  return entryAt(log, index)?.term ?? -1;
}

/**
 * Whether a candidate's log is at least as up to date as `log`. The last terms are compared first, then the lengths
 * (§5.4.1).
 */
export function isUpToDate(log: Log, candidateIndex: number, candidateTerm: number): boolean {
  const ownTerm = lastTerm(log);
  return candidateTerm > ownTerm || (candidateTerm === ownTerm && candidateIndex >= lastIndex(log));
}

/** At most `max` entries, from `index` on. */
export function entriesFrom(log: Log, index: number, max: number): readonly Entry[] {
  const start = index - log.snapshotIndex - 1;
  if (start >= log.entries.length || max === 0) return NOTHING;
  if (start === log.entries.length - 1) return [log.entries[start]!];
  return log.entries.slice(start, start + max);
}

/** Returns the first index whose term is at least `term`, or the last index plus 1 if there is none. */
export function firstOfTerm(log: Log, term: number): number {
  return log.snapshotIndex + 1 + countHolding(log.entries.length, (i) => log.entries[i]!.term < term);
}

/** The last index whose term is `term`, or -1. */
export function lastOfTerm(log: Log, term: number): number {
  const last = firstOfTerm(log, term + 1) - 1;
  return termAt(log, last) === term ? last : -1;
}

/** Removes the entries that a snapshot up to `index` covers. */
export function compact(log: Log, index: number, term: number): void {
  log.entries.splice(0, index - log.snapshotIndex);
  log.snapshotIndex = index;
  log.snapshotTerm = term;
}

const NOTHING: readonly Entry[] = objectList();
