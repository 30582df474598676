/**
 * Compares the HTTP policies with measurements of got 16.3.2, axios-retry 4.5.0 and undici 8.14.1 from December 2026.
 */
import { expect, test } from 'vitest';
import {
  attempts,
  type Call,
  every,
  expectPauses,
  expectWithin,
  once,
  replay,
  type ScriptedResponse,
  times,
} from './replay.js';

test.each([
  ['got', '333331', '111111'],
  ['axios-retry', '444411', '114411'],
  ['undici', '666611', '111111'],
])('%s: attempts after 503, 429, a refusal, a reset, a timeout and 400', (like, idempotent, post) => {
  const all: ScriptedResponse[] = ['error', 'throttled', 'refused', 'reset', 'silence', 'permanent'];
  const of = (f: string) =>
    attempts(
      `like: ${like}, timeout: 300ms`,
      all.map((each) => ({ f, responses: [each] })),
    ).join('');
  expect(['get', 'put', 'post'].map(of)).toEqual([idempotent, idempotent, post]);
});

test('pauses between attempts match the measurement', () => {
  expectPauses('like: got', 'error', [1000, 1100], [2000, 2100]);
  expectPauses('like: axios-retry, backoff: exponential', 'error', [200, 240], [400, 480], [800, 960]);
  expect(once('like: axios-retry', 'error').gaps).toEqual([0, 0, 0]);
  expect(once('like: axios-retry, backoff: linear', 'error').gaps).toEqual([100, 200, 300]);
  expect(once('like: undici', 'error').gaps).toEqual([500, 1000, 2000, 4000, 8000]);
});

test('the timeout of axios covers all attempts', () => {
  expect(once('like: axios-retry, deadline: 300ms', { is: 'error', after: 120 })).toMatchObject({
    sent: [0, 120, 240],
    end: 'timeout',
    endedAt: 300,
  });
});

test.each([
  ['undici', 3_600_000, 30_000],
  ['undici, backoff: exponential(1.6s)', 1000, 1000],
  ['axios-retry', 3000, 3000],
  ['axios-retry, backoff: linear(1.6s)', 1000, 1600],
  ['got', 3_600_000, 3_600_000],
  ['got, timeout: 2s', 3000, undefined],
  ['got, pushback: exactly(giveUp=2s)', 3000, undefined],
])('%s: Retry-After of %i ms gives a pause of %s', (like, retryAfter, pause) => {
  expect(once(`like: ${like}`, { is: 'error', retryAfter }).gaps[0]).toBe(pause);
});

test('undici has no limit on connections', () => {
  expect(attempts('like: undici', every(0, times(50, 'silence')))).toEqual(Array(50).fill(1));
});

test('the BalancedPool of undici sends a recovered server only a fraction of its former share', () => {
  const calls = replay('like: undici, balance: penalties, attempts: 1', every(1, times(5400, 'ok'), 1), {
    servers: 3,
    faults: '{ at: 0.5ms, for: 600ms, crash: api/2 }',
  });
  expectWithin(calls.filter(({ end }) => end !== 'ok').length, 8, 10);
  for (let from = 600; from < 5400; from += 600)
    expectWithin(calls.slice(from, from + 600).filter(({ to }) => to[0] === 2).length, 33, 48);
});

test('with six concurrent requests, the BalancedPool gives the recovered server a larger share', () => {
  const lane: Call[] = times(600, { is: 'ok', after: 1 }).map((call, i) =>
    i === 0 ? { ...call, at: 700 } : call,
  );
  const calls = replay(
    'like: undici, balance: penalties, attempts: 1',
    [...every(1, times(600, 'ok'), 1), ...Array(6).fill(lane).flat()],
    { servers: 3, faults: '{ at: 0.5ms, for: 600ms, crash: api/2 }' },
  );
  // The measured share was 78 of 600 at first, then 126 to 148. With equal latencies the model stays near 78.
  expectWithin(calls.filter(({ to, endedAt }) => to[0] === 2 && endedAt > 800).length / 5, 78, 148);
});
