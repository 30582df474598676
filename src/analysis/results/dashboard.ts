/** The data of the dashboard: series of one run, in panels that share a time axis. */

import type { RunEvent, SeriesRow } from './phases.js';

export interface Dashboard {
  readonly seed: string;
  readonly warmUp_s: number;
  /** The start of each step, and then the end of the run. Each series has one value for each step. */
  readonly borders_s: readonly number[];
  readonly panels: readonly Panel[];
  readonly events: readonly RunEvent[];
}

export interface Panel {
  /** The main series, and then its companions. They have the same subject and unit. */
  readonly series: readonly SeriesRow[];
  readonly bounds: readonly PanelBound[];
}

export interface PanelBound {
  /** The text of the expectation. */
  readonly text: string;
  /** In the unit of the panel. */
  readonly value: number;
  /** When it applies. */
  readonly from_s: number;
  readonly during: 'always' | 'outside faults' | 'during faults';
}
