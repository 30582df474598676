/** Consumers scale from zero on work that waits for them, and that work is measured while none of them runs. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';
import { expectProblemAt } from '../../support/problem.js';
import { S } from '../../support/scenario.js';

const logOf = (partitions: number, params: object = {}) => ({
  source: { model: 'streaming/log', params: { partitions } },
  worker: { model: 'streaming/consumer', params: { log: 'source', operations: 'wait 100ms', ...params } },
});
const QUEUE = {
  source: { model: 'messaging/queue', params: { consumers: 'worker', prefetch: 1 } },
  worker: { model: 'service', params: { operations: 'wait 100ms' } },
};

/** By default, 60 messages arrive from 61 s to 91 s. A worker takes 10 s to start. */
function textOf(
  { source, worker }: { source: object; worker: object },
  scaler: object,
  app = {},
  duration = '200s',
) {
  const params = { group: 'worker', metric: 'backlog(worker)', target: '10 per node', ...scaler };
  return JSON.stringify({
    duration,
    nodes: {
      worker: { count: 0, lifecycle: { start: '10s' }, ...worker },
      source,
      scaler: { model: 'scaling/autoscaler', params },
    },
    clients: {
      app: {
        target: 'source',
        from: '60.5s',
        until: '91s',
        arrivals: 'constant(2/s)',
        operations: { publish: '100%' },
        keys: 'uniform(1000)',
        history: false,
        ...app,
      },
    },
  });
}

function run(...given: Parameters<typeof textOf>) {
  const { record } = evaluated(textOf(...given));
  const { values, unfinished } = record.measures.find(({ key }) => key === 'done')!;
  const { changes } = record.deployments![0]!;
  return {
    record,
    done: Array.from(values, (each) => each / S).sort((a, b) => a - b),
    unfinished: unfinished ?? 0,
    sizes: changes.map(({ at, desired }) => `${desired}@${Math.floor(at / S)}`).join(' '),
  };
}

const KEDA = { like: 'keda@2.15', cooldownPeriod: '1min' };

test('the first records wait for the next decision and for the start of a consumer', () => {
  const { done, sizes } = run(
    logOf(10),
    { min: 0 },
    { from: '60s', until: '100s', arrivals: 'constant(15/s)' },
    '100s',
  );
  // The decision at 75 s sees the 150 records of 70 s. The consumers start at 85 s, 25 s after the first record.
  expect(sizes).toBe('0@0 10@75');
  expect(done.at(-1)).toBeGreaterThan(25);
  expect(done.at(-1)).toBeLessThan(25.5);
  // Each partition gets 1.5 records per second and processes 10, so a record that is published t seconds later waits
  // 25.1 s − 0.85 t. The slowest 1 % of a run of ten minutes are the 81 records of the first 5.4 s.
  expect(done.at(-81)).toBeCloseTo(25.1 - 0.85 * 5.4, 0);
});

test.each([
  // The poll at 90 s starts one node, and the next sync asks for 60 / 10. Kubernetes allows 4 at first.
  ['a queue', QUEUE, '0@0 1@90 4@90 6@105 0@150'],
  ['a log', logOf(8), '0@0 1@90 4@90 6@105 0@150'],
  ['a log with three partitions', logOf(3), '0@0 1@90 3@90 0@150'],
  ['a log without an earlier offset', logOf(3, { autoOffsetReset: 'latest' }), '0@0 1@90 3@90 0@150'],
])('KEDA starts the consumers of %s at a poll, and removes them after the cooldown', (_, nodes, expected) => {
  const { sizes, done, unfinished } = run(nodes, KEDA);
  expect(sizes).toBe(expected);
  expect([done.length, unfinished]).toEqual([60, 0]);
  // The first message waits 29 s for the poll, 10 s for the start, and at most 3 s until its consumer has joined.
  expect(done.at(-1)).toBeGreaterThan(39);
  expect(done.at(-1)).toBeLessThan(43);
});

test.each([
  [{ pollingInterval: '7s' }, /^0@0 1@63 /],
  [{ activation: 59 }, /^0@0 1@120 /],
  [{ activation: 60 }, /^0@0$/],
  [{ cooldownPeriod: '90s' }, / 0@180$/],
  [{ cooldownPeriod: undefined, min: 1, max: 1 }, /^1@0$/],
])('KEDA with %o', (params, sizes) => {
  expect(run(QUEUE, { ...KEDA, ...params }).sizes).toMatch(sizes);
});

test('a group that was scaled to zero starts again for new records', () => {
  const arrivals = 'profile(0s 2/s, 10s 2/s, 10s 0/s, 130s 0/s, 130s 2/s, 140s 2/s, 140s 0/s)';
  const { sizes, done, unfinished } = run(logOf(1), KEDA, { from: '0s', until: '200s', arrivals });
  expect(sizes).toBe('0@0 1@30 0@90 1@150');
  expect(unfinished).toBe(0);
  expect(done.at(-1)).toBeLessThan(41);
});

test.each([
  ['log', logOf(2), 'worker'],
  ['queue', QUEUE, 'source'],
])('the messages in a %s count with their age if no consumer ever starts', (_, nodes, metered) => {
  const { done, record } = run(nodes, { ...KEDA, activation: 1000 });
  expect(done).toHaveLength(60);
  expect(done.at(-1)).toBeCloseTo(200 - 61, 0);
  const meters = record.meters!.filter(({ group, completed }) => group === metered && completed === 0);
  expect(meters.reduce((sum, { offered }) => sum + offered, 0)).toBe(60);
});

test.each([
  [{ min: 0, metric: 'cpu(worker)', target: '50%' }, '0', /a group without nodes has no cpu/],
  [{ like: 'kubernetes@1.34', min: 0 }, '0', /keda@2.15 do$/],
  [{ pollingInterval: '5s' }, '5s', /only with like: keda/],
  [{ ...KEDA, min: 1 }, '1min', /only with min: 0/],
  [{ ...KEDA, activation: '5s' }, '5s', /a number such as 10/],
  [{ ...KEDA, activation: [1, 2] }, '[1,2]', /one value for each metric/],
])('%o is refused', (params, at, expected) => expectProblemAt(textOf(QUEUE, params), at, expected));

const hpaOn = (metric: object): object => ({
  metric: undefined,
  target: undefined,
  spec: {
    minReplicas: 0,
    maxReplicas: 10,
    metrics: [metric],
    behavior: { scaleDown: { stabilizationWindowSeconds: 30 } },
  },
});

test('a spec with minReplicas 0 starts consumers on an external metric, and removes them again', () => {
  const external = {
    metric: { name: 'backlog(worker)' },
    target: { type: 'AverageValue', averageValue: 10 },
  };
  const { sizes, done, unfinished } = run(QUEUE, hpaOn({ type: 'External', external }));
  // The decision at 75 s sees the 20 messages of 70 s.
  expect(sizes).toMatch(/^0@0 2@75 .*0@1\d\d$/);
  expect([done.length, unfinished]).toEqual([60, 0]);
});

test('a spec with minReplicas 0 and only a metric of its pods is refused', () => {
  const resource = { name: 'cpu', target: { type: 'Utilization', averageUtilization: 60 } };
  expectProblemAt(textOf(QUEUE, hpaOn({ type: 'Resource', resource })), '0,"maxReplicas', /External metric/);
});
