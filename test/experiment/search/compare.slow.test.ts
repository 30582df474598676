/**
 * Comparison of variants: runs paired by seed, intervals of their differences, and the benefit of common random numbers.
 *
 * The runs are synthetic. Run i of both sides has the same noise, which accounts for most of the variance.
 */
import { expect, test } from 'vitest';
import type { RunOutcome } from '../../../src/experiment/run/job.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { createComparison } from '../../../src/experiment/search/compare.js';
import { normalQuantile } from '../../../src/kernel/math.js';
import { createStreams } from '../../../src/kernel/random.js';
import { clientGroup, content, many, record, scenario } from '../../support/runs.js';

type Side = 0 | 1;
const base = scenario();
const noiseOf = (seed: string, more = '') => normalQuantile(createStreams(`luck${more}`).named(seed)());

interface Sides {
  /** The mean latency of a run, in ms. */
  readonly took: (side: Side, seed: string) => number;
  readonly lost?: readonly string[];
  readonly runs?: number;
  readonly untilCi?: number;
  readonly second?: typeof base;
  /** For each side, n means that every n-th operation fails, and 0 means that none fails. */
  readonly refused?: readonly [number, number];
  /** The number of operations per run, 50 by default. */
  readonly sizes?: number;
}

function compare({
  took,
  lost = [],
  runs = 20,
  untilCi,
  second = base,
  sizes = 50,
  refused = [0, 0],
}: Sides) {
  const scenarios = [base, second] as const;
  const comparison = createComparison(scenarios, { version: '0', untilCi });
  const outcomeOf = (side: Side, seed: string): RunOutcome => {
    if (lost.includes(`${side}/${seed}`)) return { kind: 'lost', seed, why: 'exit code 3, twice' };
    const ms = took(side, seed);
    const own = record(
      seed,
      many(sizes, (i) => ({
        took: ms * (1 + (i % 5) / 50),
        ...(i % refused[side] === 0 && { outcome: 'fail' as const }),
      })),
    );
    return { kind: 'finished', seed, summary: summarise(scenarios[side], own, content), span: undefined };
  };
  // Adds runs until there are enough.
  for (const [done, seed] of seedsOf('1', runs).entries())
    if (done < (comparison.wanted ?? Infinity)) comparison.take([outcomeOf(0, seed), outcomeOf(1, seed)]);
  return comparison;
}

const rowOf = (sides: Sides, metric = 'latency mean') =>
  compare(sides)
    .result()
    .rows.find((row) => row.metric === metric && row.operation === 'all')!;
const widthOf = ({ ciLow, ciHigh }: ReturnType<typeof rowOf>) => ciHigh! - ciLow!;

const shared: Sides = {
  took: (side, seed) => 20 + 4 * noiseOf(seed) + 0.5 * side + 0.3 * noiseOf(seed, side ? 'b' : 'a'),
};
const independent: Sides = { took: (side, seed) => 20 + 4 * noiseOf(seed, side ? 'b' : 'a') + 0.5 * side };

test('common random numbers reveal a small difference that independent runs do not', () => {
  const paired = rowOf(shared);
  const unpaired = rowOf(independent);
  expect(paired).toMatchObject({ verdict: 'higher', unit: 'ms' });
  expect(paired.difference).toBeCloseTo(0.5, 0);
  expect(unpaired.verdict).toBe('no difference shown');
  expect(widthOf(paired)).toBeLessThan(widthOf(unpaired) / 4);
});

/** The observed coverage of 200 intervals must be within 2.6 standard errors of 95 %, that is, from 91 % to 99 %. */
test('the interval contains the true difference at its stated confidence level', () => {
  let covered = 0;
  for (let i = 0; i < 200; i++) {
    const took: Sides['took'] = (side, seed) =>
      20 + 2 * noiseOf(`${i}/${seed}`) + 0.5 * side + noiseOf(`${i}/${seed}`, side ? 'b' : 'a');
    const { ciLow, ciHigh } = rowOf({ took, runs: 5, sizes: 5 });
    const truth = 0.5 * 1.04; // operations of a run take up to 8 % longer, 4 % on average
    if (ciLow! <= truth && truth <= ciHigh!) covered += 1;
  }
  expect(covered / 200).toBeGreaterThan(0.91);
  expect(covered / 200).toBeLessThan(0.99);
});

