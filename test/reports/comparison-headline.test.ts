/** The first sentence of a comparison is about a metric that differs. */
import { expect, test } from 'vitest';
import { mainRow } from '../../reports/charts/comparison-text.js';
import { WHOLE_SYSTEM } from '../../src/analysis/cost.js';
import type { ComparedRow, ComparisonResult } from '../../src/analysis/results/sweep.js';

type Verdict = ComparedRow['verdict'];

function mainMetric(latency: Verdict, cost: Verdict) {
  const shared = { operation: 'all', a: 1, b: 2, ciLow: 1, ciHigh: 1, pairs: [{}] };
  const rows = [
    { ...shared, metric: 'latency', of: 'app', quantile: 0.99, unit: 'ms', verdict: latency },
    { ...shared, metric: 'cost', of: WHOLE_SYSTEM, unit: '$/month', verdict: cost },
  ];
  const side = { expectations: [] };
  return mainRow({ a: side, b: side, rows } as unknown as ComparisonResult)!.metric;
}

test.each<[Verdict, Verdict, string]>([
  ['no difference shown', 'higher', 'cost'],
  ['no difference shown', 'no difference shown', 'latency'],
  ['lower', 'higher', 'latency'],
  ['too few', 'higher', 'latency'],
])('with the latency "%s" and the cost "%s", the headline is about the %s', (latency, cost, metric) => {
  expect(mainMetric(latency, cost)).toBe(metric);
});
