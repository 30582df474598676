/** Tests the search for a size on synthetic systems whose correct size is known. */

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { contradiction } from '../../../src/experiment/search/size/bracket.js';
import {
  bestSoFar,
  type Found,
  type Goal,
  type Guide,
  type Range,
  resumeSearch,
  type SizeVerdict,
  searchSize,
} from '../../../src/experiment/search/size/search.js';

const whole = (from: number, to: number, open = false): Range => ({
  from,
  to,
  whole: true,
  precision: 0,
  open,
});
const quantity = (from: number, to: number, open = false): Range => ({
  ...whole(from, to, open),
  whole: false,
  precision: 0.01,
});

interface Searched extends Found {
  readonly tried: readonly { readonly number: number; readonly verdict: SizeVerdict }[];
}

function search(
  range: Range,
  evaluate: (value: number) => SizeVerdict,
  goal?: Goal,
  byDefault: Goal = 'smallest',
  saturation: Guide['saturation'] = () => undefined,
  guide: Guide = {},
): Searched {
  const tried: { number: number; verdict: SizeVerdict }[] = [];
  const steps = searchSize(range, goal, byDefault, { saturation, ...guide });
  for (let step = steps.next(); ; ) {
    if (step.done) return { ...step.value, tried };
    expect(tried.map(({ number }) => number)).not.toContain(step.value); // no value is evaluated twice
    const verdict = evaluate(step.value);
    tried.push({ number: step.value, verdict });
    step = steps.next(verdict);
  }
}

const from =
  (least: number) =>
  (value: number): SizeVerdict =>
    value >= least ? 'pass' : 'fail';
const upTo =
  (most: number) =>
  (value: number): SizeVerdict =>
    value <= most ? 'pass' : 'fail';

test('finds exactly the smallest or largest passing integer, and its neighbour', () => {
  const ends = fc.tuple(fc.integer({ min: 1, max: 50 }), fc.integer({ min: 51, max: 3000 }));
  fc.assert(
    fc.property(
      ends,
      fc.double({ min: 0, max: 1, noNaN: true }),
      fc.boolean(),
      ([low, high], share, open) => {
        const threshold = low + 1 + Math.floor(share * (high - low - 1)); // the first value at which the verdict changes
        const least = search(whole(low, high, open), from(threshold));
        expect(least).toMatchObject({ goal: 'smallest', answer: threshold, nextCheaper: threshold - 1 });
        const most = search(whole(low, high, open), upTo(threshold - 1));
        expect(most).toMatchObject({ goal: 'largest', answer: threshold - 1, nextCheaper: threshold });
        expect(least.tried.length).toBeLessThan(26);
      },
    ),
    { seed: 1, numRuns: 300 },
  );
});

test('a coarser precision needs fewer evaluations', () => {
  const { answer, nextCheaper, tried } = search({ ...whole(100, 5000), precision: 0.1 }, from(979));
  expect(answer).toBeGreaterThanOrEqual(979);
  expect(nextCheaper).toBeGreaterThanOrEqual(0.9 * answer!);
  expect(tried.length).toBeLessThan(search(whole(100, 5000), from(979)).tried.length);
});

test('finds a continuous value to within the precision', () => {
  fc.assert(
    fc.property(fc.double({ min: 1.1, max: 990, noNaN: true }), fc.boolean(), (threshold, open) => {
      const { goal, answer, nextCheaper } = search(quantity(1, 1000, open), upTo(threshold));
      expect(goal).toBe('largest');
      expect(answer!).toBeLessThanOrEqual(threshold);
      expect(nextCheaper!).toBeGreaterThan(threshold);
      expect(nextCheaper! / answer! - 1).toBeLessThanOrEqual(0.0102);
      expect(String(answer).replace('.', '').length).toBeLessThanOrEqual(5); // the answer is rounded
    }),
    { seed: 1, numRuns: 300 },
  );
});

describe('the ends of the range', () => {
  test('there is no answer if no value passes', () => {
    for (const goal of [undefined, 'smallest', 'largest'] as const)
      expect(search(whole(1, 100), () => 'fail', goal)).toMatchObject({ answer: null, nextCheaper: null });
    expect(search(quantity(1, 100, true), () => 'fail', 'largest').tried.length).toBe(1); // larger values are not tried
  });

  test('if every value passes, the default determines which end is returned', () => {
    expect(search(whole(1, 100), () => 'pass')).toMatchObject({ goal: 'smallest', answer: 1 });
    expect(search(whole(1, 100), () => 'pass', undefined, 'largest')).toMatchObject({ answer: 100 });
    expect(search(whole(1, 100), () => 'pass').nextCheaper).toBe(null);
  });

  test('an explicit goal is not overridden', () => {
    expect(search(whole(1, 100), from(7), 'largest')).toMatchObject({ goal: 'largest', answer: 100 });
    expect(search(whole(1, 100), upTo(7), 'smallest')).toMatchObject({ goal: 'smallest', answer: 1 });
  });
});

