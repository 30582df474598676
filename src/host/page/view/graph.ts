/**
 * Draws the system diagram so that it fills its area, or scrolls if it would be too small to read. Each node and link is a button whose `data-name`
 * attribute holds its name.
 */

import { KINDS } from '../../../../reports/charts/system/kinds.js';
import {
  type SceneEdge,
  type SceneFrame,
  type SceneLink,
  type SceneNode,
  type SceneText,
  sceneOf,
} from '../../../../reports/charts/system/scene.js';
import type { Diagram } from '../../../analysis/results/diagram.js';
import { byId, refill, svg } from '../dom.js';
import { createZoom } from './zoom.js';

/** Room around the scene, for stacked replicas and the outline of the selection. */
const MARGIN = 4;
/** At this scale, the smallest labels have 10 pixels. A diagram that would be smaller scrolls. */
const SCALE_LEGIBLE = 10 / 11;
/** A diagram may shrink by this factor more if it then fits. */
const SLACK = 0.9;
/** A small diagram is enlarged by at most this factor. */
const SCALE_MAX = 1.4;
const SCROLLBAR = 16;
/** The shapes of layouts that are tried in an upright area, relative to that of the area. */
const NARROWER = [1, 1 / 2, 1 / 4, 1 / 16];

/** @param drawn called after the parts have been replaced */
export function createGraph(drawn: () => void) {
  const area = byId('graph');
  const zoom = createZoom(area, draw);
  let diagram: Diagram | undefined;
  /** The group that was last scrolled into view. Later runs leave the position alone unless the finding moves. */
  let revealed: string | undefined;
  let at_s: number | undefined;
  let highlighted: readonly string[] = [];

  function draw(): void {
    if (diagram === undefined) return;
    // On a narrow screen, the area grows with the diagram up to a maximum height.
    const room = Number.parseFloat(getComputedStyle(area).maxHeight) || area.offsetHeight || 1;
    const { scene, fitting, legible } = bestScene(diagram, at_s, area.offsetWidth, room);
    const { width, height, title, nodes, edges, links, frames } = scene;
    const scale = zoom.scaleOf(fitting, legible);
    const { scrollLeft, scrollTop } = area;
    area.classList.toggle('scrolls', scale > fitting);
    const attributes = {
      viewBox: `${-MARGIN} ${-MARGIN} ${width + 2 * MARGIN} ${height + 2 * MARGIN}`,
      width: Math.floor(scale * (width + 2 * MARGIN)),
      height: Math.floor(scale * (height + 2 * MARGIN)),
      role: 'group',
      'aria-label': `System diagram. ${title}`,
    };
    const shapes = [...frames.map(region), ...links.map(relation), ...nodes.map(node), ...edges.map(link)];
    refill(area, [svg('svg', attributes, ...shapes)]);
    area.scrollTo(scrollLeft, scrollTop);
    highlight(highlighted);
    if (scale > fitting) reveal(nodes.find(({ state }) => state !== 'normal')?.name);
    drawn();
  }

  function reveal(name: string | undefined): void {
    const part = [...area.querySelectorAll<SVGElement>('.node')].find((each) => each.dataset.name === name);
    if (part === undefined || name === revealed) return;
    revealed = name;
    const box = part.getBoundingClientRect();
    const view = area.getBoundingClientRect();
    area.scrollBy(
      box.x - view.x - (view.width - box.width) / 2,
      box.y - view.y - (view.height - box.height) / 2,
    );
  }

  /** Highlights the named groups and links, and clears any previous highlight. */
  function highlight(names: readonly string[]): void {
    highlighted = names;
    for (const each of area.querySelectorAll<SVGElement>('.part'))
      each.classList.toggle('current', names.includes(each.dataset.name!));
  }

  new ResizeObserver(() => requestAnimationFrame(draw)).observe(area);
  return {
    highlight,
    /** @param time_s the moment to show, or `undefined` for the whole run */
    show(next: Diagram | undefined, time_s: number | undefined): void {
      [diagram, at_s] = [next, time_s];
      draw();
    },
  };
}

