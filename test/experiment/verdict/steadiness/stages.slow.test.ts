/** A backlog that grows at any stage of a pipeline fails the run, even if the bounds are far from their values. */
import { expect, test } from 'vitest';
import { decided } from '../../../support/decided.js';
import { evaluated, parsed } from '../../../support/evaluated.js';
import { resultOf } from '../../../support/queues.js';
import type { Settings } from '../../../support/small-scenario.js';

const PIPELINE = `
duration: 30s
nodes:
  api: { model: service, params: { threads: 1, operations: [ wait 1ms, publish first ] } }
  first: { model: messaging/queue, params: { consumers: resizer } }
  resizer: { model: service, params: { operations: [ call store, publish second ] } }
  store: { model: service, params: { threads: 1, operations: [ wait 1ms ] } }
  second: { model: messaging/queue, params: { consumers: mailer, prefetch: 1 } }
  mailer: { model: service, params: { operations: [ wait 1ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), operations: { write: 100% }, timeout: 5min, history: false }
expect: [ lag(resizer) < 1h, lag(second) < 1h, max(second.end-to-end) < 1h ]
`;

const OUTBOX = `
duration: 30s
nodes:
  api: { model: service, params: { threads: 1, operations: [ wait 1ms, call db.write ] } }
  db: { model: database, params: { outbox: poll, pollEvery: 1s, upstream: log } }
  log: { model: streaming/log }
  indexer: { model: streaming/consumer, params: { log: log, handlers: 1, operations: [ wait 1ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), operations: { write: 100% }, timeout: 5min, history: false }
expect: [ lag(indexer) < 1h, lag(log) < 1h, lag(indexer) < 1h from db ]
`;

const FAN_OUT = `
duration: 30s
nodes:
  topic: { model: messaging/queue, params: { subscribers: [ fast, slow ], prefetch: 1 } }
  fast: { model: service, params: { operations: [ wait 1ms ] } }
  slow: { model: service, params: { operations: [ wait 200ms ] } }
clients:
  users: { target: topic, arrivals: constant(10/s), operations: { publish: 100% }, history: false }
expect: [ lag(fast) < 1h, lag(slow) < 1h, lag(topic) < 1h ]
`;

/** The groups whose backlog fails the run. */
function overloaded(text: string, settings: Settings = {}): string[] {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { verdict, reasons } = decided(read.scenario, 1);
  const groups = reasons.flatMap((each) => (each.kind === 'growing backlog' ? each.backlog.group : []));
  expect(verdict).toBe(groups.length > 0 ? 'fail' : 'pass');
  return groups;
}

test('a lag that is still within its bound fails with the backlog in which its messages wait, and no other lag does', () => {
  const read = parsed(FAN_OUT);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { expectations } = decided(read.scenario, 1);
  expect(expectations.map(({ verdict, reason }) => [verdict, reason?.kind])).toEqual([
    ['pass', undefined],
    ['fail', 'backlog'],
    ['fail', 'backlog'],
  ]);
});

const steps = (group: string, list: string) => ({ [`nodes.${group}.params.operations`]: `[${list}]` });
const SLOW_API = steps('api', 'wait 300ms, publish first');

test.each([
  ['before the publish', SLOW_API, ['api']],
  ['behind the first consumer', steps('store', 'wait 200ms'), ['first']],
  ['in the second queue', steps('mailer', 'wait 200ms'), ['second']],
  [
    'in the second queue, and a larger one before',
    { ...SLOW_API, ...steps('mailer', 'wait 900ms') },
    ['api'],
  ],
])('in a pipeline of two queues, a backlog %s', (_, settings, expected) => {
  expect(overloaded(PIPELINE, settings)).toEqual(expected);
});

test.each([
  ['before the write', steps('api', 'wait 200ms, call db.write'), ['api']],
  ['in the outbox', { 'nodes.db.params.maxBatch': '5' }, ['db']],
  ['at the consumer', steps('indexer', 'wait 200ms'), ['indexer']],
])('with an outbox, a backlog %s', (_, settings, expected) => {
  expect(overloaded(OUTBOX, settings)).toEqual(expected);
});

test('the backlog of one subscription fails the run', () => {
  expect(overloaded(FAN_OUT)).toEqual(['topic']);
});

test('control: pipelines that keep up pass', () => {
  expect([overloaded(PIPELINE), overloaded(OUTBOX)]).toEqual([[], []]);
});

test('a bound fails with the run only if its own messages are overdue', () => {
  const failures = (text: string, settings?: Settings) =>
    resultOf(evaluated(text, settings).scenario, 1).expectations.map(({ verdict }) => verdict === 'fail');
  expect(failures(FAN_OUT)).toEqual([false, true, true]);
  expect(failures(PIPELINE, steps('store', 'wait 200ms'))).toEqual([true, false, true]);
  expect(failures(PIPELINE, steps('mailer', 'wait 200ms'))).toEqual([false, true, true]);
  expect(failures(OUTBOX, { 'nodes.db.params.maxBatch': '5' })).toEqual([false, false, true]);
});
