/**
 * Determines for every element of a set when it became known, and the last reads with and without it.
 *
 * "Last" means the read that began last. Reads are scanned backwards, so the first scanned read that lacks an element
 * is the last read without it. The time is therefore linear in the total size of the reads.
 */
import { put } from '../../../../kernel/collect.js';
import type { Json, Operation } from '../../../history/history.js';
import { compareJson, listOf } from '../../objects/value.js';
import { createNumbering, type Numbering } from '../numbering.js';

export interface Element {
  readonly value: Json;
  /** The last attempt to add the element; a retry resets its state. */
  readonly add: Operation;
  /** The acknowledged `add` of the element, or the first read that contains the element. */
  readonly known: Operation | undefined;
  readonly lastWith: Operation | undefined;
  readonly lastWithout: Operation | undefined;
}

export interface Duplicate {
  readonly value: Json;
  /** Maximum number of occurrences in one read. */
  readonly count: number;
  readonly read: Operation;
}

/** The state of an element during the scan. */
interface Draft extends Element {
  known: Operation | undefined;
  lastWith: Operation | undefined;
  lastWithout: Operation | undefined;
  /** Number of consecutive reads that contain the element, counted backwards from the last read. */
  streak: number;
}

/** Tracks a duplicated element: its count in the current read, and the read with the highest count. */
interface DuplicateCount {
  readonly value: Json;
  count: number;
  read: Operation;
  rank: number;
  times: number;
}

export interface LookedUp {
  readonly elements: readonly Element[];
  readonly duplicated: readonly Duplicate[];
  /** The earliest read with an element that nobody had tried to add. */
  readonly unexpected: { readonly value: Json; readonly read: Operation } | undefined;
}

export function lookUp(operations: readonly Operation[]): LookedUp {
  const numbering = createNumbering();
  const drafts = draftsOf(operations, numbering);
  const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok').reverse();
  /** For each element, the rank of the read in which the scan most recently found it. */
  const metIn: number[] = [];
  const duplicates = new Map<number, DuplicateCount>();
  let unexpected: LookedUp['unexpected'];
  for (const [rank, read] of reads.entries()) {
    for (const value of listOf(read.output)) {
      const number = numbering.of(value);
      if (metIn[number] === rank) {
        recordDuplicate(duplicates, number, value, rank, read);
        continue;
      }
      metIn[number] = rank;
      const draft = drafts[number];
      if (draft === undefined || read.end < draft.add.start) {
        unexpected = { value, read };
        continue;
      }
      if (draft.streak === rank) draft.streak++;
      draft.lastWith ??= read;
      if (draft.known === undefined || read.end < draft.known.end) draft.known = read;
    }
  }
  const longest = reads.filter(outlasting());
  for (const draft of drafts) draft.lastWithout = lastWithout(draft, reads, longest);
  return {
    elements: drafts,
    unexpected,
    duplicated: [...duplicates.values()].sort((a, b) => compareJson(a.value, b.value)),
  };
}

const NOTHING = { known: undefined, lastWith: undefined, lastWithout: undefined, streak: 0 };

function draftsOf(operations: readonly Operation[], numbering: Numbering): Draft[] {
  const drafts: Draft[] = [];
  const adds = operations.filter(({ f }) => f !== 'read');
  for (const add of adds) {
    const { input: value } = add;
    drafts[numbering.of(value)] = { value, add, ...NOTHING };
  }
  for (const add of adds) {
    if (add.outcome !== 'ok') continue;
    const draft = drafts[numbering.find(add.input)]!;
    if (add.end < draft.add.start) continue;
    if (draft.known === undefined || add.end < draft.known.end) draft.known = add;
  }
  return drafts;
}

/** Records a duplicate in the current read. */
function recordDuplicate(
  duplicates: Map<number, DuplicateCount>,
  number: number,
  value: Json,
  rank: number,
  read: Operation,
): void {
  const noted = duplicates.get(number) ?? put(duplicates, number, { value, count: 1, read, rank, times: 1 });
  noted.times = (noted.rank === rank ? noted.times : 1) + 1;
  noted.rank = rank;
  if (noted.times > noted.count) {
    noted.count = noted.times;
    noted.read = read;
  }
}

/** Creates a test of whether a read ended after all reads that began later. Pass it the reads in reverse order. */
function outlasting(): (read: Operation) => boolean {
  let latest = -1;
  return ({ end }) => {
    if (end <= latest) return false;
    latest = end;
    return true;
  };
}

/**
 * Finds the last read that lacks the element, among the reads that had not ended when the element was first added. This
 * is the read just before the final streak of reads that contain the element. If that read ended before the `add`, the
 * element was never missing. An element without such a streak can only have been seen by reads that overlap its `add`,
 * and the last of those reads is used.
 */
function lastWithout(
  { streak, add, lastWith }: Draft,
  reads: readonly Operation[],
  longest: readonly Operation[],
): Operation | undefined {
  const next = reads[streak];
  if (next === undefined || next.end >= add.start) return next;
  if (streak > 0) return undefined;
  const overlapping = longest.find(({ end }) => end >= add.start);
  return overlapping === lastWith ? undefined : overlapping;
}
