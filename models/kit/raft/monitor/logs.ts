/**
 * Checks the invariants about logs: leader append-only and log matching (§5.3), and joint consensus (§6).
 *
 * Usually only new entries are checked. The whole log is compared with the monitor's copy periodically.
 */
import { isSameSet } from '../membership.js';
import type { Config, Entry } from '../messages.js';
import type { State } from '../state.js';
import { describe, type Found, isSame, type Seen, type Tracker, type Variant } from './tracker.js';

/** The whole log is compared after this many changes, plus a number proportional to its length. */
const CHANGES_MIN = 64;
const CHANGES_PER_ENTRY = 4;

export function checkLog(tracker: Tracker, seen: Seen, state: State): Found {
  const { snapshotIndex, entries } = state.log;
  const last = seen.entries.length - 1;
  const hasGrown =
    snapshotIndex === seen.base &&
    last < entries.length &&
    (last < 0 || entries[last] === seen.entries[last]);
  seen.changes += 1;
  if (staysLeader(seen, state)) tracker.checked['leader-append-only'] += 1;
  let found = hasGrown && !isComparedWhole(seen, state) ? undefined : checkRemoved(tracker, seen, state);
  seen.baseTerm = state.log.snapshotTerm;
  for (let i = seen.entries.length; i < entries.length; i++) {
    const entry = entries[i]!;
    const index = snapshotIndex + 1 + i;
    seen.entries[i] = entry;
    if (index > seen.foundUpTo) seen.wrote.push(state.writes);
    found ??= checkEntry(tracker, seen, entry, index);
    if (entry.command.kind === 'config')
      found ??= checkConfig(tracker, seen, state, entry, entry.command.config);
  }
  return found ?? checkConfigInForce(tracker, seen, state);
}

const isComparedWhole = (seen: Seen, state: State): boolean =>
  seen.changes > CHANGES_MIN + CHANGES_PER_ENTRY * state.log.entries.length;

const staysLeader = (seen: Seen, state: State): boolean =>
  seen.role === 'leader' && state.role === 'leader' && seen.term === state.term;

/** Checks the entries that were replaced, truncated or compacted, and removes them from the copy. */
function checkRemoved(tracker: Tracker, seen: Seen, state: State): Found {
  const end = seen.base + seen.entries.length;
  const from = firstChange(seen, state);
  const found =
    checkAppendOnly(tracker, seen, state, from, end) ??
    checkReplaced(tracker, seen, state, from, end) ??
    checkKept(tracker, seen, state, from);
  if (state.log.snapshotIndex !== seen.base) moveBase(seen, state);
  if (from <= end) seen.foundUpTo = Math.min(seen.foundUpTo, from - 1);
  const kept = Math.max(0, from - seen.base - 1);
  if (seen.entries.length > kept) {
    seen.wrote.length = Math.max(0, seen.wrote.length - (seen.entries.length - kept));
    seen.entries.length = kept;
  }
  return found;
}

/** The first index at which the log differs from the monitor's copy, or the index after their end if they are equal. */
function firstChange(seen: Seen, state: State): number {
  const { snapshotIndex, entries } = state.log;
  const common = Math.min(seen.base + seen.entries.length, snapshotIndex + entries.length);
  const floor = Math.max(seen.base, snapshotIndex);
  if (isComparedWhole(seen, state)) {
    seen.changes = 0;
    let index = floor + 1;
    while (index <= common && at(seen, index) === entries[index - snapshotIndex - 1]) index += 1;
    return index;
  }
  let index = common;
  while (index > floor && at(seen, index) !== entries[index - snapshotIndex - 1]) index -= 1;
  return Math.max(index, floor) + 1;
}

const at = (seen: Seen, index: number): Entry | undefined =>
  index > seen.base ? seen.entries[index - seen.base - 1] : undefined;

/** Updates the monitor's copy when the log starts at a later index, because a snapshot was taken or installed. */
function moveBase(seen: Seen, state: State): void {
  seen.entries.splice(0, state.log.snapshotIndex - seen.base);
  seen.wrote.splice(0, Math.max(0, seen.wrote.length - seen.entries.length));
  seen.base = state.log.snapshotIndex;
}

/** §5.3: a leader never overwrites or deletes entries in its log. */
function checkAppendOnly(tracker: Tracker, seen: Seen, state: State, from: number, end: number): Found {
  if (!staysLeader(seen, state) || from > end || state.log.snapshotIndex >= end) return undefined;
  return {
    rule: 'leader-append-only',
    explanation: `${tracker.name(seen.id)}, leader of term ${state.term}, changed its own log at index ${from}.`,
  };
}

/** Checks that a node does not treat a replacement entry as durable just because the replaced entry was (figure 2). */
function checkReplaced(tracker: Tracker, seen: Seen, state: State, from: number, end: number): Found {
  if (from > end || state.durableIndex < from) return undefined;
  return {
    rule: 'acknowledged-is-stored',
    explanation: `${tracker.name(seen.id)} replaced its log from index ${from} on and treats it as durable up to index ${state.durableIndex} before it was written.`,
  };
}

