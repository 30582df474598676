/** Whole scenarios with `like: kubernetes@1.34` follow the closed loops that were measured. */
import { expect, test } from 'vitest';
import { clientsOf, compared, DURATION, hpa, type Load, percent, pods } from './closed-loops.js';

const onCpu = (api: object, load: Load, more: object = {}) => ({
  nodes: { api, hpa: hpa({ target: '50%', cpuRequest: '100%', ...more }) },
  clients: clientsOf('api', percent(load)),
});

const onQueue = (start: string, target: string | number) => ({
  nodes: {
    // The measured queue was 2 s short of its expected length after the scale-down, so removed pods worked that long.
    api: { ...pods(2, { start, preStop: '2s' }), params: { threads: 1, operations: 'wait 100ms' } },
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
const SINE: Load = Array.from({ length: DURATION / 5 }, (_, i) => [
  5 * i,
  Math.round(600 - 400 * Math.cos((2 * Math.PI * (5 * i + 2.5)) / 600)),
]);

test.each([
  ['step-capped', onCpu(pods(2, { start: '30s' }, 1), STEP)],
  ['step-uncapped', onCpu(pods(2, { start: '60s' }), STEP)],
  ['spike', onCpu(pods(2, { start: '30s' }), SPIKE)],
  ['spike-behavior', onCpu(pods(2, { start: '30s' }), SPIKE, { behavior: {} })],
  // In this measurement the syncs of the first rise were 15.39 s apart, of which the model adds 0.14 s itself.
  ['sine', onCpu(pods(4, { start: '45s' }, 2), SINE, { interval: '15.25s' })],
  ['queue-average', onQueue('35s', '100 per node')],
  ['queue-value', onQueue('50s', 1000)],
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

// Its third reading is within 0.1 points of the tolerance. With other sync times, it takes other steps to a peak of 20.
test('sine with the usual interval agrees in its peak and its total, but not row by row', () => {
  const { close, peak, total } = compared('sine', onCpu(pods(4, { start: '45s' }, 2), SINE));
  expect(close).toBeLessThan(0.95);
  expect(Math.abs(peak - 1)).toBeLessThanOrEqual(0.12);
  expect(Math.abs(total - 1)).toBeLessThanOrEqual(0.1);
});
