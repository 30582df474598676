/** Draws the values that `size` or `limit` tested: the SLO's metric at each, its bound, and the chosen value. */

import type { Spec } from '../../src/analysis/results/chart.js';
import type { Search, SizingStep } from '../../src/analysis/results/sweep.js';
import { highest, inTimeUnit, metricsUpTo, sweptAxis, tidy, unitAxis } from './axes.js';
import { byName } from './frame.js';
import { type Box, freePlace } from './free-place.js';
import { dots, group, metricsIn } from './marks.js';
import { outlinedTextsAt, pixelOn } from './pixels.js';
import { briefReason } from './step-text.js';
import { parameterTitle } from './sweep-variants.js';
import type { Plot } from './swept-panel.js';
import { briefValue, quantity, short, withUnit } from './text.js';
import { INK, LABEL_SIZE, OKABE_ITO, textWidth, WIDTH } from './theme.js';
import { bandLabelBoxes, unmeasuredBands } from './unmeasured.js';

export const VERDICTS = {
  pass: { label: 'meets the SLO', color: OKABE_ITO.blue, shape: 'circle' },
  fail: { label: 'fails', color: OKABE_ITO.vermillion, shape: 'cross' },
  inconclusive: { label: 'inconclusive', color: INK.line, shape: 'diamond' },
};
/** Values above this multiple of the bound are off the scale, because they would flatten the values near the bound. */
export const SCALE_MAX = 5;
/** Failed operations get a panel if their share reaches this value. */
const FAILED_MIN = 0.001;
const FAILURES_HEIGHT = 60;

/** `steps` are the tested values in ascending order, and `metric` is the name of the SLO's metric. */
export function searchPanels(
  result: Search,
  steps: readonly SizingStep[],
  metric: string,
  height: number,
): Spec[] {
  const { parameter, unit } = result;
  // Ratios are drawn in percent.
  const by = unit === 'ratio' ? 100 : 1;
  const bound = by * result.bound;
  const passing = steps.flatMap(({ verdict, value }) => (verdict === 'pass' ? [by * (value ?? 0)] : []));
  const top = SCALE_MAX * highest([bound, ...passing]) || Infinity;
  const place = (value: number | null) => (value === null ? null : Math.min(top, by * value));
  const all = steps.map((step) => ({
    x: step.number,
    value: place(step.value),
    low: place(step.ciLow),
    high: place(step.ciHigh),
    verdict: VERDICTS[step.verdict].label,
  }));
  const rows = all.filter(({ value }) => value !== null && value < top);
  const xs = all.map((row) => row.x);
  const x = sweptAxis(xs, parameterTitle(parameter), parameter.unit);
  const y = verticalAxis([...metricsIn(rows), bound], metric, result, height);
  const plot = { x, y, width: WIDTH, height };
  const kinds = Object.values(VERDICTS).filter(({ label }) => all.some(({ verdict }) => verdict === label));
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
  // A value without a metric on the scale keeps its mark, outside the scale and above the band that gives the reason.
  const unplaced = all
    .filter((row) => !rows.includes(row))
    .map((row) => ({ x: row.x, verdict: row.verdict }));
  const verdicts = { color: byVerdict('color'), shape: byVerdict('shape') };
  const at = { x, y: { ...y, field: 'value' } };
  const layer = [
    ...unmeasuredBands(places, x, WIDTH, height),
    ...group(rows, at, [{ mark: { type: 'line', strokeWidth: 1, color: INK.line } }]),
    ...dots(rows, { x, y, ...verdicts }, { along: 'y', mark: { size: 90 } }),
    ...group(
      rows.filter((row) => row.x === result.answer?.number),
      at,
      [{ mark: { type: 'point', style: 'ring', size: 360 } }],
    ),
    ...group([{ y: bound }], { y: { ...y, field: 'y' } }, [{ mark: { type: 'rule', style: 'bound' } }]),
    ...labels(result, rows, plot, bound, bandLabelBoxes(places, x, WIDTH, height)),
    ...group(unplaced, { x, y: { value: -MARK - 2 }, ...verdicts }, [{ mark: { type: 'point', size: 90 } }]),
  ];
  return [{ width: WIDTH, height, layer }, ...failurePanel(steps, x)];
}

