/**
 * Checks histories that were recorded from PostgreSQL 15. At each isolation level, five connections ran 40 random
 * transactions on arrays. The expected verdicts follow its manual (§13.2): repeatable read is snapshot isolation.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkTransactionHistory } from '../../../../src/analysis/check/transactions/from-text.js';
import { readHistory } from '../../../../src/analysis/history/read-history.js';

test.each([
  ['read-committed', 'monotonic-atomic-view', []],
  ['read-committed', 'snapshot-isolation', ['G-single-item', 'internal']],
  ['repeatable-read', 'strong-snapshot-isolation', []],
  ['repeatable-read', 'repeatable-read', ['G2-item']],
  ['serializable', 'serializable', []],
] as const)('PostgreSQL at %s, checked for %s, shows the anomalies %j', (name, level, types) => {
  const history = readHistory(readFileSync(new URL(`postgresql/${name}.jsonl`, import.meta.url), 'utf8'));
  expect(checkTransactionHistory(history, { model: 'list-append', levels: [level] })).toMatchObject({
    result: { verdict: types.length === 0 ? 'pass' : 'fail', types },
  });
});
