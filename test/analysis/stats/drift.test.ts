/** The tests on the levels of a stock, with exact shapes and with M/M/1 queues. */

import { describe, expect, test } from 'vitest';
import { driftOf, isLevel, shiftOf, transientOf } from '../../../src/analysis/stats/drift.js';
import { stream, times } from './experiments.js';
import { late, levels } from './queue-levels.js';

const around = (level: number, count = 30) => times(count, (i) => level + (i % 2 === 0 ? 1 : -1));

describe('drift', () => {
  test('is the rise per period, also below cycles that are far larger', () => {
    expect(
      driftOf(
        times(60, (i) => i / 2),
        1,
      ),
    ).toBeCloseTo(0.5, 9);
    expect(
      driftOf(
        times(60, (i) => i / 2 + 100 * (i % 10)),
        1,
      ),
    ).toBeCloseTo(0.5, 9);
  });

  test.each<[string, (period: number) => number]>([
    ['a constant', () => 50],
    ['a fall', (i) => 60 - i],
    ['cycles whose peaks rise', (i) => i * (i % 10)],
    ['a burst that has ended', (i) => (i > 45 && i < 55 ? 500 : 1)],
    ['a rise by less than the grain', (i) => i / 100],
  ])('is not found in %s', (_, level) => {
    expect(driftOf(times(60, level), 1)).toBeUndefined();
  });

  test('is found in a sudden rise that stays', () => {
    expect(
      driftOf(
        times(60, (i) => (i > 54 ? 500 : 1)),
        1,
      ),
    ).toBeDefined();
  });

  test('is not found in three periods', () => {
    expect(driftOf([10, 20, 30], 1)).toBeUndefined();
  });

  const shareAt = (load: number, span: number, queues: number) => {
    const next = stream(`drift/${load}`);
    return times(queues, () => driftOf(late(levels(next, load, span)), 1)).filter(Boolean).length / queues;
  };

  // The test also finds sudden rises, so it has the rates of false alarms that `stocks.test.ts` allows for a whole run.
  test.each([
    [0.5, 0.01],
    [0.8, 0.02],
    [0.9, 0.06],
  ])('is found in stable queues at load %d with a frequency of at most %d', (load, most) => {
    expect(shareAt(load, 50, 300)).toBeLessThanOrEqual(most);
  });

  test('control: it is found in at least 19 of 20 queues at load 1.2', () => {
    expect(shareAt(1.2, 100, 60)).toBeGreaterThanOrEqual(0.95);
  });
});

test('a shift counts only beyond the grain, the noise and 5 % of the level', () => {
  expect([shiftOf(around(13), around(10), 1), shiftOf(around(7), around(10), 1)]).toEqual([3, -3]);
  expect(shiftOf(around(13), around(10), 4)).toBe(0);
  expect(shiftOf([13], around(10), 1)).toBe(0);
  expect(shiftOf(around(103), around(100), 1)).toBe(0);
});

test('a transient ends where the level is reached, and a settled stock has none', () => {
  expect(transientOf([...around(5, 10), ...around(50, 50)], 1)).toBe(10);
  expect(transientOf(around(50, 60), 1)).toBe(0);
});

test('levels are level despite their noise, but not with a spike, a step or a trend', () => {
  const changed = (by: (i: number) => number) => around(100).map((level, i) => level + by(i));
  expect(isLevel(around(100), 0)).toBe(true);
  for (const by of [(i: number) => (i === 17 ? 20 : 0), (i: number) => (i > 3 ? 20 : 0), (i: number) => i])
    expect(isLevel(changed(by), 0)).toBe(false);
});
