/** The use of each key in each cell of the record. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { GAUGE } from '../../../src/analysis/record/gauge.js';
import { ALL_TIME } from '../../../src/analysis/record/grid.js';
import { areasIn, KeyUseRecorder } from '../../../src/analysis/record/key-use.js';
import { sumOf } from '../../../src/kernel/collect.js';

const BORDERS = [0, 10, 20, 30];

function recorded() {
  const cells = BORDERS.map(() => GAUGE.create(ALL_TIME));
  const keys = new KeyUseRecorder({ clock: { now: 0 }, borders: BORDERS, tracks: [] });
  const add = (at: number, area: number, key: string) =>
    keys.add(cells[Math.floor(at / 10)]!, at, area, key, key);
  const areasBetween = (from: number, to: number, use = keys.read()) =>
    new Map(Array.from(areasIn(use, { from, to }), (area, i) => [use.classes[i], area]));
  return { cells, keys, add, areasBetween };
}

test('each key has its own sum in each cell, in whatever order the uses are added', async () => {
  const use = fc.record({ at: fc.nat(39), area: fc.nat(9), key: fc.nat(30).map(String) });
  const holds = fc.property(fc.array(use, { maxLength: 400, size: 'max' }), (uses) => {
    const { cells, add, areasBetween } = recorded();
    for (const { at, area, key } of uses) add(at, area, key);
    for (const [i, from] of BORDERS.entries()) {
      const own = uses.filter(({ at }) => at >= from && at < from + 10);
      const sums = new Map(
        uses.map(({ key }) => [key, sumOf(own, (each) => (each.key === key ? each.area : 0))]),
      );
      expect(areasBetween(from, from + 10)).toEqual(sums);
      expect(cells[i]!.busiestKey).toBe(Math.max(0, ...sums.values()));
    }
  });
  await fc.assert(holds, { numRuns: 20, seed: 1 });
});

test('a busy key keeps its cells when the others are discarded, and an earlier reading does not change', () => {
  const { cells, keys, add, areasBetween } = recorded();
  add(25, 7, 'busy');
  add(5, 3, 'busy');
  const earlier = keys.read();
  for (let key = 0; key < 20_000; key++) add(15, 1, String(key));
  add(5, 1, 'busy');
  add(25, 2, 'busy');
  expect([...areasBetween(0, 10)]).toEqual([['busy', 4]]);
  expect([...areasBetween(10, 40)]).toEqual([['busy', 9]]);
  expect(cells.map(({ busiestKey }) => busiestKey)).toEqual([4, 1, 9, 0]);
  expect([...areasBetween(0, 40, earlier)]).toEqual([['busy', 10]]);
});
