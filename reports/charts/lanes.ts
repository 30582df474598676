/** Helpers for Gantt-style charts, such as the roles of nodes or the operations of clients over time. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import { nameAxis, timeAxis } from './axes.js';

export interface LaneRow extends Spec {
  readonly lane: string;
  readonly from_s: number;
  readonly to_s: number;
  /** Text of the tooltip. */
  readonly what: string;
}

export const laneEncoding = (
  span: Span,
  lanes: readonly string[],
  title: string | null,
  isLast = true,
): Spec => ({
  x: timeAxis(span, 'from_s', isLast ? undefined : null),
  x2: { field: 'to_s' },
  y: nameAxis('lane', lanes, { title, domain: false, labelPadding: 6 }),
  description: { field: 'what' },
});

/** A bar with a tooltip. */
export const laneBar = (height: number, more: Spec = {}): Spec => ({
  type: 'bar',
  height,
  aria: true,
  ...more,
});
