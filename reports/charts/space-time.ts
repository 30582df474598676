/**
 * Space-time diagram (Lamport 1978, figure 1, rotated): one line per node, one arrow per message, time from left to
 * right. Lost messages end in a cross; events of a node are labels above its line. The diagram of a violation shows its
 * causal chain instead; see `space-time-chain.ts`.
 */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { runFrame } from './frame.js';
import { type Arrow, arrows, type Grid, medianLatency, nearest } from './space-time-arrows.js';
import { CHAIN_HOW_TO_READ, chainedOf, chainSpec } from './space-time-chain.js';
import { diagram } from './space-time-layers.js';
import { atMost, counted, number, seconds, shortNames } from './text.js';
import { isForPhone, widthBeside } from './width.js';

const MESSAGES_MAX = 160;
const NODES_MAX = 14;
const KINDS_MAX = 6;
/** The length of the close-up, as a multiple of the median message latency. */
const CLOSE_UP_FLIGHTS = 25;
/** The labels of events need this many pixels, so on a phone the chart scrolls. */
const PHONE_WIDTH = 590;

type Window = NonNullable<ReportData['detail']['window']>;

export const spaceTime: Chart = {
  name: 'space-time',
  title: 'Messages between nodes',
  question: 'Which messages were sent, and which never arrived?',
  howToRead: (data) =>
    chainedOf(data)
      ? CHAIN_HOW_TO_READ
      : 'Each horizontal line is a node, each arrow a message from the moment it was sent to the moment it arrived. A cross is a message that never arrived. The content of a message is written beside its arrow where there is room. Grey bands are faults, darker on the affected nodes.',
  needs: 'recorded messages',
  applies: (data) =>
    chainedOf(data) !== undefined ||
    (data.detail.window !== undefined &&
      data.detail.window.nodes.length > 0 &&
      data.detail.window.to_s > data.detail.window.from_s),
  spec,
};

function spec(data: ReportData): Spec {
  const chained = chainedOf(data);
  if (chained !== undefined) return chainSpec(data, chained);
  const window = data.detail.window!;
  // If there are too many nodes, prefer nodes with marks, and then nodes with messages.
  const relevant = [
    ...window.marks.map((mark) => mark.node),
    ...window.messages.flatMap((message) => [message.from, message.to]),
  ];
  const isMany = window.nodes.length > NODES_MAX && relevant.length > 0;
  const taking = isMany ? window.nodes.filter((node) => relevant.includes(node)) : window.nodes;
  const nodes = atMost(taking, NODES_MAX, relevant);
  const total = window.nodes.length + window.nodesLeftOut;
  const between = window.messages.filter(
    (message) => nodes.includes(message.from) && nodes.includes(message.to),
  );
  const whole: Span = [window.from_s, window.to_s];
  const close = closeUp(window, between, whole);
  const spans = close === undefined ? [whole] : [whole, close];
  // Half a lane holds one or two lines of event labels, so that they stay below the labels of faults.
  const laneHeight = nodes.length > 6 ? 42 : 64;
  const width = Math.max(isForPhone() ? PHONE_WIDTH : 0, widthBeside(shortNames(nodes, 22)) - 8);
  const parts = spans.map((span) => part(window, { nodes, span, width, laneHeight }));
  const kinds = kindNames(parts.flatMap((it) => it.drawn));
  const panels = parts.map((it, i) =>
    diagram(data, window, it.drawn, kinds, it.grid, i === parts.length - 1),
  );
  const lost = between.filter((message) => message.received_s === null).length;
  const dropped = parts.some((it) => it.dropped > 0);
  const notes = [
    `Reason for showing this period: ${window.why}.`,
    ...(dropped ? [`Only the ${MESSAGES_MAX} messages nearest to the marked events are drawn.`] : []),
    ...(nodes.length < total ? [`${nodes.length} of ${number(total)} nodes are drawn.`] : []),
  ];
  const period = `from ${seconds(whole[0])} to ${seconds(whole[1])}`;
  const title = `${lost === 0 ? 'None' : lost} of the ${counted(between.length, 'message')} ${period} ${lost > 1 ? 'are' : 'is'} lost`;
  const subtitle = [
    close !== undefined &&
      `The lower panel is a close-up of ${seconds(close[0], 4)} to ${seconds(close[1], 4)}.`,
  ];
  return runFrame(
    data,
    { title, subtitle, notes, span: whole, oneRun: true },
    { vconcat: panels, spacing: 16 },
  );
}

/** The messages of a span, as arrows. */
function part(window: Window, grid: Grid): { drawn: readonly Arrow[]; dropped: number; grid: Grid } {
  const [from, to] = grid.span;
  const marks = window.marks.map((mark) => mark.time_s).filter((time) => time >= from && time <= to);
  const inside = window.messages.filter(
    (message) =>
      grid.nodes.includes(message.from) &&
      grid.nodes.includes(message.to) &&
      message.sent_s < to &&
      (message.received_s ?? message.sent_s) >= from,
  );
  const { kept, dropped } = nearest(inside, marks, MESSAGES_MAX);
  return { drawn: arrows(kept, grid), dropped, grid };
}

/** Chooses the period before the last marked event for a close-up. Returns `undefined` if the full diagram is readable. */
function closeUp(window: Window, messages: Window['messages'], [from, to]: Span): Span | undefined {
  const flight = medianLatency(messages);
  const last = window.marks.reduce(
    (max, mark) => (mark.time_s <= to ? Math.max(max, mark.time_s) : max),
    from,
  );
  const length = CLOSE_UP_FLIGHTS * flight;
  if (flight === 0 || last === from || to - from < 2 * length) return undefined;
  const end = Math.min(to, last + 0.12 * length);
  const sent = messages
    .map(({ sent_s }) => sent_s)
    .filter((time) => time >= Math.max(from, end - length) && time < end);
  // Without messages there is nothing to enlarge.
  if (sent.length === 0) return undefined;
  const start = Math.max(from, end - length, sent.reduce((a, b) => Math.min(a, b), last) - 2 * flight);
  return [Number(start.toFixed(6)), Number(end.toFixed(6))];
}

/** Lists the message kinds for the legend. If there are too many, the later ones are combined as `other`. */
function kindNames(drawn: readonly Arrow[]): string[] {
  const kinds = [...new Set(drawn.map((arrow) => arrow.kind))];
  return kinds.length > KINDS_MAX ? [...kinds.slice(0, KINDS_MAX - 1), 'other'] : kinds;
}
