/**
 * Checks registers without a search if no value is written twice (P. Gibbons and E. Korach, "Testing shared memories",
 * 1997).
 *
 * A chain consists of a write, the reads of its value, the compare-and-set that replaces that value, the reads of the
 * new value, and so on. No other write can take effect inside a chain. The zone of a chain lies between its first
 * completion and its last invocation. If the completion comes first (a forward zone), the register contains values of
 * the chain throughout the zone. Otherwise (a backward zone), the whole chain can take effect at any instant in the
 * zone. A valid order exists if no two forward zones overlap and no backward zone lies inside a forward zone. The check
 * takes O(n log n) time.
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
  /** If a compare-and-set wrote this value, the value that the compare-and-set expected. */
  readonly expected: Key | undefined;
  readonly reads: Zone;
  isNeeded: boolean;
  /** The value that replaced this value through a compare-and-set. */
  next: Value | undefined;
}

const BEFORE_ALL = { start: -Infinity, end: -Infinity };

/** Whether a valid order certainly exists. If false, one may still exist, and a search is needed. */
export function fitsInZones(spec: Specification, initial: State, operations: readonly Operation[]): boolean {
  const values = writtenOnce(spec, initial, operations);
  if (values === undefined || !addNeeds(values, spec, operations) || !link(values)) return false;
  const zones = zonesOf(values);
  return zones !== undefined && areApart(zones);
}

/** Returns `undefined` if a value is written twice, or if the resulting value of an operation is unknown. */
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

/**
 * Records the reads of each value. Returns false if an operation needs a value that was never written.
 */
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
      // A failed compare-and-set is legal for every value except one.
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

/** Marks a value as needed, together with the earlier values of its compare-and-set chain. */
function markNeeded(values: ReadonlyMap<Key, Value>, needed: Value): void {
  for (let value: Value | undefined = needed; value?.isNeeded === false;) {
    value.isNeeded = true;
    value = value.expected === undefined ? undefined : values.get(value.expected);
  }
}

/** Links values into chains. Returns whether each value was replaced at most once. */
function link(values: Map<Key, Value>): boolean {
  for (const value of values.values()) {
    if (value.expected === undefined) continue;
    if (value.written.end === Infinity && !value.isNeeded) {
      // The write never completed and its value was never seen, so it can be treated as not having happened.
      values.delete(value.key);
      continue;
    }
    const before = values.get(value.expected);
    if (before === undefined || before.next !== undefined) return false;
    before.next = value;
  }
  return true;
}

/** Returns `undefined` if a chain contradicts real time or has no initial write. */
function zonesOf(values: ReadonlyMap<Key, Value>): readonly Zone[] | undefined {
  const zones: Zone[] = [];
  let chained = 0;
  for (const first of values.values()) {
    if (first.expected !== undefined) continue;
    const zone = { firstEnd: Infinity, lastStart: -Infinity };
    for (let value: Value | undefined = first; value !== undefined; value = value.next) {
      const { written, reads } = value;
      // An operation completed before the earlier values of its chain were written or read.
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
