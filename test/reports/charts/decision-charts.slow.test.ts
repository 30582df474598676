/** Charts of comparisons and sizings: specifications, edge cases, and the words of their titles. */
import { describe, expect, test } from 'vitest';
import { comparison as comparisonChart } from '../../../reports/charts/comparison.js';
import { signed, signedRange } from '../../../reports/charts/comparison-text.js';
import { comparisonCharts, sizingCharts } from '../../../reports/charts/index.js';
import { nextCheaperText, sizing as sizingChart } from '../../../reports/charts/sizing.js';
import type { ComparisonResult, SizingResult, SizingStep } from '../../../src/analysis/results/sweep.js';
import {
  compared,
  comparison,
  refusingCompared,
  sizing,
  sizingWithoutAnswer,
  tooFewCompared,
} from '../pages/fixture-decisions.js';
import { keepsContract, rowsIn, subtitleOf, texts, titleOf } from './contract.js';

const title = (result: ComparisonResult) => titleOf(comparisonChart.spec(result));

/** One metric, built from the given pairs. */
function one(unit: string, pairs: readonly (readonly [number, number])[]): ComparisonResult {
  const rows = pairs.map(([a, b], i) => ({ seed: String(i + 1), a, b }));
  const name = { metric: unit === 'ms' ? 'latency' : 'availability', of: 'users', unit };
  return {
    ...comparison({ runs: pairs.length }),
    rows: [compared(unit === 'ms' ? { ...name, quantile: 0.99 } : name, rows, true)],
  };
}

const names = ['x'.repeat(120), `${'long '.repeat(30)}`] as const;
const manyRows = (): ComparisonResult => {
  const all = comparison();
  const rows = Array.from({ length: 60 }, (_, i) =>
    all.rows.map((row) => ({ ...row, of: `a-client-group-with-a-long-name-${i}` })),
  );
  return { ...all, rows: rows.flat() };
};

describe('comparison', () => {
  keepsContract({
    // The chart of autoscaling needs runs, and is tested in `models/scaling/findings.slow.test.ts`.
    charts: comparisonCharts.filter(({ name }) => name !== 'autoscaling'),
    pinned: () =>
      one('ms', [
        [20, 10],
        [30, 14],
        [25, 13],
      ]),
    fixtures: [
      ['many metrics', comparison()],
      ['no difference', comparison({ factor: 1 })],
      ['one run without intervals', comparison({ runs: 1 })],
      ['a difference of hundreds', comparison({ factor: 300, names })],
      ['five hundred pairs', comparison({ runs: 500 })],
      ['sixty groups with long names', manyRows()],
      ['too few samples for every metric', tooFewCompared()],
      ['a side whose operations failed', refusingCompared()],
      [
        'zeros on one side',
        one('ms', [
          [0, 5],
          [0, 6],
          [0, 4],
        ]),
      ],
      [
        'zeros on both sides',
        one('ms', [
          [0, 0],
          [0, 0],
        ]),
      ],
      [
        'shares',
        one('ratio', [
          [1, 0.99],
          [1, 0.98],
          [1, 1],
        ]),
      ],
      ['no rows', { ...comparison(), rows: [] }],
    ],
  });

  test('the title says which design is lower, with both values', () => {
    expect(
      title(
        one('ms', [
          [20, 10],
          [30, 14],
          [25, 13],
        ]),
      ),
    ).toMatch(/^B lowers the p99 latency of users from 25 ms to 12\.3 ms$/);
    expect(
      title(
        one('ms', [
          [10, 20],
          [14, 30],
          [13, 25],
        ]),
      ),
    ).toMatch(/^B raises the p99 latency of users from 12\.3 ms to 25 ms$/);
  });

  test('the title states no difference that the data does not show', () => {
    expect(
      title(
        one('ms', [
          [20, 21],
          [30, 28],
          [25, 26],
        ]),
      ),
    ).toMatch(/^No significant difference in the p99 latency of users: 25 ms in A, 25 ms in B/);
    expect(title(one('ms', [[20, 400]]))).toBe(
      'The p99 latency of users is 20 ms in A and 400 ms in B, with too few runs to determine whether they differ',
    );
    expect(texts(comparisonChart.spec(one('ms', [[20, 400]])))).toContain('too few runs to compare');
    expect(comparisonChart.applies(tooFewCompared())).toBe(false);
  });

  test('a difference from zero has no percentage, but keeps its label', () => {
    const spec = comparisonChart.spec(
      one('ms', [
        [0, 5],
        [0, 6],
        [0, 4],
      ]),
    );
    expect(texts(spec)).toContain('B is higher: +5 ms');
    expect(texts(spec)).toContainEqual(expect.stringMatching(/^\(\+[\d.]+ to \+[\d.]+ ms\)$/));
    expect(texts(comparisonChart.spec(comparison()))).toContainEqual(
      expect.stringMatching(/^B is \d+ % lower$/),
    );
  });

  test('pairs are counted', () => {
    expect(
      subtitleOf(
        comparisonChart.spec(
          one('ms', [
            [20, 10],
            [30, 14],
            [25, 26],
          ]),
        ),
      ),
    ).toContain(
      'Of 3 pairs of runs with the same seed, B has the lower p99 latency of users in 2 and the higher in 1.',
    );
  });

  test('nonzero differences have a sign, and a shared unit appears once', () => {
    expect(signed(-2.5, 'ms')).toBe('−2.5 ms');
    expect(signed(0.01, 'ratio')).toBe('+1 %');
    expect(signed(0, 'ms')).toBe('0 ms');
    expect(signedRange(-3, 1, 'ms')).toBe('−3 to +1 ms');
    expect(signedRange(-3, 1, 'count')).toBe('−3 to +1');
  });
});

