/**
 * Tests the evaluation of one candidate size. Confidence is corrected for repeated testing, and the verdict may be
 * inconclusive. The runs are synthetic: all operations of a run have the same latency, drawn from a normal
 * distribution.
 */

import { expect, test } from 'vitest';
import { seedsOf } from '../../../../src/experiment/run/simulate.js';
import { summarise } from '../../../../src/experiment/run/summary.js';
import { createSizeEvaluator } from '../../../../src/experiment/search/size/evaluate.js';
import { createEvaluator } from '../../../../src/experiment/verdict/evaluator.js';
import { normalQuantile } from '../../../../src/kernel/math.js';
import { createStreams } from '../../../../src/kernel/random.js';
import { type Brief, MS } from '../../../analysis/operations.js';
import { collected } from '../../../support/runner.js';
import { bound, content, many, record, scenario } from '../../../support/runs.js';

const mean = bound('mean(app) < 10ms', { kind: 'mean' }, '<', 10 * MS);
const p90 = bound('p90(app) < 10ms', { kind: 'quantile', quantile: 0.9 }, '<', 10 * MS);

function evaluate(
  bounds: readonly (typeof mean)[],
  runsMax: number,
  briefs: (run: number) => Brief[],
  confidence = 0.95,
) {
  const of = scenario(bounds);
  const seeds = seedsOf('1', runsMax);
  return collected(createSizeEvaluator(of, { seeds, confidence }), seeds, (seed, run) => {
    const summary = summarise(of, record(seed, briefs(run)), content);
    return { kind: 'finished', seed, summary, span: undefined };
  }).evaluation();
}

const steady =
  (took: (run: number) => number, count = 20) =>
  (run: number) =>
    many(count, () => ({ took: took(run) }));

test('a clear case takes few runs, a close one takes more, and a very close one stays undecided', () => {
  const near = (by: number) => steady((run) => 10 + by + (run % 2 === 0 ? 1 : -1));
  expect(evaluate([mean], 100, near(-6))).toMatchObject({ verdict: 'pass', runs: 3 });
  expect(evaluate([mean], 100, near(6))).toMatchObject({ verdict: 'fail', runs: 3 });
  const close = evaluate([mean], 100, near(-0.5));
  expect(close).toMatchObject({ verdict: 'pass' });
  expect(close.runs).toBeGreaterThan(10);
  expect(evaluate([mean], 100, near(-0.01))).toMatchObject({ verdict: 'inconclusive', runs: 100 });
});

test('metrics come from the merged runs, with their interval', () => {
  const { bounds, runs } = evaluate(
    [mean],
    20,
    steady((run) => 6 + (run % 2)),
  );
  const { value, ciLow, ciHigh } = bounds[0]!.metric;
  expect(value).toBeCloseTo(6 + Math.floor(runs / 2) / runs, 9);
  expect(ciLow).toBeLessThan(value!);
  expect(ciHigh).toBeLessThan(10);
});

test('with several bounds, all must hold and one violation is enough to fail', () => {
  const runs = (run: number) => many(20, (i) => ({ took: i < 15 ? 5 : 20 + (run % 2) }));
  expect(evaluate([mean], 50, runs).verdict).toBe('pass');
  expect(evaluate([p90], 50, runs).verdict).toBe('fail');
  expect(evaluate([mean, p90], 50, runs)).toMatchObject({
    verdict: 'fail',
    bounds: [{ verdict: 'pass' }, { verdict: 'fail' }],
  });
});

test('runs too small for a quantile are merged as far as possible', () => {
  const p99 = bound('p99(app) < 10ms', { kind: 'quantile', quantile: 0.99 }, '<', 10 * MS);
  const some = (took: number) => (run: number) => many(100, () => ({ took: took + (run % 3) * 0.1 }));
  expect(evaluate([p99], 100, some(5))).toMatchObject({ verdict: 'pass' }); // a p99 needs 500 operations
  expect(evaluate([p99], 100, some(15))).toMatchObject({ verdict: 'fail' });
  const few = evaluate([p99], 4, some(5)); // 400 operations in all
  expect(few.verdict).toBe('inconclusive');
  expect(few.bounds[0]!.observed).toMatch(/too few operations/);
});

test('a quantile of bursty latencies rarely passes by mistake in the ten runs of an answer', () => {
  // In one run of five, 8 % of operations take 30 ms. That is 1.6 % overall, so the true p99 violates the bound.
  const p99 = bound('p99(app) < 20ms', { kind: 'quantile', quantile: 0.99 }, '<', 20 * MS);
  const draw = createStreams('1').named('bursts');
  let met = 0;
  for (let i = 0; i < 200; i++) {
    const of = scenario([p99]);
    const answer = collected(createEvaluator(of, { runsMax: 10 }), seedsOf('1', 10), (seed) => {
      const burst = draw() < 0.2;
      const briefs = many(100, (k) => ({ took: burst && k < 8 ? 30 : 5 }));
      return {
        kind: 'finished',
        seed,
        summary: summarise(of, record(seed, briefs), content),
        span: undefined,
      };
    });
    const { verdict } = answer.expectations()[0]!;
    if (verdict === 'pass') met++;
  }
  // The verdict may be wrong in 5 % of cases, and also when none of ten runs has a burst (0.8^10 = 10.7 %), which
  // cannot be detected. That makes 15.7 % of 200, tested at a level of 0.001.
  const chance = 0.05 + 0.107;
  const tries = 200;
  expect(met).toBeLessThan(tries * chance + 3.29 * Math.sqrt(tries * chance * (1 - chance)));
});

