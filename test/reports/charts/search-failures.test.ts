/** The charts of `size` and `limit` show what fails, and the axes of all charts use natural units. */
import { expect, test } from 'vitest';
import { labelledAxis, timeAxis, unitAxis } from '../../../reports/charts/axes.js';
import { limit } from '../../../reports/charts/limit.js';
import { VERDICTS } from '../../../reports/charts/search-panel.js';
import { sizing as sizingChart, sizingHeadline } from '../../../reports/charts/sizing.js';
import type { LimitResult } from '../../../src/analysis/results/limit.js';
import type { SizingStep } from '../../../src/analysis/results/sweep.js';
import { sizing } from '../pages/fixture-decisions.js';
import { labelOn, rowsIn } from './contract.js';

const base = sizing();
const unmeasured = (step: SizingStep): SizingStep => ({
  ...step,
  verdict: 'fail',
  value: null,
  ciLow: null,
  ciHigh: null,
  missing: 'timeout',
  failed: 0.4,
});

test('a value that fails without a metric has a mark', () => {
  const [first, ...others] = base.variants;
  const spec = sizingChart.spec({ ...base, variants: [unmeasured(first!), ...others] });
  expect(rowsIn(spec, 'verdict')).toContainEqual({ x: first!.number, verdict: VERDICTS.fail.label });
});

test('a title that would be cut off does not spell out the SLO', () => {
  const expected = ['availability(users) > 99.9% in every 10s', 'p99(administrators) < 600ms in every 10s'];
  expect(sizingHeadline({ ...base, expected })).toMatch(/meets the SLO$/);
  const requirements = [base.slo, ...expected];
  expect(sizingHeadline({ ...base, expected, requirements })).toContain(
    `${base.slo} and the rest of the SLO`,
  );
});

test('a search in which every value fails without a metric still has a chart', () => {
  const steps = base.variants.map(unmeasured);
  expect(sizingChart.applies({ ...base, variants: steps })).toBe(true);
  const undecided = steps.map((step): SizingStep => ({ ...step, verdict: 'inconclusive' }));
  expect(sizingChart.applies({ ...base, variants: undecided })).toBe(false);
});

test('the utilisation bars of a limit begin with the confirmed bottleneck', () => {
  const resources = ['api', 'lb', 'cache', 'db'].map((group, i) => ({
    group,
    resource: 'cores',
    size: 1,
    utilisation: 0.9 - i / 10,
    fullAt: null,
  }));
  const result: LimitResult = { ...base, kind: 'limit', load: null, resources };
  const barsOf = (each: LimitResult) =>
    rowsIn<{ text: string }>(limit.spec(each), 'text').flatMap(
      ({ text }) => /^(\w+) cores$/.exec(text)?.[1] ?? [],
    );
  const bottleneck = [
    { subject: 'the cores of db', role: 'hardware', group: 'db', resource: 'cores' } as const,
  ];
  expect(barsOf({ ...result, bottleneck })).toEqual(['db', 'api', 'lb']);
  expect(barsOf(result)).toEqual(['api', 'lb', 'cache']);
});

test.each([
  [[0, 40], 'time (s)', undefined],
  [[5000, 5001], 'time (s)', undefined],
  [[0, 1800], 'time (min)', 300],
  [[0, 86_400], 'time (h)', 10_800],
  [[0, 7 * 86_400], 'time (days)', 86_400],
] as const)('the time axis over %j s has the title "%s"', (span, title, step) => {
  const axis = timeAxis(span, 'time_s').axis as { title: string; values?: number[] };
  expect([axis.title, axis.values?.[1]]).toEqual([title, step]);
});

test.each([
  [900, 'ms'],
  [20_000, 's'],
  [1_200_000, 'min'],
  [36_000_000, 'h'],
])('durations up to %i ms are labelled in %s', (high, unit) => {
  for (const { axis } of [unitAxis([0, high], 'lag', 'ms', 200), labelledAxis([0, high], 'ms', 200)])
    expect(labelOn(axis, high)).toMatch(new RegExp(`^\\d+ ${unit}$`));
});
