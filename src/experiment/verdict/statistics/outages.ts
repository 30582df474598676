/** The longest period without a successful operation: mean and maximum over all runs. */

import type { Row } from '../../../analysis/results/result.js';
import type { RunRecord } from '../../../analysis/run-record.js';
import { mean, meanInterval } from '../../../analysis/stats/interval.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keyClassesOf } from '../../../sim/workload/key-classes.js';
import { partsOf } from './statistics.js';

const ALL = 'all';
const NS_PER_MS = 1e6;

/**
 * Builds two rows for each client group, operation and class of keys, in ms. `longest outage` is the mean of each run's longest
 * outage, with a confidence interval. `worst outage` is the maximum over all runs, and has no interval.
 */
export function outageRows(
  { clients, keyClasses, faults }: Pick<Scenario, 'clients' | 'keyClasses' | 'faults'>,
  runs: readonly Pick<RunRecord, 'outages'>[],
): readonly Row[] {
  return clients.flatMap(({ name, ...group }) => {
    const classes = faults.length > 0 ? keyClassesOf(group, keyClasses) : [];
    return [...partsOf(group), ...classes].flatMap((operation): Row[] => {
      const lengths = runs.flatMap(({ outages }) => {
        const own = outages.find((each) => each.client === name && each.operation === operation);
        return own?.longest === undefined ? [] : [own.longest / NS_PER_MS];
      });
      const known = lengths.length > 0;
      const worst = lengths.reduce((max, each) => Math.max(max, each), 0);
      // Give no interval if some run had no operations, because the remaining runs would be a biased sample.
      const interval = lengths.length === runs.length ? meanInterval(lengths) : undefined;
      const row = (metric: string, value: number): Row => ({
        metric,
        of: name,
        operation: operation ?? ALL,
        value: known ? value : null,
        unit: 'ms',
        ciLow: null,
        ciHigh: null,
        runs: runs.length,
        ...(classes.some((each) => each === operation) && { isKeyClass: true }),
      });
      const ends = interval && { ciLow: Math.max(0, interval.low), ciHigh: interval.high };
      return [{ ...row('longest outage', mean(lengths)), ...ends }, row('worst outage', worst)];
    });
  });
}
