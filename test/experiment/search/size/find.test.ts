/** Sizing with synthetic runs whose latency depends on the value: the answer, the search and the report. */

import { expect, test } from 'vitest';
import { seedsOf } from '../../../../src/experiment/run/simulate.js';
import { summarise } from '../../../../src/experiment/run/summary.js';
import { findSize, type SizingOptions } from '../../../../src/experiment/search/size/find.js';
import { outcomeOf, type SizingOutcome } from '../../../../src/experiment/search/size/outcome.js';
import { MS } from '../../../analysis/operations.js';
import { runnerOf, valuesOf } from '../../../support/runner.js';
import { bound, content, many, record, scenario } from '../../../support/runs.js';

const below10 = bound('mean(app) < 10ms', { kind: 'mean' }, '<', 10 * MS);
const rarely = bound('error-rate(app) < 20%', { kind: 'errors' }, '<', 0.2);

interface Service {
  /** Mean latency with this value, in ms. */
  readonly took: (value: number) => number;
  /** Share of the 20 operations that fail. */
  readonly failing?: (value: number) => number;
}

function size(
  service: Service,
  options: Partial<SizingOptions> = {},
  expecting = [below10],
): Promise<SizingOutcome> {
  const of = scenario(expecting);
  return findSize({
    range: { from: 1, to: 64, whole: true, precision: 0.01, open: false },
    goal: undefined,
    goalByDefault: 'smallest',
    seeds: seedsOf('1', 20),
    confidence: 0.95,
    describe: (number) => ({ text: `${number} servers`, number }),
    ...valuesOf(
      new Map(),
      (number) => ({ ...of, name: `${number}` }),
      (_, seed, number) => {
        const noise = (Number(seed) % 3) - 1;
        const runs = many(20, (i) => ({
          took: service.took(number) + noise * 0.1,
          outcome: i < 20 * (service.failing?.(number) ?? 0) ? ('fail' as const) : ('ok' as const),
        }));
        return {
          kind: 'finished',
          seed,
          summary: summarise(of, record(seed, runs), content),
          span: undefined,
        };
      },
    ),
    ...options,
  });
}

test('reports the smallest passing value, why the next smaller one fails, and all values tried', async () => {
  const {
    answer,
    nextCheaper,
    variants: steps,
    goal,
    unit,
    bound: limit,
    notes,
  } = await size({ took: (n) => 100 / n });
  expect({ goal, unit, limit, notes }).toEqual({ goal: 'smallest', unit: 'ms', limit: 10, notes: [] });
  expect(answer).toMatchObject({ text: '11 servers', number: 11, verdict: 'pass' });
  expect(answer!.value).toBeCloseTo(100 / 11, 1);
  expect(answer!.ciHigh).toBeLessThan(10);
  expect(nextCheaper).toMatchObject({ text: '10 servers', verdict: 'inconclusive', runs: 20 }); // 10 ms is the bound
  expect(steps).toContainEqual(answer);
  expect(steps).toContainEqual(nextCheaper);
  expect(steps[0]).toMatchObject({ number: 1, verdict: 'fail' });
});

test('finds the largest passing value if larger values are worse', async () => {
  const { answer, nextCheaper, goal } = await size({ took: (n) => n / 2 + 0.3 });
  expect(goal).toBe('largest');
  expect(answer).toMatchObject({ number: 19, verdict: 'pass' });
  expect(nextCheaper).toMatchObject({ number: 20, verdict: 'fail' });
});

test('an interrupted search reports the values tried, and no answer', async () => {
  const found = await size({ took: (n) => 100 / n }, { runner: { ...runnerOf(), stopped: true } });
  expect(found).toMatchObject({ interrupted: true, answer: null, variants: [] });
  expect((await size({ took: (n) => 100 / n })).interrupted).toBe(false);
});

test('with several bounds, the metrics of the deciding bound are reported', async () => {
  const service = { took: () => 5, failing: (n: number) => (n < 7 ? 0.5 : 0) };
  const { answer, nextCheaper, unit, bound: limit } = await size(service, {}, [rarely, below10]);
  expect([answer?.number, nextCheaper?.number, unit, limit]).toEqual([7, 6, 'ratio', 0.2]);
  expect(nextCheaper).toMatchObject({ value: 0.5, verdict: 'fail' });
  expect(nextCheaper!.expectations).toMatchObject([
    { metric: { value: 0.5 } },
    { metric: { succeeded: 0.5 } },
  ]);
});

test('there is no answer if no value passes or none can be decided', async () => {
  const none = await size({ took: () => 50 });
  expect(none).toMatchObject({ answer: null, nextCheaper: null, undecided: false });
  expect(none.variants.every(({ verdict }) => verdict === 'fail')).toBe(true);
  expect(await size({ took: () => 10 })).toMatchObject({ answer: null, undecided: true });
});

test('a response that is not monotone is reported', async () => {
  const { notes } = await size({ took: (n) => ((n > 4 && n < 9) || n > 40 ? 5 : 20) }, { goal: 'smallest' });
  expect(notes).toEqual([expect.stringMatching(/^8 servers passes, but \d+ servers fails .* not monotonic/)]);
});