/**
 * Returns the layout for the area. In an upright area, as on a phone, it is one that need not scroll sideways. `fitting` is
 * the scale at which all of it is visible, and `legible` the scale at which it is shown at first.
 */
function bestScene(diagram: Diagram, at_s: number | undefined, width: number, height: number) {
  // Rounding keeps the layout stable when the text above the diagram gains or loses a line.
  const aspect = 2 ** (Math.round(2 * Math.log2(width / height)) / 2);
  const tried = (factor: number) => {
    const scene = sceneOf(diagram, { at_s, aspect: factor * aspect });
    const across = width / (scene.width + 2 * MARGIN);
    const fitting = Math.min(across, height / (scene.height + 2 * MARGIN));
    const least = SLACK * SCALE_LEGIBLE;
    const beside = (width - SCROLLBAR) / (scene.width + 2 * MARGIN);
    const legible =
      fitting >= least
        ? Math.min(fitting, SCALE_MAX)
        : beside >= least
          ? Math.min(beside, SCALE_LEGIBLE)
          : SCALE_LEGIBLE;
    return { scene, fitting, legible, isNarrow: fitting >= least || beside >= least };
  };
  return (
    (height > width ? NARROWER : [1])
      .values()
      .map(tried)
      .find(({ isNarrow }) => isNarrow) ?? tried(1)
  );
}

const region = ({ box, state, texts }: SceneFrame) =>
  svg('g', { class: 'region', 'data-state': state }, svg('rect', { ...box, rx: 12 }), ...texts.map(label));

const relation = ({ path, arrowhead }: SceneLink) =>
  svg('g', { class: 'relation' }, svg('path', { d: path, class: 'line' }), svg('path', { d: arrowhead }));

const link = (edge: SceneEdge) =>
  part('link', edge, [
    svg('path', { d: edge.path, class: 'reach' }),
    svg('path', {
      d: edge.path,
      class: 'line',
      'stroke-width': edge.thickness,
      'stroke-dasharray': edge.isOneWay ? '5 4' : 'none',
    }),
    svg('path', { d: edge.arrowhead, class: 'solid' }),
    svg('rect', { ...edge.label, class: 'label' }),
  ]);

function node(each: SceneNode): SVGElement {
  const { box, stack, icon, bar, kind, zones } = each;
  const drawn = part('node', each, [
    ...stack.map((card) => svg('rect', { ...card, rx: 8, class: 'replica' })),
    svg('rect', { ...box, rx: 8, class: 'box' }),
    svg('path', { d: icon.path, transform: `translate(${icon.x} ${icon.y})`, class: 'icon' }),
    ...zones.map((zone) => svg('rect', { ...zone.box, rx: 2.5, class: zone.isHit ? 'zone hit' : 'zone' })),
    ...(bar
      ? [
          svg('rect', { ...bar.track, rx: 2.5, class: 'track' }),
          svg('rect', { ...bar.track, width: bar.track.width * bar.utilisation, rx: 2.5, class: 'solid' }),
        ]
      : []),
  ]);
  drawn.style.setProperty('--kind', KINDS[kind].ink);
  return drawn;
}

const part = (
  role: 'node' | 'link',
  { name, texts, state, ...drawn }: SceneNode | SceneEdge,
  shapes: readonly Node[],
) =>
  svg(
    'g',
    {
      class: `part ${role}`,
      role: 'button',
      tabindex: 0,
      'data-name': name,
      'data-ends': JSON.stringify('from' in drawn ? [drawn.from, drawn.to] : [name]),
      'data-state': state,
      'aria-label': `${role} ${name}: ${texts
        .map(({ text }) => text)
        .filter((text) => text !== name)
        .join(', ')}`,
    },
    ...shapes,
    ...texts.map(label),
  );

const label = ({ x, y, text, size, isBold, anchor, tone }: SceneText) =>
  svg(
    'text',
    {
      x,
      y,
      'font-size': size,
      'font-weight': isBold ? 600 : 400,
      'text-anchor': anchor,
      'data-tone': tone,
    },
    text,
  );
