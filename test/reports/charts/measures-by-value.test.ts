/** The chart of model measures over a sweep: its panels, its text, and what it omits. */
import { expect, test } from 'vitest';
import { measuresByValue } from '../../../reports/charts/sweep-charts.js';
import { placement } from '../pages/fixture-placement.js';
import { hockeyStick } from '../pages/fixture-sweeps.js';
import { subtitleOf, titleOf } from './contract.js';

test('each measure that varies has a panel with its theory, and the title describes the first', () => {
  const result = placement();
  const spec = measuresByValue.spec(result);
  expect(titleOf(spec)).toBe(
    'Standard error of the loads at points = 100: 1 % with algorithm = jump and 10 % with algorithm = ring',
  );
  expect((spec.vconcat as unknown[]).length).toBe(2);
  expect(subtitleOf(spec)).toContain('dashed curves show what theory');
  expect(measuresByValue.howToRead(result)).toContain('The x axis shows points');
});

test('measures of variants that differ only in non-numeric values have a line each', () => {
  const result = placement({ points: [100] });
  const spec = measuresByValue.spec(result);
  expect(subtitleOf(spec)).toContain('Diamonds show what theory');
  expect(titleOf(spec)).toBe(
    'Standard error of the loads: 1 % with algorithm = jump and 10 % with algorithm = ring',
  );
});

test('a measure without samples is not drawn', () => {
  expect(measuresByValue.applies(hockeyStick())).toBe(false);
});

test('a single measure keeps the overall title, and is named in its panel', () => {
  const result = placement();
  const alone = {
    ...result,
    points: result.points.map((each) => ({ ...each, rows: each.rows.slice(0, 1) })),
  };
  for (const one of [alone, { ...alone, points: alone.points.filter(({ at }) => at[1] === 0) }]) {
    const spec = measuresByValue.spec(one);
    expect(titleOf(spec)).toMatch(/standard error of the loads/i);
    expect(JSON.stringify({ ...spec, title: '' })).toMatch(/standard error of the loads/i);
  }
});

test('a measure that only undrawn variants have gets no panel', () => {
  const algorithms = Array.from({ length: 31 }, (_, i) => `a${i}`);
  const result = placement({ algorithms, points: [100] });
  const points = result.points.map((each) => {
    const isLast = each.at[0] === 30;
    return { ...each, rows: each.rows.filter(({ metric }) => isLast || !metric.includes('fullest')) };
  });
  const drawn = JSON.stringify(measuresByValue.spec({ ...result, points }));
  expect(drawn).toContain('tandard error');
  expect(drawn).not.toContain('ullest member');
});

test('a maximum takes the place of its mean', () => {
  const result = placement({ points: [100] });
  const points = result.points.map((point) => ({
    ...point,
    rows: point.rows.flatMap((row) => [row, { ...row, quantile: 1, value: 3 * row.value! }]),
  }));
  expect(titleOf(measuresByValue.spec({ ...result, points }))).toContain(
    'Maximum standard error of the loads: 3 % with',
  );
});

test('a measure with a bound on its mean comes first, and its panel shows the bound', () => {
  const result = placement();
  const { measured, of } = result.points[0]!.rows.find(({ metric }) => metric.includes('fullest'))!;
  const specWith = (maximum: boolean) => {
    const metric = {
      name: 'mean(keys.fullest)',
      unit: 'ratio',
      better: 'lower' as const,
      bound: 0.5,
      maximum,
      value: 0.1,
      ciLow: null,
      ciHigh: null,
      population: 3,
      measured: measured!,
      row: { metric: 'mean(keys.fullest)', of, operation: 'all' },
    };
    const text = 'mean(keys.fullest) < 50%';
    const expectations = [{ text, verdict: 'pass' as const, observed: '', checked: 3, seeds: [], metric }];
    return measuresByValue.spec({
      ...result,
      points: result.points.map((each) => ({ ...each, expectations })),
    });
  };
  expect(titleOf(specWith(false))).toContain('ullest');
  expect(JSON.stringify(specWith(false))).toContain('mean(keys.fullest) < 50%');
  expect(JSON.stringify(specWith(true))).not.toContain('mean(keys.fullest) < 50%');
});
