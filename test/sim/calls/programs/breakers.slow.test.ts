/** Compares the circuit breakers with measurements of opossum 10.0.0 and cockatiel 4.0.0 from December 2026. */
import { expect, test } from 'vitest';
import {
  attempts,
  type Call,
  every,
  expectWithin,
  once,
  replay,
  type ScriptedResponse,
  times,
} from './replay.js';

const OPOSSUM = 'like: opossum@10';
const COCKATIEL = 'like: cockatiel@4';
const OPEN = 'the circuit to api is open';

/** Number of calls before the first that is rejected; -1 if none is. */
const opensAfter = (policy: string, calls: readonly Call[]) => attempts(policy, calls).indexOf(0);
const at = (time: number, response: ScriptedResponse, count = 1) => every(0, times(count, response), time);

// Each script maps a time to a sequence of calls: S succeeds, F fails, and - is rejected by the breaker.
test.each<[string, string, Record<number, string>]>([
  [OPOSSUM, 'share(min=5)', { 0: 'FFFFSSF-' }],
  [OPOSSUM, 'share(open=1s)', { 0: 'SSFFF', 1100: 'SF---' }],
  [OPOSSUM, 'share(min=3)', { 0: 'FFF-', 31000: 'F---' }],
  [OPOSSUM, 'share(open=1s)', { 0: 'F----------', 1100: 'F---' }],
  [OPOSSUM, 'share', { 900: 'SSS', 9900: 'FFFF-' }],
  [OPOSSUM, 'share', { 900: 'SSS', 10100: 'F----' }],
  [OPOSSUM, 'share', { 0: 'F', 29999: '-', 30001: 'F', 60000: '-', 60002: 'SS' }],
  [COCKATIEL, 'share(50%, last=4, open=1s)', { 0: 'FFFSSFFF-', 1100: 'SFFF---' }],
  [COCKATIEL, 'share(50%, within=5s, min=5, open=1s)', { 0: 'FFFFF--', 1100: 'SFFFF---' }],
  [COCKATIEL, 'share(50%, within=5s, min=5)', { 0: 'FFFF', 3600000: 'F-----' }],
  [COCKATIEL, 'failures(2, open=1s, probes=4, tolerate=25%)', { 0: 'FF-', 1100: 'FSSSFF-', 2200: 'FF--' }],
])('%s, %s: %j', (like, breaker, script) => {
  const calls = Object.entries(script).flatMap(([time, symbols]) =>
    every(
      0.01,
      [...symbols].flatMap((symbol) => times(1, symbol === 'S' ? 'ok' : 'error')),
      Number(time),
    ),
  );
  const seen = replay(`${like}, breaker: ${breaker}`, calls).map(
    ({ end }) => ({ ok: 'S', error: 'F', [OPEN]: '-' })[end],
  );
  expect(seen.join('')).toBe(Object.values(script).join(''));
});

test('opossum opens above 50 % failures with no minimum volume, and counts its 10 s timeout as a failure', () => {
  const failures = [0, 1, 2, 5, 9].map(
    (good) => opensAfter(OPOSSUM, [...times(good, 'ok'), ...times(20, 'error')]) - good,
  );
  expect(failures).toEqual([1, 2, 3, 6, 10]);
  expect(replay(OPOSSUM, times(2, 'silence'))).toMatchObject([
    { end: 'timeout', endedAt: 10_000 },
    { end: OPEN },
  ]);
});

test('opossum admits one probe and rejects other calls immediately', () => {
  const [, probe, ...others] = replay(OPOSSUM, [
    ...at(0, 'error'),
    ...at(31_000, { is: 'ok', after: 50 }, 10),
  ]);
  expect(probe!.end).toBe('ok');
  expect(others).toMatchObject(Array(9).fill({ end: OPEN, endedAt: 31_000 }));
});

test('opossum opens when its bulkhead is full', () => {
  const calls = [...at(0, { is: 'ok', after: 50 }, 5), ...at(100, 'ok')];
  expect(attempts(`${OPOSSUM}, limit: pool(2)`, calls).join('')).toBe('110000');
  expect(attempts(`${OPOSSUM}, limit: pool(2), breaker: share(full=false)`, calls).join('')).toBe('110001');
});

test('opossum needs 21 failures after 20 rejected calls', () => {
  const calls = [...times(21, 'error'), ...at(1100, 'ok'), ...times(30, 'error')];
  expect(attempts(`${OPOSSUM}, breaker: share(open=1s)`, calls).slice(22).indexOf(0)).toBe(21);
});

