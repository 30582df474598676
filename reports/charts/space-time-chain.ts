/**
 * The space-time diagram of a causal chain: one vertical line per node, and one row per step.
 *
 * Rows are equally spaced, because the steps of one chain may be microseconds or seconds apart.
 */
import { formatStepTime } from '../../src/analysis/format.js';
import type { Chain } from '../../src/analysis/results/chain.js';
import type { Spec } from '../../src/analysis/results/chart.js';
import type { Failure, ReportData } from '../../src/analysis/results/result.js';
import { runFrame } from './frame.js';
import { group, type Row } from './marks.js';
import { counted } from './text.js';
import { FAILING, INK, LABEL_SIZE, OKABE_ITO, textWidth } from './theme.js';
import { contentWidth, isForPhone } from './width.js';

const LANES_WIDTH_MAX = 250;
/** On a phone, the lanes are only as wide as the numbers of the steps need. */
const PHONE_LANE_WIDTH = 28;
const LANE_WIDTH_MAX = 56;
const LINE = 15;
const GAP = 9;
const RADIUS = 10;
const HEAD = { length: 8, width: 3.5 };
const COLORS = { delivered: OKABE_ITO.blue, delayed: OKABE_ITO.orange, lost: FAILING };
const CROSS = 'M-.7,-.7L.7,.7M.7,-.7L-.7,.7';

export const CHAIN_HOW_TO_READ =
  'Each vertical line is a node, and time runs downwards, not to scale. The circles are the numbered steps of the explanation; the violation shows in the red ones. A blue arrow is a message, an orange arrow a delayed message, and a dashed line with a cross a lost message. A grey square marks a node that a fault hits.';

/** The failure that has a chain, if any. */
export const chainedOf = ({ detail: { failure, violated = [] } }: ReportData): Failure | undefined =>
  [failure, ...violated].find((each) => each?.chain !== undefined);

export function chainSpec(data: ReportData, { title, chain = [] }: Failure): Spec {
  const nodes = nodesIn(chain);
  const lane = Math.min(isForPhone() ? PHONE_LANE_WIDTH : LANE_WIDTH_MAX, LANES_WIDTH_MAX / nodes.length);
  const xOf = (node: string) => (nodes.indexOf(node) + 0.5) * lane;
  const left = nodes.length * lane + GAP;
  // Names that are wider than a lane stand on several levels.
  const names = nodes.map((node) => fitted(node, 2 * LANE_WIDTH_MAX, 1)[0]!);
  const widest = Math.max(...names.map((name) => textWidth(name, LABEL_SIZE, 'bold')));
  // The first name moves to the right, so that it stays inside the chart.
  const levels = Math.ceil((widest + 4 + Math.max(0, widest - lane) / 2) / lane);
  const top = levels * LINE + GAP;
  const { rows, height } = rowsOf(chain, contentWidth() - left, top + GAP);
  const { texts, points, rules } = marksIn(height);
  const drawn = arrowsOf(chain, rows, xOf);
  const circles = (isShown: (step: Chain[number]) => boolean) =>
    chain.flatMap((step, i) => {
      const places = step.nodes.filter((node) => nodes.includes(node)).map(xOf);
      // A fault that affects none of the drawn nodes is placed between the lanes and the text.
      const xs = places.length > 0 ? places : [left - GAP - RADIUS];
      return isShown(step) ? xs.map((x) => ({ x, y: rows[i]!.y, text: `${i + 1}` })) : [];
    });
  const size = 4 * RADIUS * RADIUS;
  const headings = (isWitness: boolean) =>
    rows
      .filter((_, i) => chain[i]!.isWitness === isWitness)
      .map(({ y, heading }) => ({ x: left, y, text: heading }));
  const layer = [
    ...rules(
      nodes.map((node) => ({ x: xOf(node), x2: xOf(node), y: top, y2: height })),
      { color: INK.line },
    ),
    ...texts(
      nodes.map((node, i) => {
        const x = Math.max(xOf(node), textWidth(names[i]!, LABEL_SIZE, 'bold') / 2);
        return { x, y: ((i % levels) + 0.5) * LINE, text: names[i]! };
      }),
      { fontWeight: 'bold' },
    ),
    ...Object.entries(COLORS).flatMap(([fate, color]) =>
      rules(
        drawn.filter((each) => each.fate === fate).flatMap(({ lines }) => lines),
        {
          color,
          strokeWidth: fate === 'delayed' ? 2.2 : 1.4,
          ...(fate === 'lost' && { strokeDash: [4, 3] }),
        },
      ),
    ),
    ...points(
      drawn.filter(({ fate }) => fate === 'lost').map(({ end }) => end),
      { shape: CROSS, filled: false, stroke: FAILING, strokeWidth: 2 },
    ),
    ...points(
      circles(({ isFault }) => isFault),
      { size, shape: 'square', color: INK.soft },
    ),
    ...points(
      circles(({ isFault, isWitness }) => !isFault && !isWitness),
      { size, color: INK.text },
    ),
    ...points(
      circles(({ isWitness }) => isWitness),
      { size, color: FAILING },
    ),
    ...texts(
      circles(() => true),
      { color: 'white' },
    ),
    ...texts(headings(false), { align: 'left' }),
    ...texts(headings(true), { align: 'left', color: FAILING }),
    ...texts(
      rows.flatMap(({ y, effect }) =>
        effect.map((text, i) => ({ x: left + INDENT, y: y + (i + 1) * LINE, text })),
      ),
      { align: 'left', color: INK.soft },
    ),
  ];
  const subtitle = ['Time runs downwards. Orange messages are delayed, and a cross marks a lost message.'];
  const heading = `${title}; ${counted(chain.length, 'step')} ${chain.length === 1 ? 'leads' : 'lead'} to the violation`;
  return runFrame(data, { title: heading, subtitle, oneRun: true }, { width: contentWidth(), height, layer });
}

