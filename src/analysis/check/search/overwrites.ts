/**
 * Prunes the search. An always-legal operation that is open during an overwrite may be omitted, because it can take
 * effect unobserved just before the overwrite.
 */
import { isSet, setDone } from './configuration.js';
import { type Open, pendingIn } from './open.js';
import type { Space } from './space.js';

/** Makes operations optional after an overwrite if they are always legal. */
export function hideBehindOverwrite({ totals }: Open, bits: Int32Array): void {
  for (let word = 0; word < totals.length; word++) bits[2 * word + 1]! |= totals[word]! & ~bits[2 * word]!;
}

/**
 * Just before an overwrite, another open overwrite can take effect unobserved, together with all open reads of its
 * value. Done only if no other operation could use that value, so that no solution is lost.
 */
export function hideBlocks(
  { open, schedule, values, kinds }: Space,
  bits: Int32Array,
  candidates: readonly number[],
  position: number,
): readonly number[] {
  if (values === undefined) return [];
  /**
   * Finds the open overwrite to hide together with the reads of a value. Returns -1 if there is none, or if another
   * operation could use the value.
   */
  const writerOf = (value: number): number => {
    let writer = -1;
    for (const index of candidates) {
      if (isSet(bits, schedule.slot[index]!)) continue;
      if (values.need[index] === value) return -1;
      if (writer === -1 && kinds.isBlind[index] && values.leave[index] === value) writer = index;
    }
    return writer;
  };
  const blocks = new Map<number, number[]>();
  for (const read of pendingIn(open, open.reads, bits)) {
    const value = values.need[read]!;
    if (value === -1 || open.leaving[value] === 0 || values.isUsefulAfter(value, position)) continue;
    const writer = writerOf(value);
    if (writer !== -1) blocks.set(writer, [...(blocks.get(writer) ?? [writer]), read]);
  }
  const taken = [...blocks.values()].flat();
  for (const index of taken) setDone(bits, schedule.slot[index]!);
  return taken;
}