test('a late success closes a half-open breaker in opossum but not in cockatiel, and a hung probe blocks both', () => {
  const last = (policy: string, first: ScriptedResponse) =>
    attempts(policy, [
      ...at(0, first),
      ...at(1, 'error', 2),
      ...at(31_000, 'silence'),
      ...at(331_000, 'ok'),
    ]).at(-1);
  expect(last(`${OPOSSUM}, timeout: unlimited`, { is: 'ok', after: 32_000 })).toBe(1);
  expect(last(`${OPOSSUM}, timeout: unlimited`, 'silence')).toBe(0);
  expect(last(`${COCKATIEL}, breaker: failures(2)`, { is: 'ok', after: 32_000 })).toBe(0);
});

test('a late failure reopens a half-open breaker in cockatiel', () => {
  const calls = [
    ...at(777, { is: 'error', after: 587 }),
    ...at(1153, { is: 'error', after: 1211 }),
    ...at(1944, { is: 'ok', after: 847 }),
    ...at(2122, 'ok'),
  ];
  expect(attempts(`${COCKATIEL}, breaker: failures(1, open=500ms)`, calls)).toEqual([1, 1, 1, 0]);
});

test('the sampling breaker of cockatiel needs 5 / threshold calls per second', () => {
  const sampling = (rest: string) => `${COCKATIEL}, breaker: share(${rest}, within=30s)`;
  const failing = times(2000, 'error');
  expect([50, 20].map((gap) => opensAfter(sampling('20%'), every(gap, failing)))).toEqual([-1, 750]);
  expect(
    ['10%', '20%', '50%', '90%', '20%, min=30'].map((each) => opensAfter(sampling(each), failing)),
  ).toEqual([1500, 750, 300, 167, 30]);
  const oneIn = (n: number) =>
    Array(300)
      .fill([...times(n - 1, 'ok'), ...times(1, 'error')])
      .flat();
  expect([5, 4].map((n) => opensAfter(sampling('20%'), oneIn(n)))).toEqual([-1, 752]);
});

test('calls wait for the probe of cockatiel, then all run or all fail', () => {
  const others = (is: 'ok' | 'error', more = '') =>
    replay(`${COCKATIEL}, breaker: failures(1, open=1s)${more}`, [
      ...at(0, 'error'),
      ...at(2000, { is, after: 50 }, 10),
    ]).slice(2);
  expect(others('ok')).toMatchObject(Array(9).fill({ sent: [2050], end: 'ok' }));
  expect(others('error')).toMatchObject(Array(9).fill({ sent: [], end: OPEN, endedAt: 2050 }));
  expect(others('ok', ', deadline: 20ms')).toMatchObject(Array(9).fill({ sent: [], endedAt: 2020 }));
});

test('cockatiel does not see a timeout outside its breaker', () => {
  const opens = (inside: boolean) =>
    opensAfter(
      `${COCKATIEL}, timeout: 50ms, breaker: failures(3, timeouts=${inside})`,
      times(20, { is: 'ok', after: 200 }),
    );
  expect([opens(true), opens(false)]).toEqual([3, -1]);
});

test('cockatiel retries every error, by default without limit', () => {
  expect(once(`${COCKATIEL}, attempts: 7`, 'permanent').gaps).toEqual([0, 0, 0, 0, 0, 0]);
  expect(once(`${COCKATIEL}, attempts: unlimited`, ...Array(500).fill('error'), 'ok').end).toBe('ok');
});

// The expected values were measured over 20,000 calls. A mean of 1,000 calls has a standard error below 1.6 %.
test.each([
  ['smooth-jitter', [112, 149, 265, 530, 1052, 2108], [176, 355, 551, 1094, 2182, 4377]],
  [
    'smooth-jitter(1s, 20s, factor=3)',
    [1118, 2746, 7771, 16_760, 19_664, 19_959],
    [2066, 6236, 17_137, 20_000, 20_000, 20_000],
  ],
])('the mean and maximum pauses of %s match cockatiel', (backoff, means, maxima) => {
  const calls = replay(`${COCKATIEL}, attempts: 7, backoff: ${backoff}`, every(1, times(1000, 'error')));
  for (const [i, mean] of means.entries()) {
    const pauses = calls.map(({ gaps }) => gaps[i]!);
    expectWithin(pauses.reduce((a, b) => a + b) / 1000 / mean, 0.94, 1.06);
    expectWithin(Math.max(...pauses) / maxima[i]!, 0.85, 1.03);
  }
});
