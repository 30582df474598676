/** The search for the cheapest design finds what testing every design finds, on grids whose results are formulas. */
import { expect, test } from 'vitest';
import { numbersIn } from '../../../../src/experiment/search/cheapest/grid.js';
import {
  createDesignSearch,
  type Design,
  type Trial,
} from '../../../../src/experiment/search/cheapest/search.js';

type At = readonly number[];
interface Landscape {
  readonly capacity: (at: At) => number;
  readonly cost: (at: At) => number;
  readonly isCostKnown: boolean;
}

const GRID = Array.from({ length: 8 * 4 * 5 }, (_, i) => [i % 8, (i >> 3) % 4, i >> 5]);

function searched({ capacity, cost, isCostKnown }: Landscape, needed: number) {
  const designs = GRID.map((at): Design => ({ at, costMin: isCostKnown ? cost(at) : 0 }));
  const search = createDesignSearch<Trial>(designs, (a, b) => capacity(b.design.at) - capacity(a.design.at));
  let tested = 0;
  for (let design = search.next(); design !== undefined; design = search.next(), tested++) {
    const verdict = capacity(design.at) >= needed ? 'pass' : 'fail';
    search.add({ design, verdict, cost: cost(design.at), isOverBudget: false });
  }
  const bruteForce = Math.min(...GRID.filter((at) => capacity(at) >= needed).map(cost));
  return { found: search.best()?.cost ?? Infinity, bruteForce, tested, search };
}

/** The third value is safer if it is lower, as the target of an autoscaler is. */
const capacity = ([count, cores, target]: At) => (count! + 1) * (cores! + 1) * (6 - target!);
const cost = ([count, cores, target]: At) => (count! + 1) * (3 + 2 * cores!) * (9 - target!);

test.each([
  ['known before the runs', { capacity, cost, isCostKnown: true }, 1 / 4],
  ['measured', { capacity, cost, isCostKnown: false }, 1 / 2],
  [
    'lower with more cores',
    { capacity, cost: (at: At) => cost(at) / 2 ** at[1]!, isCostKnown: false },
    1 / 2,
  ],
])('it equals brute force if the cost is %s', (_, landscape, shareMax) => {
  for (const needed of [1, 7, 20, 45, 90, 150, 192, 193]) {
    const { found, bruteForce, tested, search } = searched(landscape, needed);
    expect(found).toBe(bruteForce);
    expect(tested).toBeLessThan(shareMax * GRID.length);
    expect(search.contradiction()).toBeUndefined();
  }
});

test('a value without a clear direction is searched in full', () => {
  const peaked = ([count, cores, middle]: At) => (count! + 1) * (cores! + 1) * (middle === 1 ? 3 : 1);
  const { found, bruteForce } = searched({ capacity: peaked, cost, isCostKnown: false }, 40);
  expect([found, Number.isFinite(found)]).toEqual([bruteForce, true]);
});

test('results that are not monotonic are reported', () => {
  const designs = [0, 1, 2, 3].map((index): Design => ({ at: [index], costMin: index }));
  const search = createDesignSearch<Trial>(designs, (a, b) => b.cost - a.cost);
  for (const [index, verdict] of (['fail', 'pass', 'fail', 'pass'] as const).entries())
    search.add({ design: designs[index]!, verdict, cost: index, isOverBudget: false });
  expect(search.contradiction()?.map(({ cost }) => cost)).toEqual([1, 2]);
});

test('a range becomes its whole numbers, or round steps', () => {
  expect(numbersIn({ from: 2, to: 5, whole: true })).toEqual([2, 3, 4, 5]);
  expect(numbersIn({ from: 45, to: 62, whole: false })).toEqual([45, 46, 48, 50, 52, 54, 56, 58, 60, 62]);
  expect(numbersIn({ from: 1, to: 200, whole: true })).toHaveLength(11);
});
