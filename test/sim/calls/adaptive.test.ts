/** Adaptive limits, checked against samples computed by hand from concurrency-limits, and client-side throttling. */

import { expect, test } from 'vitest';
import { defaultOf } from '../../../src/language/read-settings.js';
import type { AdaptiveLimit } from '../../../src/model/policy.js';
import { createAdapt } from '../../../src/sim/calls/limit/adaptive.js';
import { POLICY } from '../../../src/sim/calls/policy.js';
import { scenarioOf } from '../../support/small-scenario.js';
import { edgeTo, follow, resourceAt } from '../spans/followed.js';
import { run, server } from './running.js';

/** Returns the limit after each sample. The sample `10/5!` means a latency of 10 ms, 5 in flight, and a drop. */
function limits(text: string, samples: string): number[] {
  const adapt = createAdapt(defaultOf({ ...POLICY.limit, default: text }) as AdaptiveLimit, () => 1);
  return samples.split(' ').map((sample) => {
    const [ms, inFlight] = sample.split('/').map(Number.parseFloat);
    return adapt(ms! * 1e6, inFlight!, sample.endsWith('!'));
  });
}

test('AIMD adds one while the limit is in use, and cuts it by a tenth on a drop', () =>
  expect(limits('aimd(24, max=26)', '1/11 1/12 1/25 1/25 1/1! 5001/1 1/1!')).toEqual([
    24, 25, 26, 26, 23, 20, 20,
  ]));

test('Vegas follows the estimated queue', () => {
  // The estimated queues are 0, 2, 6 and 14. The next sample does not use the limit, and the last is a drop.
  expect(limits('vegas(10)', '10/9 10/9 11/9 15/9 50/9 10/7 10/1!')).toEqual([10, 16, 17, 17, 16, 16, 15]);
  expect(limits('vegas(100, smoothing=50%)', '10/99 10/99 20/99')).toEqual([100, 106, 105]);
  expect(limits('vegas(4, probe=1)', '1/4 9/4 9/4 9/4 9/4')).toEqual([4, 4, 4, 4, 10]);
});

test('the gradient compares a latency with the average', () => {
  // The averages are 10, 10, 40 and 280 ms. The gradients are 1, none (limit unused), 0.6 and the minimum of 0.5.
  expect(limits('gradient(100, smoothing=100%)', '10/99 10/1 100/99 1000/99')).toEqual([104, 104, 66, 37]);
  expect(limits('gradient', '10/20 10/20 10/20')).toEqual([20, 21, 22]);
});

test('the record has the use and the rejections of an adaptive limit', () => {
  const scenario = scenarioOf('overload/remedies.yaml', {
    'nodes.web.calls.api.limit': 'aimd(50, min=8, slow=1ms)',
    'clients.users.arrivals': 'poisson(800/s)',
    duration: '4s',
    warmUp: '1s',
    observe: '[]',
  });
  const seen = follow(scenario, 'system');
  expect(resourceAt(seen, 'web', 'concurrency limit to api').utilisation).toBeGreaterThan(0.9);
  // Only 200 of 800 requests per second are admitted.
  expect(edgeTo(seen, 'api').attemptsFailed).toBeCloseTo(0.75, 1);
});

test.each([2, 1.5])(
  'client-side throttling sends %d times the accepted rate, and stops after the overload',
  (k) => {
    const api = server((request, ctx) => ctx.ok(request, null));
    const { operations } = run(
      `
duration: 40s
nodes:
  gateway: { model: traffic/gateway, params: { upstream: api, limit: 50, burst: 10 } }
  api: { model: api }
clients:
  users: { target: gateway, arrivals: 'profile(0s 300/s, 25s 300/s, 25s 10/s)', pace: 'throttle(${k}, 2s)' }`,
      { api },
    );
    const between = (from: number, to: number) =>
      operations.filter(({ invokedAt: at }) => at > from * 1e9 && at < to * 1e9);
    const sent = between(5, 25).filter(({ error }) => error !== 'throttled by the caller').length;
    // The tolerance is that of a binomial distribution at a significance level of 0.001.
    expect(Math.abs(sent - 1000 * k)).toBeLessThan(3.3 * Math.sqrt(1000 * k * (1 - k / 6)));
    expect(new Set(between(35, 39).map(({ outcome }) => outcome))).toEqual(new Set(['ok']));
  },
);