describe('sizing', () => {
  const throughput = (): SizingResult => ({
    ...sizing(),
    slo: 'throughput(users) > 80/s',
    metric: 'throughput(users)',
    unit: '1/s',
    goal: 'smallest',
    parameter: { path: 'a.b', label: 'queue limit', unit: 'count' },
  });
  const last = (result: SizingResult) => result.variants.at(-1)!;
  /** The backlog grows for every failing value. */
  const growing = (): SizingResult => {
    const grown = (step: SizingStep): SizingStep =>
      step.verdict === 'fail'
        ? {
            ...step,
            value: null,
            ciLow: null,
            ciHigh: null,
            missing: 'growing',
            observed: 'the backlog grows',
          }
        : step;
    return { ...sizing(), variants: sizing().variants.map(grown), nextCheaper: grown(sizing().nextCheaper!) };
  };
  keepsContract({
    charts: sizingCharts,
    pinned: () => sizing(),
    fixtures: [
      ['no answer', sizingWithoutAnswer()],
      ['a rate', throughput()],
      ['values whose backlog grows', growing()],
      [
        'one value',
        {
          ...sizing(),
          variants: sizing().variants.slice(0, 1),
          answer: sizing().variants[0]!,
          nextCheaper: null,
        },
      ],
      [
        'values of zero',
        {
          ...sizing(),
          variants: sizing().variants.map((step) => ({ ...step, value: 0, ciLow: 0, ciHigh: 0 })),
        },
      ],
      [
        'an inconclusive next cheaper value',
        { ...sizing(), nextCheaper: { ...last(sizing()), verdict: 'inconclusive' } },
      ],
      [
        'nothing measured',
        {
          ...sizing(),
          answer: null,
          nextCheaper: null,
          variants: sizing().variants.map((step) => ({ ...step, value: null, ciLow: null, ciHigh: null })),
        },
      ],
      [
        'a hundred values, one of which was tried twice',
        {
          ...sizing(),
          variants: [
            ...Array.from({ length: 100 }, (_, i) => ({
              ...sizing().variants[i % 5]!,
              number: i + 1,
              text: String(i + 1),
            })),
            { ...sizing().variants[0]!, number: 7 },
          ],
        },
      ],
    ],
  });

  test('the title gives the value, and a note says why the next cheaper value fails', () => {
    const spec = sizingChart.spec(sizing());
    expect(titleOf(spec)).toBe('desk servers = 4 is the smallest value that meets p99(users) < 90ms');
    expect(subtitleOf(spec)).toContain('3, the next cheaper value, fails: 99.3 ms (95.3 to 103 ms).');
    expect(texts(spec)).toEqual(
      expect.arrayContaining(['4 passes: 51.1 ms', '3 fails: 99.3 ms', 'SLO: 90 ms']),
    );
  });

  test('values whose backlog grows are shaded, and their marks have no metric', () => {
    const spec = sizingChart.spec(growing());
    expect(texts(spec)).toContain('backlog grows');
    const failing = rowsIn<{ verdict: string; value?: number }>(spec, 'verdict').filter(
      ({ verdict }) => verdict === 'fails',
    );
    expect(new Set(failing.map(({ value }) => value))).toEqual(new Set([undefined]));
  });

  test('if no value meets the SLO, the chart says so and chooses none', () => {
    const spec = sizingChart.spec(sizingWithoutAnswer());
    expect(titleOf(spec)).toBe('No tested value of desk servers is shown to meet p99(users) < 20ms');
    expect(texts(spec)).not.toContain('ring');
    expect(sizingChart.finding!(sizingWithoutAnswer())).toContain(
      'the closest result is 45.6 ms at desk servers = 16',
    );
  });

  test('the margin gives long durations in seconds', () => {
    const nextCheaper = { ...sizing().nextCheaper!, value: 29_797, ciLow: 21_000, ciHigh: 38_500 };
    expect(nextCheaperText({ ...sizing(), nextCheaper })).toContain('29.8 s (21 to 38.5 s)');
  });

  test('the next cheaper value may be undecided, or there may be none', () => {
    const undecided = { ...last(sizing()), verdict: 'inconclusive' as const };
    expect(nextCheaperText({ ...sizing(), nextCheaper: undecided })).toMatch(
      /^3, the next cheaper value, is inconclusive: 99.3 ms \(95.3 to 103 ms\)$/,
    );
    expect(nextCheaperText({ ...sizing(), nextCheaper: null })).toBe(
      'The search range contains no cheaper value',
    );
    expect(nextCheaperText(sizingWithoutAnswer())).toBeUndefined();
  });
});
