/** The panel that sweeps and searches share: its scale, and values that have no place on it. */
import { expect, test } from 'vitest';
import { sweptAxis } from '../../../reports/charts/axes.js';
import { type MetricPanel, metricPanel, type PanelRow } from '../../../reports/charts/metric-panel.js';
import type { Spec } from '../../../src/analysis/results/chart.js';
import { rowsIn, texts } from './contract.js';

function panelOf(values: readonly number[], more: Partial<MetricPanel>): Spec {
  const xs = values.map((_, i) => i);
  const rows = values.map((value, x) => ({ series: 'a', x, value }));
  const x = sweptAxis(xs, 'n', null);
  return metricPanel({
    rows,
    names: ['a'],
    legend: null,
    title: '%',
    log: false,
    height: 200,
    xs,
    x,
    ...more,
  });
}

test('a value outside the range is a shaded gap without an annotation', () => {
  const annotations = [{ x: 2, y: 900, label: 'fails' }];
  const spec = panelOf([10, 20, 900], { range: [0, 100], lead: 'a', annotations });
  expect(rowsIn<PanelRow>(spec, 'series').map(({ value }) => value)).toEqual([10, 20, null]);
  expect(rowsIn<{ text: string }>(spec, 'text')[0]?.text).toBe('off the scale');
  expect(texts(spec)).not.toContain('fails');
});

test.each([
  [[99.8, 100], 99.9, 99.75],
  [[99.8, 100], 50, 0],
  [[95, 120], 90, 0],
])('the axis of the shares %j with a bound of %d starts at %d', (values, y, start) => {
  const spec = panelOf(values, { isShare: true, limits: [{ y }] });
  expect(JSON.stringify(spec)).toContain(`"domain":[${start},`);
});
