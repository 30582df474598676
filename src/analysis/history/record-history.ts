/**
 * Converts a run's operations to a history in Jepsen's form, in real-time order.
 *
 * Operations on a key have values `[key, value]`, like Jepsen's independent keys. Transactions are `txn`, as in Elle.
 */

import type { Json } from '../../kernel/json.js';
import type { RunRecord } from '../run-record.js';
import type { HistoryEvent, Operation } from './history.js';
import { writeJsonlHistory } from './jsonl.js';
import { isSteps, plainReads, STATEMENT } from './transaction.js';

/** The scenario's client groups. The history of a write-once register needs them, to record the results of writes. */
type Groups = readonly { readonly name: string; readonly object: string }[];

/** All events of the run, including its final reads, numbered from 0. */
export function recordEvents(
  record: Pick<RunRecord, 'clients' | 'afterFinalReads'>,
  groups: Groups = [],
): readonly HistoryEvent[] {
  const placed = (record.afterFinalReads ?? record).clients.flatMap(({ name, operations }) => {
    const isWriteOnce = groups.some((each) => each.name === name && each.object === 'write-once-register');
    return operations.flatMap((op) => eventsOf(name, op, isWriteOnce));
  });
  placed.sort((a, b) => a.event.time - b.event.time || a.position - b.position);
  return placed.map(({ event }, index) => ({ ...event, index }));
}

/** The history as JSON lines. */
export const historyJsonl = (
  record: Pick<RunRecord, 'clients' | 'afterFinalReads'>,
  groups?: Groups,
): string => writeJsonlHistory(recordEvents(record, groups));

interface Placed {
  readonly event: HistoryEvent;
  /** Position among events at the same instant. Timeouts come last. */
  readonly position: number;
}

function eventsOf(client: string, op: Operation, isWriteOnce: boolean): Placed[] {
  const { process, key, input } = op;
  if (op.f === STATEMENT) {
    // Checkers skip this event, as they skip the events of Jepsen's nemesis.
    const event: HistoryEvent = {
      index: 0,
      process: 'script',
      f: 'statement',
      type: 'info',
      value: [input, op.output],
      time: op.invokedAt,
    };
    return [{ event, position: op.start }];
  }
  // The operations of a log have the form of transactions, but keep their names.
  const isTransaction = key === undefined && isSteps(input) && !['send', 'poll'].includes(op.f);
  const f = isTransaction ? 'txn' : op.f;
  const keyed = (value: Json): Json =>
    key !== undefined ? [key, value] : isSteps(value) ? plainReads(value) : value;
  const marks = { ...(op.name !== undefined && { name: op.name }), ...(op.final && { 'final?': true }) };
  const invoke: Placed = {
    event: {
      index: 0,
      process,
      f,
      type: 'invoke',
      value: keyed(op.input),
      time: op.invokedAt,
      extra: { client, ...marks },
    },
    position: op.start,
  };
  if (op.completedAt === undefined) return [invoke];
  const complete: HistoryEvent = {
    index: 0,
    process,
    f,
    type: op.outcome,
    value: keyed(op.outcome !== 'ok' ? input : isTransaction ? op.output : completedValue(op, isWriteOnce)),
    time: op.completedAt,
    ...(op.error !== undefined && { error: op.error }),
    extra: { client, ...marks, ...(op.node !== undefined && { node: op.node }) },
  };
  return [invoke, { event: complete, position: op.end }];
}

/**
 * Reads complete with the value read, writes with the value written, as in Jepsen. A write to a write-once register may
 * return another value.
 */
const completedValue = ({ f, key, input, output }: Operation, isWriteOnce: boolean): Json =>
  f === 'read' || input === null || ((isWriteOnce || key === undefined) && output !== null) ? output : input;
