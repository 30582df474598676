/** A load of exactly 100 % is recognised by calculation, and a stable queue that is still filling is not mistaken for it. */
import { expect, test, vi } from 'vitest';
import { theoryOf } from '../../../../src/experiment/predict/theory.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { trackSteadiness } from '../../../../src/experiment/verdict/steadiness.js';
import type { Scenario } from '../../../../src/scenario/scenario.js';
import { models, parsed, queueText } from '../../../support/queues.js';

const service = ({
  arrivals = 'poisson(400/s)',
  steps = 'compute exponential(10ms)',
  count = 1,
  params = '',
  policy = '',
  faults = '',
  duration = '10s',
}) =>
  parsed(`
duration: ${duration}
warmUp: 0s
nodes: { api: { model: service, count: ${count}, params: { cores: 4, operations: [ ${steps} ], ${params} } } }
clients: { users: { target: api, arrivals: "${arrivals}", balance: round-robin, history: false, ${policy} } }
faults: [ ${faults} ]`);

function tracked(scenario: Scenario, runs = 2, loads = theoryOf(scenario, models, []).loads) {
  const tracker = trackSteadiness(scenario, loads);
  for (let seed = 1; seed <= runs; seed++) tracker.add(runOne(scenario, models, String(seed)).summary);
  return tracker;
}

const CRASH = { count: 2, faults: '{ at: 0s, crash: api/1 }' };

test.each([
  ['random arrivals', {}, 'cores'],
  ['regular arrivals and random work', { arrivals: 'constant(400/s)' }, 'cores'],
  ['threads in front of the cores', { params: 'threads: 8' }, 'threads'],
  ['a crashed node whose requests are retried', { ...CRASH, policy: 'attempts: 5, retry: failed' }, 'cores'],
])('a backlog at full load is certain after two runs with %s', (_, options, resource) => {
  const { steadiness } = tracked(service(options));
  expect(steadiness).toMatchObject({ kind: 'growing', backlog: { isCertain: true, group: 'api', resource } });
});

test.each([
  ['a slightly lower load', { arrivals: 'poisson(399/s)' }],
  ['no randomness', { arrivals: 'constant(400/s)', steps: 'compute 10ms' }],
  ['a queue limit that is not reached', { params: 'threads: 8, queueLimit: 10000' }],
  ['a deadline that is not reached', { policy: 'deadline: 1min' }],
  ['a closed loop', { arrivals: 'closed(think=1ms)', policy: 'count: 20' }],
  ['a load that ends', { policy: 'until: 9.9s' }],
  ['a crashed node whose requests are lost', CRASH],
  ['an approximate estimate', { steps: 'fail 1%, compute exponential(10ms)' }],
])('a backlog does not grow with %s', (_, options) => {
  expect(tracked(service(options)).steadiness.kind).not.toBe('growing');
});

test('a station at full load keeps up only without randomness', () => {
  const grows = (arrivals: string) =>
    tracked(parsed(queueText({ station: 'service: 100ms', arrivals }))).steadiness.kind === 'growing';
  expect([grows('constant(10/s)'), grows('poisson(10/s)')]).toEqual([false, true]);
});

test('a load is calculated only near saturation, and counts only if the measurement agrees', () => {
  const saturation = vi.fn(() => ({
    group: 'api',
    resource: 'cores',
    used: 4.8,
    utilisation: 1.2,
    mustQueue: true,
    isScheduled: false,
    holders: [],
  }));
  const loads = new Map([['api', { load: undefined, bounded: false, next: undefined, saturation }]]);
  const grows = (arrivals: string) => tracked(service({ arrivals }), 2, loads).steadiness.kind === 'growing';
  expect([grows('poisson(300/s)'), saturation.mock.calls.length]).toEqual([false, 0]);
  expect([grows('poisson(396/s)'), saturation.mock.calls.length]).toEqual([false, 1]);
});

test.each([
  [394, 1, false],
  [1576, 4, false],
  [480, 1, true],
])('200 short runs at %d requests a second on %d nodes show growth: %s', (rate, count, grows) => {
  const scenario = service({ arrivals: `poisson(${rate}/s)`, count, duration: '500ms' });
  expect(tracked(scenario, 200, new Map()).steadiness.kind === 'growing').toBe(grows);
});
