/**
 * Checks registers for causal consistency by searching for the "bad patterns" of histories with unique values.
 *
 * A. Bouajjani, C. Enea, R. Guerraoui, J. Hamza, "On verifying causal consistency", POPL 2017, §5: with unique values,
 * a history is causally consistent (CC) if and only if it has none of ThinAirRead, CyclicCO, WriteCOInitRead and
 * WriteCORead. A compare-and-set also reads the value that it replaces.
 */
import { countHolding } from '../../../kernel/collect.js';
import { NONE, type SessionHistory, seenBy } from '../sessions/history.js';
import type { Finding, NotFound } from './finding.js';
import { happenedIn, type Lanes, type Link, lanesOf } from './lanes.js';
import { type Past, pastOf } from './past.js';
import { countWithin, type Written, writtenIn } from './written.js';

/** An operation that took effect, and the version that it saw. */
export interface Seen {
  readonly read: number;
  readonly version: number;
}

export interface Registers {
  readonly history: SessionHistory;
  readonly lanes: Lanes;
  readonly seen: readonly Seen[];
  /** Links from each version to the operations that saw it. */
  readonly links: readonly Link[];
  readonly written: readonly (readonly Written[])[];
}

export function registersOf(history: SessionHistory): Registers {
  const { operations, saw, replaces } = history;
  const happened = happenedIn(history);
  const lanes = lanesOf(history, happened);
  const seen: Seen[] = [];
  for (let read = 0; read < operations.length; read++) {
    const version = saw[read] === NONE ? replaces[read]! : saw[read]!;
    if (happened[read] === 1 && version !== NONE && version !== read) seen.push({ read, version });
  }
  const links = seen
    .filter(({ version }) => version < operations.length)
    .map(({ read, version }) => ({ from: version, to: read }));
  return { history, lanes, seen, links, written: writtenIn(history, lanes) };
}

/** Finds a violation among the reads that the predicate `of` selects. A causal cycle is always reported. */
export function findInRegisters(
  registers: Registers,
  of: (operation: number) => boolean,
): Finding | NotFound {
  const { history, lanes, seen, links, written } = registers;
  const unwrittenRead = findUnwrittenRead(history, of);
  if (unwrittenRead !== NONE) return { kind: 'unwritten', read: unwrittenRead };
  const past = pastOf(lanes, links);
  if (past.kind !== 'past') return past.kind === 'cycle' ? past : 'too large';
  for (const { read, version } of seen) {
    if (!of(read)) continue;
    const by = overwriterOf(read, version, { history, past, written });
    if (by !== NONE) return { kind: 'overwritten', read, version, by };
  }
  return 'nothing';
}

/** Finds a read of a value that was never written. Returns {@link NONE} if there is no such read. */
export function findUnwrittenRead(history: SessionHistory, of: (operation: number) => boolean): number {
  const { operations, key } = history;
  return operations.findIndex((operation, i) => {
    const shown = key[i] === NONE ? undefined : seenBy(operation);
    return shown !== undefined && history.isUnwritten(key[i]!, shown) && of(i);
  });
}

interface Known {
  readonly history: SessionHistory;
  readonly past: Past;
  readonly written: readonly (readonly Written[])[];
}

/**
 * Finds a write that is causally after the version that the read saw, and causally before the read. It is enough to
 * check the last candidate write of each lane.
 */
function overwriterOf(read: number, version: number, { history, past, written }: Known): number {
  const isFirst = version >= history.operations.length;
  for (const own of written[history.key[read]!]!) {
    const count = countWithin(own, past.reach(read, own.lane));
    if (count === 0) continue;
    const last = own.operations[count - 1]!;
    if (last === version || (!isFirst && past.cannotBeBefore(version, last))) continue;
    if (isFirst || past.before(version, last)) return last;
  }
  return NONE;
}

/**
 * Returns the additional links that any total order of the operations must respect. Writes in a read's causal past come
 * before the version that the read saw, and writes after that version come after the read (P. Gibbons and E. Korach,
 * "Testing shared memories", 1997, §4.2). Links that are already known are left out.
 */
export function forcedBy({ history, seen, written }: Registers, past: Past): Link[] {
  const forced: Link[] = [];
  for (const { read, version } of seen) {
    const isFirst = version >= history.operations.length;
    for (const { lane, operations, places } of written[history.key[read]!]!) {
      const count = countWithin({ lane, operations, places }, past.reach(read, lane));
      const last = count === 0 ? version : operations[count - 1]!;
      if (!isFirst && last !== version && !past.before(last, version))
        forced.push({ from: last, to: version, forced: true });
      const earlier = isFirst
        ? 0
        : countHolding(
            operations.length,
            (i) => operations[i] === version || !past.before(version, operations[i]!),
          );
      const next = operations[earlier] === read ? operations[earlier + 1] : operations[earlier];
      if (next !== undefined && next !== read && !past.before(read, next))
        forced.push({ from: read, to: next, forced: true });
    }
  }
  return forced;
}
