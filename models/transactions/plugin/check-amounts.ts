/** Checks the transfers and reservations of a run against the responses that clients received. */

import { type Evaluation, evaluation, nothingChecked, type Operation } from '../../../src/plugin.js';
import {
  bank,
  evaluateSent,
  formatCount,
  refOf,
  type Sent,
  type TransactionEvidence,
  type TransactionSteps,
  transactionStepsOf,
} from '../../../src/plugin-private.js';

/** Checks that every audit finds the initial total of all accounts, which is 0. */
export const evaluateMoney = (group: string, evidence: TransactionEvidence): Evaluation =>
  evaluateSent(group, evidence, (sent) => {
    const operations = sent.flatMap(asBankOperation);
    const read = operations.find(({ f, outcome }) => f === 'read' && outcome === 'ok');
    if (read === undefined) return nothingChecked(`no audit committed at ${group}`);
    const accounts = Object.keys(read.output!);
    const { checked, failures } = bank.check(operations, {
      accounts,
      totalAmount: 0,
      negativeBalances: true,
    });
    const [failure] = failures;
    const seen = formatCount(checked, 'audit');
    if (failure !== undefined) {
      const window = failure.window.map(({ id }) => refOf(sent[id]!));
      return evaluation('fail', seen, checked, { reason: failure.explanation, window });
    }
    return operations.some(({ f, outcome }) => f === 'transfer' && outcome === 'ok')
      ? evaluation('pass', seen, checked)
      : nothingChecked(`no transfer committed at ${group}`);
  });

function asBankOperation({ operation, of }: Sent, id: number): readonly Operation[] {
  if (of.kind === 'audit')
    return [
      { ...operation, id, f: 'read', output: transactionStepsOf(operation).map((step) => step[2] ?? 0) },
    ];
  if (of.kind !== 'transfer') return [];
  const input = operation.input as TransactionSteps;
  const [, to, amount] = input.at(-1)!;
  return [{ ...operation, id, f: 'transfer', input: { from: input[0]![1], to, amount } }];
}

/** No item may have more acknowledged reservations than its stock. */
export const evaluateStock = (group: string, evidence: TransactionEvidence): Evaluation =>
  evaluateSent(group, evidence, (sent) => {
    const sold = sent
      .filter(({ of, operation }) => of.kind === 'reserve' && operation.outcome === 'ok')
      .sort((a, b) => a.operation.end - b.operation.end);
    if (sold.length === 0) return nothingChecked(`no reservation committed at ${group}`);
    const seen = formatCount(sold.length, 'reservation');
    for (const [key, sales] of Map.groupBy(sold, ({ operation }) => transactionStepsOf(operation)[0]![1])) {
      const stock = sales.reduce((most, { of }) => Math.max(most, of.stock!), 0);
      const over = sales[stock];
      if (over === undefined) continue;
      return evaluation('fail', seen, sold.length, {
        reason: `the item at key ${key} has a stock of ${formatCount(stock)}, but ${formatCount(sales.length)} reservations were acknowledged`,
        window: [sales[stock - 1]!, over].map(refOf),
      });
    }
    return evaluation('pass', seen, sold.length);
  });
