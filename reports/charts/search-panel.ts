/** Draws the values that `size` or `limit` tested: the SLO's metric at each, its bound, and the chosen value. */

import type { Spec } from '../../src/analysis/results/chart.js';
import type { Search, SizingStep } from '../../src/analysis/results/sweep.js';
import { highest, metricsUpTo, sweptAxis, tidy } from './axes.js';
import { byName } from './frame.js';
import { dots, group, metricsIn } from './marks.js';
import { outlinedTextsAt, pixelOn } from './pixels.js';
import { parameterTitle } from './sweep-variants.js';
import { limitLines, type Plot } from './swept-panel.js';
import { quantity, short, withUnit } from './text.js';
import { INK, LABEL_SIZE, OKABE_ITO, textWidth, WIDTH } from './theme.js';
import { unmeasuredBands } from './unmeasured.js';

const VERDICTS = {
  pass: { label: 'meets the SLO', color: OKABE_ITO.blue, shape: 'circle' },
  fail: { label: 'fails', color: OKABE_ITO.vermillion, shape: 'cross' },
  inconclusive: { label: 'inconclusive', color: INK.line, shape: 'diamond' },
};
/** Values above this multiple of the bound are off the scale, because they would flatten the values near the bound. */
const SCALE_MAX = 5;

/** `steps` are the tested values in ascending order, and `metric` is the name of the SLO's metric. */
export function searchPanel(
  result: Search,
  steps: readonly SizingStep[],
  metric: string,
  height: number,
): Spec {
  const { parameter, unit } = result;
  // Ratios are drawn in percent.
  const by = unit === 'ratio' ? 100 : 1;
  const bound = by * result.bound;
  const passing = steps.flatMap(({ verdict, value }) => (verdict === 'pass' ? [by * (value ?? 0)] : []));
  const top = SCALE_MAX * highest([bound, ...passing]) || Infinity;
  const place = (value: number | null) => (value === null ? null : Math.min(top, by * value));
  const all = steps.map((step) => ({
    ...{ x: step.number, value: place(step.value), low: place(step.ciLow), high: place(step.ciHigh) },
    verdict: VERDICTS[step.verdict].label,
  }));
  const rows = all.filter(({ value }) => value !== null && value < top);
  const xs = all.map((row) => row.x);
  const x = sweptAxis(xs, parameterTitle(parameter), parameter.unit);
  const y = verticalAxis(
    [...metricsIn(rows), bound],
    withUnit(metric, unit),
    unit === 'ratio' && bound >= 90,
    height,
  );
  const plot = { x, y, width: WIDTH, height };
  const kinds = Object.values(VERDICTS).filter(({ label }) => rows.some(({ verdict }) => verdict === label));
  const byVerdict = (channel: 'color' | 'shape') =>
    byName(
      'verdict',
      kinds.map(({ label }) => label),
      null,
      kinds.map((kind) => kind[channel]),
    );
  const places = steps.map((step, i) => ({
    x: step.number,
    missing:
      step.value === null ? step.missing : all[i]!.value === top ? ('off the scale' as const) : undefined,
  }));
  const at = { x, y: { ...y, field: 'value' } };
  const layer = [
    ...unmeasuredBands(places, x, WIDTH, height),
    ...group(rows, at, [{ mark: { type: 'line', strokeWidth: 1, color: INK.line } }]),
    ...dots(
      rows,
      { x, y, color: byVerdict('color'), shape: byVerdict('shape') },
      { along: 'y', mark: { size: 90 } },
    ),
    ...group(
      rows.filter((row) => row.x === result.answer?.number),
      at,
      [{ mark: { type: 'point', style: 'ring', size: 360 } }],
    ),
    ...limitLines([{ y: bound, label: `SLO: ${short(result.deciding ?? result.slo, 60)}` }], rows, plot),
    ...labels(result, rows, plot, bound),
    // The horizontal axis must exist even if all values are off the scale.
    ...group(rows.length === 0 ? all : [], { x }, [{ mark: { type: 'point', opacity: 0 } }]),
  ];
  return { width: WIDTH, height, layer };
}

/** A linear axis with room for labels. Shares near 100 % are not drawn from 0, because they would be indistinguishable. */
function verticalAxis(values: readonly number[], title: string, isNearAll: boolean, height: number): Spec {
  const axis = metricsUpTo(highest(values), title, 1 + 45 / height);
  if (!isNearAll) return axis;
  const gap = highest(values.map((value) => 100 - value)) || 1;
  const scale = {
    domain: [tidy(Math.max(0, 100 - 1.25 * gap)), tidy(100 + (40 / height) * gap)],
    nice: false,
    zero: false,
  };
  return { ...axis, scale, axis: { title, tickCount: 5, labelExpr: "datum.value > 100 ? '' : datum.label" } };
}

/** Labels the chosen value and the next cheaper one, on opposite sides of their marks so that they do not collide. */
function labels(
  { answer, nextCheaper, parameter, unit }: Search,
  rows: readonly { readonly x: number; readonly value: number | null }[],
  { x, y, width, height }: Plot,
  bound: number,
): Spec[] {
  const isOver = (rows.find((row) => row.x === answer?.number)?.value ?? 0) > bound;
  const placed = [answer, nextCheaper].flatMap((step, i) => {
    const row = rows.find((each) => each.x === step?.number);
    if (step === null || row === undefined) return [];
    const verdict = { pass: 'passes', fail: 'fails', inconclusive: 'is inconclusive' }[step.verdict];
    const text = `${quantity(step.number, parameter.unit ?? 'count')} ${verdict}: ${quantity(step.value, unit)}`;
    const length = textWidth(text, LABEL_SIZE, 'bold');
    const left = Math.max(2, Math.min(pixelOn(x, row.x, width) - length / 2, width - length - 2));
    const level = height - pixelOn(y, row.value!, height) + (isOver === (i === 0) ? -21 : 21);
    return [{ text, x: Math.round(left), y: level > height - 8 ? level - 42 : level }];
  });
  return outlinedTextsAt(placed, { fontWeight: 'bold' });
}
