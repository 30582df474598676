/** The rates, queue length and utilisation of every resource that was used, for the result of a run. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';
import { stationKey } from '../../analysis/metrics/station.js';
import type { ResourceResult } from '../../analysis/results/result.js';
import { SECOND } from '../../kernel/time.js';

/** Lists the resources in order of decreasing utilisation, followed by the plain queues. */
export const resourceResults = (metrics: Metrics): readonly ResourceResult[] =>
  resourcesIn(metrics)
    .filter(({ time, offered, waiting, busy }) => time > 0 && offered + waiting + busy > 0)
    .map((resource) => {
      const { group, name, time, offered, completed, rejected, waiting } = resource;
      return {
        group,
        resource: name,
        isStation: metrics.stations.has(stationKey(group, name)),
        offered_per_s: (offered * SECOND) / time,
        completed_per_s: (completed * SECOND) / time,
        rejected_per_s: (rejected * SECOND) / time,
        queue: waiting / time,
        utilisation: utilisationOf(resource) ?? null,
      };
    })
    .sort((a, b) => (b.utilisation ?? -1) - (a.utilisation ?? -1));