function nodesIn(chain: Chain): string[] {
  const involved = chain.flatMap(({ nodes, messages, isFault }) => [
    ...(isFault ? [] : nodes),
    ...messages.flatMap(({ from, to }) => [from, to]),
  ]);
  return [...new Set(involved)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

/** Marks whose coordinates are pixels in a panel of this height. */
function marksIn(height: number) {
  const scale = (size: number) => ({ domain: [0, size], range: [0, size], nice: false, zero: false });
  const at = {
    x: { field: 'x', type: 'quantitative', scale: scale(contentWidth()), axis: null },
    y: { field: 'y', type: 'quantitative', scale: scale(height), axis: null },
  };
  const span = { ...at, x2: { field: 'x2' }, y2: { field: 'y2' } };
  const texts = (values: readonly Row[], mark: Spec) =>
    group(values, { ...at, text: { field: 'text' } }, [
      { mark: { type: 'text', baseline: 'middle', ...mark } },
    ]);
  const points = (values: readonly Row[], mark: Spec) =>
    group(values, at, [{ mark: { type: 'point', ...mark } }]);
  const rules = (values: readonly Row[], mark: Spec) =>
    group(values, span, [{ mark: { type: 'rule', ...mark } }]);
  return { texts, points, rules };
}

const INDENT = 16;

/** The texts and the vertical position of each step. */
function rowsOf(chain: Chain, width: number, top: number) {
  let height = top;
  const rows = chain.map(({ time_s, event, effect }) => {
    const [heading = '', ...more] = fitted(`${formatStepTime(time_s)}: ${event}`, width - INDENT, Infinity);
    const row = {
      y: height + LINE / 2,
      heading,
      effect: [...more, ...fitted(effect, width - INDENT, Infinity)],
    };
    height += Math.max(2, 1 + row.effect.length) * LINE + GAP;
    return row;
  });
  return { rows, height };
}

/** Wraps a text into at most `max` lines. */
function fitted(text: string, width: number, max: number): string[] {
  const lines: string[] = [];
  const fits = (line: string) => textWidth(line, LABEL_SIZE) <= width;
  for (const word of text.split(' ').filter((each) => each !== '')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && (lines.length === max || fits(longer))) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.map((line) => {
    let end = line.length;
    while (!fits(line.slice(0, end) + (end < line.length ? '…' : ''))) end--;
    return end < line.length ? `${line.slice(0, end)}…` : line;
  });
}

/**
 * The lines of each arrow. If the chain has no step for sending a message, its arrow starts just above the arrival, or for a
 * delayed message, just above the first step after its sending.
 */
function arrowsOf(chain: Chain, rows: readonly { readonly y: number }[], xOf: (node: string) => number) {
  return chain.flatMap(({ messages }, i) =>
    messages.map(({ from, to, sentIn, sent_s, fate }) => {
      const next =
        sent_s === undefined ? i : chain.findIndex(({ time_s }, at) => time_s > sent_s || at === i);
      const start = { x: xOf(from), y: rows[sentIn - 1]?.y ?? rows[next]!.y - LINE };
      const dx = xOf(to) - start.x;
      const dy = rows[i]!.y + (fate === 'lost' ? LINE : 0) - start.y;
      const length = Math.sqrt(dx * dx + dy * dy) || 1;
      const ux = dx / length;
      const uy = dy / length;
      const end = { x: start.x + dx - ux * RADIUS, y: start.y + dy - uy * RADIUS };
      const barbs = (fate === 'lost' ? [] : [HEAD.width, -HEAD.width]).map((side) => ({
        x: end.x - ux * HEAD.length + uy * side,
        y: end.y - uy * HEAD.length - ux * side,
      }));
      return { fate, end, lines: [start, ...barbs].map((each) => ({ ...each, x2: end.x, y2: end.y })) };
    }),
  );
}