test('identical variants do not differ in any row', () => {
  const { rows, results } = compare({ took: (_, seed) => 20 + noiseOf(seed) }).result();
  expect(results[0].rows).toEqual(results[1].rows);
  for (const row of rows) expect(row.verdict).toMatch(/no difference shown|too few/);
  for (const row of rows) expect(row.difference ?? 0).toBe(0);
});

test('rows match the individual results, and charted rows include the paired values', () => {
  const comparison = compare(shared);
  const { rows, results } = comparison.result();
  expect(rows.map(({ a }) => a)).toEqual(results[0].rows.map(({ value }) => value));
  expect(rows.map(({ b }) => b)).toEqual(results[1].rows.map(({ value }) => value));
  const charted = rows.filter(({ pairs }) => pairs.length > 0);
  expect(charted.map(({ metric, quantile }) => [metric, quantile])).toEqual([
    ['latency', 0.5],
    ['latency mean', undefined],
    ['throughput', undefined],
    ['errors', undefined],
  ]); // 50 operations per run are too few for a p99
  expect(charted[1]!.pairs.map(({ seed }) => seed)).toEqual(comparison.seeds);
  expect(rows.find(({ metric }) => metric === 'latency max')).toMatchObject({
    ciLow: null,
    verdict: 'no difference shown',
  });
  const rare = rows.find(({ quantile }) => quantile === 0.99)!;
  expect(rare).toMatchObject({ verdict: 'too few', ciLow: null });
});

test('a row that only one variant has is null for the other variant', () => {
  const second = scenario([], { clients: [clientGroup('app'), clientGroup('more')] });
  const { rows } = compare({ ...shared, second }).result();
  const only = rows.filter(({ of }) => of === 'more');
  expect(only.length).toBeGreaterThan(5);
  for (const row of only)
    expect(row).toMatchObject({ a: null, difference: null, verdict: 'too few', pairs: [] });
});

test('a percentile that falls among failed operations ranks higher than a measured one', () => {
  const p90 = (refused: readonly [number, number], runs = 20) =>
    compare({ took: () => 10, refused, runs })
      .result()
      .rows.find((row) => row.quantile === 0.9 && row.operation === 'all');
  const onlyAMeasured = { a: expect.closeTo(10.8, 1), b: null, difference: null };
  expect(p90([0, 5])).toMatchObject({ ...onlyAMeasured, b_missing: 'failed', verdict: 'higher' });
  expect(p90([5, 0])).toMatchObject({ a: null, a_missing: 'failed', verdict: 'lower' });
  expect(p90([5, 5])).toMatchObject({ a: null, b: null, verdict: 'no difference shown' });
  expect(p90([0, 5], 1)).toMatchObject({ ...onlyAMeasured, verdict: 'too few' }); // control
  expect(p90([0, 25])).toMatchObject({ b: expect.closeTo(10.8, 1), verdict: 'no difference shown' }); // control
});

test('runs stop as soon as the means of both variants reach the requested precision', () => {
  const comparison = compare({ ...shared, untilCi: 0.05, runs: 500 });
  expect(comparison.precision).toMatchObject({ met: true });
  expect(comparison.precision!.statistics.map(({ what }) => what)).toEqual([
    'mean latency of app in A',
    'mean latency of app in B',
  ]);
  expect(comparison.seeds.length).toBeLessThan(200);
  expect(compare({ ...shared, untilCi: 0.001, runs: 30 }).precision).toMatchObject({ met: false });
});

test('a pair with a lost run is excluded, and the affected variant reports the reason', () => {
  const comparison = compare({ ...shared, lost: ['1/4', '0/9'] });
  expect(comparison.seeds).toEqual(seedsOf('1', 20).filter((seed) => seed !== '4' && seed !== '9'));
  const { results } = comparison.result();
  expect(results.map(({ reasons }) => reasons)).toEqual([
    [{ kind: 'lost', why: 'exit code 3, twice', seeds: ['9'] }],
    [{ kind: 'lost', why: 'exit code 3, twice', seeds: ['4'] }],
  ]);
  expect(results.map(({ verdict }) => verdict)).toEqual(['inconclusive', 'inconclusive']);
});
