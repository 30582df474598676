/** Whether a message in the outbox of a replaced primary is lost depends on whether that node can still publish it. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';

/** The replica is promoted before 3 s. The relay next polls at 4 s, so the last writes are in the outbox at the end. */
const SPLIT = `duration: 3900ms
nodes:
  db:
    model: database
    count: 2
    params: { failoverAfter: 1s, outbox: poll, upstream: log, pollEvery: 1s }
    calls: { log: { timeout: 200ms } }
  log: { model: streaming/log, params: { replicas: 1 } }
  alerter: { model: streaming/consumer, params: { log: log } }
clients:
  users: { target: db, arrivals: constant(10/s), operations: { write: 100% }, balance: pinned }
faults: [ { at: 1500ms, partition: isolate(db/2) } ]
expect: [ at-least-once(alerter) from db ]`;

test('the messages of a former primary that still publishes are not lost', () => {
  expect(evaluated(SPLIT).verdicts).toEqual(['pass']);
});

test('they are lost if it is also cut off from the log', () => {
  const faults = '[ { at: 1500ms, partition: isolate(db/2) }, { at: 1500ms, partition: isolate(log) } ]';
  expect(evaluated(SPLIT, { faults }).verdicts).toEqual(['fail']);
});

test.each([
  ['300ms', false],
  ['2s', true],
])(
  'after a crash of the primary for %s, the promotion of a replica is reported: %s',
  (length, isReported) => {
    const { record } = evaluated(`duration: 4s
nodes: { db: { model: database, count: 3, params: { failoverAfter: 1s } } }
faults: [ { at: 500ms, for: ${length}, crash: db/1 } ]`);
    const { times } = record.conditions.find(({ condition }) => condition === 'a replica is promoted');
    expect(times > 0).toBe(isReported);
  },
);