/** Checks that a completed disk sync covers every entry that the node treats as durable (figure 2). */
export function checkDurable(tracker: Tracker, seen: Seen, state: State): Found {
  const index = state.durableIndex;
  const { wrote } = seen;
  const later = seen.base + seen.entries.length - index;
  if (index <= seen.base || later < 0) return undefined;
  tracker.checked['acknowledged-is-stored'] += 1;
  while (wrote.length > 0 && wrote[0]! <= state.durableWrites) wrote.shift();
  if (wrote.length <= later) return undefined;
  return {
    rule: 'acknowledged-is-stored',
    explanation: `${tracker.name(seen.id)} treats its log as durable up to index ${index}. That entry was disk write number ${wrote.at(-1 - later)}, but only ${state.durableWrites} writes are on disk.`,
  };
}

/** Figure 13: entries after a snapshot are kept only if the log contains the snapshot's last entry. */
function checkKept(tracker: Tracker, seen: Seen, state: State, from: number): Found {
  const { snapshotIndex, snapshotTerm } = state.log;
  if (snapshotIndex <= seen.base || from <= snapshotIndex + 1) return undefined;
  const covered = at(seen, snapshotIndex);
  if (covered === undefined || covered.term === snapshotTerm) return undefined;
  return {
    rule: 'log-matching',
    explanation: `${tracker.name(seen.id)} keeps entries after a snapshot that ends at index ${snapshotIndex} of term ${snapshotTerm}. Its own log had term ${covered.term} at that index, so it should have discarded those entries.`,
  };
}

/**
 * Checks log matching (§5.3): two logs with the same term at an index are identical up to that index. By induction, it is
 * enough to check that entries with the same index and term have the same command and the same preceding term.
 */
function checkEntry(tracker: Tracker, seen: Seen, entry: Entry, index: number): Found {
  const before = at(seen, index - 1);
  const prevTerm = before?.term ?? seen.baseTerm;
  let same = tracker.variants[index];
  while (same !== undefined && same.entry.term !== entry.term) same = same.other;
  if (same === undefined) tracker.variants[index] = { entry, prevTerm, other: tracker.variants[index] };
  else tracker.checked['log-matching'] += 1;
  if (same?.entry === entry && same.prevTerm === prevTerm) return undefined; // checked when it was first seen
  const wrong = mismatch(entry, index, prevTerm, same);
  if (wrong === undefined) return undefined;
  const where = `At index ${index} (term ${entry.term}), ${tracker.name(seen.id)} holds`;
  return { rule: 'log-matching', explanation: `${where} ${wrong}` };
}

/** Describes how an entry violates log matching, as the end of a sentence. Returns `undefined` if it does not. */
function mismatch(
  entry: Entry,
  index: number,
  prevTerm: number,
  same: Variant | undefined,
): string | undefined {
  if (entry.index !== index) return `an entry that was made for index ${entry.index}.`;
  if (prevTerm > entry.term) return `an entry that follows an entry from the later term ${prevTerm}.`;
  if (same === undefined) return undefined;
  if (!isSame(same.entry, entry)) {
    return `"${describe(entry)}", but another node holds "${describe(same.entry)}" there.`;
  }
  if (same.prevTerm === prevTerm) return undefined;
  return `the same entry as another node, but the preceding entry has term ${prevTerm} instead of ${same.prevTerm}. The logs agree at this index but differ at an earlier one.`;
}

/** §6: membership changes in two steps, from C_old to C_old,new to C_new. */
function checkConfig(tracker: Tracker, seen: Seen, state: State, entry: Entry, next: Config): Found {
  const change = changeBefore(state, entry.index);
  if (change === undefined) return undefined;
  const before = change.config;
  tracker.checked['membership-by-joint'] += 1;
  const fromOld = before.outgoing.length === 0 && isSameSet(next.outgoing, before.voters);
  const toNew =
    before.outgoing.length > 0 && next.outgoing.length === 0 && isSameSet(next.voters, before.voters);
  const isOwn = state.role === 'leader' && entry.term === state.term;
  if (toNew && isOwn && change.index > state.commitIndex) {
    return {
      rule: 'membership-by-joint',
      explanation: `${tracker.name(seen.id)} switched to the new configuration at index ${entry.index} before the joint configuration at index ${change.index} was committed.`,
    };
  }
  if (fromOld || toNew) return undefined;
  return {
    rule: 'membership-by-joint',
    explanation: `${tracker.name(seen.id)} has an entry at index ${entry.index} that changes the members from ${JSON.stringify(before)} to ${JSON.stringify(next)}, without a joint configuration between them.`,
  };
}

function changeBefore(state: State, index: number): State['configs'][number] | undefined {
  let found: State['configs'][number] | undefined;
  for (const change of state.configs) if (change.index < index) found = change;
  return found;
}

/** §6: a server uses the latest configuration in its log, and never a configuration whose entry was removed. */
function checkConfigInForce(tracker: Tracker, seen: Seen, state: State): Found {
  const latest = state.configs[state.configs.length - 1]!;
  if (latest.index <= state.log.snapshotIndex) return undefined;
  const { command } = state.log.entries[latest.index - state.log.snapshotIndex - 1] ?? {};
  if (command?.kind === 'config' && command.config === latest.config) return undefined;
  return {
    rule: 'membership-by-joint',
    explanation: `${tracker.name(seen.id)} uses the configuration from index ${latest.index}, which is not in its log.`,
  };
}
