/**
 * Adds context that checkers do not have to a failure: how stale a read was, which node served it, which node was the
 * leader, and which faults were active.
 */
import type { OperationRef } from '../../../analysis/check/evaluation.js';
import type { Operation } from '../../../analysis/history/history.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import type { Instant } from '../../../kernel/time.js';
import type { Owned } from '../../run/job.js';
import { circumstances } from './circumstances.js';
import { describeDoubleWrite } from './double-write.js';
import { explainStaleRead, findStaleRead } from './stale-read.js';

/** The location of a failure: either the operations that cannot be ordered consistently, or an instant and a node. */
export interface Place {
  readonly window: readonly OperationRef[];
  readonly at: Instant | undefined;
  readonly node: string | undefined;
  /** Sentences that name the cache or replica behind a stale read. */
  readonly culprit?: string | undefined;
}

export interface FailureContext {
  /** Sentences that describe the context, or an empty string if there is none. */
  readonly context: string;
  readonly isStale: boolean;
}

export function contextOf(record: RunRecord, { window, at, node, culprit = '' }: Place): FailureContext {
  const operations = window.map(({ client, id }): Owned => {
    return { client, operation: operationOf(record, client, id) };
  });
  const twice = describeDoubleWrite(record, operations);
  // If the write took effect twice, the second write explains the old value, so do not look for a stale read.
  const stale = twice === '' ? findStaleRead(record, operations) : undefined;
  const subject = (stale?.read ?? lastResponded(operations))?.operation;
  const moment = subject?.completedAt ?? at;
  const around = moment === undefined ? '' : circumstances(record, moment, subject?.node ?? node);
  const explanation = stale === undefined ? twice : explainStaleRead(stale);
  return {
    context: [explanation, culprit, around].filter((part) => part !== '').join(' '),
    isStale: stale !== undefined,
  };
}

/** Finds the operation that a checker names. */
export const operationOf = ({ clients }: Pick<RunRecord, 'clients'>, client: string, id: number): Operation =>
  clients.find(({ name }) => name === client)!.operations[id]!;

/** Replaces a checker's `process 4` by the name that tables and charts use, such as `app#4`. */
export const withClientNames = (
  text: string,
  record: Pick<RunRecord, 'clients'>,
  window: readonly OperationRef[],
): string =>
  text.replace(/\b[Pp]rocess (\d+)/g, (words, number: string) => {
    const owners = window.filter(
      ({ client, id }) => String(operationOf(record, client, id).process) === number,
    );
    const [name, other] = new Set(owners.map(({ client }) => client));
    return name === undefined || other !== undefined ? words : `${name}#${number}`;
  });

/** The last successful operation of the window, because it is most likely the inconsistent one. */
function lastResponded(operations: readonly Owned[]): Owned | undefined {
  return operations
    .filter(({ operation }) => operation.outcome === 'ok' && operation.node !== undefined)
    .toSorted((a, b) => b.operation.end - a.operation.end)[0];
}
