/** Computes the geometry of the message arrows in the space-time diagram. */

import type { Span } from '../../src/analysis/results/chart.js';
import type { MessageRow } from '../../src/analysis/results/result.js';
import { median } from '../../src/kernel/collect.js';
import { atMost, seconds } from './text.js';

export interface Grid {
  readonly nodes: readonly string[];
  readonly span: Span;
  /** The width in pixels. `laneHeight` is in pixels too. */
  readonly width: number;
  readonly laneHeight: number;
}

interface Line {
  readonly from_s: number;
  /** Index of the lane, from 0 at the top. */
  readonly from: number;
  readonly to_s: number;
  readonly to: number;
}

export interface Arrow extends Line {
  readonly kind: string;
  readonly lost: boolean;
  /** The shortened content of the message, or an empty string if it is unknown. */
  readonly says: string;
  readonly what: string;
  /** The two strokes of the arrowhead. The list is empty if the message was lost. */
  readonly barbs: readonly Line[];
}

const HEAD_LENGTH = 7;
const HEAD_WIDTH = 3;
/** The arrow of a lost message stops this many lanes short of the receiver, unless the receiver was down. */
const LOST_BEFORE = 0.2;

/** Median latency of the messages that arrived; 0 if there are none. */
export function medianLatency(messages: readonly MessageRow[]): number {
  const times = messages.flatMap((message) =>
    message.received_s === null ? [] : [message.received_s - message.sent_s],
  );
  return median(times);
}

/** Converts messages to lines between lanes. */
export function arrows(messages: readonly MessageRow[], grid: Grid): Arrow[] {
  const [low, high] = grid.span;
  const typical = medianLatency(messages) || (high - low) / 50;
  return messages
    .filter(({ sent_s, received_s }) => sent_s < high && (received_s ?? sent_s) >= low)
    .map(({ from, to, kind, fate, sent_s, received_s, says = '' }) => {
      const lost = received_s === null;
      const end = received_s ?? sent_s + typical;
      const a = grid.nodes.indexOf(from);
      const b = grid.nodes.indexOf(to);
      const part = lost && fate !== 'down' && a !== b ? 1 - LOST_BEFORE / Math.abs(b - a) : 1;
      const whole = { from_s: sent_s, from: a, to_s: sent_s + (end - sent_s) * part, to: a + (b - a) * part };
      const line = cut(whole, low, high);
      const arrived = lost ? `never arrived (${fate})` : `arrived ${seconds(end, 4)}`;
      const what = `${says === '' ? kind : says} from ${from} to ${to}, sent ${seconds(sent_s, 4)}, ${arrived}`;
      return { ...line, kind, lost, says, what, barbs: lost || end > high ? [] : head(line, grid) };
    });
}

/** Clips a line to the span. */
function cut(line: Line, low: number, high: number): Line {
  const length = line.to_s - line.from_s;
  const at = (time: number): number =>
    length > 0 ? line.from + ((line.to - line.from) * (time - line.from_s)) / length : line.to;
  const from_s = Math.max(low, line.from_s);
  const to_s = Math.min(high, line.to_s);
  return { from_s, from: at(from_s), to_s, to: at(to_s) };
}

/** The two strokes of an arrow's head, computed in pixels and converted to the units of the axes. */
function head(line: Line, grid: Grid): Line[] {
  const perSecond = grid.width / (grid.span[1] - grid.span[0]);
  const dx = (line.to_s - line.from_s) * perSecond;
  const dy = (line.to - line.from) * grid.laneHeight;
  const length = Math.sqrt(dx * dx + dy * dy);
  if (length < HEAD_LENGTH) return [];
  const ux = dx / length;
  const uy = dy / length;
  return [HEAD_WIDTH, -HEAD_WIDTH].map((side) => ({
    from_s: line.to_s - (ux * HEAD_LENGTH - uy * side) / perSecond,
    from: line.to - (uy * HEAD_LENGTH + ux * side) / grid.laneHeight,
    to_s: line.to_s,
    to: line.to,
  }));
}

/** Keeps the `max` messages that are closest to any of the given times, in their original order. */
export function nearest(messages: readonly MessageRow[], times: readonly number[], max: number) {
  const far = ({ sent_s, received_s }: MessageRow): number =>
    times.length === 0
      ? sent_s
      : Math.min(
          ...times.flatMap((time) => [Math.abs(sent_s - time), Math.abs((received_s ?? sent_s) - time)]),
        );
  const kept = messages.length <= max ? messages : atMost(messages, max, sortedBy(messages, far));
  return { kept, dropped: messages.length - kept.length };
}

function sortedBy<T>(items: readonly T[], by: (item: T) => number): readonly T[] {
  const order = items.map((item) => ({ item, by: by(item) }));
  return order.sort((a, b) => a.by - b.by).map(({ item }) => item);
}
