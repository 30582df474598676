/**
 * Indexes which operations require each value and which produce it, for objects whose state is a single value.
 *
 * Values are identified by number. The index exists only for partitions in which the result of every change is known.
 */
import type { Operation } from '../../history/history.js';
import type { Specification } from '../objects/specification.js';

export interface Values {
  readonly count: number;
  /** For each operation, the only value for which the operation is legal, or -1. */
  readonly need: Int32Array;
  /** Per operation: the resulting value, or -1. */
  readonly leave: Int32Array;
  /** Returns the number of the value with this state key, or -1 if no operation needs or produces the value. */
  idOf(key: string | number): number;
  /** Whether a completed operation that starts after `position` needs a value. */
  isNeededAfter(value: number, position: number): boolean;
  /** Whether any operation that starts after `position` could use a value. */
  isUsefulAfter(value: number, position: number): boolean;
  /** Whether an operation that starts after `position` results in a value. */
  isLeftAfter(value: number, position: number): boolean;
}

/** For each operation, the number of the value that it needs and of the value that it produces, or -1. */
export interface Numbered {
  readonly need: Int32Array;
  readonly leave: Int32Array;
  readonly numberOf: (name: string | number) => number;
  readonly ids: ReadonlyMap<string | number, number>;
}

/**
 * Numbers the values, or returns `undefined` if the result of a change is unknown. `nameOf` returns a unique name for
 * an operation's value.
 */
export function numberValues(
  spec: Specification,
  operations: readonly Operation[],
  indices: Iterable<number>,
  nameOf = (value: string | number, _: number): string | number => value,
): Numbered | undefined {
  if (spec.needs === undefined || spec.leaves === undefined) return undefined;
  const ids = new Map<string | number, number>();
  const numberOf = (name: string | number): number => {
    const id = ids.get(name) ?? ids.size;
    ids.set(name, id);
    return id;
  };
  const need = new Int32Array(operations.length).fill(-1);
  const leave = new Int32Array(operations.length).fill(-1);
  for (const index of indices) {
    const operation = operations[index]!;
    const needed = spec.needs(operation);
    const left = spec.leaves(operation);
    if (left === undefined && spec.isRead?.(operation) !== true) return undefined;
    if (needed !== undefined) need[index] = numberOf(nameOf(needed, index));
    if (left !== undefined) leave[index] = numberOf(nameOf(left, index));
  }
  return { need, leave, numberOf, ids };
}

export function createValues(spec: Specification, operations: readonly Operation[]): Values | undefined {
  const numbered = numberValues(spec, operations, operations.keys());
  if (numbered === undefined) return undefined;
  const { need, leave, ids } = numbered;
  // Operations are sorted by start, so the last match in the list has the latest start.
  const lastStarts = (values: Int32Array, which: (operation: Operation) => boolean = () => true) => {
    const starts = new Float64Array(ids.size).fill(-1);
    for (const [index, value] of values.entries())
      if (value !== -1 && which(operations[index]!)) starts[value] = operations[index]!.start;
    return starts;
  };
  const after = (starts: Float64Array) => (value: number, position: number) =>
    value >= 0 && starts[value]! > position;
  return {
    count: ids.size,
    need,
    leave,
    idOf: (key) => ids.get(key) ?? -1,
    isNeededAfter: after(lastStarts(need, ({ outcome }) => outcome !== 'info')),
    isUsefulAfter: after(lastStarts(need)),
    isLeftAfter: after(lastStarts(leave)),
  };
}
