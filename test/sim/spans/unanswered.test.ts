/** The timeline dates operations that never get a response, and have no timeout, at the time when they began. */
import { expect, test } from 'vitest';
import { followed, service } from './followed.js';

function outage(client: object, fault: object) {
  const { timeline } = followed(
    { a: service(['call b'], { calls: { b: { timeout: 'unlimited' } } }), b: service(['wait 1ms']) },
    { timeout: 'unlimited', ...client },
    { faults: [{ at: '3s', partition: 'isolate(b/1)', ...fault }] },
  );
  const { time_s, until_s } = timeline.find(({ kind }) => kind === 'failed')!;
  return { from: Math.round(time_s), to: until_s && Math.round(until_s), end: timeline.at(-1)!.kind };
}

test('operations that are lost during a partition fail then, and the system recovers', () =>
  expect(outage({}, { for: '2s' })).toEqual({ from: 3, to: 5, end: 'recovered' }));

test.each(['constant(10/s)', 'closed(think=1s)'])(
  'an outage that lasts begins with its fault, and does not end, with %s',
  (arrivals) => {
    const { from, ...rest } = outage({ arrivals, ...(arrivals.startsWith('closed') && { count: 50 }) }, {});
    expect([from, rest]).toEqual([3, { to: undefined, end: 'not recovered' }]);
  },
);

test('operations with a timeout fail when it expires', () =>
  expect(outage({ timeout: '2s' }, { for: '2s' })).toEqual({ from: 5, to: 7, end: 'recovered' }));
