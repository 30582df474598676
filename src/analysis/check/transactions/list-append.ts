/**
 * Dependencies between transactions that append to lists and read them.
 *
 * A read shows the order of all earlier appends, so the longest read of a key gives its version order; unread appends
 * came later (Kingsbury and Alvaro 2020, §5.2). Failed writes are part of the order, but cause no dependencies.
 */
import { greatest } from '../../../kernel/collect.js';
import type { Json } from '../../history/history.js';
import type { Transaction } from '../../history/transaction.js';
import { type Analysis, type FindingCollector, isCertain } from './findings.js';
import type { FirstStates } from './first-states.js';
import { type EdgeCollector, RW, WR, WW } from './graph.js';
import { findInternalAnomalies } from './inside.js';
import { inspectOrder, inspectReads, type Read, type Version } from './list-reads.js';
import { findLostUpdates } from './lost-update.js';
import {
  type Identity,
  identityOf,
  indexWrites,
  type KeyWrites,
  type Write,
  type WriteIndex,
} from './writes.js';

/** Finds anomalies and dependencies. If `mayBeDirty` is set, a read does not prove that the write has committed. */
export function analyseListAppend(
  transactions: readonly Transaction[],
  { first, mayBeDirty }: { readonly first: FirstStates; readonly mayBeDirty: boolean },
  edges: EdgeCollector,
  out: FindingCollector,
): Analysis {
  const index = indexWrites(transactions, true);
  const reads: Read[][] = index.keys.map(() => []);
  for (const { id, outcome, steps } of transactions) {
    if (outcome !== 'ok') continue;
    for (const [f, key, value] of steps) {
      if (f !== 'r') continue;
      const list = Array.isArray(value) ? (value as readonly Json[]) : [];
      (reads[index.keyOf(key).id] as Read[]).push({ transaction: id, list });
    }
  }
  for (const key of index.keys) {
    const ofKey = reads[key.id] as Read[];
    const notEmpty = ofKey.filter(({ list }) => list.length > 0);
    const longest = greatest(notEmpty, ({ list }) => list.length);
    const order = versionOrder(key, longest);
    inspectReads(key, ofKey, { longest, first: first(key.key) }, out);
    inspectOrder(key, order, out);
    linkKey(key, mayBeDirty ? withoutUncertainEnd(order) : order, ofKey, edges, index);
  }
  const isCertainWrite = (key: Json, value: Json) =>
    isCertain(index.keyOf(key).writes.get(identityOf(value)));
  findInternalAnomalies(transactions, isCertainWrite, out);
  // A list contains all its versions, so equal lists are the same version.
  findLostUpdates(transactions, () => true, out);
  const duplicateWrites = index.keys.some(({ writes }) =>
    [...writes.values()].some(({ ambiguous }) => ambiguous),
  );
  return { index, duplicateWrites };
}

/** The versions of a key in order, each once. */
function versionOrder(key: KeyWrites, longest: Read | undefined): ReadonlyMap<Identity, Version> {
  const order = new Map<Identity, Version>();
  if (longest !== undefined) {
    for (const value of longest.list) {
      const identity = identityOf(value);
      const write = key.writes.get(identity);
      if (!order.has(identity)) order.set(identity, { value, write: isCertain(write) ? write : undefined });
    }
    return order;
  }
  // If a key has only one append, that append is its first version, even if no transaction read it.
  const [write, ...others] = [...key.writes.values()].filter(({ outcome }) => outcome !== 'fail');
  if (isCertain(write) && others.length === 0)
    order.set(identityOf(write.value), { value: write.value, write });
  return order;
}

/**
 * Drops the last writer's versions if its outcome is unknown. That writer may have rolled back, so unread appends need
 * not follow it.
 */
function withoutUncertainEnd(order: ReadonlyMap<Identity, Version>): ReadonlyMap<Identity, Version> {
  const versions = [...order];
  const last = versions.at(-1)?.[1].write;
  if (last?.outcome !== 'info') return order;
  while (versions.at(-1)?.[1].write?.transaction === last.transaction) versions.pop();
  return new Map(versions);
}

/** Collects the dependencies of one key. */
function linkKey(
  key: KeyWrites,
  order: ReadonlyMap<Identity, Version>,
  reads: readonly Read[],
  edges: EdgeCollector,
  index: WriteIndex,
): void {
  const counts = (write: Write | undefined): write is Write => isCertain(write) && write.outcome !== 'fail';
  const versions = [...order.values()];
  const place = new Map([...order.keys()].map((identity, at) => [identity, at]));
  const number = ({ value, write }: Version) => write?.version ?? index.unwritten(key, value);
  // All unread appends come after the last version.
  const unread = [...key.writes.values()].filter(
    (write) => counts(write) && !place.has(identityOf(write.value)),
  );
  const nextOf = (at: number) => (at + 1 < versions.length ? [versions[at + 1]?.write] : unread);
  for (const [at, { write }] of versions.entries()) {
    if (!counts(write)) continue;
    for (const next of nextOf(at)) {
      if (counts(next))
        edges.add(write.transaction, next.transaction, WW, key.id, write.version, next.version);
    }
  }
  for (const { transaction, list } of reads) {
    const last = list.at(-1);
    const write = last === undefined ? undefined : key.writes.get(identityOf(last));
    if (counts(write)) edges.add(write.transaction, transaction, WR, key.id, write.version, write.version);
    const at = last === undefined ? -1 : place.get(identityOf(last));
    if (at === undefined) continue;
    const seen = at === -1 ? -1 : number(versions[at]!);
    for (const next of nextOf(at))
      if (counts(next)) edges.add(transaction, next.transaction, RW, key.id, seen, next.version);
  }
}
