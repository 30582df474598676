/** Compares the gRPC policy with measurements of @grpc/grpc-js 1.14.7 from December 2026. */
import { expect, test } from 'vitest';
import { attempts, type Call, every, expectPauses, expectWithin, once, replay, times } from './replay.js';

const GRPC = 'like: grpc-js@1.14';
const LIMITED = `${GRPC}, connection: tcp(streams=10)`;
const throttled = (most: number, ratio = 0.1) =>
  `${GRPC}, attempts: ${most}, backoff: exponential(200ms), budget: throttling(10, ${ratio})`;

test('a call makes one attempt without a service config, and at most five unless the limit is raised', () => {
  const policies = [GRPC, `${GRPC}, attempts: 8`, `${GRPC}, attempts: 8, retry: on(max=8)`];
  expect(policies.map((policy) => once(policy, 'error').sent.length)).toEqual([1, 5, 8]);
});

test('throttling stops retries at the fifth failure, after the pause', () => {
  expect([2, 3, 5].map((most) => attempts(throttled(most), times(4, 'error')).join(''))).toEqual([
    '2211',
    '3211',
    '5111',
  ]);
  expect(attempts(throttled(5), [...times(20, 'permanent'), ...times(1, 'error')]).at(-1)).toBe(5);
  const { sent, endedAt } = replay(throttled(2), times(3, 'error'))[2]!;
  expectWithin(endedAt - sent[0]!, 160, 240);
});

test.each([
  [1, 0.1, 11],
  [10, 0.1, 61],
  [1, 0.2, 5],
])(
  'after %i failed calls at a token ratio of %f, retries resume after %i successes',
  (lost, ratio, needed) => {
    const after = (good: number) =>
      attempts(throttled(5, ratio), [...times(lost, 'error'), ...times(good, 'ok'), ...times(1, 'error')]).at(
        -1,
      );
    expect([after(needed - 1), after(needed)]).toEqual([1, 2]);
  },
);

test("pauses follow the backoff and the server's pushback", () => {
  const policy = `${GRPC}, attempts: 5, backoff: exponential(1s)`;
  expectPauses(policy, 'error', [800, 1200], [1600, 2400], [3200, 4800], [6400, 9600]);
  const pushed = [300, 0, Infinity].map((retryAfter) => once(policy, { is: 'error', retryAfter }).gaps);
  expect(pushed).toEqual([[300, 300, 300, 300], [0, 0, 0, 0], []]);
  // After a pushback, the backoff starts again.
  expectWithin(once(policy, 'error', 'error', { is: 'error', retryAfter: 50 }, 'error').gaps[3]!, 800, 1200);
});

test('hedging matches the measurement', () => {
  const policy = `${GRPC}, hedge: after(100ms, max=2)`;
  expect(once(policy, { is: 'ok', after: 1000 }, { is: 'ok', after: 150 })).toMatchObject({
    sent: [0, 100, 200],
    endedAt: 250,
  });
  expect(once(policy, { is: 'error', after: 30 }, 'silence').sent).toEqual([0, 30, 130]);
  expect(once(policy, { is: 'error', retryAfter: 300 }).sent).toEqual([0, 300, 600]);
  expect(once(policy, { is: 'ok', after: 400 }, 'permanent')).toMatchObject({
    end: 'permanent',
    endedAt: 100,
  });
  expect(once(`${GRPC}, hedge: after(max=2)`, 'silence').sent).toEqual([0, 0, 0]);
  expect(attempts(`${policy}, budget: throttling(10, 0.1)`, times(18, 'error'))).toEqual(Array(18).fill(3));
  expect(() => once(`${policy}, attempts: 3`, 'ok')).toThrow('either retries or hedging');
});

test('one deadline covers all attempts, and a timeout is not retried', () => {
  const policy = `${GRPC}, attempts: 5, backoff: exponential(200ms, factor=1), deadline: 400ms`;
  const calls = replay(policy, every(0, times(30, 'error')));
  expect(new Set(calls.map(({ sent, endedAt }) => `${sent.length} until ${endedAt}`))).toEqual(
    new Set(['2 until 400', '3 until 400']),
  );
  expect(once(`${policy}, timeout: 10ms`, 'silence').sent).toEqual([0]);
});

test('pick_first stays on the second server until that one dies', () => {
  const faults = '{ at: 5s, for: 10s, crash: api/1 }, { at: 35s, crash: api/2 }';
  expect(replay(GRPC, every(10_000, times(6, 'ok')), { servers: 3, faults }).flatMap(({ to }) => to)).toEqual(
    [1, 2, 2, 2, 1, 1],
  );
  expect(replay(`${GRPC}, attempts: 3`, times(1, 'error'), { servers: 3 })[0]!.to).toEqual([1, 1, 1]);
});

