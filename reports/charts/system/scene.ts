/**
 * Turns the data of the system diagram into a scene: shapes and texts at positions in pixels. The report's chart and the
 * browser page both draw this scene.
 */

import { edgeName } from '../../../src/analysis/format.js';
import type {
  Diagram,
  DiagramEdge,
  DiagramFault,
  DiagramGroup,
} from '../../../src/analysis/results/diagram.js';
import { put } from '../../../src/kernel/collect.js';
import { isBottleneck } from '../../advice-text.js';
import { textWidth } from '../theme.js';
import { contentWidth } from '../width.js';
import type { Box, Layout, Point, Route, Size } from './geometry.js';
import { KINDS, type Kind } from './kinds.js';
import {
  barOf,
  causeLine,
  edgeLines,
  factorAt,
  faultLine,
  faultsOf,
  fitted,
  groupLine,
  type Tone,
  type Window,
  wholePercent,
} from './labels.js';
import { layoutOf } from './layout.js';
import { titleOf } from './title.js';
import { framedRegions, heightOf, isLost, regionOf, TAG, tagsOf } from './zones.js';

/** `fault`: a fault hit the node, or calls on the edge fail. `cause`: the node or edge made an expectation fail. */
export type State = 'normal' | 'fault' | 'cause';

/** One line of text. `y` is its baseline, and `x` is the end that `anchor` names. */
export interface SceneText extends Point {
  readonly text: string;
  readonly size: number;
  readonly isBold: boolean;
  readonly anchor: 'start' | 'end';
  readonly tone: Tone;
}

export interface SceneNode {
  readonly name: string;
  readonly kind: Kind;
  readonly state: State;
  readonly box: Box;
  /** Boxes to draw behind `box`, in this order, so that a group with replicas looks like a stack. */
  readonly stack: readonly Box[];
  /** An SVG path to be stroked, and the position of its origin. */
  readonly icon: Point & { readonly path: string };
  readonly texts: readonly SceneText[];
  /** The bar for the busiest resource. `track` is filled from the left in proportion to the utilisation (0 to 1). */
  readonly bar:
    | { readonly track: Box; readonly utilisation: number; readonly isBottleneck: boolean }
    | undefined;
  /** The backgrounds of the texts that count the nodes in each zone. */
  readonly zones: readonly { readonly box: Box; readonly isHit: boolean }[];
}

/** A region, drawn behind the groups that lie entirely in it. */
export interface SceneFrame {
  readonly name: string;
  readonly state: State;
  readonly box: Box;
  readonly texts: readonly SceneText[];
}

/** A relation that carries no requests. It is drawn as a dotted line. */
export type SceneLink = Pick<SceneEdge, 'path' | 'arrowhead'>;

export interface SceneEdge {
  /** Such as `shop → payments`. */
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly state: State;
  /** SVG paths. The line is stroked with `thickness`, which grows with the rate, and the arrowhead is filled. */
  readonly path: string;
  readonly arrowhead: string;
  readonly thickness: number;
  /** Whether to dash the line, because the sender does not wait for a response. */
  readonly isOneWay: boolean;
  /** The area reserved for `texts`. */
  readonly label: Box;
  readonly texts: readonly SceneText[];
}

export interface Scene extends Size {
  readonly title: string;
  readonly nodes: readonly SceneNode[];
  readonly edges: readonly SceneEdge[];
  readonly links: readonly SceneLink[];
  readonly frames: readonly SceneFrame[];
}

export interface View {
  /** The moment whose load and faults are shown. The default is the phase of the diagram. It does not affect any position. */
  readonly at_s?: number | undefined;
  /** The width of the available area divided by its height. The default is a page that is 700 pixels wide. */
  readonly aspect?: number | undefined;
  readonly excerpt?: Excerpt | undefined;
}

/** Describes a diagram that is a part of a larger one. */
export interface Excerpt {
  readonly whole: Diagram;
  /** For each group that has further arrows, a line that says where they are. Its text does not affect any position. */
  readonly notes: ReadonlyMap<string, string>;
}

const NAME_SIZE = 12;
const TEXT_SIZE = 11;
const LINE = 14;
const PADDING = 10;
const TEXT_LEFT = 38;
const NODE_WIDTH_MIN = 136;
const NODE_WIDTH_MAX = 220;
const fitsIn = (width: number) => (text: string) => TEXT_LEFT + textWidth(text, TEXT_SIZE) + PADDING <= width;
/** The tags of the zones wrap at this width. */
const TAGS_WIDTH = 196;
/** The heights of the parts of a node, and the offset between the boxes of a stack. */
const HEAD = 44;
const BAR = 26;
const FAULT = 16;
const STACKED = 3;

/** The layouts of a diagram by aspect ratio or width, so that moving through time is fast. */
const layouts = new WeakMap<Diagram, Map<string, Layout>>();

