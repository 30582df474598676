/** Places the labels inside a panel of a metric, where they cover no point, interval, line or other label. */

import type { Spec } from '../../src/analysis/results/chart.js';
import { type Box, freePlace } from './free-place.js';
import type { Row } from './marks.js';
import { outlinedTextsAt, pixelOn } from './pixels.js';
import { INK, LABEL_SIZE, OKABE_ITO, textWidth } from './theme.js';

/** A bound on the metric of a panel. */
export type Limit = Spec & {
  readonly y: number;
  readonly label?: string;
};

export interface Labelled {
  /** Values of the parameter that get a vertical line. That of an estimate is solid, and blue like its label. */
  readonly markers?: readonly {
    readonly x: number;
    readonly label?: string;
    readonly isEstimate?: boolean;
  }[];
  readonly limits?: readonly Limit[];
  /** Points that get a label, unless they are off the scale. */
  readonly annotations?: readonly { readonly x: number; readonly y: number; readonly label: string }[];
}

/** The axes of a panel, its size in pixels, and its rows as they are drawn. */
export interface Plot {
  readonly rows: readonly (Row & { readonly x: number; readonly value: number | null })[];
  readonly x: Spec;
  readonly y: Spec;
  readonly width: number;
  readonly height: number;
}

/** Half the size of a mark and of a line of text, in pixels. */
export const MARK = 6;
const TEXT = 7;

/** Labels the markers, the bounds and the annotated points. `reserved` is the space that other labels take. */
export function panelLabels(
  { markers = [], limits = [], annotations = [] }: Labelled,
  { rows, x, y, width, height }: Plot,
  reserved: readonly Box[],
): Spec[] {
  const levelOf = (value: number) => height - pixelOn(y, value, height);
  const points = rows.flatMap((row) =>
    row.value === null ? [] : { row, x: pixelOn(x, row.x, width), y: levelOf(row.value) },
  );
  const taken = [
    ...reserved,
    ...limits.map((each) => around(width / 2, levelOf(each.y), width / 2, 1)),
    ...annotations.map((each) => around(pixelOn(x, each.x, width), levelOf(each.y), MARK)),
    ...points.flatMap(({ row, ...at }) => [
      around(at.x, at.y, MARK),
      { x: at.x - 3, x2: at.x + 3, y: levelOf(row.high ?? row.value!), y2: levelOf(row.low ?? row.value!) },
    ]),
  ];
  const place = (text: string, length: number, distance: (box: Box) => number) => {
    const box = freePlace({ width: length, height: 2 * TEXT }, { width, height }, taken, points, distance);
    taken.push({ ...box, x: box.x - 8, x2: box.x2 + 8 });
    return { text, x: box.x, y: box.y + TEXT };
  };
  const ofMarkers = markers
    .toSorted((a, b) => a.x - b.x)
    .flatMap(({ x: value, label, isEstimate }, i) => {
      if (label === undefined) return [];
      const at = place(label, textWidth(label, LABEL_SIZE), fromMarker(pixelOn(x, value, width), i === 0));
      return { ...at, color: isEstimate ? OKABE_ITO.blue : INK.text };
    });
  // The label of a marker may cross another one, because it must touch its own.
  taken.push(...markers.map((each) => around(pixelOn(x, each.x, width), height / 2, 2, height / 2)));
  const ofLimits = limits.flatMap(({ y: bound, label }) =>
    label === undefined ? [] : place(label, textWidth(label, LABEL_SIZE), fromLine(levelOf(bound))),
  );
  const ofPoints = annotations.map(({ label, ...at }) =>
    place(label, textWidth(label, LABEL_SIZE, 'bold'), fromPoint(pixelOn(x, at.x, width), levelOf(at.y))),
  );
  return [
    ...outlinedTextsAt(ofLimits),
    ...outlinedTextsAt(ofMarkers),
    ...outlinedTextsAt(ofPoints, { fontWeight: 'bold' }),
  ];
}

export const around = (x: number, y: number, dx: number, dy = dx): Box => ({
  x: x - dx,
  x2: x + dx,
  y: y - dy,
  y2: y + dy,
});

/** The label of a bound stays next to its line, and preferably above its left end. */
const fromLine =
  (level: number) =>
  (box: Box): number => {
    const offset = box.y + TEXT - level;
    return 10 * Math.abs(offset) + (offset > 0 ? 30 : 0) + box.x / 50;
  };

/** The label of a marker stays at the top of its line. That of the first one prefers the left, away from the others. */
const fromMarker =
  (x: number, prefersLeft: boolean) =>
  (box: Box): number =>
    4 * Math.abs(Math.max(box.x - x, x - box.x2) - 3) + box.y + (box.x < x === prefersLeft ? 0 : 20);

const fromPoint =
  (x: number, y: number) =>
  (box: Box): number =>
    Math.max(0, box.x - x, x - box.x2) + Math.abs(box.y + TEXT - y) + Math.abs((box.x + box.x2) / 2 - x) / 20;
