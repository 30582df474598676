/**
 * Finds invalid reads of lists: reads of uncommitted, duplicate or never appended elements, and reads with incompatible
 * orders. Also finds committed appends that follow failed appends.
 */
import type { Json } from '../../history/history.js';
import { type FindingCollector, isCertain, readReporter, show } from './findings.js';
import { type Identity, identityOf, type KeyWrites, type Write } from './writes.js';

export interface Read {
  readonly transaction: number;
  readonly list: readonly Json[];
}

/** A version of a list: its last element and, if known, the transaction that appended it. */
export interface Version {
  readonly value: Json;
  readonly write: Write | undefined;
}

/** The longest read of a key, and its initial elements. */
interface Frame {
  readonly longest: Read | undefined;
  /**
   * The initial list. It is `null` if the key starts without a list, and `undefined` if the initial state is unknown.
   */
  readonly first: Json | undefined;
}

export function inspectReads(
  written: KeyWrites,
  reads: readonly Read[],
  { longest, first }: Frame,
  out: FindingCollector,
): void {
  const held = Array.isArray(first) ? (first as readonly Json[]) : [];
  /** From this index on, elements must have been appended. */
  const since = first === undefined ? Infinity : held.length;
  if (held.length > 0) inspectBeginnings(written, reads, held, out);
  if (longest === undefined) return;
  const sound = soundLength(longest.list, written, since);
  for (const read of reads) {
    const { transaction, list } = read;
    if (list.length === 0) continue;
    const last = written.writes.get(identityOf(list.at(-1)!));
    if (isCertain(last) && last.intermediate && last.transaction !== transaction) {
      const why = `ending in ${show(last.value)}, which is not the last value that its writer appended`;
      readReporter(out, { transaction, key: written.key, seen: list })('G1b', why, last.transaction);
    }
    // Skip reads that are valid prefixes of the longest read, as nearly all are. The longest read is examined only
    // once.
    if (list.length > sound || list.some((value, at) => value !== longest.list[at]))
      inspectElements(read, longest, written, since, out);
  }
}

/** Reports reads that lack the initial elements of their list. */
function inspectBeginnings(
  { key }: KeyWrites,
  reads: readonly Read[],
  held: readonly Json[],
  out: FindingCollector,
): void {
  for (const { transaction, list } of reads) {
    if (held.every((value, at) => at < list.length && identityOf(value) === identityOf(list[at]!))) continue;
    out.add('incompatible-order', () => ({
      transactions: [transaction],
      key,
      seen: list,
      expected: held,
      explanation: `it read ${show(key)} as ${show(list)}, although the list initially contained ${show(held)}`,
    }));
  }
}

/** Length of the list's valid prefix, which ends at the first duplicate, failed or never appended element. */
function soundLength(list: readonly Json[], { writes }: KeyWrites, since: number): number {
  const seen = new Set<Identity>();
  const at = list.findIndex((value, place) => {
    const identity = identityOf(value);
    const write = writes.get(identity);
    if (write === undefined && place >= since) return true;
    const fails = isCertain(write) && write.outcome === 'fail';
    return fails || seen.size === seen.add(identity).size;
  });
  return at === -1 ? list.length : at;
}

function inspectElements(
  { transaction, list }: Read,
  longest: Read,
  { key, writes }: KeyWrites,
  since: number,
  out: FindingCollector,
): void {
  const report = readReporter(out, { transaction, key, seen: list });
  const seen = new Set<Identity>();
  let incompatible = false;
  let repeated: Json | undefined;
  for (const [at, value] of list.entries()) {
    const identity = identityOf(value);
    const write = writes.get(identity);
    if (isCertain(write) && write.outcome === 'fail')
      report('G1a', `including ${show(value)}, whose transaction failed`, write.transaction);
    if (write === undefined && at >= since)
      report('garbage-read', `including ${show(value)}, which was never appended`);
    if (identity !== identityOf(longest.list[at]!)) incompatible = true;
    if (seen.has(identity) && write?.ambiguous !== true) repeated = value;
    seen.add(identity);
  }
  if (repeated !== undefined)
    report('duplicate-elements', `with ${show(repeated)} more than once, though it was appended once`);
  if (!incompatible) return;
  out.add('incompatible-order', () => ({
    transactions: [transaction, longest.transaction],
    key,
    seen: list,
    expected: longest.list,
    explanation: `${show(key)} was read as ${show(list)} and as ${show(longest.list)}: neither is a prefix of the other`,
  }));
}

/** Reports committed versions that follow failed versions. */
export function inspectOrder(
  { key }: KeyWrites,
  order: ReadonlyMap<Identity, Version>,
  out: FindingCollector,
): void {
  let aborted: Write | undefined;
  for (const { write } of order.values()) {
    if (write === undefined) continue;
    if (write.outcome === 'fail') aborted ??= write;
    if (write.outcome !== 'ok') continue;
    if (aborted !== undefined) {
      const below = aborted;
      out.add('dirty-update', () => ({
        transactions: [write.transaction, below.transaction],
        key,
        explanation: `it appended ${show(write.value)} to ${show(key)} on top of ${show(below.value)}, whose transaction failed`,
      }));
    }
    aborted = undefined;
  }
}
