/** Tracks the open operations (invoked but not yet completed) in bit sets. `schedule.ts` assigns each one a bit. */
import type { Operation } from '../../history/history.js';
import type { Specification } from '../objects/specification.js';
import { INVOKE, type Schedule } from './schedule.js';
import type { Values } from './values.js';

export interface Open {
  /** The operation in each slot, or -1 for a free slot. */
  readonly bySlot: Int32Array;
  readonly reads: Int32Array;
  readonly writes: Int32Array;
  /** The open operations that are legal in every state. */
  readonly totals: Int32Array;
  /** For each value, the number of open operations that produce it. */
  readonly leaving: Int32Array;
  count: number;
}

/** The specification's classification of each operation, cached by index. */
export interface Kinds {
  readonly isRead: readonly boolean[];
  readonly isBlind: readonly boolean[];
  readonly isTotal: readonly boolean[];
}

export function kindsOf(spec: Specification, operations: readonly Operation[]): Kinds {
  const isBlind = operations.map((operation) => spec.isBlind?.(operation) === true);
  return {
    isRead: operations.map((operation) => spec.isRead?.(operation) === true),
    isBlind,
    isTotal: operations.map((operation, index) => isBlind[index] || spec.isTotal?.(operation) === true),
  };
}

export function createOpen({ slots }: Schedule, values: Values | undefined): Open {
  const none = () => new Int32Array((slots + 31) >> 5);
  const bySlot = new Int32Array(slots).fill(-1);
  const leaving = new Int32Array(values?.count ?? 0);
  return { bySlot, reads: none(), writes: none(), totals: none(), leaving, count: 0 };
}

interface Tables {
  readonly open: Open;
  readonly kinds: Kinds;
  readonly schedule: Schedule;
  readonly values: Values | undefined;
}

/** Updates the sets for an event, forwards or backwards. */
export function applyEvent({ open, kinds, schedule, values }: Tables, event: number, back = false): void {
  const index = schedule.operation[event]!;
  const slot = schedule.slot[index]!;
  const opens = (schedule.kind[event] === INVOKE) !== back;
  open.bySlot[slot] = opens ? index : -1;
  open.count += opens ? 1 : -1;
  const flip = (set: Int32Array) => {
    set[slot >> 5]! ^= 1 << (slot & 31);
  };
  flip(kinds.isRead[index] ? open.reads : open.writes);
  if (kinds.isRead[index]) return;
  if (kinds.isTotal[index]) flip(open.totals);
  const left = values?.leave[index] ?? -1;
  if (left !== -1) open.leaving[left]! += opens ? 1 : -1;
}

/** Lists the operations in `set` that `bits` does not mark as done. */
export function pendingIn({ bySlot }: Open, set: Int32Array, bits: Int32Array): number[] {
  const found: number[] = [];
  for (let word = 0; word < set.length; word++)
    for (let rest = set[word]! & ~bits[2 * word]!; rest !== 0; rest &= rest - 1)
      found.push(bySlot[word * 32 + 31 - Math.clz32(rest & -rest)]!);
  return found;
}