/** The share of failed operations at each value. The metric may hide them, for example if it covers other clients. */
function failurePanel(steps: readonly SizingStep[], x: Spec): Spec[] {
  const rows = steps.map(({ number, failed = 0 }) => ({ x: number, failed }));
  const most = highest(rows.map(({ failed }) => failed));
  if (most < FAILED_MIN) return [];
  const y = {
    ...unitAxis([0, Math.min(1, tidy(1.15 * most, 2))], 'failed', 'ratio', FAILURES_HEIGHT),
    field: 'failed',
  };
  const { color } = VERDICTS.fail;
  const layer = group(rows, { x, y }, [
    { mark: { type: 'line', strokeWidth: 1, color } },
    { mark: { type: 'point', size: 30, color } },
  ]);
  return [{ title: { text: 'Failed operations' }, width: WIDTH, height: FAILURES_HEIGHT, layer }];
}

/** A linear axis with room for labels. Shares near 100 % are not drawn from 0, because they would be indistinguishable. */
export function verticalAxis(
  values: readonly number[],
  metric: string,
  { unit, bound }: Pick<Search, 'unit' | 'bound'>,
  height: number,
): Spec {
  const title = withUnit(metric, unit);
  const axis = metricsUpTo(highest(values), title, 1 + 45 / height);
  if (unit === 'ms') return inTimeUnit(axis);
  if (unit !== 'ratio' || bound < 0.9) return axis;
  const gap = highest(values.map((value) => 100 - value)) || 1;
  const scale = {
    domain: [tidy(Math.max(0, 100 - 1.25 * gap)), tidy(100 + (40 / height) * gap)],
    nice: false,
    zero: false,
  };
  return { ...axis, scale, axis: { title, tickCount: 5, labelExpr: "datum.value > 100 ? '' : datum.label" } };
}

/** Half the size of a mark, of the ring around the answer, and of a line of text, in pixels. */
const MARK = 6;
const RING = 12;
const TEXT = 7;

/** Labels the bound, the chosen value and the next cheaper one, where they cover no mark, interval or other label. */
function labels(
  result: Search,
  rows: readonly ({ readonly x: number } & Readonly<Record<'value' | 'low' | 'high', number | null>>)[],
  { x, y, width, height }: Plot,
  bound: number,
  reserved: readonly Box[],
): Spec[] {
  const { answer, nextCheaper, parameter, unit, deciding, slo } = result;
  const levelOf = (value: number) => height - pixelOn(y, value, height);
  const around = (left: number, level: number, dx: number, dy = dx): Box => ({
    x: left - dx,
    x2: left + dx,
    y: level - dy,
    y2: level + dy,
  });
  const points = rows.map((row) => ({ row, x: pixelOn(x, row.x, width), y: levelOf(row.value!) }));
  const taken = [
    ...reserved,
    around(width / 2, levelOf(bound), width / 2, 1),
    ...points.flatMap(({ row, ...at }) => [
      around(at.x, at.y, row.x === answer?.number ? RING : MARK),
      { x: at.x - 3, x2: at.x + 3, y: levelOf(row.high ?? row.value!), y2: levelOf(row.low ?? row.value!) },
    ]),
  ];
  const place = (text: string, length: number, wanted: (box: Box) => number) => {
    const box = freePlace({ width: length, height: 2 * TEXT }, { width, height }, taken, points, wanted);
    taken.push({ ...box, x: box.x - 8, x2: box.x2 + 8 });
    return { text, x: box.x, y: box.y + TEXT };
  };
  const name = `SLO: ${short(deciding ?? slo, 60)}`;
  // The label of the bound stays next to its line, and preferably above its left end.
  const ofBound = place(name, textWidth(name, LABEL_SIZE), (box) => {
    const offset = box.y + TEXT - levelOf(bound);
    return 10 * Math.abs(offset) + (offset > 0 ? 30 : 0) + box.x / 50;
  });
  const ofValues = [answer, nextCheaper].flatMap((step) => {
    const at = points.find(({ row }) => row.x === step?.number);
    if (step === null || at === undefined) return [];
    const verdict = { pass: 'passes', fail: 'fails', inconclusive: 'is inconclusive' }[step.verdict];
    const text = `${quantity(step.number, parameter.unit ?? 'count')} ${verdict}: ${short(briefReason(step, result) ?? briefValue(step, unit), 44)}`;
    const distance = (box: Box) =>
      Math.max(0, box.x - at.x, at.x - box.x2) +
      Math.abs(box.y + TEXT - at.y) +
      Math.abs((box.x + box.x2) / 2 - at.x) / 20;
    return [place(text, textWidth(text, LABEL_SIZE, 'bold'), distance)];
  });
  return [...outlinedTextsAt([ofBound]), ...outlinedTextsAt(ofValues, { fontWeight: 'bold' })];
}
