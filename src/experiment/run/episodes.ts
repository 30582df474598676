/** What one seed has found about the recurring faults of a scenario. Lists of numbers have one for each indicator. */

import type { Cost, Hazard, RandomTime } from '../../analysis/stats/episodes.js';
import type { Warning } from '../../analysis/warnings.js';
import { lawOf } from '../../language/distributions/index.js';
import type { Distribution } from '../../language/distributions/types.js';
import type { Override } from '../../scenario/settings.js';
import type { RecurringFault } from '../../sim/faults/recurring.js';
import type { Effects } from './unstated-effects.js';

export interface Episodes {
  /** The share of bad operations without any failure, and the number of operations behind it. */
  readonly steady: readonly { readonly share: number; readonly operations: number }[];
  /** For each recurring fault, the number of nodes or zones that have it. */
  readonly parts: readonly number[];
  readonly episodes: readonly Episode[];
  /** The share of the time in combinations of failures that were not simulated. */
  readonly leftOut: number;
  /** The most nodes with state among which the seed has chosen one. */
  readonly choices: number;
}

/** A failure, either alone or during others. Its costs are what it adds to those others. Times are in ns. */
export interface Episode {
  /** The failures, such as `crash db`. A single one has the role of its node too. */
  readonly names: readonly string[];
  /** The index of its recurring fault. */
  readonly fault: number;
  readonly groups: readonly string[];
  readonly rate: number;
  /** A factor on the time to repair. Two failures overlap only until the first repair. */
  readonly scale: number;
  /** The load, relative to the mean of the day. */
  readonly load: number;
  readonly costs: readonly Cost[];
  /** The share of all time that the episode spends beyond the end of a simulation that had not settled. */
  readonly unsettled: number;
  readonly isIdle: boolean;
  readonly warnings: readonly Warning[];
  /** What each unstated value of the scenario did. */
  readonly effects: readonly Effects[];
  /** The invariant that it has violated, if any. */
  readonly violated: string | undefined;
  /** The settings that turn the file into an ordinary scenario with these failures. */
  readonly settings: readonly Override[];
}

export function scaledTime(time: Distribution, scale: number): RandomTime {
  const { mean, quantile } = lawOf(time);
  return { mean: scale * mean, quantile: (level) => scale * quantile(level) };
}

export const hazardOf = (
  { costs, fault, rate, scale, load }: Episode,
  faults: readonly RecurringFault[],
  indicator: number,
): Hazard => ({
  ...costs[indicator]!,
  rate,
  load,
  length: scaledTime(faults[fault]!.mttr, scale),
});
