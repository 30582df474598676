/** Nodes start, warm up, drain and wait for machines at the times that `lifecycle` states. */
import { expect, test } from 'vitest';
import { S } from '../../support/scenario.js';
import { run, type Scaled, service } from './scaled.js';

const GROW = { schedule: [{ at: '10s', min: 2 }] };
const SHRINK = { min: 2, schedule: [{ at: '10s', min: 1 }] };

const latencies = ({ operations }: ReturnType<typeof run>, from: number, to: number) =>
  operations
    .filter(({ invokedAt }) => invokedAt >= from * S && invokedAt < to * S)
    .map((each) => (each.completedAt! - each.invokedAt) / S);
const failures = ({ operations }: ReturnType<typeof run>) =>
  operations.filter(({ outcome }) => outcome !== 'ok').length;

test('a node is ready after it has been provisioned, has started and has passed its check', () => {
  const { desired, ready, upTime } = run({
    api: { lifecycle: { provision: '3s', start: '5s', ready: '7s' } },
    scaler: GROW,
  });
  expect([desired(), ready()]).toEqual(['1@0 2@10', '1@0 2@25']);
  expect(upTime).toBe(60 + (60 - 18));
});

test('callers use a new node after the discovery delay, and it is slow until it has warmed up', () => {
  const ran = run({ api: { lifecycle: { discovery: '5s', warmUp: '20s', slowdown: 3 } }, scaler: GROW });
  const slowest = (from: number, to: number) => Math.max(...latencies(ran, from, to));
  expect(slowest(0, 14.9)).toBeCloseTo(0.1);
  // The slowdown falls by 0.2 every 2 s from the time 10 s.
  expect(slowest(15, 15.5)).toBeCloseTo(0.26);
  expect(slowest(28, 29.5)).toBeCloseTo(0.12);
  expect(slowest(30, 60)).toBeCloseTo(0.1);
});

const draining = (lifecycle: object): Scaled => ({
  api: { count: 2, lifecycle, ...service({ operations: 'wait 8s' }) },
  scaler: SHRINK,
  users: { until: '30s' },
});

test('a node that is removed finishes its requests, and exits when it is idle', () => {
  const ran = run(draining({ discovery: '1s', preStop: '2s' }));
  expect([ran.ready(), failures(ran)]).toEqual(['2@0 1@10', 0]);
  // Its last request arrives shortly before 11 s.
  expect(Math.abs(ran.upTime - 60 - 19)).toBeLessThan(0.25);
});

test('a node is killed after its grace period, with the requests that it has not finished', () => {
  const ran = run(draining({ discovery: '1s', preStop: '2s', gracePeriod: '5s' }));
  expect(ran.upTime).toBe(60 + 15);
  // It received five requests per second from 7 s to 11 s.
  expect(Math.abs(failures(ran) - 20)).toBeLessThanOrEqual(1);
});

test('requests are refused if a node stops before its callers know', () => {
  expect(Math.abs(failures(run(draining({ discovery: '3s', preStop: '1s' }))) - 10)).toBeLessThanOrEqual(1);
});

const onMachines = (nodes: object): Scaled => ({
  api: { lifecycle: { machines: 'pool', start: '2s' } },
  scaler: { schedule: [{ at: '10s', min: 5 }] },
  nodes: {
    pool: { model: 'scaling/machine', lifecycle: { provision: '20s', start: '0s' }, params: { maxPods: 3 } },
    ...nodes,
  },
});

test('nodes stay pending when the machines are full', () => {
  const { desired, ready } = run(onMachines({}));
  expect([desired(), ready()]).toEqual(['1@0 5@10', '1@0 3@12']);
});

test('pending nodes start when an autoscaler has added a machine', () => {
  const params = { group: 'pool', decisionInterval: '4s', window: '1s', delay: '0s' };
  const { ready } = run(onMachines({ grower: { model: 'scaling/autoscaler', params } }));
  expect([ready('pool'), ready()]).toEqual(['1@0 2@32', '1@0 3@12 5@34']);
});

test('nodes that come and go do not change the random numbers of other groups', () => {
  const otherOf = (scaler: object, wait = 'exponential(50ms)') => {
    const other = { target: 'other', arrivals: 'poisson(5/s)', operations: { write: '100%' } };
    const { record } = run({
      api: { lifecycle: { start: 'exponential(2s)' }, ...service({ operations: 'wait exponential(50ms)' }) },
      scaler,
      nodes: { other: service({ operations: `wait ${wait}` }) },
      more: { clients: { others: other, users: { ...other, target: 'api', balance: 'random' } } },
    });
    return record.clients[0]!.operations.map(({ invokedAt, completedAt }) => [invokedAt, completedAt]);
  };
  const calm = otherOf({ max: 1, schedule: [{ at: '0s', min: 1 }] });
  const schedule = [
    { at: '5s', min: 9, every: '20s' },
    { at: '15s', min: 1, every: '20s' },
  ];
  expect(calm.length).toBeGreaterThan(200);
  expect(otherOf({ max: 30, schedule })).toEqual(calm);
  expect(otherOf({ max: 30, schedule }, 'exponential(51ms)')).not.toEqual(calm);
});

test('nodes(api) bounds the largest or the smallest number of ready nodes', () => {
  const { evaluations } = run({
    scaler: GROW,
    more: { expect: ['nodes(api) <= 2', 'nodes(api) < 2', 'nodes(api) >= 1', 'nodes(api) > 1'] },
  });
  expect(evaluations.map(({ verdict, value }) => `${verdict} ${value}`)).toEqual([
    'pass 2',
    'fail 2',
    'pass 1',
    'fail 1',
  ]);
  expect(
    run({ scaler: GROW, more: { warmUp: '20s', expect: ['nodes(api) > 1'] } }).evaluations[0]!.verdict,
  ).toBe('pass');
});
