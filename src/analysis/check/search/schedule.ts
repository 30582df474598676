/**
 * The sequence of invocations and completions of one partition, with a slot for every open operation.
 *
 * Slots are small numbers, which are reused after their operation is over, so that sets of open operations are short
 * bit vectors.
 */
import type { Operation } from '../../history/history.js';

export const INVOKE = 0;
/** The operation must have taken effect before this event. */
export const RETURN = 1;
/** After this event, no operation can observe whether the incomplete operation took effect. */
export const RETIRE = 2;

export interface Schedule {
  readonly length: number;
  /** Per event: `INVOKE`, `RETURN` or `RETIRE`. */
  readonly kind: Uint8Array;
  /** Per event: index of the operation in the partition. */
  readonly operation: Int32Array;
  /** Per event: position in the history. */
  readonly position: Float64Array;
  /** Per operation: its slot. */
  readonly slot: Int32Array;
  readonly slots: number;
}

/**
 * Creates the events of operations, which must be sorted by invocation. `retireAt` returns the last position at which an
 * incomplete operation can be observed, or `Infinity` if there is no such limit.
 */
export function scheduleOf(
  operations: readonly Operation[],
  retireAt: (operation: Operation) => number,
): Schedule {
  const count = operations.length;
  const ends: number[] = [];
  const endOf = new Float64Array(count);
  for (let at = 0; at < count; at++) {
    const operation = operations[at]!;
    // Retire an incomplete operation half a position late, because an operation that completes at that position may
    // need it.
    const end = operation.outcome === 'info' ? retireAt(operation) + 0.5 : operation.end;
    endOf[at] = end;
    if (end !== Infinity) ends.push(at);
  }
  ends.sort((a, b) => endOf[a]! - endOf[b]! || a - b);
  const length = count + ends.length;
  const kind = new Uint8Array(length);
  const order = new Int32Array(length);
  const position = new Float64Array(length);
  const slot = new Int32Array(count);
  const free: number[] = [];
  let slots = 0;
  let started = 0;
  let ended = 0;
  for (let event = 0; event < length; event++) {
    const next = ends[ended];
    const start = started < count ? operations[started]!.start : Infinity;
    // At equal positions the invocation comes first, because a completion without an invocation stands for both events.
    if (next === undefined || start <= endOf[next]!) {
      order[event] = started;
      position[event] = start;
      slot[started] = free.pop() ?? slots++;
      started++;
    } else {
      order[event] = next;
      position[event] = endOf[next]!;
      kind[event] = operations[next]!.outcome === 'info' ? RETIRE : RETURN;
      free.push(slot[next]!);
      ended++;
    }
  }
  return { length, kind, operation: order, position, slot, slots };
}
