/** Draws the call graph of a system, with the metrics of its nodes and edges. */

import type { Spec } from '../../../src/analysis/results/chart.js';
import { firstToFail } from '../../../src/analysis/results/first-to-fail.js';
import { frame } from '../frame.js';
import { group } from '../marks.js';
import { type Source, seconds } from '../text.js';
import { FAILING, INK, LABEL_SIZE, OKABE_ITO, WIDTH } from '../theme.js';
import { type Box, LINE_HEIGHT, layoutOf, type Point } from './layout.js';
import type { Variant } from './text.js';

const COLORS = {
  normal: { stroke: INK.line, fill: '#f3f6f9' },
  affected: { stroke: OKABE_ITO.orange, fill: '#fff4dc' },
  first: { stroke: FAILING, fill: '#fde7e4' },
};

/** Encodings whose fields hold pixels and colours, without scales. */
const pixels = (field: string): Spec => ({ field, type: 'quantitative', scale: null, axis: null });
const color = (field: string): Spec => ({ field, type: 'nominal', scale: null });
const AT = { x: pixels('x'), y: pixels('y') };

export function graphSpec(source: Source, { name, system }: Variant): Spec {
  const { width, height, nodes, edges } = layoutOf(system);
  const first = firstToFail(system.timeline);
  const found =
    first === undefined ? 'Call graph' : `First to fail: ${first.at}, at ${seconds(first.time_s, 2)}`;
  const lines = edges
    .flatMap(({ points, state }) => [points, arrowhead(points)].map((line) => ({ line, state })))
    .flatMap(({ line, state }, id) =>
      line.map(({ x, y }, order) => ({ id, order, x, y, stroke: COLORS[state].stroke })),
    );
  const boxes = [
    ...nodes.map((box) => ({ ...corners(box, 0), ...COLORS[box.state] })),
    ...edges.map((box) => ({ ...corners(box, 5), stroke: 'white', fill: 'white' })),
  ];
  const texts = [...nodes, ...edges].map(textRows);
  const label = { ...AT, text: { field: 'text' }, color: color('color') };
  const layer = [
    ...group(lines, { ...AT, detail: { field: 'id' }, order: { field: 'order' }, stroke: color('stroke') }, [
      { mark: { type: 'line', strokeWidth: 1.8, strokeJoin: 'round' } },
    ]),
    ...group(
      boxes,
      { ...AT, x2: { field: 'x2' }, y2: { field: 'y2' }, fill: color('fill'), stroke: color('stroke') },
      [{ mark: { type: 'rect', cornerRadius: 6, strokeWidth: 1.8 } }],
    ),
    ...group(
      texts.map((rows) => rows[0]!),
      label,
      [{ mark: { type: 'text', fontSize: LABEL_SIZE, fontWeight: 'bold' } }],
    ),
    ...group(
      texts.flatMap((rows) => rows.slice(1)),
      label,
      [{ mark: { type: 'text', fontSize: LABEL_SIZE } }],
    ),
  ];
  return frame(
    source,
    {
      title: name === '' ? found : `${name}. ${found}`,
      subtitle: [
        'Values cover the whole run. Times in boxes are means.',
        first !== undefined && 'Red: first to fail. Orange: also affected.',
      ],
    },
    { width: Math.max(1.1 * WIDTH, width), height, view: { stroke: null }, layer },
  );
}

const corners = ({ x, y, width, height }: Box, inset: number) => ({
  x: x - width / 2 + inset,
  x2: x + width / 2 - inset,
  y: y - height / 2 + inset,
  y2: y + height / 2 - inset,
});

const textRows = ({ x, y, lines, state }: Box) =>
  lines.map((text, i) => ({
    text,
    x,
    y: y + (i - (lines.length - 1) / 2) * LINE_HEIGHT,
    color: state === 'first' && i === lines.length - 1 ? FAILING : INK.text,
  }));

export function arrowhead(points: readonly Point[]): readonly Point[] {
  const [from, tip] = points.slice(-2) as [Point, Point];
  const [dx, dy] = [tip.x - from.x, tip.y - from.y];
  const unit = 4.5 / (Math.sqrt(dx * dx + dy * dy) || 1);
  const barb = (side: number) => ({
    x: tip.x - (2 * dx + side * dy) * unit,
    y: tip.y - (2 * dy - side * dx) * unit,
  });
  return [barb(1), tip, barb(-1)];
}
