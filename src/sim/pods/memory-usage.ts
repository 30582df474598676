/** Queries the record for the memory of the nodes of one group. */
import { uptimeIn } from '../../analysis/metrics/of-record.js';
import { emptyResource, type ResourceMetrics } from '../../analysis/metrics/resource.js';
import { GAUGE } from '../../analysis/record/gauge.js';
import { measuredPeriod, type Period, windowsIn } from '../../analysis/record/grid.js';
import { totalIn } from '../../analysis/record/query.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import { SECOND } from '../../kernel/time.js';

function totalsOf(record: TimeSeries, group: string, name: string) {
  const { members = [] } =
    record.resources.find((each) => each.kind === 'memory' && each.group === group && each.name === name) ??
    {};
  return (period: Period) => totalIn(GAUGE, record.grid, members, period);
}

/** The peak of each window in bytes, or `null` if no node ran. */
export const peaksOf = (record: TimeSeries, group: string, name: 'memory' | 'live heap') =>
  windowsIn(record.grid)
    .map(totalsOf(record, group, name))
    .map(({ busyMax }) => Math.ceil(busyMax) || null);

export const memoryCourse = (record: TimeSeries, group: string) => ({
  peak_bytes: Math.ceil(totalsOf(record, group, 'memory')(measuredPeriod(record.grid)).busyMax),
  step_s: record.grid.step / SECOND,
  peaks: peaksOf(record, group, 'memory'),
});

/** The memory as a resource. Its utilisation is the mean share of the limit that a running node uses. */
export function memoryResource(record: TimeSeries, group: string, limit: number): ResourceMetrics {
  const { grid } = record;
  const meanIn = (period: Period) =>
    totalsOf(record, group, 'memory')(period).busy / (uptimeIn(record, group, period) || Infinity);
  const time = Math.max(0, record.end - grid.warmUp);
  const busy = (time * meanIn(measuredPeriod(grid))) / limit;
  return {
    ...emptyResource({ group, name: 'memory', capacity: limit, isRate: false, isMemory: true }),
    time,
    busy,
    busiest: busy,
    windows: windowsIn(grid).map((each) => ({ waiting: 0, busy: grid.step * meanIn(each) })),
  };
}
