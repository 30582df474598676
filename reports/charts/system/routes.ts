/** Converts layers to pixels: the boxes of the nodes, and the arrows with their labels. */
import { sumOf } from '../../../src/kernel/collect.js';
import { FRAME_HEAD, FRAME_PADDING } from './bands.js';
import type { Box, Graph, Layout, Point, Route, Size } from './geometry.js';
import type { Link, Shape, Slot } from './layers.js';
import { spread } from './placement.js';

const MARGIN = 7;
/** The length of an arrowhead. */
export const ARROW = 8;
/** The distance between a label and its arrow, and how far an arrow from a node to itself sticks out. */
const BESIDE = 6;
const LOOP = 26;

/** Converts a width and height to sizes across and along the direction of the arrows. */
const turned = ({ width, height }: Size, direction: Layout['direction']) =>
  direction === 'down' ? { across: width, along: height } : { across: height, along: width };

/** The room that the nodes and labels need in their layers. */
export function shapeOf({ nodes, edges }: Graph, direction: Layout['direction']): Shape {
  return {
    nodes: nodes.map((size, i) => {
      const { across, along } = turned(size, direction);
      const loop = edges.find(({ from, to }) => from === i && to === i);
      const label = loop && turned(loop.label, direction);
      return {
        before: across / 2 + (size.left?.width ?? 0),
        after: across / 2 + (label ? LOOP + BESIDE + label.across : 0),
        depth: Math.max(along, label?.along ?? 0, size.left?.height ?? 0),
      };
    }),
    edges: edges.map(({ from, to, label }) => {
      const { across, along } = turned(label, direction);
      // A label stands to the right of a vertical arrow, and above a horizontal one.
      const [before, after] = direction === 'down' ? [0, BESIDE + across] : [BESIDE + across, 0];
      return { from, to, label: { before, after, depth: along } };
    }),
  };
}

/** Converts the positions within the layers to pixels, and draws the arrows. */
export function routed(
  graph: Graph,
  direction: Layout['direction'],
  layers: readonly (readonly Slot[])[],
  chains: readonly (readonly Link[])[],
): Layout {
  const slots = layers.flat();
  const ofNode = graph.nodes.map((_, i) => slots.find(({ node }) => node === i)!);
  const sizeOf = (node: number) => turned(graph.nodes[node]!, direction);
  const { exits, entries } = portsOf(slots, (node) => sizeOf(node).across);
  const depths = layers.map((layer) => Math.max(0, ...layer.map(({ depth }) => depth)));
  const framed = Array.from(
    { length: Math.max(0, ...graph.nodes.map(({ frame = -1 }) => frame + 1)) },
    (_, frame) => slots.filter(({ band }) => band === frame),
  );
  const padding = framed.length === 0 ? 0 : FRAME_PADDING;
  const head = turned({ width: padding, height: padding && padding + FRAME_HEAD }, direction);
  // The slots of a frame are in the order of their layers.
  const roomBefore = (i: number) => (framed.some((own) => own[0]!.layer === i) ? head.along : 0);
  const roomAfter = (i: number) => (framed.some((own) => own.at(-1)!.layer === i) ? padding : 0);
  const gaps = layers.map((layer, i) => roomAfter(i) + roomBefore(i + 1) + gapAfter(layer, exits, entries));
  const starts = layers.map(
    (_, i) => MARGIN + roomBefore(0) + sumOf([...depths.slice(0, i), ...gaps.slice(0, i)], (n) => n),
  );
  const least = Math.min(...slots.map(({ at, before }) => at - before)) - MARGIN - head.across;
  const point = (across: number, along: number): Point =>
    direction === 'down' ? { x: across - least, y: along } : { x: along, y: across - least };
  const nodes = ofNode.map(({ at, layer }, i) => {
    const { width, height } = graph.nodes[i]!;
    return { ...point(at - sizeOf(i).across / 2, starts[layer]!), width, height };
  });

  const loop = (node: number, label: Size): Route => {
    const { at, layer } = ofNode[node]!;
    const { across, along } = sizeOf(node);
    return loopOf({ side: at + across / 2, start: starts[layer]!, length: along }, label, direction, point);
  };
  const edges = graph.edges.map(({ from, to, label }, i): Route => {
    if (from === to) return loop(from, label);
    const chain = chains[i]!;
    const first = chain[0]!;
    const last = chain.at(-1)!;
    const isReversed = first.upper.node !== from;
    const top = starts[first.upper.layer]! + sizeOf(first.upper.node!).along;
    const points = [point(exits.get(first)!, top + (isReversed ? ARROW : 0))];
    for (const link of chain) {
      const { layer } = link.upper;
      const a = exits.get(link)!;
      const b = entries.get(link)!;
      const start = starts[layer]! + depths[layer]! + (link === first && isReversed ? ARROW : 0);
      const end = starts[layer + 1]! - (link === last && !isReversed ? ARROW : 0);
      const middle = (start + end) / 2;
      points.push(
        points.at(-1)!,
        point(a, start),
        point(a, start),
        point(a, middle),
        point(b, middle),
        point(b, end),
      );
    }
    const slot = chain.find(({ lower }) => lower.depth > 0)!.lower;
    const across = slot.before > 0 ? slot.at - slot.before : slot.at + BESIDE;
    return {
      points: isReversed ? points.reverse() : points,
      tip: isReversed ? point(exits.get(first)!, top) : point(entries.get(last)!, starts[last.lower.layer]!),
      label: { ...point(across, starts[slot.layer]!), ...label },
    };
  });
  const frames = framed.map((own): Box => {
    const first = own[0]!.layer;
    const last = own.at(-1)!.layer;
    const low = own.map(({ at, before }) => at - before);
    const high = own.map(({ at, after }) => at + after);
    const from = point(Math.min(...low) - head.across, starts[first]! - head.along);
    const to = point(Math.max(...high) + padding + 3, starts[last]! + depths[last]! + padding + 3);
    return { ...from, width: to.x - from.x, height: to.y - from.y };
  });
  const most = Math.max(...slots.map(({ at, after }) => at + after)) + MARGIN + padding;
  const corner =
    slots.length === 0 ? { x: 0, y: 0 } : point(most, starts.at(-1)! + depths.at(-1)! + MARGIN + padding);
  return { direction, width: Math.ceil(corner.x), height: Math.ceil(corner.y), nodes, edges, frames };
}

