/** The step `batch`: when batches begin, what their members get, and which scenarios are errors. */

import { expect, test } from 'vitest';
import { resourcesIn } from '../../../src/analysis/metrics/resource.js';
import { busiestOf } from '../../../src/experiment/explain/utilisation.js';
import { roomOf } from '../../../src/experiment/run/batch-resources.js';
import { simulateAndFollow } from '../../../src/experiment/run/span-tracing.js';
import type { Request } from '../../../src/model/index.js';
import { evaluated, parsed } from '../../support/evaluated.js';
import { metered } from '../../support/metered.js';
import { models } from '../../support/small-scenario.js';
import { run, server } from '../calls/running.js';

const MS = 1e6;

const system = (
  steps: string,
  { db = 'model: service', params = '', client = '', more = '', rate = 1000 } = {},
) => `
duration: 1s
network: { latency: 0s }
nodes:
  api: { model: service, params: { ${params} operations: [ ${steps} ] } }
  db: { ${db} }
clients:
  app: { target: api, arrivals: constant(${rate}/s), operations: { write: 100% }, attempts: 1, ${client || 'timeout: 5s'} }
${more}`;

/** The latencies of the first operations, in ms. */
const first = (count: number, text: string) =>
  run(text, {})
    .operations.toSorted((a, b) => a.invokedAt - b.invokedAt)
    .slice(0, count)
    .map(({ invokedAt, completedAt }) => (completedAt! - invokedAt) / MS);

const problems = (text: string) => {
  const read = parsed(text);
  return read.ok ? [] : read.problems;
};

test.each([
  ['batch(size=3, wait=1s): [ wait 1ms + 0.5ms per item ]', [4.5, 3.5, 2.5, 4.5]],
  ['batch(size=9, wait=1.5ms): [ wait 0.25ms per item ]', [2, 1, 2, 1]],
  ['batch(size=9): [ wait 2.5ms ]', [2.5, 4, 3, 4.5]],
  ['batch(size=9, concurrency=3): [ wait 2.5ms ]', [2.5, 2.5, 2.5, 2.5]],
])('%s begins its batches on time', (steps, expected) => {
  expect(first(4, system(steps))).toEqual(expected);
});

test('the callee of a bulk call spends its time per item', () => {
  const db = 'model: service, params: { operations: [ compute 1ms + 0.5ms per item ] }';
  expect(first(4, system('batch(size=4, wait=1s): [ call db ]', { db }))).toEqual([6, 5, 4, 3]);
});

test.each([
  ['call db', ['ok']],
  ['fail', ['fail']],
  ['call db, fail', ['info']],
])('all members get the outcome of [ %s ]', (steps, outcomes) => {
  const { operations } = run(system(`batch(size=4, wait=5ms): [ ${steps} ]`), {});
  expect([...new Set(operations.slice(0, 100).map(({ outcome }) => outcome))]).toEqual(outcomes);
});

test('a failure after a batch that wrote is unknown', () => {
  const outcomeOf = (steps: string) =>
    run(system(`batch(size=4): [ ${steps} ], fail`), {}).operations[0]!.outcome;
  expect([outcomeOf('call db'), outcomeOf('wait 1ms')]).toEqual(['info', 'fail']);
});

test('each batch makes one call, with an identity of its own', () => {
  const db = server((request: Request, ctx) => ctx.ok(request, null));
  run(system('batch(size=10, wait=unlimited): [ call db ]', { db: 'model: bulk' }), { bulk: db });
  expect(db.got.length).toBeGreaterThanOrEqual(99);
  expect(new Set(db.got.map(({ items }) => items))).toEqual(new Set([10]));
  expect(new Set(db.got.map(({ session, sequence }) => `${session}/${sequence}`)).size).toBe(db.got.length);
});

test.each([
  ['cancellation', 'timeout: 20ms, cancel: on-answer'],
  ['a deadline', 'timeout: 1s, deadline: 20ms, passDeadline: true'],
])('%s removes requests from an overloaded batcher', (_, client) => {
  const queue = (client: string) =>
    metered(system('batch(size=2): [ wait 10ms ]', { client }))['api batcher']!;
  expect(queue(client).waiting).toBeLessThan(30);
  expect(queue(client).rejected).toBeGreaterThan(700);
  expect(queue('timeout: 20ms').waiting).toBeGreaterThan(300);
});

test('a crash drops the waiting and the running requests, and the batcher starts empty', () => {
  const more = 'faults: [ { at: 500ms, for: 100ms, crash: api } ]';
  const text = system('batch(size=16): [ wait 10ms ]', { more, client: 'timeout: 100ms' });
  const { offered, completed, rejected } = metered(text)['api batcher']!;
  expect(rejected).toBeGreaterThanOrEqual(10);
  expect(completed).toBeGreaterThan(850);
  expect(offered - completed - rejected).toBeLessThanOrEqual(20);
});

