/** Load balancing algorithms that compare members, driven directly as a caller would. */
import { expect, test } from 'vitest';
import { MILLISECOND, type RequestSpec, type Router, SECOND } from '../../../src/model/index.js';
import { createBalancer } from '../../../src/sim/calls/balance.js';

const REQUEST = { f: 'read' } as RequestSpec;

const balancer = (balance: Parameters<typeof createBalancer>[0], place = 0, now = () => 0) =>
  createBalancer(balance, {
    members: [4, 5, 6],
    place,
    now,
    uniform: () => 0,
    rankOf: () => 0,
    router: () => ({}) as Router,
  });

test('least-connections: callers start with different members, and a repeated pick takes another idle one', () => {
  const calls = balancer({ kind: 'least-connections' }, 1);
  expect([calls.pick(REQUEST), calls.pick(REQUEST), calls.pick(REQUEST)]).toEqual([5, 6, 4]);
  calls.sent!(4);
  expect([calls.pick(REQUEST), calls.pick(REQUEST), calls.pick(REQUEST)]).toEqual([5, 6, 5]);
});

test('peak-ewma: a member that was slow once is tried again when its average has decayed', () => {
  let now = 0;
  const calls = balancer({ kind: 'peak-ewma', decay: SECOND }, 0, () => now);
  const picks = Array.from({ length: 40 }, (_, i) => {
    const member = calls.pick(REQUEST);
    calls.sent!(member);
    now += 100 * MILLISECOND;
    calls.ended!(member, (i === 0 ? 100 : 10) * MILLISECOND, now);
    return member;
  });
  // The average falls to a tenth in ln(10) = 2.3 s.
  expect(picks.indexOf(4, 1)).toBeGreaterThan(22);
  expect(picks.indexOf(4, 1)).toBeLessThan(28);
});
