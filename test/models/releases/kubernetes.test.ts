/** Rollouts with `like: kubernetes@1.34` reproduce the measurements. Each release begins at 10 s. */
import { expect, test } from 'vitest';
import { S } from '../../support/scenario.js';
import { apiOf, released, rolloutOf, usersOf } from './released.js';

const STUCK = { v2: { neverReady: true }, v3: { neverReady: true } };
const SLOW_EXIT = { start: '10s', preStop: '30s' };

const deployment = (api: object, params: object = {}, more: object = {}, duration = '100s') =>
  released({ duration, nodes: { api, deploy: rolloutOf({ like: 'kubernetes@1.34', ...params }), ...more } });

/** Sets the size at 30 s and every 10 s from then on. */
const scaledTo = (sizes: readonly number[]) => ({
  scaler: {
    model: 'scaling/autoscaler',
    params: {
      group: 'api',
      min: 10,
      max: 20,
      decisionInterval: '10s',
      window: '1s',
      delay: '0s',
      schedule: sizes.map((min, i) => ({ at: `${30 + 10 * i}s`, min })),
    },
  },
});

test('C1: a version that never becomes ready stops at the limits', () => {
  const sizes = [1, 3, 4, 10].map((count) => deployment(apiOf(count, STUCK)).sizesAt(99));
  expect(sizes).toEqual(['1/1', '3/1', '3/2', '8/5']);
});

test('C1: unready old pods are kept as well', () => {
  const { sizesAt } = released({
    duration: '60s',
    faults: [{ at: '1s', crash: 'api' }],
    nodes: { api: apiOf(10, STUCK), deploy: rolloutOf({ like: 'kubernetes@1.34' }) },
  });
  expect(sizesAt(59)).toBe('8/5');
});

test('C2: one pod may be unavailable if both limits round to 0', () => {
  expect(deployment(apiOf(3, STUCK), { maxSurge: 0, maxUnavailable: '10%' }).sizesAt(99)).toBe('2/1');
});

test('C3: a change of the size is divided in proportion', () => {
  const { sizesAt } = deployment(apiOf(10, STUCK), {}, scaledTo([20, 5]));
  expect([25, 35, 45].map((time) => sizesAt(time))).toEqual(['8/5', '15/10', '4/3']);
});

test('C4: scaling down one by one takes the old set below the floor', () => {
  const sizes = Array.from({ length: 11 }, (_, i) => 20 - i);
  const { sizesAt } = deployment(apiOf(10, STUCK), {}, scaledTo(sizes), '140s');
  expect(sizes.map((_, i) => sizesAt(35 + 10 * i)).join(' ')).toBe(
    '15/10 14/10 13/10 12/10 11/9 10/9 9/9 8/9 7/8 7/7 6/7',
  );
});

test('C5: a third version or an undo replaces the stuck pods at once', () => {
  const after = (version: string) =>
    deployment(apiOf(10, STUCK), { version: ['v2', version], at: ['10s', '20s'] }).sizesAt(20, [
      'v1',
      'v2',
      'v3',
    ]);
  expect(['v3', 'v1'].map(after)).toEqual(['8/0/5', '10/0/0']);
});

test('C6: the progress deadline is reported, and the rollout goes on', () => {
  const { events } = deployment(
    apiOf(4, { v2: {} }, { start: '80s' }),
    { progressDeadline: '60s' },
    {},
    '200s',
  );
  expect(events.map(({ at, what }) => `${at} ${what}`)).toEqual([
    '10 begins',
    '70 stalls',
    '170 is complete',
  ]);
});

test('C7: terminating pods do not count', () => {
  const { sizesAt, ready, record } = deployment(apiOf(10, { v2: {} }, SLOW_EXIT));
  expect([10, 19, 20, 29, 30].map((time) => sizesAt(time))).toEqual(['8/5', '8/5', '3/10', '3/10', '0/10']);
  expect(Math.min(...ready.map((each) => each.ready))).toBe(8);
  expect(record.deployments![0]!.peak).toBe(20);
});

test('C8: a pod is available after the minimum ready time', () => {
  const { sizesAt } = deployment(apiOf(10, { v2: {} }, SLOW_EXIT), { minReady: '10s' });
  expect([29, 30, 49, 50].map((time) => sizesAt(time))).toEqual(['8/5', '3/10', '3/10', '0/10']);
});

test('C9: a surge of one replaces a pod at a time, and recreation waits for the old pods to end', () => {
  const api = apiOf(4, { v2: {} }, SLOW_EXIT);
  expect(deployment(api, { maxSurge: 1, maxUnavailable: 0 }).measured('duration')).toBe(40 * S);
  const { ready } = deployment(api, { strategy: 'recreate' });
  expect(ready.filter((each, i) => each.ready !== ready[i - 1]?.ready)).toEqual([
    { at: 0, ready: 4 },
    { at: 10, ready: 0 },
    { at: 50, ready: 4 },
  ]);
});

test('A13: the autoscaler counts surge pods, and keeps them', () => {
  const params = {
    like: 'kubernetes@1.34',
    group: 'api',
    max: 60,
    metric: 'rate(users)',
    target: '1/s per node',
  };
  const { record, events } = released({
    duration: '430s',
    nodes: {
      api: apiOf(40, { v2: {} }, { start: '4s' }),
      deploy: rolloutOf({ like: 'kubernetes@1.34', at: '40s', maxSurge: 1, maxUnavailable: 0 }),
      hpa: { model: 'scaling/autoscaler', params },
    },
    clients: { users: usersOf('constant(40/s)') },
  });
  expect(record.deployments![0]!.changes.map(({ desired }) => desired)).toEqual([40, 41, 42, 43, 44]);
  expect(events.at(-1)!.what).toBe('is complete');
});
