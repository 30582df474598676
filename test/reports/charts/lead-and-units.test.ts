/** The order of passing expectations, and the unit of the vertical axis of a search. */
import { expect, test } from 'vitest';
import { searchPanels } from '../../../reports/charts/search-panel.js';
import { CURRENCIES, costUnit } from '../../../src/analysis/cost.js';
import type { ExpectationResult } from '../../../src/analysis/results/result.js';
import { inReportOrder } from '../../../src/analysis/results/subject.js';
import type { Search, SizingStep } from '../../../src/analysis/results/sweep.js';
import { labelOn } from './contract.js';

test('the first expectation that is not a cost leads, and the tightest follows', () => {
  const using = (value: number, unit = 'ms') =>
    ({ metric: { value, bound: 100, unit, better: 'lower' } }) as ExpectationResult;
  const all = [using(99, costUnit(CURRENCIES[0]!)), using(10), using(20), using(90)];
  expect(inReportOrder(all).map(({ metric }) => metric?.value)).toEqual([10, 90, 20, 99]);
});

test.each([
  [200, '200 ms'],
  [20_000, '20 s'],
])('a search with a bound of %i ms has the label "%s" on its axis', (bound, label) => {
  const step = {
    number: 1,
    value: bound / 2,
    ciLow: null,
    ciHigh: null,
    verdict: 'pass',
    reasons: [],
    expectations: [],
  } as unknown as SizingStep;
  const search = {
    parameter: { label: 'n' },
    unit: 'ms',
    bound,
    slo: 'lag',
    answer: step,
    nextCheaper: null,
  };
  const [panel] = searchPanels(search as Search, [step], 'lag', 270);
  const axes = (panel!.layer as { encoding?: { y?: { axis?: object } } }[]).flatMap(
    ({ encoding }) => encoding?.y?.axis ?? [],
  );
  expect(labelOn(axes[0], bound)).toBe(label);
});
