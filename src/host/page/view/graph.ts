/** Draws the call graph. Each node and link is a button whose `data-name` attribute holds its name. */
import { arrowhead } from '../../../../reports/charts/system/graph.js';
import { type Box, type Layout, LINE_HEIGHT, type Point } from '../../../../reports/charts/system/layout.js';
import { byId, refill, svg } from '../dom.js';

/** The smallest scale of the graph. A graph that is still too wide scrolls, so that its texts stay readable. */
const SCALE_MIN = 0.7;

export function showGraph({ width, height, nodes, edges }: Layout): void {
  const style = `max-width: ${width}px; min-width: ${SCALE_MIN * width}px; max-height: max(100%, ${SCALE_MIN * height}px)`;
  const parts = [
    ...edges.map((edge) => part('link', edge, [line(edge.points), line(arrowhead(edge.points))])),
    ...nodes.map((node) => part('node', node, [])),
  ];
  refill(byId('graph'), [
    svg(
      'svg',
      { viewBox: `0 0 ${width} ${height}`, style, role: 'group', 'aria-label': 'Call graph' },
      ...parts,
    ),
  ]);
}

/** Highlights the named node groups and links, and clears any previous highlight. */
export function highlight(names: readonly string[]): void {
  for (const each of byId('graph').querySelectorAll<SVGElement>('.part'))
    each.classList.toggle('current', names.includes(each.dataset.name!));
}

const line = (points: readonly Point[]) =>
  svg('polyline', { points: points.map(({ x, y }) => `${x},${y}`).join(' ') });

const part = (
  kind: 'node' | 'link',
  { name, x, y, width, height, lines, state }: Box,
  arrow: readonly Node[],
) =>
  svg(
    'g',
    {
      class: `part ${kind} ${state}`,
      role: 'button',
      tabindex: 0,
      'data-name': name,
      'aria-label': `${kind} ${name}: ${lines.join(', ')}`,
    },
    ...arrow,
    svg('rect', { x: x - width / 2, y: y - height / 2, width, height, rx: 8 }),
    ...lines.map((text, i) => svg('text', { x, y: y + (i - (lines.length - 1) / 2) * LINE_HEIGHT }, text)),
  );