describe('undecided values', () => {
  const inconclusiveBetween =
    (low: number, high: number) =>
    (value: number): SizeVerdict =>
      value < low ? 'fail' : value >= high ? 'pass' : 'inconclusive';

  test('count as failing, so that the answer is safe', () => {
    expect(search(whole(1, 1000), inconclusiveBetween(40, 43))).toMatchObject({
      answer: 43,
      nextCheaper: 42,
    });
  });

  test('at the lower end do not reverse the direction of the search', () => {
    const evaluate = (value: number): SizeVerdict =>
      value < 5 ? 'inconclusive' : value <= 70 ? 'pass' : 'fail';
    expect(search(quantity(2, 2048, true), evaluate, undefined, 'largest')).toMatchObject({
      goal: 'largest',
    });
    const { answer } = search(quantity(2, 2048, true), evaluate, undefined, 'largest');
    expect(answer! > 69 && answer! <= 70).toBe(true);
  });

  test('over the whole range give no answer', () => {
    expect(search(whole(1, 100), () => 'inconclusive')).toMatchObject({ answer: null });
    expect(search(whole(1, 100), () => 'inconclusive', 'largest')).toMatchObject({ answer: null });
  });
});

describe('responses that are not monotone', () => {
  test('are detected if a cheaper value passes and a more expensive one fails', () => {
    const hump =
      (low: number, high: number) =>
      (value: number): SizeVerdict =>
        value < low || (value > high && value < 2000) ? 'fail' : 'pass';
    const wide = search(whole(1, 4096), hump(10, 60));
    expect(wide).toMatchObject({ answer: 10, nextCheaper: 9 });
    expect(contradiction('smallest', wide.tried)).toEqual({ meets: 45, fails: 64 });
    const narrow = search(whole(1, 4096), hump(12, 14));
    expect(contradiction('smallest', narrow.tried)).toBe(undefined); // the search never tried 12 to 14
  });

  test('a quorum that survives the loss of one of three zones has three nodes, for every range', () => {
    const survives = (nodes: number): SizeVerdict =>
      nodes - Math.ceil(nodes / 3) > nodes / 2 ? 'pass' : 'fail';
    expect([2, 3, 4, 5].map(survives)).toEqual(['fail', 'pass', 'fail', 'pass']);
    for (let to = 3; to <= 40; to++)
      for (const range of [whole(1, to), whole(2, to), whole(1, 1000, true)])
        expect(search(range, survives), `${range.from}..${to}`).toMatchObject({ answer: 3, nextCheaper: 2 });
  });

  test('the middle of the range is tried if both ends fail', () => {
    const between = (value: number): SizeVerdict => (value >= 7 && value <= 30 ? 'pass' : 'fail');
    expect(search(whole(1, 100), between)).toMatchObject({ answer: 7, nextCheaper: 6 });
    expect(search(whole(1, 100), between, 'largest')).toMatchObject({ answer: 30, nextCheaper: 31 });
  });

  test('control: monotone responses are never flagged', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 5000 }), fc.boolean(), (threshold, open) => {
        expect(contradiction('smallest', search(whole(1, 4096, open), from(threshold)).tried)).toBe(
          undefined,
        );
        expect(contradiction('largest', search(whole(1, 4096, open), upTo(threshold)).tried)).toBe(undefined);
      }),
      { seed: 1, numRuns: 200 },
    );
  });
});

describe('a search that starts from an estimate', () => {
  const value = fc.integer({ min: 0, max: 100 });

  test('finds the same integer from every starting value', () => {
    fc.assert(
      fc.property(value, value, (start, edge) => {
        const range = { ...whole(0, 100), near: { value: start, stride: 1.05 } };
        expect(search(range, from(edge), 'smallest').answer).toBe(edge);
        expect(search(range, upTo(edge), 'largest').answer).toBe(edge);
        expect(search(range, upTo(-1), 'largest').answer).toBeNull();
      }),
    );
  });

  test('continues past low loads that are inconclusive', () => {
    const range = { ...quantity(1, 1e6), near: { value: 10, stride: 2 } };
    const { answer } = search(range, (load) => (load < 50 ? 'inconclusive' : upTo(333)(load)), 'largest');
    expect(answer).toBeGreaterThan(0.99 * 333);
    expect(answer).toBeLessThanOrEqual(333);
  });
});