export function sceneOf(diagram: Diagram, { at_s, aspect, excerpt }: View = {}): Scene {
  const { whole, notes }: Excerpt = excerpt ?? { whole: diagram, notes: new Map() };
  const { groups, edges, step_s } = diagram;
  const known = layouts.get(diagram) ?? new Map<string, Layout>();
  layouts.set(diagram, known);
  const key = `${aspect} ${contentWidth()}`;
  const layout = known.get(key) ?? put(known, key, layoutOf(graphOf(diagram, notes), aspect));
  const window =
    at_s === undefined ? undefined : Math.min(windowsIn(diagram).length - 1, Math.floor(at_s / step_s));
  return {
    width: layout.width,
    height: layout.height,
    title: titleOf(whole),
    nodes: groups.map((group, i) =>
      withNote(nodeOf(diagram, group, layout.nodes[i]!, window, at_s), notes.get(group.name)),
    ),
    edges: edges.map((edge, i) => edgeOf(whole, edge, layout.edges[i]!, window)),
    links: layout.edges.slice(edges.length).map(arrowOf),
    frames: framedRegions(diagram).map((name, i) => frameOf(whole, name, layout.frames[i]!, at_s)),
  };
}

/** A fault without a duration is shown for one time window. */
const activeAt = ({ step_s }: Diagram, faults: readonly DiagramFault[], at_s: number | undefined) =>
  faults.filter(
    ({ from_s, to_s }) => at_s === undefined || (at_s >= from_s && at_s < Math.max(to_s, from_s + step_s)),
  );

function frameOf(diagram: Diagram, name: string, box: Box, at_s: number | undefined): SceneFrame {
  const lost = isLost(diagram, name, activeAt(diagram, diagram.faults, at_s));
  const text = fitted(lost ? `${name} lost` : name, box.width - 2 * PADDING, TEXT_SIZE, 'bold');
  const texts = [textAt(box.x + PADDING, box.y + 16, text, lost ? 'fault' : 'soft', { isBold: true })];
  return { name, state: lost ? 'fault' : 'normal', box, texts };
}

function windowsIn({ groups, edges }: Diagram): readonly number[] {
  const series = [
    ...edges.map(({ rates_per_s }) => rates_per_s),
    ...groups.flatMap(({ resources }) => resources.map(({ queues }) => queues)),
  ];
  return Array.from({ length: Math.max(0, ...series.map(({ length }) => length)) }, (_, i) => i);
}

/** Builds the graph. Each node and label gets enough room for its largest texts during the run. */
function graphOf(diagram: Diagram, notes: Excerpt['notes']) {
  const { groups, edges, links = [] } = diagram;
  const regions = framedRegions(diagram);
  const windows = [undefined, ...windowsIn(diagram)];
  const widest = (texts: readonly string[]) =>
    Math.max(0, ...[...new Set(texts)].map((text) => textWidth(text, TEXT_SIZE)));
  const indexOf = (name: string) => groups.findIndex((group) => group.name === name);
  return {
    nodes: groups.map((group) => {
      const busiest = barOf(group, undefined);
      const faults = faultsOf(diagram, group).map((fault) => faultLine(group, fault));
      const cause = causeLine(diagram, group);
      const needed = Math.max(
        TEXT_LEFT + textWidth(group.name, NAME_SIZE, 'bold'),
        // A box does not widen to name its kind beside the queue of a moment.
        TEXT_LEFT +
          widest(windows.map((at) => groupLine(group, at, fitsIn(at === undefined ? NODE_WIDTH_MAX : 0)))),
        PADDING + widest([...faults, cause ?? '']),
        PADDING + textWidth(`${busiest?.name ?? ''}  100 %`, TEXT_SIZE) + 6,
        ...tagsOf(diagram, group, TAGS_WIDTH).map((tag) => PADDING + tag.x + tag.width),
      );
      const width = Math.ceil(Math.min(NODE_WIDTH_MAX, Math.max(NODE_WIDTH_MIN, needed + PADDING)));
      const lines = [faults.length > 0, cause, notes.has(group.name)].filter(Boolean).length;
      const height = HEAD + (busiest ? BAR : 0) + lines * FAULT;
      const region = regionOf(group);
      return {
        width,
        height: height + heightOf(tagsOf(diagram, group, TAGS_WIDTH)),
        frame: region === undefined ? undefined : regions.indexOf(region),
      };
    }),
    edges: [
      ...edges.map((edge) => {
        const labels = windows.map((window) => edgeLines(edge, window));
        const width = Math.max(
          ...labels
            .flat()
            .map(({ text, tone }) => textWidth(text, TEXT_SIZE, tone === 'ink' ? 'bold' : 'normal')),
        );
        const height = LINE * Math.max(...labels.map(({ length }) => length));
        return { from: indexOf(edge.from), to: indexOf(edge.to), label: { width: Math.ceil(width), height } };
      }),
      ...links.map(({ from, to }) => ({
        from: indexOf(from),
        to: indexOf(to),
        label: { width: 0, height: 1 },
      })),
    ],
  };
}

const textAt = (
  x: number,
  y: number,
  text: string,
  tone: Tone,
  more: Partial<SceneText> = {},
): SceneText => ({
  x,
  y,
  text,
  tone,
  size: TEXT_SIZE,
  isBold: tone === 'ink',
  anchor: 'start',
  ...more,
});

