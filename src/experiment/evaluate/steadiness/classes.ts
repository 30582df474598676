/** Finds the backlogs that do not affect the key classes selected by the expectations. */

import { maxOf } from '../../../analysis/metrics/histogram.js';
import { type Metrics, statsOf } from '../../../analysis/metrics/metrics.js';
import type { Duration } from '../../../kernel/time.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { groupOf } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keyClassOf } from '../../run/key-classes.js';
import type { BacklogSums } from './backlog.js';

export interface SelectedClass {
  readonly client: string;
  readonly name: string;
}

/**
 * The key classes of the latency bounds. The list is empty unless every such bound selects a class of a client group.
 */
export function selectedClasses({ expect, clients }: Scenario): readonly SelectedClass[] {
  const bounds = expect.filter((each) => boundedBy(each)?.unit === 'duration');
  const selected = bounds.flatMap((each) => {
    const client = groupOf(each);
    const name = keyClassOf(each);
    return name !== undefined && clients.some((group) => group.name === client) ? { client, name } : [];
  });
  return selected.length === bounds.length ? selected : [];
}

export interface ClassTracker {
  add(metrics: Metrics): void;
  /** Whether the selected classes are served without waiting behind this backlog. */
  bypasses(backlog: BacklogSums): boolean;
}

/**
 * Work that joins a shared backlog at the end of a run waits for about the backlog's length divided by the completion
 * rate. If a class's slowest operation took less than half of that time, the class bypasses the backlog.
 */
export function trackClasses(selected: readonly SelectedClass[]): ClassTracker {
  let slowest: Duration = selected.length === 0 ? Infinity : 0;
  return {
    add(metrics) {
      for (const { client, name } of selected) {
        const { timedOut, latency } = statsOf(metrics, client, name, 'always');
        slowest = Math.max(slowest, timedOut > 0 ? Infinity : (maxOf(latency) ?? Infinity));
      }
    },
    bypasses: ({ series, completed, time }) =>
      2 * slowest < ((series.last / Math.max(1, series.runs)) * time) / completed,
  };
}