describe('with a predicted saturation', () => {
  const numbers = ({ tried }: Searched) => tried.map(({ number }) => number);
  const load: Range = { ...quantity(1, 1e6, true), precision: 0.03, near: { value: 250, stride: 2 } };

  test('a right prediction leads straight to the boundary', () => {
    const nodes = search(whole(1, 4096, true), from(21), undefined, 'smallest', () => 20.2);
    expect(numbers(nodes)).toEqual([1, 21, 20]);
    expect(nodes.distant).toBeGreaterThan(40);
    expect(numbers(search(load, upTo(715), 'largest', 'largest', () => 722))).toEqual([250, 700, 740, 720]);
    expect(numbers(search(load, upTo(715), 'largest')).length).toBeGreaterThan(6);
  });

  test('a wrong prediction does not change the answer', () => {
    const some = fc.integer({ min: 2, max: 4000 });
    fc.assert(
      fc.property(some, some, (truth, predicted) => {
        const nodes = search(whole(1, 4096, true), from(truth), undefined, 'smallest', () => predicted);
        expect(nodes).toMatchObject({ goal: 'smallest', answer: truth, nextCheaper: truth - 1 });
        const { answer, nextCheaper } = search(load, upTo(truth), 'largest', 'largest', () => predicted);
        expect(answer).toBeLessThanOrEqual(truth);
        expect(nextCheaper).toBeGreaterThan(truth);
        expect(answer).toBeGreaterThanOrEqual(0.9699 * nextCheaper!);
      }),
    );
  });

  test('a distant prediction does not make the load jump far beyond an unpredicted limit', () => {
    expect(Math.max(...numbers(search(load, upTo(600), 'largest', 'largest', () => 500_000)))).toBe(1000);
  });
});

test('an unfinished search has a best answer and a bracket', () => {
  const tried = (evaluate: (value: number) => SizeVerdict) =>
    [1, 32, 8, 16].map((number) => ({ number, verdict: evaluate(number) }));
  const found = bestSoFar(tried(from(11)), undefined, 'largest');
  expect(found).toEqual({ goal: 'smallest', answer: 16, nextCheaper: 8 });
  expect(bestSoFar(tried(upTo(11)), undefined, 'smallest')).toEqual({
    goal: 'largest',
    answer: 8,
    nextCheaper: 16,
  });
  expect(bestSoFar(tried(from(99)), undefined, 'smallest')).toMatchObject({
    answer: null,
    nextCheaper: null,
  });
});

describe('with large runs', () => {
  const costly = { isCostly: () => true };
  const numbersOf = ({ tried }: Searched) => tried.map(({ number }) => number);

  test('no value beyond the answer is tried', () => {
    const tried = (guide: Guide) =>
      numbersOf(search(whole(3, 5), from(4), undefined, 'smallest', undefined, guide));
    expect(tried(costly)).toEqual([3, 4]);
    expect(tried({})).toContain(5);
  });

  test('a right crossing ends a bisection in two steps, and a wrong one does not change the answer', () => {
    const range = {
      from: 100,
      to: 200,
      whole: false,
      open: false,
      precision: 0.01,
      near: { value: 100, stride: 2 },
    };
    const guided = (at: number) =>
      search(range, upTo(137), 'largest', 'largest', undefined, { crossing: () => at });
    expect(guided(137).tried).toHaveLength(4);
    for (const at of [101, 137, 150, 199])
      expect(Math.abs(guided(at).answer! - 136.3)).toBeLessThanOrEqual(0.7);
  });
});

test('a resumed search goes on to a failure if the only one was corrected to inconclusive', () => {
  const tried = [
    { number: 100, verdict: 'pass' },
    { number: 101, verdict: 'inconclusive' },
  ] as const;
  const resumed = resumeSearch(whole(1, 1000), 'largest', tried, 101, {});
  expect(resumed.next().value).toBe(107);
  expect(resumed.next('fail').value).toEqual({ goal: 'largest', answer: 100, nextCheaper: 101 });
});
