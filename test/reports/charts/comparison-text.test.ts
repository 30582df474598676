/** The texts of a comparison. */
import { expect, test } from 'vitest';
import {
  comparisonFinding,
  signedRange,
  undecidedDifferenceTexts,
} from '../../../reports/charts/comparison-text.js';
import type { ComparisonResult } from '../../../src/analysis/results/sweep.js';

test('durations of a second or more are written in seconds', () => {
  expect(signedRange(44_138, 50_000, 'ms')).toBe('+44.1 to +50 s');
  expect(signedRange(-20, 1500, 'ms')).toBe('−20 ms to +1.5 s');
});

test.each([
  ['fp', 'pp', 'e0 fails in A and passes in B'],
  ['ffff', 'fppf', 'e1 fails in A and passes in B. e2 also fails only in A. e0 and e3 fail in both'],
  ['fp', 'pf', 'e0 fails in A and passes in B. e1 fails only in B'],
  ['ff', 'ff', 'e0 fails in A and fails in B. e1 also fails in both'],
])('the headline covers every failed expectation (%s, %s)', (a, b, headline) => {
  const side = (verdicts: string) => ({
    reasons: [],
    expectations: [...verdicts].map((each, i) => ({
      text: `e${i}`,
      verdict: each === 'f' ? 'fail' : 'pass',
    })),
  });
  expect(comparisonFinding({ a: side(a), b: side(b), rows: [] } as unknown as ComparisonResult)).toBe(
    headline,
  );
});

/** A comparison in which each metric has the given values, half-width of its difference, and verdicts of its bound. */
function compared(
  ...metrics: (readonly [name: keyof typeof ROWS, a: number, b: number, error: number, verdicts?: string])[]
) {
  const rows = metrics.map(([name, a, b, error]) => ({
    of: 'users',
    operation: 'all',
    ...ROWS[name],
    a,
    b,
    pairs: [],
    difference: b - a,
    ciLow: b - a - error,
    ciHigh: b - a + error,
    verdict: Math.abs(b - a) <= error ? 'no difference shown' : b > a ? 'higher' : 'lower',
  }));
  const side = (i: 0 | 1) => ({
    name: 'other',
    reasons: [],
    expectations: metrics.flatMap(([name, a, b, , verdicts], at) =>
      verdicts === undefined
        ? []
        : {
            text: name,
            verdict: verdicts[i] === 'f' ? 'fail' : 'pass',
            metric: { name, row: rows[at], value: [a, b][i] },
          },
    ),
  });
  const a = side(0);
  const b = side(1);
  return { a, b, rows, seeds: ['1', '2'] } as unknown as ComparisonResult;
}

const ROWS = {
  p50: { metric: 'latency', quantile: 0.5, unit: 'ms' },
  p99: { metric: 'latency', quantile: 0.99, unit: 'ms' },
  availability: { metric: 'availability', unit: 'ratio' },
  cost: { metric: 'cost', unit: '$/month' },
};

test('the headline is about a metric that differs, even if another bound fails in both designs', () => {
  const result = compared(
    ['p99', 90, 91, 5, 'ff'],
    ['p50', 10, 11, 0.5, 'pp'],
    ['availability', 0.9998, 0.9948, 0.001, 'pp'],
  );
  expect(comparisonFinding(result)).toMatch(/^B, other, has the lower availability.*\. p99 fails in both$/);
});

test.each([
  ['the latency, if it differs', 20, 'pp', /^B, other, has the higher p50/],
  ['the cost, if nothing else differs', 12, 'pp', /^B, other, has the higher cost/],
  ['the cost, if its verdict differs', 20, 'pf', /^cost passes in A and fails in B/],
])('with a higher cost, the headline is about %s', (_, p50, verdicts, headline) => {
  const result = compared(['p99', 30, 31, 5, 'pp'], ['cost', 100, 300, 0, verdicts], ['p50', 12, p50, 1]);
  expect(comparisonFinding(result)).toMatch(headline);
});

test.each([
  [1, 600, 1],
  [400, 600, 0],
  [1, 10, 0],
])(
  'from 450 to %d ± %d, a bounded metric gets %d warnings that more runs are needed',
  (b, half, warnings) => {
    expect(
      undecidedDifferenceTexts({ ...compared(['p99', 450, b, half, 'pp']), seeds: ['1', '2', '3'] }),
    ).toHaveLength(warnings);
  },
);
