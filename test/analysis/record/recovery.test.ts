/** The definition of recovery, on synthetic signals. */
import { describe, expect, test } from 'vitest';
import {
  lateLimitOf,
  levelSignal,
  operationSignals,
  type Signal,
  stepsToRecover,
} from '../../../src/analysis/record/recovery.js';
import { createStreams } from '../../../src/kernel/random.js';

const times = (length: number, of: (i: number) => number) => Array.from({ length }, (_, i) => of(i));
const around = (level: number, count = 30) => times(count, (i) => level + (i % 2 === 0 ? 1 : -1));

/** `x` is a step in excess, `.` a normal one, and `_` shows nothing. */
const signal = (steps: string): Signal => ({
  excess: [...steps].map((step) => '._x'.indexOf(step) - 1),
  significant: 2,
});

test.each([
  ['..........', 0],
  ['x..x..xx..', 0],
  ['xxxx......', 4],
  ['xxxx...x..', 4],
  ['xxxxxxxxx....xxx..........', 16],
  ['xxxxxxxxx....xxx..', Infinity],
  ['xxxx______', Infinity],
  ['xxxxxxxxxx', Infinity],
])('the signal %s recovers after %d steps', (steps, expected) => {
  expect(stepsToRecover([signal(steps)])).toBe(expected);
});

test('a strict signal counts its first excess, but no later one of that size', () => {
  expect(stepsToRecover([{ ...signal('.x...x..'), isStrict: true }])).toBe(2);
});

test('a second outage needs a long confirmation, unless it came with the end of the disturbance', () => {
  const twice = [signal('xxx.......xxx....')];
  expect([stepsToRecover(twice), stepsToRecover(twice, 10)]).toEqual([Infinity, 13]);
});

test('a system has recovered when all its signals have', () => {
  expect(stepsToRecover([signal('xxx...'), signal('..xxx.')])).toBe(5);
  expect(stepsToRecover([signal('xxx...'), signal('...xxx')])).toBe(Infinity);
});

describe('a level', () => {
  test.each([
    ['a decay', [110, 60, 30, 15, 10], 3],
    ['a relapse', [110, 10, 90, 30, ...around(10)], 4],
    ['a relapse at the end of the run', [110, 10, 90, 30, 10], Infinity],
    ['a lasting rise', [110, 60, 50, 50, 50], Infinity],
    ['noise', [12, 9, 13, 10, 11], 0],
    ['the last tenth of a backlog', [1000, 500, 90, 50, ...around(10)], 4],
    ['a small rise that remains', [1000, 500, ...around(50)], 2],
    ['flapping', times(30, (i) => (i % 2 === 0 ? 110 : 10)), Infinity],
  ])('with %s', (_, levels, steps) => {
    expect(stepsToRecover([levelSignal(levels, around(10), 1)])).toBe(steps);
  });

  test('control: random levels seldom have an outage', () => {
    const draw = createStreams('recovery').named('levels');
    const some = (count: number) => times(count, () => draw() + draw() + draw());
    const found = times(1000, () => stepsToRecover([levelSignal(some(45), some(8), 0)]));
    expect(found.filter((steps) => steps > 0).length).toBeLessThan(10);
  });
});

describe('operations', () => {
  const stepsOf = (now: number[], usual: number[]) =>
    stepsToRecover(operationSignals(now, usual, lateLimitOf(usual)));

  test.each([
    [Infinity, 40],
    [30, 40],
    [20, 0],
  ])('of which 40 take %d instead of 10 recover after %d', (latency, steps) => {
    expect(stepsOf([...around(latency, 40), ...around(10, 500)], around(10, 500))).toBe(steps);
  });

  test('control: two runs of the same process differ in almost none of 2,000 cases', () => {
    const draw = createStreams('shares').named('hits');
    const some = () => times(600, () => (draw() < 0.01 ? Infinity : 10));
    // After a usual time without any failure, the first one is an outage by definition.
    const usual = Array.from({ length: 2000 }, some).filter((each) => each.includes(Infinity));
    expect(usual.filter((each) => stepsOf(some(), each) > 0).length).toBeLessThanOrEqual(1);
  });
});