function nodeOf(diagram: Diagram, group: DiagramGroup, box: Box, window: Window, at_s?: number): SceneNode {
  const { name, kind, count } = group;
  const { x, y, width } = box;
  const busiest = barOf(group, window);
  const active = activeAt(diagram, faultsOf(diagram, group), at_s);
  const tags = tagsOf(diagram, group, TAGS_WIDTH, active);
  const zones = tags.map(({ text, isHit, ...tag }) => ({
    isHit,
    box: { ...tag, x: x + PADDING + tag.x, y: y + HEAD - 2 + tag.y },
  }));
  const below = y + HEAD + heightOf(tags);
  const cause = diagram.failure && active.find(({ isCause }) => isCause);
  const fault = cause ?? active[0];
  const left = x + PADDING;
  const right = x + width - PADDING;
  const room = width - 2 * PADDING;
  const share = wholePercent(busiest?.utilisation ?? 0);
  const blamed = factorAt(diagram, name);
  const why = blamed ? causeLine(diagram, group) : undefined;
  const texts = [
    textAt(x + TEXT_LEFT, y + 19, fitted(name, right - x - TEXT_LEFT, NAME_SIZE, 'bold'), 'ink', {
      size: NAME_SIZE,
    }),
    textAt(x + TEXT_LEFT, y + 34, groupLine(group, window, fitsIn(width)), 'soft'),
    ...zones.map(({ box: at, isHit }, i) =>
      textAt(at.x + TAG.padding, at.y + 12, tags[i]!.text, isHit ? 'fault' : 'soft', { size: TAG.size }),
    ),
    busiest &&
      textAt(
        left,
        below + 8,
        fitted(busiest.name, room - textWidth(share, TEXT_SIZE, 'bold') - 6, TEXT_SIZE),
        'soft',
      ),
    busiest && textAt(right, below + 8, share, 'ink', { anchor: 'end' }),
    fault &&
      textAt(
        left,
        below + (busiest ? BAR : 0) + 8,
        fitted(faultLine(group, fault), room, TEXT_SIZE),
        cause ? 'cause' : 'fault',
      ),
    why === undefined
      ? undefined
      : textAt(
          left,
          below + (busiest ? BAR : 0) + (faultsOf(diagram, group).length > 0 ? FAULT : 0) + 7,
          why,
          'cause',
        ),
  ];
  return {
    name,
    kind,
    state: cause || blamed ? 'cause' : fault ? 'fault' : 'normal',
    box,
    stack: [2, 1].filter((n) => n < count).map((n) => ({ ...box, x: x + n * STACKED, y: y + n * STACKED })),
    icon: { path: KINDS[kind].icon, x: left, y: y + 12 },
    texts: texts.filter((text) => text !== undefined),
    zones,
    bar: busiest && {
      track: { x: left, y: below + 13, width: room, height: 5 },
      utilisation: busiest.utilisation,
      isBottleneck:
        blamed !== undefined && isBottleneck([blamed]) && busiest.name === (blamed.resource ?? busiest.name),
    },
  };
}

function withNote(node: SceneNode, note: string | undefined): SceneNode {
  if (note === undefined) return node;
  const { x, y, width, height } = node.box;
  const text = textAt(x + PADDING, y + height - 9, fitted(note, width - 2 * PADDING, TEXT_SIZE), 'soft');
  return { ...node, texts: [...node.texts, text] };
}

function edgeOf(diagram: Diagram, edge: DiagramEdge, route: Route, window: Window): SceneEdge {
  const { from, to, isOneWay } = edge;
  const { label } = route;
  const name = edgeName(edge);
  const lines = edgeLines(edge, window);
  const state =
    factorAt(diagram, name) !== undefined
      ? 'cause'
      : lines.some(({ tone }) => tone === 'fault')
        ? 'fault'
        : 'normal';
  const rate = window === undefined ? edge.rate_per_s : (edge.rates_per_s[window] ?? 0);
  const most = Math.max(rate, ...diagram.edges.map(({ rate_per_s }) => rate_per_s));
  return {
    name,
    from,
    to,
    state,
    isOneWay,
    label,
    ...arrowOf(route),
    thickness: Number((1.1 + 1.5 * Math.sqrt(rate / (most || 1))).toFixed(1)),
    texts: lines.map(({ text, tone }, i) =>
      textAt(label.x, label.y + 11 + i * LINE, text, state === 'cause' && i === 1 ? 'cause' : tone),
    ),
  };
}

function arrowOf({ points, tip }: Route): SceneLink {
  const base = points.at(-1)!;
  const dx = 0.55 * (tip.y - base.y);
  const dy = 0.55 * (tip.x - base.x);
  return {
    path: `M${pairs(points.slice(0, 1))}C${pairs(points.slice(1))}`,
    arrowhead: `M${pairs([tip])}L${pairs([-1, 1].map((side) => ({ x: base.x + side * dx, y: base.y + side * dy })))}Z`,
  };
}

const pairs = (points: readonly Point[]) =>
  points.map(({ x, y }) => `${Number(x.toFixed(1))},${Number(y.toFixed(1))}`).join(' ');
