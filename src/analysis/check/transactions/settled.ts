/**
 * Truncates list reads to their committed part, for isolation levels that allow dirty reads.
 *
 * A dirty read may end in appends that were rolled back without their client's knowledge. Treating them as committed
 * could produce a false write cycle (G0).
 */
import type { MicroOp, Transaction } from '../../history/transaction.js';
import { identityOf, indexWrites } from './writes.js';

/** Cuts each read after the last element that was acknowledged before the reader began, or that was never appended. */
export function withSettledReads(transactions: readonly Transaction[]): readonly Transaction[] {
  const index = indexWrites(transactions, true);
  const settled = (step: MicroOp, start: number): MicroOp => {
    const [f, key, list] = step;
    if (f !== 'r' || !Array.isArray(list)) return step;
    const last = list.findLastIndex((value, at) => {
      if (list.indexOf(value) < at) return false; // a repeated append may still be rolled back
      const write = index.keyOf(key).writes.get(identityOf(value));
      return write === undefined || (write.outcome === 'ok' && transactions[write.transaction]!.end < start);
    });
    return [f, key, list.slice(0, last + 1)];
  };
  return transactions.map((each) => ({
    ...each,
    steps: each.steps.map((step) => settled(step, each.start)),
  }));
}
