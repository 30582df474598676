/**
 * Adds the real-time order and the process order of transactions to the dependency graph.
 *
 * Real time means positions in the history. Only direct successors are linked (the transitive reduction), which takes
 * O(transactions × concurrent transactions) edges. If that is too many, transactions are instead linked through
 * auxiliary time nodes, with two edges per transaction.
 */
import type { Transaction } from '../../history/transaction.js';
import { type EdgeCollector, PROCESS, REALTIME } from './graph.js';

/** The maximum number of direct real-time edges. Above it, transactions are linked through auxiliary time nodes. */
const DIRECT_EDGES_MAX = 1_500_000;

/** Links each committed transaction of a process to the next one. */
export function linkProcesses(transactions: readonly Transaction[], edges: EdgeCollector): void {
  const last = new Map<number | string, number>();
  const inOrder = transactions
    .filter(({ outcome }) => outcome !== 'fail')
    .toSorted((a, b) => endOf(a) - endOf(b));
  for (const { id, process, outcome, start } of inOrder) {
    const before = last.get(process);
    // Overlapping transactions of one process are not ordered.
    const ordered = before !== undefined && (transactions[before]!.end <= start || start === -Infinity);
    if (ordered) edges.add(before, id, PROCESS, -1, -1, -1);
    if (outcome === 'ok') last.set(process, id);
  }
}

/** The position used to order a transaction: its completion, or its invocation if it never completed. */
export const endOf = ({ end, start }: Transaction): number => (end === Infinity ? start : end);

type Moment = { readonly at: number; readonly id: number; readonly completes: boolean };

/** Lists, in time order, the start of each transaction that did not fail and the end of each committed transaction. */
export function momentsOf(transactions: readonly Transaction[]): readonly Moment[] {
  const moments = transactions.flatMap(({ id, outcome, start, end }): Moment[] => {
    if (outcome === 'fail') return [];
    const begins = start === -Infinity ? [] : [{ at: start, id, completes: false }];
    return outcome === 'ok' ? [...begins, { at: end, id, completes: true }] : begins;
  });
  // At the same position the order is unknown, so the invocation counts as earlier.
  return moments.sort((a, b) => a.at - b.at || Number(a.completes) - Number(b.completes));
}

/** Links every completed transaction to those invoked after it; returns the number of nodes. */
export function linkRealTime(
  transactions: readonly Transaction[],
  edges: EdgeCollector,
  directMax = DIRECT_EDGES_MAX,
): number {
  const moments = momentsOf(transactions);
  if (direct(transactions, moments, undefined) > directMax) {
    return throughInstants(transactions.length, moments, edges);
  }
  direct(transactions, moments, edges);
  return transactions.length;
}

/**
 * Links transactions directly and counts the edges. Keeps a queue of completed transactions without a completed
 * successor.
 */
function direct(
  transactions: readonly Transaction[],
  moments: readonly Moment[],
  edges: EdgeCollector | undefined,
): number {
  const queue: number[] = [];
  let head = 0;
  let count = 0;
  for (const { id, completes } of moments) {
    if (!completes) {
      count += queue.length - head;
      if (edges === undefined) continue;
      for (let at = head; at < queue.length; at++) edges.add(queue[at]!, id, REALTIME, -1, -1, -1);
      continue;
    }
    const { start } = transactions[id]!;
    while (head < queue.length && transactions[queue[head]!]!.end < start) head++;
    queue.push(id);
  }
  return count;
}

function throughInstants(transactions: number, moments: readonly Moment[], edges: EdgeCollector): number {
  let instant = transactions - 1;
  let completing = false;
  for (const { id, completes } of moments) {
    if (completes && !completing) {
      if (instant >= transactions) edges.add(instant, instant + 1, REALTIME, -1, -1, -1);
      instant++;
    }
    completing = completes;
    if (completes) edges.add(id, instant, REALTIME, -1, -1, -1);
    else if (instant >= transactions) edges.add(instant, id, REALTIME, -1, -1, -1);
  }
  return instant + 1;
}
