/** The measure `end-to-end`, against arithmetic. The pipeline is: api, outbox, log, consumer. */
import { expect, test } from 'vitest';
import { simulateAndFollow } from '../../../src/experiment/run/span-tracing.js';
import { decided } from '../../support/decided.js';
import { evaluated } from '../../support/evaluated.js';
import { MS, S } from '../../support/scenario.js';
import { models, textOf } from '../../support/small-scenario.js';

const PIPELINE = `
duration: 40s
warmUp: 5s
network: { latency: 0ms }
nodes:
  api: { model: service, params: { operations: [ wait 100ms, call db.write, wait 500ms ] } }
  db: { model: database, disk: { sync: 0ms }, params: { service: 1ms, outbox: cdc, captureDelay: 200ms, upstream: log } }
  log: { model: streaming/log, disk: { sync: 0ms } }
  indexer: { model: streaming/consumer, params: { log: log, operations: [ wait 30ms ] } }
clients:
  users: { target: api, arrivals: constant(2/s), operations: { write: 100% }, keys: uniform(1000), history: false }
expect:
  - p50(indexer.end-to-end) < 1s
  - p50(indexer.done) < 1s
`;

const TWO_QUEUES = `
duration: 60s
nodes:
  first: { model: messaging/queue, params: { consumers: resizer, maxDeliveries: 1, prefetch: 10 } }
  resizer: { model: service, params: { operations: [ wait 100ms, publish second ] } }
  second: { model: messaging/queue, params: { consumers: mailer, prefetch: 10 } }
  mailer: { model: service, params: { operations: [ wait 50ms ] } }
clients:
  users: { target: first, arrivals: constant(10/s), operations: { publish: 100% }, history: false }
expect:
  - p90(second.end-to-end) < 1s
  - p90(second.done) < 1s
`;

const measureOf = ({ record }: ReturnType<typeof evaluated>, group: string) =>
  record.measures.find((each) => each.group === group && each.key === 'end-to-end');

test('the time runs from the request through the outbox and the log, and not to the response', () => {
  const [whole, last] = evaluated(PIPELINE).evaluations.map(({ value }) => value! / MS);
  expect(last).toBeGreaterThanOrEqual(30);
  expect(whole! - last!).toBeCloseTo(100 + 1 + 200, -1);
});

test('in search-freshness, a post waits for half of the pause between polls, and the indexer hides that', () => {
  const run = (pollEvery: string) =>
    evaluated(textOf('messaging/search-freshness.yaml'), { 'nodes.db.params.pollEvery': pollEvery });
  const slow = run('3s');
  const { values } = measureOf(slow, 'indexer')!;
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  // The 60 posts of a poll then take 5 ms each at one of 4 handlers.
  expect(mean / MS).toBeCloseTo(1500 + (60 * 5) / 4 / 2, -2.3);
  expect(slow.verdicts).toEqual(['pass', 'fail']);
  expect(run('500ms').verdicts).toEqual(['pass', 'pass']);
});

test('the measure is absent unless it is bounded, and does not change the run', () => {
  const bounded = evaluated(PIPELINE);
  const plain = evaluated(PIPELINE, { expect: '[]' });
  expect(measureOf(plain, 'indexer')).toBeUndefined();
  expect(plain.record.digest).toBe(bounded.record.digest);
});

test('the latency breakdown follows the same path, and adds up to the measure', () => {
  const { scenario, evaluations } = evaluated(PIPELINE);
  const { traced } = simulateAndFollow(scenario, models, { seed: '1' }, 'system');
  const path = traced!.paths.find(({ isEndToEnd, among }) => isEndToEnd && among === 'all')!;
  const at = (group: string, part: string) =>
    path.hops.find((hop) => hop.at === group && hop.part === part)!.mean_ms;
  expect(path.mean_ms).toBeCloseTo(evaluations[0]!.value! / MS, -1);
  expect([at('api', 'work'), at('db', 'queue'), at('indexer', 'work')].map(Math.round)).toEqual([
    100, 200, 30,
  ]);
  const nodes = new Set(traced!.traces[0]!.spans.map(({ node }) => node.split('/')[0]));
  expect([...nodes]).toEqual(['users', 'api', 'db', 'log', 'indexer']);
});

test('messages that are stuck in the outbox count with their age', () => {
  const run = evaluated(PIPELINE, { faults: '[{ at: 10s, for: 1min, crash: log }]' });
  // Of 70 requests, 10 are fast, and 60 have ages that are 0.5 s apart. The median is the 25th of those ages.
  expect(run.evaluations[0]!.value! / S).toBeCloseTo(12.5, -0.3);
  expect(run.verdicts).toEqual(['fail', 'pass']);
  expect(measureOf(run, 'indexer')!.values).toHaveLength(70);
});

test('a message that an earlier stage has dropped never finishes', () => {
  const run = evaluated(TWO_QUEUES, { 'nodes.resizer.params.operations': '[fail 30%, publish second]' });
  const { values, unfinished } = measureOf(run, 'second')!;
  expect(values.length + unfinished!).toBeCloseTo(600, -0.5);
  expect(run.verdicts).toEqual(['fail', 'pass']);
  expect(evaluated(TWO_QUEUES).verdicts).toEqual(['pass', 'pass']);
});

test('dropped messages count only in the proportion in which others lead to the later stage', () => {
  const operations = '{ publish: [fail 50%, { by chance: { 10%: [publish second], 90%: [wait 1ms] } }] }';
  const { values, unfinished } = measureOf(
    evaluated(TWO_QUEUES, { 'nodes.resizer.params.operations': operations }),
    'second',
  )!;
  expect(unfinished! / values.length).toBeGreaterThan(0.75);
  expect(unfinished! / values.length).toBeLessThan(1.33);
});

