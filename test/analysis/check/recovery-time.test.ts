/** The recovery time of constructed histories, with one operation per time unit. */
import { describe, expect, test } from 'vitest';
import { recoveryTime as limitsOf } from '../../../src/analysis/check/recovery-time.js';

const recoveryTime = (...input: Parameters<typeof limitsOf>) => limitsOf(...input)?.atMost;
const history = (fails: (at: number) => boolean) =>
  Array.from({ length: 3000 }, (_, at) => ({ beganAt: at, endedAt: at, isOk: !fails(at) }));
const within = (at: number, from: number, to: number) => at >= from && at < to;

test.each<[string, (at: number) => boolean, number | undefined]>([
  ['no failure', () => false, 0],
  ['a full outage', (at) => within(at, 1000, 1200), 200],
  ['a partial outage', (at) => within(at, 1000, 1500) && at % 10 === 9, 500],
  ['a relapse', (at) => within(at, 1000, 1100) || within(at, 2000, 2100), 1100],
  ['an outage among usual failures', (at) => within(at, 1000, 1200) || at % 50 === 25, 200],
  ['usual failures alone', (at) => at % 50 === 25, 0],
  ['a partial outage that lasts', (at) => at >= 1000 && at % 10 === 0, Infinity],
  ['no success before the fault', (at) => at < 1200, undefined],
])('the recovery time with %s', (_, fails, time) => expect(recoveryTime(history(fails), [1000])).toBe(time));

test('separate outages are measured separately, and overlapping ones together', () => {
  const operations = history((at) => within(at, 1000, 1100) || within(at, 2000, 2300));
  expect(recoveryTime(operations, [1000, 2000])).toBe(300);
  expect(recoveryTime(operations, [1000, 2000, 2200])).toBe(300);
});

test('a long outage does not hide a relapse among usual failures', () => {
  const operations = history((at) => within(at, 200, 1000) || within(at, 2500, 2540) || at % 50 === 25);
  expect(recoveryTime(operations, [200])).toBe(2340);
});

describe('with one operation per 10 ms, all of which succeed', () => {
  const MS = 1e6;
  const delayed = (latencyMs: (atMs: number) => number) =>
    history(() => false).map(({ beganAt: i }) => ({
      beganAt: 10 * i * MS,
      isOk: true,
      endedAt: (10 * i + Math.max(1, latencyMs(10 * i))) * MS,
    }));
  const hang = (at: number, to: number) => (within(at, 10_000, to) ? to - at : 0);

  test.each<[string, (atMs: number) => number, number]>([
    ['a hang', (at) => hang(at, 15_000), 5001],
    ['a short hang', (at) => hang(at, 10_200), 201],
    ['a hang of one operation in ten', (at) => (at % 100 === 90 ? hang(at, 15_000) : 0), 5001],
    ['a hang of a single operation, as in a closed loop', (at) => (at === 10_000 ? 5000 : 0), 5000],
    ['very late successes until the end', (at) => (at >= 10_000 ? 5000 : 0), Infinity],
    ['a lasting move to a distant region', (at) => (at >= 10_000 ? 150 : 0), 0],
    ['the usual tail of the latency', (at) => (at % 3000 === 0 ? 8 : 0), 0],
  ])('the recovery time with %s', (_, latencyMs, timeMs) =>
    expect(recoveryTime(delayed(latencyMs), [10_000 * MS])).toBe(timeMs * MS),
  );

  test('a second fault does not shorten a hang', () => {
    const operations = delayed((at) => hang(at, 15_000));
    expect(recoveryTime(operations, [10_000 * MS, 14_000 * MS])).toBe(5001 * MS);
  });
});

test.each([
  [500, 10],
  [20, Infinity],
])(
  'if one in %d operations still fails after an outage of 10 s, the recovery time is %d s',
  (every, seconds) => {
    const operations = Array.from({ length: 10_000 }, (_, i) => ({
      beganAt: i * 1e7,
      endedAt: i * 1e7 + 1,
      isOk: i < 1000 || (i >= 2000 && i % every !== every - 1),
    }));
    const time = recoveryTime(operations, [10e9])! / 1e9;
    expect(time === seconds || Math.abs(time - seconds) < 0.02).toBe(true);
  },
);

test.each([
  ['..x.......', 5, 35],
  ['..xxxxx...', 125, 155],
  ['..x.x.....', 65, Infinity],
  ['..x..x..x.', Infinity, Infinity],
  ['..xxxxxxxx', Infinity, Infinity],
])('a rare caller with the failures %s recovers after %d to %d', (outcomes, atLeast, atMost) => {
  const operations = [...outcomes].map((each, i) => ({
    beganAt: 30 * i,
    endedAt: 30 * i,
    isOk: each === '.',
  }));
  expect(limitsOf(operations, [55])).toEqual({ atLeast, atMost });
});
