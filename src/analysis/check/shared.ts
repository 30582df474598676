/**
 * Finds what operations have in common: the nodes that served them, the time, and a preceding fault. If many
 * operations went wrong, they often have the same cause.
 */
import type { Operation } from '../history/history.js';
import { momentText } from './explain.js';
import { faultsBefore, type RecordedFault } from './recorded-faults.js';

/** A node is named only if it served at least this share of the operations. */
const SHARE_MIN = 0.9;

/**
 * Describes what one or more successful operations have in common, for example `all acknowledged by n3 between 21.7 s
 * and 30.7 s, after "freeze n1" began`.
 */
export function describeCommonCause(
  operations: readonly Operation[],
  faults: readonly RecordedFault[],
): string {
  const timed = operations.some(({ invokedAt }) => invokedAt !== 0);
  const byEnd = [...operations].sort((a, b) => a.end - b.end);
  const first = byEnd[0]!;
  const last = byEnd.at(-1)!;
  const time = (one: Operation) => momentText(one.completedAt, one.end, timed);
  const span = first === last ? `at ${time(first)}` : `between ${time(first)} and ${time(last)}`;
  const begun = faults[faultsBefore(faults, first.end) - 1];
  const after = begun === undefined ? '' : `, after "${begun.text}" began`;
  return `${describeNodes(operations)} ${span}${after}`;
}

function describeNodes(operations: readonly Operation[]): string {
  const counts = new Map<string | undefined, number>();
  for (const { node } of operations) counts.set(node, (counts.get(node) ?? 0) + 1);
  const [node, count] = [...counts].reduce((most, each) => (each[1] > most[1] ? each : most));
  if (node === undefined || count < SHARE_MIN * operations.length) return 'acknowledged';
  if (count === operations.length) return `${count === 1 ? '' : 'all '}acknowledged by ${node}`;
  return `${count} of them acknowledged by ${node}, all`;
}
