/**
 * The resources of a system in the order in which they fill up.
 *
 * Source: the utilisation law and bottleneck analysis, Denning and Buzen, "The operational analysis of queueing network
 * models", Computing Surveys 10 (1978).
 */
import type { Resource } from '../../observe/limit.js';
import type { Metrics } from '../../observe/metrics.js';
import { wholeWindows } from '../../observe/windows.js';
import type { Scenario } from '../../scenario/scenario.js';
import { changeOf } from '../steadiness/constant-load.js';

/** A node counts as busier than its group from this factor on; some node is always a little busier by chance. */
const APART = 1.1;

/** The resources of limited size that were used, the busiest first. `load`: that of these runs, if known. */
export function resourcesOf(
  scenario: Scenario,
  metrics: Metrics,
  load: number | undefined,
): readonly Resource[] {
  const hasPeak = changeOf({ ...scenario, faults: [] }) !== undefined;
  return [...metrics.stations.values()]
    .filter(({ servers, areas }) => servers < Infinity && areas.busy > 0)
    .map(({ group, resource, servers, nodes, time, areas, busiestBusy, windows }) => {
      const peak = Math.max(
        ...wholeWindows(metrics, windows).map(({ busy }) => busy / (metrics.step * metrics.runs)),
      );
      const busy = Math.max(areas.busy / time, hasPeak ? peak : 0);
      const uneven = (nodes * busiestBusy) / areas.busy;
      const utilisation = Math.min(1, (busy / servers) * (uneven > APART ? uneven : 1));
      return {
        group,
        resource,
        size: servers / nodes,
        utilisation,
        fullAt: load === undefined ? null : load / utilisation,
      };
    })
    .sort((a, b) => b.utilisation - a.utilisation);
}
