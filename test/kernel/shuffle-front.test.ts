/** Draws without replacement are uniform and have no repeats. */
import { expect, test } from 'vitest';
import { createStreams, shuffleFront } from '../../src/kernel/random.js';
import { LEVEL } from '../models/queueing/simulated.js';
import { chiSquare } from './goodness.js';

const DRAWS = 6000;
const uniform = createStreams('1').named('choose');
const even = (cells: number) => Array.from({ length: cells }, () => 1 / cells);

/** How often each of `cells` was drawn. */
function counted(cells: number, draw: () => number): number[] {
  const counts = Array.from({ length: cells }, () => 0);
  for (let i = 0; i < DRAWS; i++) counts[draw()]!++;
  return counts;
}

test.each([
  ['from the same items', () => [3, 1, 0, 2]],
  ['from the items that the last draw left', (last: number[]) => last],
])('drawing two of four %s gives each ordered pair equally often', (_, next) => {
  let items = [0, 1, 2, 3];
  const seen = new Set<number>();
  const counts = counted(16, () => {
    items = next(items);
    shuffleFront(items, 2, uniform);
    const pair = items[0]! * 4 + items[1]!;
    seen.add(pair);
    return pair;
  });
  expect(seen.size).toBe(12); // no pair repeats an item
  expect(items.toSorted()).toEqual([0, 1, 2, 3]);
  expect(
    chiSquare(
      counts.filter((_, pair) => pair >> 2 !== (pair & 3)),
      even(12),
    ),
  ).toBeGreaterThan(LEVEL);
});
