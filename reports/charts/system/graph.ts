/** Draws the scene of the system diagram as a Vega-Lite chart. */
import type { Spec } from '../../../src/analysis/results/chart.js';
import { frame, notDrawn } from '../frame.js';
import { group, type Row } from '../marks.js';
import type { Source } from '../text.js';
import { FAILING, INK } from '../theme.js';
import { contentWidth, isForPhone } from '../width.js';
import type { Box } from './geometry.js';
import { KINDS } from './kinds.js';
import { scaleOnPage } from './layout.js';
import { type Part, subjectOf } from './parts.js';
import { type SceneEdge, type SceneFrame, type SceneNode, sceneOf } from './scene.js';
import { periodText } from './title.js';

/** A narrow diagram is enlarged to fill the page, by at most this factor and up to this height. */
const ZOOM_MAX = 1.35;
const HEIGHT_MAX = 600;

const TONES = { ink: INK.text, soft: '#566070', fault: '#9a5b00', cause: FAILING };
const LINES = { normal: '#8d97a7', fault: '#d9962b', cause: FAILING };

/** Encodings whose fields hold pixels, colours and paths, without scales. */
const pixels = (field: string): Spec => ({ field, type: 'quantitative', scale: null, axis: null });
const literal = (field: string): Spec => ({ field, type: 'nominal', scale: null });
const AT = { x: { field: 'x' }, y: { field: 'y' } };
const PAINT = {
  fill: literal('fill'),
  stroke: literal('stroke'),
  strokeWidth: { field: 'thickness', type: 'quantitative', scale: null },
};

/** @param name the name of the variant, or an empty string for a single run */
export function graphSpec(source: Source, part: Part, name: string): Spec {
  const { diagram, excerpt } = part;
  const { width, height, title, nodes, edges, links, frames } = sceneOf(diagram, { excerpt });
  const enlarged = Math.max(1, Math.min(excerpt ? 1 : ZOOM_MAX, contentWidth() / width, HEIGHT_MAX / height));
  // On a phone, a diagram that is too wide scrolls.
  const zoom = isForPhone() ? enlarged : Math.min(enlarged, scaleOnPage({ width, height }));
  const margin = Math.max(0, (contentWidth() / zoom - width) / 2);
  const paths = pathsAt(zoom);
  const run = source.seeds.length === 1 ? `one run (seed ${source.seeds[0]})` : 'one run';
  const styles = Map.groupBy(
    [...frames, ...nodes, ...edges].flatMap(({ texts }) => texts),
    ({ size, isBold, anchor }) => `${size} ${isBold} ${anchor}`,
  );
  const layer = [
    ...boxes(frames.map(region), 12),
    ...paths(
      links.map(({ path }) => stroked(path, LINES.normal, 1.2)),
      { strokeDash: [1, 4] },
    ),
    ...paths(edges.filter(({ isOneWay }) => !isOneWay).map(line)),
    ...paths(edges.filter(({ isOneWay }) => isOneWay).map(line), { strokeDash: [5, 4], strokeCap: 'butt' }),
    ...boxes(nodes.flatMap(cards), 8),
    ...boxes([...nodes.flatMap(bars), ...nodes.flatMap(tags)], 2.5),
    ...paths([
      ...edges.map(arrowhead),
      ...links.map((link) => arrowhead({ ...link, state: 'normal' })),
      ...nodes.map(icon),
    ]),
    ...[...styles.values()].flatMap((texts) => {
      const { size, isBold, anchor } = texts[0]!;
      const font = { fontSize: size * zoom, fontWeight: isBold ? 'bold' : 'normal' };
      return group(
        texts.map(({ x, y, text, tone }) => ({ x, y, text, color: TONES[tone] })),
        { ...AT, text: { field: 'text' }, color: literal('color') },
        [
          {
            mark: {
              type: 'text',
              ...font,
              baseline: 'alphabetic',
              align: anchor === 'end' ? 'right' : 'left',
            },
          },
        ],
      );
    }),
  ];
  return frame(
    source,
    {
      title: `${name === '' ? '' : `${name}: `}${titleIn(part, title)}`,
      subtitle: [`Values are those of the ${diagram.phase.kind}, ${periodText(diagram)} of ${run}.`],
      notes: [notDrawn(excerpt?.left ?? 0, 'more arrow')],
    },
    // A narrow diagram is centred under the title.
    {
      width: Math.round(zoom * (width + 2 * margin)),
      height: Math.round(zoom * height),
      encoding: {
        x: { ...pixels('x'), scale: { domain: [-margin, width + margin], nice: false, zero: false } },
        y: { ...pixels('y'), scale: { domain: [height, 0], nice: false, zero: false } },
      },
      view: { stroke: null },
      layer,
    },
  );
}

