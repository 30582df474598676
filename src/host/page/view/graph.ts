/**
 * Draws the system diagram so that it fills its area. Only a large system scrolls. Each node and link is a button whose `data-name`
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

/** Room around the scene, for stacked replicas and the outline of the selection. */
const MARGIN = 4;
/** A system with more than `GROUPS_FITTED` groups scrolls instead of shrinking below this scale. */
const SCALE_MIN = 0.9;
const GROUPS_FITTED = 12;

export function createGraph() {
  const area = byId('graph');
  let diagram: Diagram | undefined;
  /** The group that was last scrolled into view. Later runs leave the position alone unless the finding moves. */
  let revealed: string | undefined;
  let at_s: number | undefined;
  let highlighted: readonly string[] = [];

  function draw(): void {
    if (diagram === undefined) return;
    // On a narrow screen, the area grows with the diagram up to a maximum height.
    const room = Number.parseFloat(getComputedStyle(area).maxHeight) || area.offsetHeight || 1;
    // Rounding keeps the layout stable when the text above the diagram gains or loses a line.
    const aspect = 2 ** (Math.round(2 * Math.log2(area.offsetWidth / room)) / 2);
    const fitted = sceneOf(diagram, { at_s, aspect });
    const scale = Math.min(area.offsetWidth / fitted.width, room / fitted.height);
    const scrolls = diagram.groups.length > GROUPS_FITTED && scale < SCALE_MIN;
    const { width, height, title, nodes, edges, links, frames } = scrolls
      ? sceneOf(diagram, { at_s })
      : fitted;
    const { scrollLeft, scrollTop } = area;
    area.classList.toggle('scrolls', scrolls);
    const attributes = {
      viewBox: `${-MARGIN} ${-MARGIN} ${width + 2 * MARGIN} ${height + 2 * MARGIN}`,
      style: `max-width: calc(var(--scale-max) * ${width}px); min-width: ${scrolls ? SCALE_MIN * width : 0}px`,
      role: 'group',
      'aria-label': `System diagram. ${title}`,
    };
    refill(area, [
      svg(
        'svg',
        attributes,
        ...frames.map(region),
        ...links.map(relation),
        ...nodes.map(node),
        ...edges.map(link),
      ),
    ]);
    area.scrollTo(scrollLeft, scrollTop);
    highlight(highlighted);
    if (scrolls) reveal(nodes.find(({ state }) => state !== 'normal')?.name);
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
