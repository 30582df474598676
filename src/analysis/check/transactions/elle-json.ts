/**
 * The result in Elle's format: `valid?`, `anomaly-types`, `anomalies`, `not`, `also-not`.
 *
 * As in Elle, a passing result lists no violated levels, even if our own result does.
 */
import type { Json } from '../../history/history.js';
import type { Transaction } from '../../history/transaction.js';
import { validOf } from '../../verdict.js';
import type { Anomaly, TransactionResult } from '../transactions.js';

export function elleJson(result: TransactionResult, transactions: readonly Transaction[]) {
  const { verdict, types, anomalies, ruledOut, alsoRuledOut } = result;
  const passed = verdict === 'pass';
  const shown = types.map((type) => {
    const examples = anomalies.filter((each) => each.type === type);
    return [
      type,
      examples.length === 0 ? true : examples.map((each) => example(each, transactions)),
    ] as const;
  });
  return {
    'valid?': validOf(verdict),
    'anomaly-types': types,
    anomalies: Object.fromEntries(shown),
    not: passed ? [] : ruledOut,
    'also-not': passed ? [] : alsoRuledOut,
  };
}

function example(anomaly: Anomaly, transactions: readonly Transaction[]) {
  const operation = (id: number): { readonly [key: string]: Json } => {
    const { index, process, outcome, steps } = transactions[id]!;
    return { index, type: outcome, process, f: 'txn', value: steps };
  };
  const { cycle, transactions: ids, ...rest } = anomaly;
  if (cycle === undefined) return { ...rest, operations: ids.map(operation) };
  const steps = cycle.map(({ from: _from, to: _to, kind, ...step }) => ({ type: kind, ...step }));
  return { ...rest, cycle: [...ids, ...ids.slice(0, 1)].map(operation), steps };
}
