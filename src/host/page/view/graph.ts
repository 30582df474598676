/** Draws the system diagram. Each node and link is a button whose `data-name` attribute holds its name. */
import { KINDS } from '../../../../reports/charts/system/kinds.js';
import type { Scene, SceneEdge, SceneNode } from '../../../../reports/charts/system/scene.js';
import { byId, refill, svg } from '../dom.js';

/** The smallest scale of the graph. A graph that is still too wide scrolls, so that its texts stay readable. */
const SCALE_MIN = 0.7;

export function showGraph({ width, height, nodes, edges }: Scene): void {
  const style = `max-width: ${width}px; min-width: ${SCALE_MIN * width}px; max-height: max(100%, ${SCALE_MIN * height}px)`;
  refill(byId('graph'), [
    svg(
      'svg',
      { viewBox: `0 0 ${width} ${height}`, style, role: 'group', 'aria-label': 'Call graph' },
      ...edges.map(link),
      ...nodes.map(node),
    ),
  ]);
}

/** Highlights the named node groups and links, and clears any previous highlight. */
export function highlight(names: readonly string[]): void {
  for (const each of byId('graph').querySelectorAll<SVGElement>('.part'))
    each.classList.toggle('current', names.includes(each.dataset.name!));
}

const link = (edge: SceneEdge) =>
  part('link', edge, [
    svg('path', {
      d: edge.path,
      'stroke-width': edge.thickness,
      'stroke-dasharray': edge.isOneWay ? '5 4' : 'none',
    }),
    svg('path', { d: edge.arrowhead, class: 'solid' }),
    svg('rect', { ...edge.label }),
  ]);

function node(each: SceneNode) {
  const { box, stack, icon, bar, kind } = each;
  const drawn = part('node', each, [
    ...[...stack, box].map((card) => svg('rect', { ...card, rx: 8 })),
    svg('path', { d: icon.path, transform: `translate(${icon.x} ${icon.y})`, 'stroke-width': 1.5 }),
    ...(bar
      ? [
          svg('rect', { ...bar.track, rx: 2.5 }),
          svg('rect', { ...bar.track, width: bar.track.width * bar.utilisation, rx: 2.5, class: 'solid' }),
        ]
      : []),
  ]);
  drawn.style.setProperty('--kind', KINDS[kind].ink);
  return drawn;
}

const part = (
  role: 'node' | 'link',
  { name, texts, state }: SceneNode | SceneEdge,
  shapes: readonly Node[],
) =>
  svg(
    'g',
    {
      class: `part ${role} ${state}`,
      role: 'button',
      tabindex: 0,
      'data-name': name,
      'aria-label': `${role} ${name}: ${texts.map(({ text }) => text).join(', ')}`,
    },
    ...shapes,
    ...texts.map(({ x, y, text, size, isBold, anchor }) =>
      svg(
        'text',
        { x, y, style: `font-size: ${size}px; font-weight: ${isBold ? 700 : 400}; text-anchor: ${anchor}` },
        text,
      ),
    ),
  );