test('round_robin skips a crashed server without failing a call', () => {
  const calls = replay(`${GRPC}, balance: round-robin`, every(10, times(12, 'ok')), {
    servers: 3,
    faults: '{ at: 25ms, crash: api/2 }',
  });
  expect(calls.flatMap(({ to }) => to).join('')).toBe('123131313131');
});

test('with all servers down, calls fail immediately until a reconnect, whose backoff starts at 1 s and grows by 1.6', () => {
  const backAt = (policy: string, seed = 1) => {
    const calls = replay(policy, every(100, times(130, 'ok')), {
      faults: '{ at: 950ms, for: 5s, crash: api }',
      seed,
    });
    expect(calls[15]).toMatchObject({ end: 'connection refused', endedAt: 1500 });
    return calls.slice(10).find(({ end }) => end === 'ok')!.endedAt - 1000;
  };
  expect(backAt(`${GRPC}, reconnect: exponential(jitter=0%)`)).toBe(5200);
  // In the measurement, the servers returned just after the third reconnect, and calls resumed after 8.7 s.
  const all = Array.from({ length: 20 }, (_, seed) => backAt(GRPC, seed));
  expectWithin(8700, Math.min(...all), Math.max(...all));
});

/** Returns one digit per second: the number of servers that received no request. */
function ejected(detector: string, first: string, bad: number, servers: number, min = 10): string {
  const call: Call = { responses: (server) => (server <= bad ? 'permanent' : 'ok') };
  const policy = `${GRPC}, balance: round-robin, eject: ${detector}(${first}, every=1s, base=2s, min=${min})`;
  const to = replay(policy, every(5, Array(1800).fill(call)), { servers }).map((each) => each.to[0]);
  return Array.from({ length: 9 }, (_, s) => servers - new Set(to.slice(200 * s, 200 * s + 200)).size).join(
    '',
  );
}

test('outlier detection ejects failing servers', () => {
  expect(ejected('share', '50%', 1, 5)).toBe('011011110');
  expect(ejected('share', '50%', 1, 5, 50)).toBe('000000000');
  expect([ejected('share', '50%', 4, 5)[1], ejected('share', 'max=100%', 4, 5)[1]]).toEqual(['1', '4']);
  const outliers = (bad: number, servers: number) => ejected('outliers', 'max=100%', bad, servers);
  expect([outliers(1, 5), outliers(2, 10), outliers(2, 5), outliers(3, 10)]).toEqual([
    '011011110',
    '022022220',
    '000000000',
    '000000000',
  ]);
});

test('calls queue above the stream limit, and the server still works on calls whose deadline passes', () => {
  const burst = every(0, times(50, { is: 'ok', after: 100 }));
  expect(replay(LIMITED, burst).at(-1)!.endedAt).toBe(500);
  const calls = replay(`${LIMITED}, deadline: 350ms`, burst);
  expectWithin(calls.filter(({ end }) => end === 'ok').length, 20, 30);
  expectWithin(calls.flatMap(({ sent }) => sent).length, 24, 40);
});

const FIFTY = every(0, times(50, { is: 'ok', after: 500 }), 1000);
const wavesOf = (calls: ReturnType<typeof replay>) =>
  calls.slice(-50).map(({ sent }) => (sent[0]! - 1000) / 500);

test('E1, E3: 50 calls pass 10 streams in order and in 5 waves, on an open or a new channel', () => {
  const waves = FIFTY.map((_, i) => Math.floor(i / 10));
  expect(wavesOf(replay(LIMITED, [...times(1, 'ok'), ...FIFTY]))).toEqual(waves);
  expect(wavesOf(replay(LIMITED, FIFTY))).toEqual(waves);
  expect(wavesOf(replay(`${GRPC}, connection: "tcp(streams=10, single=false)"`, FIFTY))[49]).toBe(0); // negative control
});

test('each server has its own stream limit', () =>
  expect(wavesOf(replay(`${LIMITED}, balance: round-robin`, FIFTY, { servers: 2 }))[49]).toBe(2));

test('E5: the server reads the time that was left before the wait for a stream', () =>
  expect(replay(`${LIMITED}, deadline: 5s, passDeadline: true`, FIFTY)[49]).toMatchObject({
    sent: [3000],
    left: 5000,
  }));

test('E6: a call that expires while it waits for a stream is not sent', () => {
  const calls = FIFTY.map((call, i) => (i < 10 ? call : { ...call, given: { deadline: 200e6 } }));
  expect(replay(LIMITED, calls).flatMap(({ sent }) => sent)).toHaveLength(10);
});
