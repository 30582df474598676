/** Whole scenarios with `like: kubernetes@1.34` follow the closed loops that were measured. */
import { expect, test } from 'vitest';
import { clientsOf, compared, DURATION, hpa, type Load, percent, pods } from './closed-loops.js';

const onCpu = (api: object, load: Load, more: object = {}) => ({
  nodes: { api: { ...api, resources: { requests: { cpu: 1 } } }, hpa: hpa({ target: '50%', ...more }) },
  clients: clientsOf('api', percent(load)),
});

const onQueue = (start: number, target: string | number) => ({
  nodes: {
    // The measured queue was 2 s short of its expected length after the scale-down, so removed pods worked that long.
    // The queue also learns of new pods that late, which is subtracted from their start.
    api: {
      ...pods(2, { start: `${start - 2}s`, discovery: '2s', preStop: '2s' }),
      params: { threads: 1, operations: 'wait 100ms' },
    },
    jobs: { model: 'messaging/queue', params: { consumers: 'api', prefetch: 2 } },
    hpa: hpa({ metric: 'queue(jobs)', target, delay: '0s' }),
  },
  clients: clientsOf('jobs', [
    [0, 15],
    [32, 100],
  ]),
});

const released = (lifecycle: object) => {
  const { nodes, clients } = onCpu({ ...pods(10, lifecycle), versions: { v2: {} } }, [[0, 500]]);
  const params = { like: 'kubernetes@1.34', group: 'api', version: 'v2', at: '37s' };
  return { nodes: { ...nodes, deploy: { model: 'releases/rollout', params } }, clients };
};

const STEP: Load = [
  [0, 100],
  [32, 1000],
  [392, 100],
];
const SPIKE: Load = [
  [0, 100],
  [32, 2000],
  [52, 100],
];
/** The number of requests up to a time, for a load of 600 − 400 cos(2πt/600) percent. */
const sineUpTo = (t: number) =>
  Math.round((600 * t - ((400 * 600) / (2 * Math.PI)) * Math.sin((2 * Math.PI * t) / 600)) / 5);
/** A group sends its first request after one gap, so a period has n requests if it lasts for n + 0.5 gaps. */
const SINE: Load = Array.from({ length: DURATION / 5 }, (_, i) => [
  5 * i,
  sineUpTo(5 * i + 5) - sineUpTo(5 * i) + 0.5,
]);

test.each([
  ['step-capped', onCpu(pods(2, { start: '30s' }, 1), STEP)],
  ['step-uncapped', onCpu(pods(2, { start: '60s' }), STEP)],
  ['spike', onCpu(pods(2, { start: '30s' }), SPIKE)],
  ['spike-behavior', onCpu(pods(2, { start: '30s' }), SPIKE, { behavior: {} })],
  // One of its readings is within 0.1 points of the tolerance, so it depends on the rounding to millicores.
  ['sine', onCpu(pods(4, { start: '45s' }, 2), SINE)],
  ['queue-average', onQueue(35, '100 per node')],
  ['queue-value', onQueue(50, 1000)],
  ['rollout-warm', released({ start: '10s', warmUp: '60s', warmUpCpu: '150%' })],
  ['rollout-warm-unready', released({ start: '70s', startCpu: '150%' })],
] as const)('%s is within the tolerance', (name, scenario) => {
  const agreement = compared(name, scenario);
  expect(agreement.isWithinTolerance, JSON.stringify(agreement)).toBe(true);
});

test('the other algorithm is outside the tolerance', () => {
  expect(compared('spike', onCpu(pods(2, { start: '30s' }), SPIKE, { behavior: {} })).isWithinTolerance).toBe(
    false,
  );
});
