/**
 * Dependencies between transactions that read and write registers.
 *
 * A read identifies with certainty which write it saw. The order of writes depends on the version order, which
 * `versions.ts` derives from assumptions about the store. For each key, only two accesses of a transaction create
 * dependencies: its last write, and its first read if that precedes its own writes.
 */
import { pushTo } from '../../../kernel/collect.js';
import type { Json } from '../../history/history.js';
import type { Transaction } from '../../history/transaction.js';
import { type Analysis, type FindingCollector, isCertain, readReporter, show } from './findings.js';
import type { FirstStates } from './first-states.js';
import { type EdgeCollector, RW, WR, WW } from './graph.js';
import { findInternalAnomalies } from './inside.js';
import { findLostUpdates } from './lost-update.js';
import { type Access, type Assumption, versionPairs } from './versions.js';
import { type Identity, identityOf, indexWrites, type WriteIndex } from './writes.js';

export function analyseRwRegister(
  transactions: readonly Transaction[],
  { first, assume }: { readonly first: FirstStates; readonly assume: readonly Assumption[] },
  edges: EdgeCollector,
  out: FindingCollector,
): Analysis {
  const index = indexWrites(transactions, false);
  const accesses: Access[][] = index.keys.map(() => []);
  let duplicateWrites = false;
  for (const transaction of transactions) {
    if (transaction.outcome === 'fail') continue;
    for (const [key, access] of accessesOf(transaction, index, first, () => (duplicateWrites = true))) {
      accesses[key]?.push(access);
    }
    if (transaction.outcome === 'ok') inspectReads(transaction, index, first, out);
  }
  const pairs = versionPairs(transactions, index, accesses, assume, out);
  for (const [key, ofKey] of accesses.entries()) {
    link(key, ofKey, pairs[key] ?? [], index.versions.length, edges);
  }
  const isCertainWrite = (key: Json, value: Json) =>
    isCertain(index.keyOf(key).writes.get(identityOf(value)));
  findInternalAnomalies(transactions, isCertainWrite, out);
  findLostUpdates(
    transactions,
    (key, value) => index.keyOf(key).writes.get(identityOf(value))?.ambiguous !== true,
    out,
  );
  return { index, duplicateWrites };
}

/** The accesses of a transaction by key; omits versions that several transactions may have written. */
function accessesOf(
  { id, outcome, steps }: Transaction,
  index: WriteIndex,
  first: FirstStates,
  ambiguous: () => void,
): ReadonlyMap<number, Access> {
  const found = new Map<number, Access>();
  const affected = new Set<Identity>();
  for (const [f, rawKey, value = null] of steps) {
    const key = index.keyOf(rawKey);
    const identity = identityOf(value);
    const write = key.writes.get(identity);
    if (f === 'r' && outcome === 'ok' && write?.ambiguous === true) ambiguous();
    if (f === 'r' && (outcome !== 'ok' || affected.has(identityOf(rawKey)))) continue;
    affected.add(identityOf(rawKey));
    const access = found.get(key.id) ?? { transaction: id, read: undefined, written: undefined };
    found.set(key.id, access);
    const isFirst = f === 'r' && identity === identityOf(first(rawKey) ?? null);
    const version = isFirst ? -1 : (write?.version ?? index.unwritten(key, value));
    const known = write?.ambiguous === true || (isFirst && write !== undefined) ? undefined : version;
    if (f === 'r') access.read = known;
    else access.written = known;
  }
  return found;
}

/** Finds reads of values that were never written, of failed writes, or of intermediate values of a transaction. */
function inspectReads(
  { id, steps }: Transaction,
  index: WriteIndex,
  first: FirstStates,
  out: FindingCollector,
): void {
  for (const [f, key, value = null] of steps) {
    const held = first(key);
    if (f !== 'r' || identityOf(value) === identityOf(held ?? null)) continue;
    const write = index.keyOf(key).writes.get(identityOf(value));
    const report = readReporter(out, { transaction: id, key, seen: value });
    if (write === undefined && held !== undefined)
      report(
        'garbage-read',
        `which was never written${held === null ? '' : `; the initial value was ${show(held)}`}`,
      );
    if (!isCertain(write) || write.transaction === id) continue;
    if (write.outcome === 'fail') report('G1a', 'whose transaction failed', write.transaction);
    if (write.intermediate)
      report('G1b', 'an intermediate value that its writer later overwrote', write.transaction);
  }
}

/** Collects the dependencies of one key. */
function link(
  key: number,
  accesses: readonly Access[],
  pairs: readonly (readonly [number, number])[],
  versions: number,
  edges: EdgeCollector,
): void {
  const writer = new Map<number, number>();
  const readers = new Map<number, number[]>();
  for (const { transaction, read, written } of accesses) {
    if (written !== undefined) writer.set(written, transaction);
    if (read === undefined) continue;
    pushTo(readers, read, transaction);
  }
  for (const [version, ofVersion] of readers) {
    const from = writer.get(version);
    if (from === undefined) continue;
    for (const reader of ofVersion) edges.add(from, reader, WR, key, version, version);
  }
  const linked = new Set<number>();
  for (const [before, after] of pairs) {
    const to = writer.get(after);
    const name = (before + 1) * versions + after;
    if (to === undefined || linked.has(name)) continue;
    linked.add(name);
    const from = writer.get(before);
    if (from !== undefined) edges.add(from, to, WW, key, before, after);
    for (const reader of readers.get(before) ?? []) edges.add(reader, to, RW, key, before, after);
  }
}
