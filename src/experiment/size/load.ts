/** The load of the busiest resource at one value of a sizing. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';

export interface Busiest {
  /** Offered load of the busiest resource, relative to its capacity; `null` if no resource is limited. */
  readonly load: number | null;
  /** Its name: `api threads`. */
  readonly resource: string | undefined;
}

/** The load includes work that was rejected or is still in a growing backlog. */
export function busiest(metrics: Metrics, growing: boolean): Busiest {
  const loads = resourcesIn(metrics).flatMap((each) => {
    const { group, name, offered, completed, rejected } = each;
    const busy = utilisationOf(each);
    if (busy === undefined) return [];
    const excess = completed > 0 && (growing || rejected > 0) ? Math.max(1, offered / completed) : 1;
    return [{ load: busy * excess, resource: `${group} ${name}` }];
  });
  return loads.sort((a, b) => b.load - a.load)[0] ?? { load: null, resource: undefined };
}