test.each([250, 500, 1000])(
  'the utilisation of a batcher that is always busy is %d/s over its capacity',
  (rate) => {
    const text = system('batch(size=32): [ wait 10ms + 0.5ms per item ]', { rate });
    const { utilisation } = metered(text, { duration: '4s', warmUp: '1s' })['api batcher']!;
    expect(utilisation).toBeCloseTo(rate / (32 / 0.026), 1);
  },
);

test('the batch size and the waiting time can be bounded', () => {
  const more = `expect: [ mean(api.batch-size) > 3.9, mean(api.batch-size) > 4.1, max(api.batch-wait) < 4ms, max(api.batch-wait) < 2ms ]`;
  const { verdicts } = evaluated(system('batch(size=4, wait=3.5ms): [ wait 1ms ]', { more }));
  expect(verdicts).toEqual(['pass', 'fail', 'pass', 'fail']);
});

test('the latency breakdown of every member includes the wait, the work and the calls of its batch', () => {
  const db = 'model: service, params: { operations: [ wait 2ms ] }';
  const { scenario } = evaluated(system('batch(size=4, wait=1s): [ wait 1ms, call db ]', { db }));
  const followed = simulateAndFollow(scenario, models, { seed: '1' }, 'system');
  const { hops } = followed.traced!.paths.find(({ among }) => among === 'all')!;
  expect(hops.map(({ at, part, mean_ms }) => `${part} ${at} ${mean_ms.toFixed(1)}`)).toEqual([
    'work db 2.0',
    'queue api 1.5',
    'work api 1.0',
  ]);
});

test.each([
  ['compute 1ms + 1ms per item', {}, 'no batch reaches'],
  [
    'batch(size=4): [ wait 1ms ], call db',
    { db: 'model: service, params: { operations: [ wait 1ms per item ] }' },
    'no batch reaches',
  ],
  ['batch(size=4): [ wait 1ms ]', { params: 'threads: 3,' }, 'could never fill'],
  ['batch(size=4): [ batch(size=2): [ wait 1ms ] ]', {}, 'a batch in a batch'],
  ['batch(size=4, wiat=1ms): [ wait 1ms ]', {}, 'did you mean wait'],
  [
    'batch(size=4): [ call db ]',
    { db: 'model: consensus/raft', more: 'expect: [ linearizable(app) ]' },
    'only one of its requests',
  ],
])('%s is an error', (steps, options, message) => {
  const found = problems(system(steps, options));
  expect(found).toHaveLength(1);
  expect(JSON.stringify(found[0])).toContain(message);
});

test('one call cannot stand for a batch of reads and writes', () => {
  const mixed = (steps: string) => problems(system(steps).replace('write: 100%', 'write: 50%, read: 50%'));
  expect(JSON.stringify(mixed('batch(size=4): [ call db ]'))).toContain('names its operation');
  expect(mixed('batch(size=4): [ call db.write ]')).toEqual([]);
});

test('a batch without a call to the store leaves the history checkable', () => {
  const options = { db: 'model: consensus/raft', more: 'expect: [ linearizable(app) ]', rate: 100 };
  const text = system('call db, batch(size=4, wait=20ms): [ wait 1ms ]', options);
  expect(evaluated(text.replace('write: 100%', 'write: 50%, read: 50%')).verdicts).toEqual(['pass']);
});

test('a callee that is always busy with small batches is not the bottleneck', () => {
  const db = 'model: service, params: { cores: 1, operations: [ compute 5ms + 0.1ms per item ] }';
  const busiest = (size: number) => {
    const steps = `compute 0.8ms, batch(size=${size}, concurrency=2): [ call db ]`;
    const { scenario, metrics } = evaluated(system(steps, { db, params: 'cores: 1,' }));
    expect(roomOf(scenario, 'db', 'cores')).toBe(2);
    expect(roomOf(scenario, 'api', 'cores')).toBe(Infinity);
    const { group, name } = busiestOf(scenario, resourcesIn(metrics))!;
    return `${group} ${name}`;
  };
  expect([busiest(100), busiest(4)]).toEqual(['api cores', 'db cores']);
});

test.each(['40ms + 2ms per row', '2ms per request'])('wait %s suggests per item', (cost) => {
  const [problem] = problems(system(`batch(size=4): [ wait ${cost} ]`));
  expect(problem?.hint).toContain(cost.replace(/\w+$/, 'item'));
});
