/** The chart of what models measure over a sweep: panels, words, and what it leaves out. */
import { expect, test } from 'vitest';
import { measuresByValue } from '../../../reports/charts/measures-by-value.js';
import { placement } from '../pages/fixture-placement.js';
import { hockeyStick } from '../pages/fixture-sweeps.js';
import { subtitleOf, titleOf } from './contract.js';

test('figures of models: each that differs has a panel, with theory beside it, and the title tells the first', () => {
  const result = placement();
  const spec = measuresByValue.spec(result);
  expect(titleOf(spec)).toBe(
    'At points = 100, the standard error of the loads: 1 % with algorithm jump and 10 % with algorithm ring',
  );
  expect((spec.vconcat as unknown[]).length).toBe(2);
  expect(subtitleOf(spec)).toContain('Dashed: theory');
  expect(subtitleOf(spec)).toContain('Not shown: 1 more metric');
  expect(measuresByValue.howToRead(result)).toContain('The x axis shows points');
});

test('figures of models that differ in words alone have a line each', () => {
  const result = placement({ points: [100] });
  const spec = measuresByValue.spec(result);
  expect(subtitleOf(spec)).toContain('Vertical strokes: theory');
  expect(titleOf(spec)).toBe(
    'Standard error of the loads: 1 % with algorithm jump and 10 % with algorithm ring',
  );
});

test('what nobody measured is not drawn', () => {
  expect(measuresByValue.applies(hockeyStick())).toBe(false);
});

test('a figure that is alone keeps the title of the whole, with its own name on the axis', () => {
  const result = placement();
  const alone = {
    ...result,
    points: result.points.map((each) => ({ ...each, rows: each.rows.slice(0, 1) })),
  };
  for (const one of [alone, { ...alone, points: alone.points.filter(({ at }) => at[1] === 0) }]) {
    const spec = measuresByValue.spec(one);
    expect(titleOf(spec)).toMatch(/standard error of the loads/i);
    expect(JSON.stringify(spec)).toContain('standard error of the loads (%)');
  }
});

test('a figure that only variants have which are not drawn has no panel', () => {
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
