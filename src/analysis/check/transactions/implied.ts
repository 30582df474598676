/**
 * Checks transactions over registers, using the order of versions that the requested levels imply.
 *
 * An isolation level implies an order of each key's versions. Under read committed, a transaction replaces the version
 * that it read. Under strong session snapshot isolation, each process sees versions in order. Under strong snapshot
 * isolation, versions follow real time. An anomaly that depends on such an assumption violates only the levels that
 * imply the assumption.
 */
import type { Transaction } from '../../history/transaction.js';
import { checkTransactions, type TransactionOptions, type TransactionResult } from '../transactions.js';
import { type IsolationLevel, weakest, withStronger, withWeaker } from './levels.js';
import type { Assumption } from './versions.js';

/** The weakest level that implies each assumption, weakest first. */
const IMPLIED: readonly { readonly by: IsolationLevel; readonly assumption: Assumption }[] = [
  { by: 'read-committed', assumption: 'wfr-keys' },
  { by: 'strong-session-snapshot-isolation', assumption: 'sequential-keys' },
  { by: 'strong-snapshot-isolation', assumption: 'linearizable-keys' },
];

export function checkByLevels(
  transactions: readonly Transaction[],
  options: TransactionOptions,
): TransactionResult {
  const { assume = [], levels = options.anomalies === undefined ? ['strong-serializable'] : [] } = options;
  let result = checkTransactions(transactions, options);
  if (options.model !== 'rw-register') return result;
  const promised = withWeaker(levels);
  const assumed = [...assume];
  for (const { by, assumption } of IMPLIED) {
    if (result.verdict === 'fail' || !promised.has(by)) break;
    if (assumed.includes(assumption)) continue;
    assumed.push(assumption);
    result = ruledOutFrom(by, checkTransactions(transactions, { ...options, assume: assumed }));
  }
  return result;
}

function ruledOutFrom(level: IsolationLevel, result: TransactionResult): TransactionResult {
  const implied = withStronger([level]);
  const out = new Set([...result.ruledOut, ...result.alsoRuledOut].filter((each) => implied.has(each)));
  const ruledOut = weakest(out);
  return {
    ...result,
    ruledOut,
    alsoRuledOut: result.alsoRuledOut.filter((each) => out.has(each) && !ruledOut.includes(each)),
  };
}
