/** A slight overload is not passed because bounded buffers absorb it at first. */
import { expect, test } from 'vitest';
import { scenarioWith, service } from '../../../sim/spans/followed.js';
import { decided } from '../../../support/decided.js';

/** The pool completes 50 calls per second. Nine more messages fit into the consumer slots before the queue grows. */
function resultAt(perSecond: number) {
  const nodes = {
    a: { model: 'messaging/queue', params: { consumers: 'w', prefetch: 14 }, disk: { sync: '0ms' } },
    w: service(['call b'], { calls: { b: { limit: 'pool(5)', timeout: '10s' } } }),
    b: service(['wait 98ms']),
  };
  const clients = { arrivals: `constant(${perSecond}/s)`, operations: { write: '100%' } };
  const scenario = scenarioWith(nodes, clients, {
    duration: '20s',
    warmUp: '4s',
    expect: ['p99(a.done) < 2s'],
  });
  return decided(scenario, 1);
}

test('a queue that begins to grow in the middle of the run fails', () => {
  expect(resultAt(51).verdict).toBe('fail');
});

test('control: the same system passes just below its capacity', () => {
  expect(resultAt(49.5).verdict).toBe('pass');
});
