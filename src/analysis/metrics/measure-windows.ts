/** Merges the time windows of a measure. */
import { sumOf } from '../../kernel/collect.js';
import type { RunRecord } from '../run-record.js';

/** The count and the sum of a measure in each time window, over all runs. It is empty unless the measure is `overTime`. */
export function measureWindows(runs: readonly Pick<RunRecord, 'measures'>[], group: string, key: string) {
  const all = runs.flatMap(({ measures }) =>
    measures.filter((each) => each.group === group && each.key === key),
  );
  return (all[0]?.windows ?? []).map((_, i) => ({
    count: sumOf(all, ({ windows }) => windows?.[i]?.count ?? 0),
    sum: sumOf(all, ({ windows }) => windows?.[i]?.sum ?? 0),
  }));
}
