/** Compares the AWS SDK policy with measurements of @smithy/core 3.43.2 and 3.39.0 from December 2026. */
import { expect, test } from 'vitest';
import { Pace } from '../../../../src/sim/calls/pace.js';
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

const S3 = 'like: aws-sdk-js@2026-11';
const DYNAMO = `${S3}, attempts: 4, backoff: full-jitter(25ms)`;
const BEFORE = 'like: aws-sdk-js@2026-10';

test('the number of attempts depends on the response', () => {
  const calls = (['error', 'reset', 'throttled', 'permanent', 'silence'] as const).flatMap((each) =>
    times(1, each),
  );
  expect(attempts(`${S3}, timeout: 100ms`, calls)).toEqual([3, 3, 3, 1, 3]);
  expect(attempts(`${DYNAMO}, timeout: 100ms`, calls)).toEqual([4, 4, 4, 1, 4]);
  expect(once(S3, 'silence').end).toBe('waiting');
});

test('pauses match the measurement, in which each call had a new client and a full budget', () => {
  expectPauses(`${S3}, budget: none`, 'error', [0, 49], [0, 99]);
  expectPauses(`${DYNAMO}, budget: none`, 'error', [0, 24], [0, 49], [0, 99]);
  expectPauses(`${DYNAMO}, budget: none`, 'throttled', [0, 999], [0, 1999], [0, 3999]);
  expectPauses(`${BEFORE}, budget: none`, 'error', [0, 99], [0, 199]);
  expectPauses(`${BEFORE}, budget: none`, 'throttled', [0, 499], [0, 999]);
});

test('the tokens run out, and time does not refill them', () => {
  const later: Call = { at: 3_600_000, responses: ['error'] };
  expect(attempts(DYNAMO, [...times(13, 'error'), later]).join('')).toBe(`${'4'.repeat(11)}311`);
  expect(attempts(DYNAMO, times(36, 'throttled')).join('')).toBe(`${'4'.repeat(33)}211`);
  expect(attempts(BEFORE, times(27, 'error')).join('')).toBe(`${'3'.repeat(25)}11`);
});

test.each<[string, ScriptedResponse[], number]>([
  [S3, ['error'], 472],
  [DYNAMO, ['error'], 458],
  [DYNAMO, ['silence'], 458],
  [DYNAMO, ['permanent'], 500],
  [DYNAMO, ['error', 'ok'], 500],
  [DYNAMO, ['error', 'error', 'ok'], 486],
  [DYNAMO, ['error', 'error', 'error', 'ok'], 472],
])('%s: %j leaves %i tokens', (policy, responses, tokens) => {
  // Throttled retries cost one token each, so their number equals the remaining tokens.
  const [, ...rest] = attempts(`${policy}, timeout: 100ms, budget: tokens(throttled=1)`, [
    { responses },
    ...times(260, 'throttled'),
  ]);
  expect(rest.reduce((sum, count) => sum + count - 1, 0)).toBe(tokens);
});

test('Retry-After adds at most 5 s', () => {
  expect(once(S3, { is: 'error', retryAfter: 3000 }).gaps).toEqual([3000, 3000]);
  expectWithin(once(S3, { is: 'error', retryAfter: 60_000 }).gaps[0]!, 5000, 5060);
});

test('opens at most 50 connections', () => {
  expect(attempts(S3, every(0, times(81, 'silence'))).indexOf(0)).toBe(50);
});

test.each([
  [10, 1.97],
  [100, 4.22],
  [1000, 9.08],
])(
  'after throttling at %i/s, adaptive mode drops to 70 percent of that rate and recovers in %f s',
  (perS, backS) => {
    let now = 0;
    const pace = new Pace({ kind: 'cubic', keep: 0.7, growth: 0.4 }, () => now);
    for (; now < 10e9; now += 1e9 / perS) pace.ended(undefined);
    expect(pace.limitPerS).toBe(Infinity);
    pace.ended('throttled');
    expect(pace.limitPerS / perS).toBeCloseTo(0.7, 3);
    for (; pace.limitPerS < perS; pace.ended(undefined)) now += 1e9 / pace.limitPerS;
    // The limit changes only when a response arrives, and the measured times are rounded.
    expect(Math.abs(now / 1e9 - 10 - backS)).toBeLessThan(1 / perS + 0.01);
  },
);

const throttledOnce = [...every(10, times(1000, 'ok')), ...every(0, times(1, 'throttled'), 10_000)];

test('adaptive mode at 100/s sends 148 in the first second, 177/s after 10 s and 1673/s after 20 s', () => {
  const calls = replay(`${S3}, attempts: 1, pace: cubic`, [...throttledOnce, ...times(10_000, 'ok')]).slice(
    1001,
  );
  const inSecond = (from: number) =>
    calls.filter(({ sent }) => sent[0]! >= from && sent[0]! < from + 1000).length;
  for (const [from, count] of [
    [10_000, 148],
    [19_500, 177],
    [29_500, 1673],
  ] as const)
    expectWithin(inSecond(from) / count, 0.99, 1.01);
});

test('a call that waits for the rate limiter ends at its deadline, and is never sent', () => {
  const calls = replay(`${S3}, pace: cubic, deadline: 1s`, [
    ...throttledOnce,
    ...every(0, times(300, 'ok'), 10_001),
  ]);
  expect(calls.at(-1)).toMatchObject({ sent: [], end: 'timeout', endedAt: 11_001 });
});