/** The arrow from a node to itself. It leaves the border of the node that lies at `side`, from `start` for `length`. */
function loopOf(
  { side, start, length }: { readonly side: number; readonly start: number; readonly length: number },
  label: Size,
  direction: Layout['direction'],
  point: (across: number, along: number) => Point,
): Route {
  const middle = start + length / 2;
  const out = middle - 11;
  const back = middle + 11;
  const far = side + LOOP + 4;
  const along = Math.max(start, middle - turned(label, direction).along / 2);
  return {
    points: [point(side, out), point(far, out), point(far, back), point(side + ARROW, back)],
    tip: point(side, back),
    label: { ...point(side + LOOP + BESIDE, along), ...label },
  };
}

/** Where each link leaves its upper slot and enters its lower one. */
function portsOf(slots: readonly Slot[], widthOf: (node: number) => number) {
  const exits = new Map<Link, number>();
  const entries = new Map<Link, number>();
  for (const slot of slots) {
    const reach = slot.node === undefined ? 0 : widthOf(slot.node) / 2 - 14;
    connect(slot, reach, slot.down, 'lower', exits);
    connect(slot, reach, slot.up, 'upper', entries);
  }
  return { exits, entries };
}

/** The room for the arrows below a layer, which grows with how far they shift sideways. */
function gapAfter(layer: readonly Slot[], exits: Map<Link, number>, entries: Map<Link, number>): number {
  const shifts = layer.flatMap(({ down }) =>
    down.map((link) => Math.abs(exits.get(link)! - entries.get(link)!)),
  );
  return ARROW + Math.round(Math.min(64, 4 + 2.6 * Math.sqrt(Math.max(0, ...shifts))));
}

/** Chooses where arrows meet one side of a slot: at most `reach` from its centre, and as straight as possible. */
function connect(
  { at }: Slot,
  reach: number,
  links: readonly Link[],
  other: keyof Link,
  ports: Map<Link, number>,
): void {
  const sorted = links.toSorted((a, b) => a[other].at - b[other].at);
  const apart = Math.min(12, (2 * reach) / Math.max(1, links.length - 1));
  const wishes = sorted.map((link, i) => {
    const low = at - reach + i * apart;
    const high = at + reach - (links.length - 1 - i) * apart;
    const far = link[other].at;
    const wish = Math.abs(far - at) <= reach ? far : at + (Math.sign(far - at) * reach) / 2;
    return { wish: Math.min(high, Math.max(low, wish)), weight: 1, apart };
  });
  for (const [i, port] of spread(wishes).entries()) ports.set(sorted[i]!, port);
}
