/** Shows why a metric has no value. A value that was not measured is never drawn as a point on the metric's axis. */

import type { Spec } from '../../src/analysis/results/chart.js';
import type { NoValue } from '../../src/analysis/results/result.js';
import type { Box } from './free-place.js';
import { atPixels, outlinedTextsAt, pixelOn, textsAt } from './pixels.js';
import { INK, LABEL_SIZE, OKABE_ITO, textWidth } from './theme.js';

/** Why a value is not drawn. */
type Reason = NoValue | 'off the scale';

const REASONS: Readonly<Record<Reason, string>> = {
  'off the scale': 'off the scale',
  'too few': 'too few samples',
  'too short': 'run too short',
  growing: 'backlog grows',
  'no mean': 'no finite mean',
  timeout: 'requests time out',
  failed: 'requests fail',
  'not finished': 'work never ends',
};

export const unmeasuredText = (missing: Reason | undefined): string =>
  missing === undefined ? 'no value' : REASONS[missing];

/** Whether a percentile is missing because it falls on work that failed. */
export const isFailure = (missing: Reason | undefined): boolean =>
  missing === 'timeout' || missing === 'failed' || missing === 'not finished';

/** Whether a metric is missing because it exceeds every bound. */
export const isUnbounded = (missing: Reason | undefined): boolean =>
  isFailure(missing) || missing === 'growing' || missing === 'off the scale';

/** A value on the horizontal axis. `missing` is set if the metric was not measured there. */
export interface Place {
  readonly x: number;
  readonly missing?: Reason | undefined;
}

function bandsOf(places: readonly Place[], x: Spec, width: number, height: number) {
  const pixels = places.map((place) => pixelOn(x, place.x, width));
  const edge = (i: number) => (i === 0 ? 0 : i === places.length ? width : (pixels[i - 1]! + pixels[i]!) / 2);
  const bands: { x: number; x2: number; reasons: Reason[] }[] = [];
  places.forEach(({ missing }, i) => {
    if (missing === undefined) return;
    const before = places[i - 1]?.missing;
    const joins = before !== undefined && isUnbounded(before) === isUnbounded(missing);
    const band = joins ? bands.pop()! : { x: edge(i), reasons: [] };
    bands.push({ x: band.x, x2: edge(i + 1), reasons: [...band.reasons, missing] });
  });
  const labels = bands.map(({ x, x2, reasons }) => {
    const both = [...new Set(reasons)].slice(0, 2).map(unmeasuredText).join(' or ');
    const text =
      textWidth(both, LABEL_SIZE) + 6 <= Math.max(x2 - x, 0.8 * height)
        ? both
        : unmeasuredText(isUnbounded(reasons[0]) ? 'off the scale' : reasons[0]);
    return {
      text,
      x: (x + x2) / 2,
      y: Math.round(0.6 * height),
      room: x2 - x,
      fits: textWidth(text, LABEL_SIZE) + 6 <= x2 - x,
    };
  });
  return { bands, labels };
}

/** The space that the labels of {@link unmeasuredBands} take. */
export function bandLabelBoxes(places: readonly Place[], x: Spec, width: number, height: number): Box[] {
  return bandsOf(places, x, width, height).labels.map(({ text, fits, ...at }) => {
    const along = textWidth(text, LABEL_SIZE) / 2 + 3;
    const across = LABEL_SIZE / 2 + 2;
    const [dx, dy] = fits ? [along, across] : [across, along];
    return { x: at.x - dx, x2: at.x + dx, y: at.y - dy, y2: at.y + dy };
  });
}

/** Shades the parts of the axis `x` in which nothing was measured, and names the reason. `places` must be ascending. */
export function unmeasuredBands(places: readonly Place[], x: Spec, width: number, height: number): Spec[] {
  const { bands, labels } = bandsOf(places, x, width, height);
  const color = (reasons: readonly Reason[]) => (isUnbounded(reasons[0]) ? OKABE_ITO.vermillion : INK.line);
  return [
    ...atPixels(
      bands.map(({ x, x2, reasons }) => ({ x, x2, y: 0, y2: height, color: color(reasons) })),
      { type: 'rect', opacity: 0.12, stroke: null },
    ),
    ...outlinedTextsAt(
      labels.filter(({ fits }) => fits),
      { align: 'center', color: INK.soft },
    ),
    ...textsAt(
      labels.filter(({ fits, room }) => !fits && room >= LABEL_SIZE),
      { align: 'center', angle: 270, color: INK.soft, limit: 0.8 * height },
    ),
  ];
}
