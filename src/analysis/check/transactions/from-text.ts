/** Checks a recorded history of transactions, for `foretell check`. Rejects a text with invalid events. */
import type { HistoryText } from '../../history/event-fields.js';
import { findClients } from '../../history/pair-events.js';
import { pairTransactions, type Transaction } from '../../history/transaction.js';
import { oneOfEach } from '../check-history/misfits.js';
import { accessesIn, withMixedTypes } from '../check-history/mixed-types.js';
import { NOTHING_WRITTEN } from '../check-history/vacuous.js';
import type { Rejected } from '../check-history.js';
import type { TransactionOptions, TransactionResult } from '../transactions.js';
import { checkByLevels } from './implied.js';

export interface TransactionHistoryOptions extends TransactionOptions {
  /** Whether the initial state is unknown. Otherwise it is empty, or as in `initial`. */
  readonly initialUnknown?: boolean;
}

export type CheckedTransactions =
  | Rejected
  | {
      readonly kind: 'checked';
      readonly result: TransactionResult;
      readonly transactions: readonly Transaction[];
      readonly skippedEvents: number;
      /** Notes on ambiguous events and how they were interpreted. */
      readonly notes: readonly string[];
    };

/** Whether all client operations of a history are transactions (`txn` in Jepsen). */
export function isOfTransactions({ events }: HistoryText): boolean {
  const isClient = findClients(events);
  const clients = events.filter(({ process }) => isClient(process));
  return clients.length > 0 && clients.every(({ f }) => f === 'txn');
}

export function checkTransactionHistory(
  history: HistoryText,
  options: TransactionHistoryOptions,
): CheckedTransactions {
  const writes = options.model === 'list-append' ? 'append' : 'w';
  const { transactions, problems, notes, skippedEvents, beginsInTheMiddle } = pairTransactions(
    history.events,
    writes,
  );
  const all = [...history.problems, ...oneOfEach(problems)];
  if (all.length > 0) return { kind: 'rejected', problems: all };
  // If the recording starts in the middle, the earlier state is unknown.
  const { initial = beginsInTheMiddle ? undefined : null, initialUnknown = false, ...checkOptions } = options;
  const isKnown = !initialUnknown && initial !== undefined;
  const evaluated = checkByLevels(transactions, { ...checkOptions, ...(isKnown && { initial }) });
  const isWritten = transactions.some(({ steps }) => steps.some(([f]) => f !== 'r'));
  const isEmpty = !isWritten && evaluated.verdict !== 'fail';
  const result = isEmpty
    ? { ...evaluated, verdict: 'inconclusive' as const, reason: NOTHING_WRITTEN }
    : withMixedTypes(evaluated, accessesIn(transactions));
  const first = isKnown
    ? []
    : ['the initial state of the store is unknown, so values that were never written may be initial values'];
  const failureNotes = 'G1a' in result.counts ? [FAILED_BUT_SEEN] : [];
  return {
    kind: 'checked',
    result,
    transactions,
    skippedEvents,
    notes: [...history.notes, ...notes, ...first, ...failureNotes],
  };
}

const FAILED_BUT_SEEN =
  'a write of a failed transaction was read; if a client cannot know the outcome, as after a timeout, the history must record info, not fail';
