/** The rates, queue length and utilisation of every resource that was used, for the result of a run. */

import type { Metrics } from '../../analysis/metrics/metrics.js';
import { type ResourceMetrics, resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';
import { stationKey } from '../../analysis/metrics/station.js';
import type { ResourceResult } from '../../analysis/results/result.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { dailyIn, varies } from '../../scenario/time-of-day.js';
import { burstOf } from '../run/load.js';
import { busiestOf, peakFactor } from './utilisation.js';

/** Lists the busiest resource (see `busiestOf`), the others in order of decreasing utilisation, and the plain queues. */
export function resourceResults(scenario: Scenario, metrics: Metrics): readonly ResourceResult[] {
  const used = resourcesIn(metrics).filter(
    ({ time, offered, waiting, busy }) => time > 0 && offered + waiting + busy > 0,
  );
  const busiest = busiestOf(scenario, used);
  const rank = (each: ResourceMetrics) => (each === busiest ? 2 : (utilisationOf(each) ?? -1));
  const hasPeak =
    dailyIn(scenario.clients).some((each) => varies(each, scenario)) ||
    burstOf(scenario.clients, scenario.duration) !== undefined;
  return used
    .toSorted((a, b) => rank(b) - rank(a))
    .map((resource) => {
      const { group, name, time, offered, completed, rejected, waiting } = resource;
      const utilisation = utilisationOf(resource) ?? null;
      return {
        group,
        resource: name,
        isStation: metrics.stations.has(stationKey(group, name)),
        offered_per_s: (offered * SECOND) / time,
        completed_per_s: (completed * SECOND) / time,
        rejected_per_s: (rejected * SECOND) / time,
        queue: waiting / time,
        utilisation,
        ...(hasPeak &&
          utilisation !== null && {
            peakUtilisation: Math.min(1, utilisation * peakFactor(resource, metrics)),
          }),
        ...(resource.busiestNode && { node: resource.busiestNode }),
      };
    });
}
