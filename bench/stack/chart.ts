/** The chart of predicted against measured latencies, and of all relative errors against their targets. */
import { CONFIG, INK, PADDING, SERIES } from '../../reports/charts/theme.js';
import { createRenderer } from '../../reports/pages/render.js';
import { type Comparison, errorOf, TARGETS } from './comparison.js';
import { QUANTITIES } from './tables.js';

type Point = ReturnType<typeof pointsOf>[number];

const FIRST = 'first';

export async function chartOf(comparisons: readonly Comparison[]): Promise<string> {
  const points = comparisons.flatMap(pointsOf);
  const latencies = points.filter(({ quantity }) => quantity !== QUANTITIES.capacityPerS);
  return (await createRenderer()).svg('stack', {
    background: 'white',
    padding: PADDING,
    config: CONFIG,
    vconcat: [scatter(latencies), errors(points)],
    resolve: { scale: { color: 'independent', shape: 'independent' } },
  });
}

function pointsOf({ title, quantity, measured, first, corrected }: Comparison) {
  if (quantity === 'slo') return [];
  return Object.entries({ [FIRST]: first, corrected }).flatMap(([prediction, answer]) => {
    const real = measured?.[quantity];
    const error = errorOf(quantity, answer, measured);
    if (real === undefined || error === undefined) return [];
    const { value, low = value, high = value } = real;
    return {
      title,
      quantity: QUANTITIES[quantity] as string,
      row: `${title}: ${QUANTITIES[quantity]}`,
      prediction,
      isSuperseded: prediction === FIRST && corrected !== undefined,
      measured: value,
      low,
      high,
      predicted: answer![quantity]!.value,
      error,
      target: TARGETS[quantity],
      negativeTarget: -TARGETS[quantity],
    };
  });
}

function scatter(points: readonly Point[]) {
  const values = points.flatMap(({ measured, predicted }) => [measured, predicted]);
  const domain = [Math.min(...values) / 1.5, Math.max(...values) * 1.5];
  const ticks = [10, 20, 50, 100, 200, 500, 1000, 2000, 5000];
  const axis = { values: ticks.filter((tick) => tick > domain[0]! && tick < domain[1]!) };
  const log = { type: 'quantitative', scale: { type: 'log', domain, nice: false }, axis };
  const x = (field: string) => ({ ...log, field, title: 'Measured (ms), with its 95 % interval' });
  const y = (field: string) => ({ ...log, field, title: 'Predicted (ms)' });
  const legend = { title: null, orient: 'right', columns: 1 };
  const color = { field: 'title', type: 'nominal', sort: null, scale: { range: SERIES }, legend };
  const opacity = { condition: { test: 'datum.isSuperseded', value: 0.3 }, value: 1 };
  const shape = {
    field: 'quantity',
    type: 'nominal',
    scale: { range: ['circle', 'triangle-up'] },
    legend: { ...legend, symbolFillColor: INK.line },
  };
  const faint = points.some(({ isSuperseded }) => isSuperseded) ? '; faint points were corrected later' : '';
  // An interval may reach beyond the axis.
  const cut = ({ low, high }: Point) => ({
    low: Math.max(low, domain[0]!),
    high: Math.min(high, domain[1]!),
  });
  const data = { values: points.map((each) => ({ ...each, ...cut(each) })) };
  return {
    title: `Predicted against measured latency${faint}`,
    width: 330,
    height: 330,
    layer: [
      {
        data: { values: domain.map((value) => ({ value })) },
        mark: { type: 'line', style: 'helper' },
        encoding: { x: x('value'), y: y('value') },
      },
      {
        data,
        mark: 'rule',
        encoding: { x: x('low'), x2: { field: 'high' }, y: y('predicted'), color, opacity },
      },
      { data, mark: 'point', encoding: { x: x('measured'), y: y('predicted'), color, shape, opacity } },
    ],
  };
}

function errors(points: readonly Point[]) {
  const x = (field: string) => ({
    field,
    type: 'quantitative',
    title: 'Error of the prediction',
    axis: { format: '+.0%', tickCount: 6 },
  });
  const y = { field: 'row', type: 'nominal', sort: null, title: null };
  const color = {
    field: 'prediction',
    type: 'nominal',
    sort: null,
    scale: { range: SERIES },
    title: 'Prediction',
  };
  return {
    title: 'Errors, with their targets in grey',
    width: 330,
    data: { values: points },
    layer: [
      {
        mark: { type: 'bar', color: INK.grid },
        encoding: { x: x('negativeTarget'), x2: { field: 'target' }, y },
      },
      { mark: 'point', encoding: { x: x('error'), y, color } },
    ],
  };
}