test('a failed operation counts as slower than any bound', () => {
  const none = evaluate([mean], 20, () => many(20, () => ({ outcome: 'info' })));
  expect(none.verdict).toBe('fail');
  const some = (every: number) => (run: number) =>
    many(200, (i) => (i % every === 0 ? { outcome: 'fail' } : { took: 5 + (run % 2) * 0.1 }));
  expect(evaluate([mean], 20, some(2))).toMatchObject({
    verdict: 'fail',
    bounds: [{ observed: expect.stringContaining('(50.0 % succeeded)') }],
  });
  expect(evaluate([p90], 20, some(2))).toMatchObject({
    verdict: 'fail',
    bounds: [{ metric: { value: null } }],
  });
  // Control: one failure in 200 operations satisfies both bounds.
  expect(evaluate([mean], 20, some(200)).verdict).toBe('pass');
  expect(evaluate([p90], 20, some(200)).verdict).toBe('pass');
});

test('a lost run makes the verdict inconclusive, and the reason is reported', () => {
  const of = scenario([mean]);
  const evaluator = createSizeEvaluator(of, { seeds: seedsOf('1', 20), confidence: 0.95 });
  evaluator.add({ kind: 'lost', seed: '1', why: 'exit code 3, twice' });
  expect(evaluator.wanted).toBe(1);
  expect(evaluator.evaluation().verdict).toBe('inconclusive');
  expect(evaluator.evaluation().reasons).toContainEqual({
    kind: 'lost',
    why: 'exit code 3, twice',
    seeds: ['1'],
  });
});

/**
 * The true mean equals the bound, so both pass and fail are errors. Each may occur in 5 % of cases, which is at most
 * 34 of 400 (binomial, 99.9 %). The control repeats the test without correcting the significance level.
 */
test('repeated testing does not exceed the requested error rate', () => {
  const streams = createStreams('observe');
  let meets = 0;
  let fails = 0;
  let naive = 0;
  for (let i = 0; i < 400; i++) {
    const uniform = streams.named(`case ${i}`);
    const draws = Array.from({ length: 40 }, () => 10 + normalQuantile(uniform()));
    const { verdict } = evaluate(
      [mean],
      40,
      steady((run) => draws[run]!, 1),
    );
    if (verdict === 'pass') meets += 1;
    if (verdict === 'fail') fails += 1;
    if ([5, 10, 20, 40].some((runs) => isBelow(draws.slice(0, runs)))) naive += 1;
  }
  expect(meets).toBeLessThanOrEqual(34);
  expect(fails).toBeLessThanOrEqual(34);
  expect(meets + fails).toBeGreaterThan(0);
  expect(naive).toBeGreaterThan(34);
});

/** A one-sided t-test at 95 %, without correction for repeated testing. */
function isBelow(values: readonly number[]): boolean {
  const n = values.length;
  const average = values.reduce((sum, value) => sum + value, 0) / n;
  const variance = values.reduce((sum, value) => sum + (value - average) ** 2, 0) / (n - 1);
  const t = { 5: 2.132, 10: 1.833, 20: 1.729, 40: 1.685 }[n]!;
  return average + t * Math.sqrt(variance / n) < 10;
}

test('the interval of a bound that two very different runs refute does not reach beyond the bound', () => {
  const p99 = bound('p99(app) < 10ms', { kind: 'quantile', quantile: 0.99 }, '<', 10 * MS);
  const { verdict, runs, bounds } = evaluate([p99], 2, (run) =>
    many(4000, (i) => ({ took: i < 1600 ? (run === 0 ? 11 : 40) + i / 1000 : 5 })),
  );
  expect([verdict, runs, bounds[0]!.metric.ciLow]).toEqual(['fail', 2, 10]);
});

test('a bound that is violated by a wide margin fails after two runs, but one bad run among good ones does not', () => {
  const p99 = bound('p99(app) < 10ms', { kind: 'quantile', quantile: 0.99 }, '<', 10 * MS);
  const slow = (count: (run: number) => number) => (run: number) =>
    many(1000, (i) => ({ took: i < count(run) ? 20 : 5 }));
  const hopeless = evaluate(
    [p99],
    100,
    slow(() => 400),
  );
  expect(hopeless).toMatchObject({ verdict: 'fail', runs: 2 });
  // One run in a hundred has a burst, and 0.6 % of all operations are slow.
  const burst = evaluate(
    [p99],
    100,
    slow((run) => (run === 0 ? 500 : 1)),
  );
  expect(burst.verdict).not.toBe('fail');
  expect(burst.runs).toBeGreaterThan(5);
});
