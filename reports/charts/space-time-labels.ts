/**
 * Labels of the space-time diagram: events above the nodes' lines, and contents of messages beside their arrows if
 * there is space.
 */
import type { Arrow, Grid } from './space-time-arrows.js';
import { short } from './text.js';
import { LABEL_SIZE, textWidth } from './theme.js';

interface Mark {
  readonly node: string;
  readonly time_s: number;
  readonly text: string;
}

export interface PlacedMark extends Record<string, string | number> {
  readonly time_s: number;
  readonly at: number;
  /** The text of the label. It is empty if there was no space for it. */
  readonly text: string;
  /** Distance above the lane in pixels. */
  readonly dy: number;
  readonly align: 'left' | 'right';
}

const LEVEL_PX = 14;
const widthOf = (text: string): number => textWidth(text, LABEL_SIZE, 'bold') + 8;

/** Combines simultaneous events of a node, and stacks labels on levels to avoid overlaps. */
export function placeMarks(marks: readonly Mark[], grid: Grid): PlacedMark[] {
  const perSecond = grid.width / (grid.span[1] - grid.span[0]);
  const levels = Math.max(1, Math.floor((grid.laneHeight - 26) / LEVEL_PX));
  const inside = marks.filter((mark) => mark.time_s >= grid.span[0] && mark.time_s <= grid.span[1]);
  return grid.nodes.flatMap((node, at) => {
    const taken: [number, number][][] = Array.from({ length: levels }, () => []);
    // Place labels from right to left, so that the earlier of two stacked labels is on top.
    return joined(inside.filter((mark) => mark.node === node))
      .toReversed()
      .map(({ time_s, text }): PlacedMark => {
        const x = (time_s - grid.span[0]) * perSecond;
        const width = widthOf(text);
        const align = x + width > grid.width ? 'right' : 'left';
        const [from, to] = align === 'left' ? [x, x + width] : [x - width, x];
        const level = taken.findIndex((spans) => spans.every(([a, b]) => to < a || from > b));
        if (level < 0) return { time_s, at, text: '', dy: -6, align };
        taken[level]!.push([from, to]);
        return { time_s, at, text, dy: -6 - level * LEVEL_PX, align };
      });
  });
}

/** Combines simultaneous events of a node into one label. */
function joined(marks: readonly Mark[]): readonly { time_s: number; text: string }[] {
  const times = [...new Set(marks.map(({ time_s }) => time_s))].sort((a, b) => a - b);
  const at = (time: number) => marks.filter(({ time_s }) => time_s === time);
  return times.map((time_s) => ({ time_s, text: listOf(at(time_s)) }));
}

const listOf = (marks: readonly Mark[]): string => marks.map(({ text }) => text).join(', ');

/** Maximum number of labels. */
const LABELS_MAX = 12;
/**
 * The positions to try for a label, as shares of the arrow's length. Positions closer to the receiver are preferred.
 */
const PLACES = [0.6, 0.45, 0.75, 0.3, 0.85, 0.15];
const GAP = 4;
/** Maximum number of arrows that a label may cover. */
const CROSSINGS_MAX = 2;
/** Maximum length of a label. The tooltip shows the whole text. */
const TEXT_MAX = 44;

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface MessageLabel extends Record<string, string | number> {
  readonly time_s: number;
  readonly at: number;
  readonly text: string;
  readonly kind: string;
}

/** Places the labels of messages so that they overlap neither each other nor the labels of `marks`. */
export function placeMessageLabels(
  drawn: readonly Arrow[],
  marks: readonly PlacedMark[],
  grid: Grid,
): readonly MessageLabel[] {
  const perSecond = grid.width / (grid.span[1] - grid.span[0]);
  const x = (time: number) => (time - grid.span[0]) * perSecond;
  const y = (lane: number) => (lane + 0.5) * grid.laneHeight;
  const taken = marks.map((mark): Box => {
    const width = widthOf(mark.text);
    const left = mark.align === 'left' ? x(mark.time_s) : x(mark.time_s) - width;
    return { left, right: left + width, top: y(mark.at) + mark.dy - LABEL_SIZE, bottom: y(mark.at) + 5 };
  });
  for (let lane = 0; lane < grid.nodes.length; lane++)
    taken.push({ left: 0, right: grid.width, top: y(lane) - 1, bottom: y(lane) + 1 });
  const last = marks.reduce((max, { time_s }) => Math.max(max, time_s), grid.span[0]);
  const byWeight = drawn
    .filter(({ says }) => says !== '')
    .toSorted((a, b) => Math.abs(a.to_s - last) - Math.abs(b.to_s - last));
  const crosses = (arrow: Arrow, box: Box) => {
    const share = ((box.top + box.bottom) / 2 - y(arrow.from)) / (y(arrow.to) - y(arrow.from));
    const at = x(arrow.from_s + share * (arrow.to_s - arrow.from_s));
    return share > 0 && share < 1 && at > box.left && at < box.right;
  };
  const labels: MessageLabel[] = [];
  for (const { says, kind, from_s, to_s, from, to } of byWeight) {
    const text = short(says, TEXT_MAX);
    if (labels.length === LABELS_MAX) break;
    const width = textWidth(text, LABEL_SIZE) + GAP;
    for (const share of PLACES) {
      const time = from_s + (to_s - from_s) * share;
      const lane = from + (to - from) * share;
      const left = x(time) + GAP;
      const box = {
        left,
        right: left + width,
        top: y(lane) - LABEL_SIZE / 2,
        bottom: y(lane) + LABEL_SIZE / 2,
      };
      if (box.right > grid.width || taken.some((other) => overlap(box, other))) continue;
      if (drawn.filter((arrow) => crosses(arrow, box)).length > CROSSINGS_MAX) continue;
      taken.push(box);
      labels.push({ time_s: time, at: lane, text, kind });
      break;
    }
  }
  return labels;
}

const overlap = (a: Box, b: Box) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