test('a request that fails before it publishes never finishes, and one of another operation does not count', () => {
  const failing = (operation: string) =>
    evaluated(PIPELINE, {
      'nodes.api.params.operations': JSON.stringify({
        write: ['call db'],
        read: ['wait 1ms'],
        [operation]: ['fail 60%', 'call db'],
      }),
      'clients.users.operations': '{ write: 50%, read: 50% }',
    });
  const { values, unfinished } = measureOf(failing('write'), 'indexer')!;
  expect(unfinished! / (unfinished! + values.length)).toBeCloseTo(0.6, 0.4);
  expect(measureOf(failing('read'), 'indexer')!.unfinished).toBeUndefined();
});

test('a scheduled job that hangs before it publishes counts with its age', () => {
  const cron = {
    model: 'service',
    calls: { mailer: { timeout: 'unlimited' } },
    params: { schedule: { report: '5s' }, operations: ['call mailer.read', 'publish first'] },
  };
  const settings = {
    'nodes.cron': JSON.stringify(cron),
    'clients.users.arrivals': 'constant(1/min)',
    expect: '["max(first.end-to-end) < 1s"]',
  };
  const hung = evaluated(TWO_QUEUES, { ...settings, faults: '[{ at: 19s, partition: isolate(cron) }]' });
  expect(hung.evaluations[0]!.value! / S).toBeCloseTo(40, 0);
  expect(evaluated(TWO_QUEUES, settings).verdicts).toEqual(['pass']);
});

test('a message that a full queue refuses never finishes', () => {
  const run = evaluated(TWO_QUEUES, {
    'nodes.second.params': '{ consumers: mailer, prefetch: 1, queueLimit: 1, overflow: reject-publish }',
    'nodes.mailer.params.operations': 'wait 250ms',
  });
  const { values, unfinished } = measureOf(run, 'second')!;
  expect(unfinished! / (unfinished! + values.length)).toBeCloseTo(1 - 4 / 10, 1);
});

test.each([
  ['fails', '{ at: 20s, for: 20s, fail: resizer }', 'fail'],
  ['hangs', '{ at: 30s, pause: resizer }', 'fail'],
  ['works', '', 'pass'],
])('behind a queue without acknowledgements, a consumer that %s is seen', (_, fault, verdict) => {
  const run = evaluated(TWO_QUEUES, {
    'nodes.first.params': '{ consumers: resizer, ack: auto }',
    faults: `[${fault}]`,
  });
  const { values, unfinished = 0 } = measureOf(run, 'second')!;
  expect(values.length + unfinished).toBeCloseTo(600, -1);
  expect(run.verdicts).toEqual([verdict, 'pass']);
});

test('a publish whose failure is ignored never finishes', () => {
  const run = evaluated(TWO_QUEUES, {
    'nodes.resizer.params.operations': '[publish second, { if failed: [respond ok] }]',
    faults: '[{ at: 20s, for: 20s, crash: second }]',
  });
  expect(measureOf(run, 'second')!.unfinished).toBeCloseTo(200, -1.3);
});

test('a batch passes on the action of its oldest member', () => {
  const operations = '[{ "batch(size=5, wait=1s)": [publish second] }]';
  const run = evaluated(TWO_QUEUES, { 'nodes.resizer.params.operations': operations });
  expect(run.evaluations[0]!.value! / MS).toBeCloseTo(4 * 100 + 50, -1.5);
});

test('a message of unknown origin makes the verdict inconclusive', () => {
  const source = '{ model: queueing/source, params: { interarrival: 100ms, upstream: first } }';
  const run = evaluated(TWO_QUEUES, { 'nodes.source': source });
  expect(run.verdicts).toEqual(['inconclusive', 'pass']);
});

test('a growing backlog in the outbox fails the run, but not the last stage', () => {
  const overloaded = {
    'nodes.db.params': '{ outbox: poll, pollEvery: 1s, maxBatch: 15, upstream: log }',
    'clients.users.arrivals': 'poisson(20/s)',
    expect: '["p50(indexer.end-to-end) < 1min", "p50(indexer.done) < 5s"]',
  };
  const { verdict, expectations } = decided(evaluated(PIPELINE, overloaded).scenario, 2);
  expect([verdict, expectations[1]!.verdict]).toEqual(['fail', 'pass']);
});

test('a backlog that a fault leaves in an earlier stage fails only the whole path', () => {
  const faults = '[{ at: 10s, for: 10s, crash: resizer }]';
  const settings = {
    faults,
    'nodes.first.params.maxDeliveries': 'unlimited',
    expect: '["lag(mailer) < 5s", "max(second.end-to-end) < 5s"]',
  };
  const { verdicts, evaluations } = evaluated(TWO_QUEUES, settings);
  expect(verdicts).toEqual(['pass', 'fail']);
  expect(evaluations[1]!.value! / S).toBeCloseTo(10, -0.5);
});

test('a backlog of work that never publishes fails no bound', () => {
  const text = `
duration: 10s
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: api, ttl: 1s } }
  api: { model: service, params: { operations: { read: [ call db ], bid: [ publish outbid ] } }, calls: { db: { timeout: 10s } } }
  db: { model: database }
  outbid: { model: messaging/queue, params: { consumers: notifier } }
  notifier: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  viewers: { target: cdn, arrivals: constant(20/s), operations: { read: 100% }, keys: uniform(1), timeout: 10s }
  bidders: { target: cdn, arrivals: constant(2/s), operations: { bid: 100% } }
faults: [ { at: 3s, for: 3s, pause: db } ]
expect: [ lag(notifier) < 1s, max(outbid.end-to-end) < 1s ]`;
  expect(evaluated(text).verdicts).toEqual(['pass', 'pass']);
});
