/**
 * Judges registers without a search where no value is written twice (P. Gibbons and E. Korach, "Testing shared memories",
 * 1997).
 *
 * A write, the reads of its value, the compare-and-set that replaces it, the reads of what that one leaves and so on are a
 * chain: no other write can come between them. Its zone lies between its first completion and its last invocation. If the
 * completion is earlier, the register holds values of the chain for all of that time; if not, the whole chain can take effect at
 * any one moment in between. So there is an order if no two zones of the first kind overlap, and none of the second kind lies
 * within one of the first. O(n log n).
 */
import { countHolding } from '../../kernel/collect.js';
import type { Operation } from '../history/history.js';
import type { Specification, State } from './objects/specification.js';

type Key = string | number;

interface Zone {
  firstEnd: number;
  lastStart: number;
}

interface Value {
  readonly key: Key;
  readonly written: Pick<Operation, 'start' | 'end'>;
  /** What a compare-and-set found when it wrote this value. */
  readonly expected: Key | undefined;
  readonly reads: Zone;
  isNeeded: boolean;
  /** What a compare-and-set put in its place. */
  next: Value | undefined;
}

const BEFORE_ALL = { start: -Infinity, end: -Infinity };

/** Whether some order explains the operations for certain. If not, there may still be one, which takes a search. */
export function fitsInZones(spec: Specification, initial: State, operations: readonly Operation[]): boolean {
  const values = writtenOnce(spec, initial, operations);
  if (values === undefined || !addNeeds(values, spec, operations) || !link(values)) return false;
  const zones = zonesOf(values);
  return zones !== undefined && areApart(zones);
}

/** `undefined` if a value is written twice, or an operation does not say what it leaves. */
function writtenOnce(
  spec: Specification,
  initial: State,
  operations: readonly Operation[],
): Map<Key, Value> | undefined {
  if (spec.needs === undefined || spec.leaves === undefined) return undefined;
  const first = spec.key(initial);
  const values = new Map<Key, Value>().set(first, newValue(first, BEFORE_ALL, undefined));
  for (const operation of operations) {
    const left = spec.leaves(operation);
    if (left === undefined && spec.isRead?.(operation) === true) continue;
    if (left === undefined || values.has(left)) return undefined;
    values.set(left, newValue(left, operation, spec.needs(operation)));
  }
  return values;
}

function newValue(key: Key, written: Value['written'], expected: Key | undefined): Value {
  const reads = { firstEnd: Infinity, lastStart: -Infinity };
  return { key, written, expected, reads, isNeeded: false, next: undefined };
}

/** Returns whether all that was needed had been written. What never completed needs nothing unless somebody saw its effect. */
function addNeeds(
  values: ReadonlyMap<Key, Value>,
  spec: Specification,
  operations: readonly Operation[],
): boolean {
  for (const operation of operations) {
    if (operation.outcome === 'info') continue;
    const needed = spec.needs!(operation);
    const isRead = spec.leaves!(operation) === undefined;
    if (needed === undefined) {
      // A refused compare-and-set: it needs any value but one.
      if (isRead) return false;
      continue;
    }
    const value = values.get(needed);
    if (value === undefined) return false;
    markNeeded(values, value);
    if (!isRead) continue;
    value.reads.firstEnd = Math.min(value.reads.firstEnd, operation.end);
    value.reads.lastStart = operation.start;
  }
  return true;
}

/** With the values that compare-and-sets had to find on the way to it. */
function markNeeded(values: ReadonlyMap<Key, Value>, needed: Value): void {
  for (let value: Value | undefined = needed; value?.isNeeded === false; ) {
    value.isNeeded = true;
    value = value.expected === undefined ? undefined : values.get(value.expected);
  }
}

/** Makes chains. Returns whether each value was replaced once at most. */
function link(values: Map<Key, Value>): boolean {
  for (const value of values.values()) {
    if (value.expected === undefined) continue;
    if (value.written.end === Infinity && !value.isNeeded) {
      // It never ended, and nobody saw its value: it may as well not have happened.
      values.delete(value.key);
      continue;
    }
    const before = values.get(value.expected);
    if (before === undefined || before.next !== undefined) return false;
    before.next = value;
  }
  return true;
}

/** `undefined` where a chain contradicts real time, or has no beginning. */
function zonesOf(values: ReadonlyMap<Key, Value>): readonly Zone[] | undefined {
  const zones: Zone[] = [];
  let chained = 0;
  for (const first of values.values()) {
    if (first.expected !== undefined) continue;
    const zone = { firstEnd: Infinity, lastStart: -Infinity };
    for (let value: Value | undefined = first; value !== undefined; value = value.next) {
      const { written, reads } = value;
      // What completed before the values in front of it had been written or read.
      if (written.end < zone.lastStart || reads.firstEnd < Math.max(zone.lastStart, written.start))
        return undefined;
      zone.firstEnd = Math.min(zone.firstEnd, written.end, reads.firstEnd);
      zone.lastStart = Math.max(zone.lastStart, written.start, reads.lastStart);
      chained++;
    }
    zones.push(zone);
  }
  return chained === values.size ? zones : undefined;
}

function areApart(zones: readonly Zone[]): boolean {
  const held = zones.filter(({ firstEnd, lastStart }) => firstEnd < lastStart);
  held.sort((a, b) => a.firstEnd - b.firstEnd);
  if (held.some(({ firstEnd }, at) => at > 0 && firstEnd < held[at - 1]!.lastStart)) return false;
  return zones.every(({ firstEnd, lastStart }) => {
    if (firstEnd < lastStart) return true;
    const begun = countHolding(held.length, (at) => held[at]!.firstEnd < lastStart);
    return begun === 0 || held[begun - 1]!.lastStart <= firstEnd;
  });
}
