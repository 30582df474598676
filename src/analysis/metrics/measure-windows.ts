/** Merges the time windows of a measure. */

import type { RunRecord } from '../run-record.js';
import { addWindows } from './station.js';

/** The count and the sum of a measure in each time window, over all runs. It is empty unless the measure is `overTime`. */
export function measureWindows(runs: readonly Pick<RunRecord, 'measures'>[], group: string, key: string) {
  const total: { count: number; sum: number }[] = [];
  for (const each of runs.flatMap(({ measures }) => measures))
    if (each.group === group && each.key === key) addWindows(total, each.windows ?? []);
  return total;
}