/** The first part has the title of the whole diagram. */
function titleIn({ diagram, excerpt }: Part, title: string): string {
  if (excerpt === undefined) return title;
  const { number, count } = excerpt;
  return `Part ${number} of ${count}${number === 1 ? `. ${title}` : `: ${subjectOf(diagram)}`}`;
}

/** Vega draws a symbol of size 4 at the scale of its path. */
const pathsAt =
  (zoom: number) =>
  (rows: readonly Row[], mark: Spec = {}) =>
    group(rows, { ...AT, ...PAINT, shape: literal('path') }, [
      { mark: { type: 'point', size: 4 * zoom * zoom, strokeJoin: 'round', strokeCap: 'round', ...mark } },
    ]);

const boxes = (rows: readonly Row[], cornerRadius: number) =>
  group(rows, { ...AT, x2: { field: 'x2' }, y2: { field: 'y2' }, ...PAINT }, [
    { mark: { type: 'rect', cornerRadius } },
  ]);

const corners = ({ x, y, width, height }: Box) => ({ x, y, x2: x + width, y2: y + height });

const stroked = (path: string, stroke: string, thickness: number) => ({
  x: 0,
  y: 0,
  path,
  stroke,
  thickness,
  fill: null,
});

const line = ({ path, state, thickness }: SceneEdge) => stroked(path, LINES[state], thickness);

const arrowhead = (edge: Pick<SceneEdge, 'arrowhead' | 'state'>) => ({
  ...stroked(edge.arrowhead, LINES[edge.state], 0),
  fill: LINES[edge.state],
});

const icon = ({ icon: { path, x, y }, kind }: SceneNode) => ({
  ...stroked(path, KINDS[kind].ink, 1.5),
  x,
  y,
});

const cards = ({ box, stack, kind, state }: SceneNode) =>
  [...stack, box].map((each) => ({
    ...corners(each),
    fill: state === 'cause' ? '#fdf1f0' : KINDS[kind].tint,
    stroke: state === 'normal' ? KINDS[kind].line : LINES[state],
    thickness: state !== 'normal' && each === box ? 1.8 : 1,
  }));

const region = ({ box, state }: SceneFrame) => ({
  ...corners(box),
  ...(state === 'normal' ? { fill: '#fafbfc', stroke: '#d5dae3' } : { fill: '#fffaf1', stroke: LINES.fault }),
  thickness: 1,
});

const tags = ({ zones, kind }: SceneNode) =>
  zones.map(({ box, isHit }) => ({
    ...corners(box),
    ...(isHit ? { fill: '#fdeccb', stroke: LINES.fault } : { fill: '#ffffff', stroke: KINDS[kind].line }),
    thickness: 0.8,
  }));

function bars({ bar, kind }: SceneNode): Row[] {
  if (bar === undefined) return [];
  const { track, utilisation } = bar;
  return [
    { ...corners(track), fill: '#dde1e8' },
    {
      ...corners({ ...track, width: track.width * utilisation }),
      fill: bar.isBottleneck ? FAILING : KINDS[kind].ink,
    },
  ].map((row) => ({ ...row, stroke: null, thickness: 0 }));
}
