/** A growing backlog fails a bound only if the clock of the bounded metric is running for the work in that backlog. */
import { expect, test } from 'vitest';
import { createEvaluator } from '../../src/experiment/evaluate/evaluator.js';
import { runOne } from '../../src/experiment/run-one.js';
import { parsed } from '../support/evaluated.js';
import { models, type Settings } from '../support/small-scenario.js';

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
expect: [ lag(resizer) < 5min, lag(second) < 5min, max(second.end-to-end) < 5min ]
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
expect: [ lag(indexer) < 5min, lag(log) < 5min, lag(indexer) < 5min from db ]
`;

const FAN_OUT = `
duration: 30s
nodes:
  topic: { model: messaging/queue, params: { subscribers: [ fast, slow ], prefetch: 1 } }
  fast: { model: service, params: { operations: [ wait 1ms ] } }
  slow: { model: service, params: { operations: [ wait 200ms ] } }
clients:
  users: { target: topic, arrivals: constant(10/s), operations: { publish: 100% }, history: false }
expect: [ lag(fast) < 5min, lag(slow) < 5min, lag(topic) < 5min ]
`;

/** For each expectation, whether it fails. */
function failures(text: string, settings: Settings = {}): boolean[] {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const evaluator = createEvaluator(read.scenario);
  for (const seed of ['1', '2']) evaluator.add(runOne(read.scenario, models, seed));
  expect(evaluator.steadiness.steadiness.kind).toBe('growing');
  return evaluator.expectations().map(({ verdict }) => verdict === 'fail');
}

const steps = (group: string, list: string) => ({ [`nodes.${group}.params.operations`]: `[${list}]` });
const SLOW_API = steps('api', 'wait 300ms, publish first');

test.each([
  ['before the publish', SLOW_API, [false, false, true]],
  ['behind the first consumer', steps('store', 'wait 200ms'), [true, false, true]],
  ['in the second queue', steps('mailer', 'wait 200ms'), [false, true, true]],
  [
    'in the second queue, and a larger one before',
    { ...SLOW_API, ...steps('mailer', 'wait 900ms') },
    [false, true, true],
  ],
])('in a pipeline of two queues, a backlog %s', (_, settings, expected) => {
  expect(failures(PIPELINE, settings)).toEqual(expected);
});

test.each([
  ['before the write', steps('api', 'wait 200ms, call db.write'), [false, false, false]],
  ['in the outbox', { 'nodes.db.params.maxBatch': '5' }, [false, false, true]],
  ['at the consumer', steps('indexer', 'wait 200ms'), [true, true, true]],
])('with an outbox, a backlog %s', (_, settings, expected) => {
  expect(failures(OUTBOX, settings)).toEqual(expected);
});

test('the backlog of one subscription does not fail the lag of another', () => {
  expect(failures(FAN_OUT)).toEqual([false, true, true]);
});
