/** Checks histories that were recorded from real clusters. `clusters/README.md` explains the expected verdicts. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkHistory, checkHistoryGuarantee } from '../../../src/analysis/check/check-history.js';
import { checkCountingHistory } from '../../../src/analysis/check/counting/from-text.js';
import { checkTransactionHistory } from '../../../src/analysis/check/transactions/from-text.js';
import { readHistory } from '../../../src/analysis/history/read-history.js';

const recorded = (name: string) =>
  readHistory(readFileSync(new URL(`clusters/${name}.jsonl`, import.meta.url), 'utf8'));

test.each([
  ['nats-any-replica-answers', 'register'],
  ['tarantool-rolled-back-reads', 'register'],
  ['redis-interrupted-slot-move', 'register'],
  ['kazoo-lock-with-pauses', 'mutex'],
  ['rabbitmq-quorum-old-messages-as-new', 'unordered-queue'],
])('%s is not a linearizable %s', (name, model) => {
  expect(checkHistory(recorded(name), { model })).toMatchObject({ result: { verdict: 'fail' } });
});

test.each([
  ['serializable', 'fail', ['G2-item']],
  ['snapshot-isolation', 'pass', []],
] as const)('Galera, checked for %s, has the verdict %s', (level, verdict, types) => {
  const checked = checkTransactionHistory(recorded('galera-serializable-skew'), {
    model: 'list-append',
    levels: [level],
  });
  expect(checked).toMatchObject({ result: { verdict, types } });
});

test.each([
  ['monotonic-reads', 'fail'],
  ['monotonic-writes', 'pass'],
  ['writes-follow-reads', 'pass'],
] as const)('NATS, checked for %s, has the verdict %s', (name, verdict) => {
  const history = recorded('nats-any-replica-answers');
  const checked = checkHistoryGuarantee(history, { kind: 'session', name }, { model: 'register' });
  expect(checked).toMatchObject({ result: { verdict } });
});

test.each([
  ['total-queue', 'pass'],
  ['queue', 'fail'],
] as const)('RabbitMQ, checked for %s, has the verdict %s', (checker, verdict) => {
  const checked = checkCountingHistory(recorded('rabbitmq-quorum-old-messages-as-new'), checker, {});
  expect(checked).toMatchObject({ result: { verdict } });
});
