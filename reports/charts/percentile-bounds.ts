/** Draws the bounds in the chart of latency percentiles, each with the value and the interval that the result prints. */

import type { Spec } from '../../src/analysis/results/chart.js';
import { linesOf } from './frame.js';
import { type Box, freePlace } from './free-place.js';
import { type CurveBound, isOfCurve, type LatencyRow } from './latency-curves.js';
import { group } from './marks.js';
import { around, type Plot } from './panel-labels.js';
import { outlinedTextsAt, pixelOn } from './pixels.js';
import { brief, briefValue, quantileName, short } from './text.js';
import { FAILING, INK, widestOf } from './theme.js';
import { periodOf } from './verdicts.js';

/** A curve whose points and bounds have their places on the axis of percentiles. */
interface Line {
  readonly name: string;
  readonly color: string;
  readonly rows: readonly (LatencyRow & { readonly one_in: number })[];
  readonly bounds: readonly (CurveBound & { readonly one_in: number })[];
}

const BOUNDS_MAX = 8;
/** The length of a bound's dash and the height of its label, in pixels. */
const DASH = 30;
const LINE = 15;

export function percentileBounds(lines: readonly Line[], plot: Omit<Plot, 'rows'>): Spec[] {
  const { x, y, width, height } = plot;
  const pointAt = (one_in: number, value: number) => ({
    x: pixelOn(x, one_in, width),
    y: height - pixelOn(y, value, height),
  });
  const bounds = lines
    .flatMap((line) => line.bounds.map((bound) => ({ ...bound, line })))
    .slice(0, BOUNDS_MAX);
  const curve = lines.flatMap(({ rows }) =>
    rows.map(({ one_in, latency_ms }) => pointAt(one_in, latency_ms)),
  );
  const taken = bounds.flatMap(({ one_in, metric: { bound, value, ciLow, ciHigh } }): Box[] => {
    const dash = pointAt(one_in, bound);
    const [top, bottom] = [ciHigh, ciLow].map((end) => pointAt(one_in, end ?? value ?? bound).y);
    return [
      around(dash.x, dash.y, DASH / 2 + 2, 3),
      { x: dash.x - 6, x2: dash.x + 6, y: top! - 5, y2: bottom! + 5 },
    ];
  });
  const labels = bounds.flatMap((bound) => {
    const texts = linesOf(labelOf(bound, lines.length > 1 ? bound.line.name : undefined), width - 10);
    const size = { width: widestOf(texts), height: LINE * texts.length };
    const at = pointAt(bound.one_in, bound.metric.bound);
    const distance = (box: Box) =>
      Math.max(0, box.x - at.x, at.x - box.x2) +
      2 * Math.abs(box.y + size.height / 2 - at.y) +
      box.y / height;
    const box = freePlace(size, plot, taken, curve, distance);
    taken.push({ ...box, x: box.x - 8, x2: box.x2 + 8 });
    const color = bound.verdict === 'fail' ? FAILING : INK.text;
    return texts.map((text, i) => ({ text, x: box.x, y: box.y + (i + 0.5) * LINE, color }));
  });
  const marks = bounds.flatMap((each) => {
    const { bound, value, ciLow: low, ciHigh: high } = each.metric;
    const { color } = each.line;
    const dash = { type: 'tick', orient: 'horizontal', size: DASH, thickness: 3, opacity: 1 };
    const dot = {
      type: 'point',
      size: 55,
      stroke: color,
      strokeWidth: 1.8,
      fill: isOfCurve(each) ? color : 'white',
    };
    return group([{ one_in: each.one_in, bound, value, low, high }], { x, y }, [
      { mark: { ...dash, color: lines.length > 1 ? color : INK.text }, encoding: { y: { field: 'bound' } } },
      low !== null && {
        mark: { type: 'rule', color, strokeWidth: 2 },
        encoding: { y: { field: 'low' }, y2: { field: 'high' } },
      },
      value !== null && { mark: dot, encoding: { y: { field: 'value' } } },
    ]);
  });
  return [...marks, ...outlinedTextsAt(labels)];
}

/** For example `users.read p99: 41 ms, bound 50 ms`. */
function labelOf({ quantile, metric, series }: CurveBound, name: string | undefined): string {
  const subject = series.isWindowed
    ? short(metric.name, 64)
    : `${name === undefined ? '' : `${name} `}${quantileName(quantile)}${periodOf({ metric, series })}`;
  const measured = metric.value === null ? '' : `${briefValue(metric, 'ms')}, `;
  return `${subject}: ${measured}bound ${brief(metric.bound, 'ms')}`;
}