test.each([
  ['narrow', 9.3],
  ['wide', 6],
])('a %s optimum between two failing ends is found, and the best value is named', async (_, best) => {
  const { answer, notes } = await size({ took: (n) => best * (1 + Math.abs(Math.log(n / 20))) });
  // The latency is below 10 ms from this value on.
  expect(answer?.number).toBe(Math.ceil(20 / Math.exp(10 / best - 1)));
  expect(notes).toEqual([
    expect.stringMatching(/fails mean\(app\) < 10ms.* (19|20|21) servers has the largest margin/),
  ]);
});

test('a size with too few successes is rejected, however low their latency', async () => {
  const { answer, nextCheaper } = await size({ took: () => 5, failing: (n) => (n < 20 ? 0.25 : 0) });
  expect([answer?.number, nextCheaper?.observed]).toEqual([
    20,
    expect.stringMatching(/^5.0. ms .*\(75.0 % succeeded\)$/),
  ]);
});

test('after a predicted answer, a distant value shows whether the response is monotone', async () => {
  const options = {
    range: { from: 1, to: 64, whole: true, precision: 0, open: true },
    saturationOf: () => 3.1,
  };
  const plain = await size({ took: (value) => (value < 4 ? 20 : 5) }, options);
  expect([plain.answer?.number, plain.notes]).toEqual([4, []]);
  const odd = await size({ took: (value) => (value < 4 || value > 8 ? 20 : 5) }, options);
  expect(odd.answer?.number).toBe(4);
  expect(odd.notes).toEqual([expect.stringContaining('10 servers fails mean(app) < 10ms')]);
});

test('three runs suffice if no operation comes near a bound on a percentile', async () => {
  const p50 = bound('p50(app) < 1s', { kind: 'quantile', quantile: 0.5 }, '<', 1000 * MS);
  const { answer } = await size({ took: () => 5 }, { seeds: seedsOf('1', 3) }, [p50]);
  expect(answer).toMatchObject({ number: 1, runs: 3 });
});

test('a bound that is only undecided at the next cheaper value yields to the bound that fails beyond it', async () => {
  const range = { from: 1, to: 4, whole: true, precision: 0, open: false };
  const { tried } = await size({ took: (value) => (value < 3 ? 50 : 5) }, { range }, [rarely, below10]);
  const at = (verdict: string) => tried.find(({ evaluation }) => evaluation.verdict === verdict)!;
  const verdict = 'inconclusive' as const;
  const bounds = at('pass').evaluation.bounds.map((each, i) => (i === 0 ? { ...each, verdict } : each));
  const next = { ...at('pass'), number: 2, evaluation: { ...at('pass').evaluation, verdict, bounds } };
  const decidingWith = (...beyond: typeof tried) =>
    outcomeOf(
      { goal: 'smallest', answer: 3, failure: 1, estimate: null },
      [...beyond, next, { ...at('pass'), number: 3 }],
      (number) => ({ text: String(number), number }),
    ).deciding;
  expect(decidingWith({ ...at('fail'), number: 1 })).toBe(below10.text);
  expect(decidingWith()).toBe(rarely.text);
});

const slowBelow = (least: number) => (value: number) => (value < least ? 50 : 5);
const failingAbove = (most: number) => (value: number) => (value > most ? 0.5 : 0);

test('finds the passing values between two that fail different bounds', async () => {
  const found = await size({ took: slowBelow(40), failing: failingAbove(41) }, {}, [below10, rarely]);
  expect([found.answer?.number, found.nextCheaper?.number, found.conflict]).toEqual([40, 39, undefined]);
});

test('names the conflict if the failing ranges meet', async () => {
  const { answer, conflict } = await size({ took: slowBelow(40), failing: failingAbove(39) });
  const high = `${below10.text} (too few operations succeed)`;
  expect([answer, conflict]).toEqual([null, { low: below10.text, upTo: 39, high, from: 40 }]);
});

test('names the conflict if the failing ranges overlap', async () => {
  const above40 = bound('mean(app) > 40ms', { kind: 'mean' }, '>', 40 * MS);
  const { answer, conflict } = await size({ took: (value) => 66 - value }, {}, [below10, above40]);
  expect([answer, conflict]).toMatchObject([null, { low: below10.text, high: above40.text }]);
  // The values from 26 to 56 fail both bounds.
  const ends = [26, conflict!.from, conflict!.upTo, 56];
  expect(ends).toEqual(ends.toSorted((a, b) => a - b));
});

test('finds the passing values between two that fail one bound for opposite reasons', async () => {
  expect((await size({ took: slowBelow(40), failing: failingAbove(41) })).answer?.number).toBe(40);
});

test('does not search between values that fail the same bound', async () => {
  const found = await size({ took: () => 50 }, {}, [below10, rarely]);
  expect([found.variants.length, found.conflict]).toEqual([3, undefined]);
});

test('a value fails if its whole interval misses a bound, however many other bounds there are', async () => {
  const range = { from: 1, to: 1, whole: true, precision: 0, open: false };
  const loose = [80, 90].map((limit) =>
    bound(`error-rate(app) < ${limit}%`, { kind: 'errors' }, '<', limit / 100),
  );
  const often = bound('error-rate(app) < 11.5%', { kind: 'errors' }, '<', 0.115);
  const { variants: steps } = await size(
    { took: () => 5, failing: () => 0.35 },
    { range, seeds: seedsOf('1', 5) },
    [often, ...loose],
  );
  expect(steps[0]!.ciLow).toBeGreaterThan(0.115);
  expect(steps[0]!.verdict).toBe('fail');
});
