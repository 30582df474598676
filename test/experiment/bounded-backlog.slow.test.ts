/** A backlog is said to grow without bound only if the runs show it. */
import { expect, test } from 'vitest';
import { reasonText } from '../../reports/reason-text.js';
import { scenarioWith, service } from '../sim/spans/followed.js';
import { resultOf } from './queues.js';

const worker = service(['wait 100ms'], {}, { threads: 1 });
const queue = (params = {}) => ({
  a: { model: 'messaging/queue', params: { consumers: 'b', ...params } },
  b: worker,
});
const publishing = (arrivals: string) => ({ arrivals, operations: { publish: '100%' } });
const RAMP = 'profile(0s: 2/s, 30s: 24/s)';

const reasonOf = (nodes: object, client: object, rest = {}) =>
  resultOf(scenarioWith(nodes, { timeout: '5min', ...client }, { duration: '30s', ...rest }), 1)
    .reasons.map(reasonText)
    .join();

test.each<[string, Parameters<typeof reasonOf>]>([
  ['a late burst', [queue(), publishing('profile(0s: 5/s, 22s: 5/s, 23s: 40/s, 27s: 40/s, 28s: 5/s)')]],
  [
    'a late fault',
    [queue(), publishing('constant(7/s)'), { faults: [{ at: '12s', for: '17s', crash: 'b' }] }],
  ],
  ['a load that rises until the end', [queue(), publishing(RAMP)]],
  ['the limit of a broker', [queue({ queueLimit: 500 }), publishing(RAMP)]],
  [
    'the limit of a service',
    [{ a: service(['wait 100ms'], {}, { threads: 1, queueLimit: 500 }) }, { arrivals: RAMP }],
  ],
  [
    'closed-loop clients',
    [
      { a: service(['call b'], { calls: { b: { limit: 'pool(1)', timeout: '5min' } } }), b: worker },
      { count: 500, arrivals: 'closed(think=exponential(30s))' },
    ],
  ],
])('a backlog is not called unbounded under %s', (_, parts) => {
  expect(reasonOf(...parts)).toContain('the run does not show whether it drains');
});

test('the overloaded queue of a broker grows towards its limit', () => {
  expect(reasonOf(queue({ queueLimit: 500 }), publishing('constant(15/s)'))).toContain('its limit of 500');
});

test('control: an unlimited queue grows without bound, also if its publishers form a closed loop', () => {
  expect(reasonOf(queue(), publishing('constant(15/s)'))).toContain('grows without bound');
  expect(reasonOf(queue(), { ...publishing('closed(think=exponential(30s))'), count: 500 })).toContain(
    'without bound',
  );
});

test('a batcher behind a bounded pool of threads is not called unbounded', () => {
  const steps = [{ 'batch(size=64, wait=5s)': ['wait 4s'] }];
  const nodes = { a: service(steps, {}, { threads: 320, queueLimit: 0 }) };
  const reason = reasonOf(nodes, { arrivals: 'constant(25/s)' }, { duration: '90s' });
  expect(reason).not.toContain('without bound');
});

test.each([
  [20, 'steady'],
  [2000, 'too short'],
])('behind a rate limit with an initial burst of %d of 8,000 requests, a run is %s', (burst, kind) => {
  const a = { model: 'traffic/gateway', params: { upstream: 'b', limit: 50, burst } };
  const nodes = { a, b: service(['wait 1ms']) };
  const scenario = scenarioWith(nodes, { arrivals: 'constant(400/s)' }, { duration: '20s', warmUp: '0s' });
  expect(resultOf(scenario, 1).steadiness).toMatchObject({ kind });
});
