/**
 * The resources of a system in the order in which they fill up.
 *
 * Source: the utilisation law and bottleneck analysis, Denning and Buzen, "The operational analysis of queueing network
 * models", Computing Surveys 10 (1978).
 */

import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { StationMetrics } from '../../analysis/metrics/station.js';
import { wholeWindows } from '../../analysis/metrics/windows.js';
import type { Resource } from '../../analysis/results/limit.js';
import type { EdgeFigures } from '../../analysis/results/system.js';
import type { Scenario } from '../../scenario/scenario.js';
import { changeOf } from '../steadiness/constant-load.js';

/** A node counts as busier than its group from this factor on; some node is always a little busier by chance. */
const APART = 1.1;

/**
 * The resources of limited size that were used, the busiest first.
 *
 * @param edges of one of the runs, for their connection pools
 * @param load that of these runs, if known
 */
export function resourcesOf(
  scenario: Scenario,
  metrics: Metrics,
  edges: readonly EdgeFigures[],
  load: number | undefined,
): readonly Resource[] {
  const hasPeak = changeOf({ ...scenario, faults: [] }) !== undefined;
  const atPeak = (station: StationMetrics | undefined) =>
    hasPeak && station ? peakFactor(station, metrics) : 1;
  const used = [...metrics.stations.values()].filter(({ areas }) => areas.busy > 0);
  const stations = used.map((station) => {
    const { group, resource, servers, nodes, time, areas, busiestBusy } = station;
    const busy = nodes * busiestBusy > APART * areas.busy ? nodes * busiestBusy : areas.busy;
    return { group, resource, size: servers / nodes, share: (busy / (time * servers)) * atPeak(station) };
  });
  // A pool has its peak together with its callee.
  const pools = edges.flatMap(({ from, to, pool }) => {
    // An adaptive limit grows with the load.
    if (pool?.name !== 'connections') return [];
    const share = pool.utilisation * atPeak(used.find(({ group }) => group === to));
    return [{ group: from, resource: `connections to ${to}`, size: pool.size, share }];
  });
  return [...stations, ...pools]
    .filter(({ share }) => share > 0)
    .sort((a, b) => b.share - a.share)
    .map(({ share, ...name }) => {
      const utilisation = Math.min(1, share);
      return { ...name, utilisation, fullAt: load === undefined ? null : load / utilisation };
    });
}

/** How many times as busy a station is in its busiest time window as on average. */
function peakFactor({ windows, areas, time }: StationMetrics, metrics: Metrics): number {
  const mean = (areas.busy / time) * metrics.step * metrics.runs;
  return Math.max(1, ...wholeWindows(metrics, windows).map(({ busy }) => busy / mean));
}
