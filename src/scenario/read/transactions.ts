/** Reads the named transactions of a client group. */

import { isOwnKeys } from '../../analysis/history/own-keys.js';
import type { Node } from '../../language/document.js';
import { defaultOf, readSettings, type Section } from '../../language/read-settings.js';
import { entriesOf, isNull, join, type ParseContext, quoted } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import type { ValueOf } from '../../language/setting.js';
import { TXN } from '../../model/transaction.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { WORKLOADS } from '../../sim/workload/maelstrom/index.js';
import { dataOf, type TransactionKinds } from '../../sim/workload/transaction-kinds/index.js';
import { type Describe, offeredBy, READ_AND_WRITE } from '../defaults/operations.js';
import { transactionsAt } from '../expectations/client-keywords.js';
import type { CLIENT } from '../keys/client.js';
import { TRANSACTION } from '../keys/client.js';
import { readOperations } from './operations.js';
import { scheduledOperations } from './schedule.js';
import { NO_OPERATIONS, onlyListens } from './sessions.js';

const EXPECTED = 'transactions by name, such as { pay: transfer, total: audit }';

const transactionOf = (kind = 'list-append') =>
  defaultOf({ ...TRANSACTION, default: kind }) as ValueOf<typeof TRANSACTION>;

export interface Workload {
  /** The operations with their shares, or `undefined` after an error. */
  readonly operations: ClientGroup['operations'] | undefined;
  readonly transactions: TransactionKinds | undefined;
}

/** Reads `operations` and `transactions`. If only one of them is set, the other is derived from it. */
export function readWorkload(
  context: ParseContext,
  { node, values }: Section<typeof CLIENT>,
  path: string,
  groups: Groups,
  describe: Describe,
): Workload {
  if (onlyListens({ node })) return { operations: NO_OPERATIONS, transactions: undefined };
  const schedule = node('schedule');
  if (schedule !== undefined) return { operations: scheduledOperations(schedule), transactions: undefined };
  const shares = node('operations');
  const named = node('transactions');
  const offered = () =>
    offeredBy(values.target ?? '', describe) ?? groups.get(values.target ?? '')?.operations ?? READ_AND_WRITE;
  const workload = values.workload && WORKLOADS[values.workload];
  const operations = node('script')
    ? [{ f: TXN, weight: 1 }]
    : workload && (shares === undefined || isNull(shares))
      ? workload.operations
      : readOperations(context, shares, join(path, 'operations'), offered);
  const sendsTransactions = (named !== undefined && !isNull(named)) || operations?.some(({ f }) => f === TXN);
  if (sendsTransactions && isOwnKeys(values.keys))
    context.report(node('keys')!, join(path, 'keys'), {
      expected: 'keys that transactions can share, such as uniform(100)',
      received: 'own',
      hint: 'use keys: own in a separate client group that reads and writes without transactions',
    });
  if (named === undefined || isNull(named)) {
    const hasTxn = operations?.some(({ f }) => f === TXN);
    if (operations && !hasTxn && values.restarts)
      context.report(node('restarts')!, join(path, 'restarts'), {
        expected: 'clients with transactions',
        received: 'restarts without transactions',
        hint: 'use attempts to retry operations that are not transactions',
      });
    return {
      operations,
      transactions: hasTxn ? { [TXN]: transactionOf(workload?.transaction) } : undefined,
    };
  }
  const transactions = readTransactions(context, named, join(path, 'transactions'), groups, values.target);
  if (transactions === undefined) return { operations: undefined, transactions };
  if (shares !== undefined && !isNull(shares)) return { operations, transactions };
  return {
    operations: Object.keys(transactions).map((f, _, { length }) => ({ f, weight: 1 / length })),
    transactions,
  };
}

/** The name under which the target receives an operation. */
export const sentAs = (f: string, transactions: TransactionKinds = {}): string =>
  Object.hasOwn(transactions, f) ? TXN : f;

export const summaryOf = (transactions: TransactionKinds | undefined): Group['transactions'] =>
  transactions &&
  Object.entries(transactions).map(([name, of]) => ({ name, kind: of.kind, data: dataOf(of) }));

/**
 * Reads `transactions: { pay: transfer }`, or returns `undefined` after an error. Client groups with the same `target`
 * share its keys, so the transactions must use the same data type as those of the earlier `groups`.
 */
function readTransactions(
  context: ParseContext,
  node: Node,
  path: string,
  groups: Groups,
  target: string | undefined,
): TransactionKinds | undefined {
  const entries = entriesOf(context, node, path, EXPECTED);
  if (node.kind !== 'map') return undefined;
  if (entries.length === 0)
    context.report(node, path, { expected: EXPECTED, received: 'none', hint: undefined });
  const fields = Object.fromEntries(entries.map(({ key }) => [key, TRANSACTION]));
  const { values } = readSettings(context, node, path, fields, node.offset);
  let first: { readonly name: string; readonly data: string | undefined } | undefined = transactionsAt(
    target,
    groups,
  ).find(({ data }) => data);
  for (const { key: name, keyOffset } of entries) {
    const report = (expected: string, received: string, hint?: string) =>
      context.reportAt(keyOffset, join(path, name), { expected, received, hint });
    if (!NAME.test(name))
      report('a name that starts with a letter and has only letters, digits, - and _', quoted(name));
    const data = values[name] && dataOf(values[name]);
    if (data === undefined) continue;
    first ??= { name, data };
    if (data !== first.data)
      report(
        `a transaction on ${first.data}, like ${first.name}`,
        `a transaction on ${data}`,
        `both transactions use the keys of ${target}, so they need the same data type`,
      );
  }
  const isValid = entries.length > 0 && entries.every(({ key }) => values[key] !== undefined);
  return isValid ? (values as TransactionKinds) : undefined;
}
