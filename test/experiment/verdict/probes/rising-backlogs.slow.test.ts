/** A backlog that rises at the end of the measured period fails only if it keeps growing, or breaks a bound later. */
import { expect, test } from 'vitest';
import { scenarioWith, service } from '../../../sim/spans/followed.js';
import { decided } from '../../../support/decided.js';

const worker = service(['wait 100ms'], {}, { threads: 1 });
const queue = (params = {}) => ({
  a: { model: 'messaging/queue', params: { consumers: 'b', ...params } },
  b: worker,
});
const publishing = (arrivals: string) => ({ arrivals, operations: { publish: '100%' } });
const RAMP = 'profile(0s: 2/s, 30s: 24/s)';

const decisionOf = (nodes: object, client: object, rest = {}) =>
  decided(scenarioWith(nodes, { timeout: '5min', ...client }, { duration: '30s', ...rest }), 2);

test.each<[string, Parameters<typeof decisionOf>]>([
  ['a late burst', [queue(), publishing('profile(0s: 5/s, 22s: 5/s, 23s: 40/s, 27s: 40/s, 28s: 5/s)')]],
  [
    'a late fault',
    [queue(), publishing('constant(7/s)'), { faults: [{ at: '12s', for: '17s', crash: 'b' }] }],
  ],
  [
    'closed-loop clients',
    [
      { a: service(['call b'], { calls: { b: { limit: 'pool(1)', timeout: '5min' } } }), b: worker },
      { count: 500, arrivals: 'closed(think=exponential(30s))' },
    ],
  ],
])('a backlog that stops growing passes: %s', (_, parts) => {
  expect(decisionOf(...parts).reasons).toEqual([]);
});

const BATCHED = [{ 'batch(size=64, wait=5s)': ['wait 4s'] }];

test.each([
  ['a broker under a rising load', queue({ queueLimit: 500 }), publishing(RAMP)],
  ['a broker under a constant load', queue({ queueLimit: 500 }), publishing('constant(15/s)')],
  ['a service', { a: service(['wait 100ms'], {}, { threads: 1, queueLimit: 500 }) }, { arrivals: RAMP }],
  [
    'the threads of a batcher',
    { a: service(BATCHED, {}, { threads: 320, queueLimit: 0 }) },
    { arrivals: 'constant(25/s)' },
  ],
])('the bounds decide once a backlog has reached its limit: %s', (_, nodes, client) => {
  const kindsAt = (share: string) =>
    decisionOf(nodes, client, { expect: [`errors(users) < ${share}`] }).reasons.map(({ kind }) => kind);
  expect([kindsAt('20%'), kindsAt('80%')]).toEqual([['expectation'], []]);
});

test.each([
  publishing(RAMP),
  publishing('constant(15/s)'),
  { ...publishing('closed(think=exponential(30s))'), count: 500 },
])('control: an unlimited queue grows without bound under $arrivals', (client) => {
  const { reasons } = decisionOf(queue(), client);
  expect(reasons).toMatchObject([{ kind: 'growing backlog', backlog: { group: 'a' } }]);
  expect(reasons[0]).not.toHaveProperty('backlog.queueLimit');
});

// The limit admits 12.5 % of the requests, and the large burst another 25 % of the first 20 s.
test.each([
  [20, '10%', 'pass'],
  [20, '25%', 'fail'],
  [2000, '25%', 'fail'],
])(
  'behind a rate limit with an initial burst of %d, an availability of %s is a %s',
  (burst, share, verdict) => {
    const a = { model: 'traffic/gateway', params: { upstream: 'b', limit: 50, burst } };
    const rest = { duration: '20s', warmUp: '0s', expect: [`availability(users) > ${share}`] };
    expect(decisionOf({ a, b: service(['wait 1ms']) }, { arrivals: 'constant(400/s)' }, rest).verdict).toBe(
      verdict,
    );
  },
);
