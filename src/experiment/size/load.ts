/** The load of the bottleneck at one value of a sizing. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';
import type { Scenario } from '../../scenario/scenario.js';
import { resourcesOf } from '../limit/resources.js';

export interface Busiest {
  /** Offered load of the bottleneck, relative to its capacity; `null` if no resource is limited. */
  readonly load: number | null;
  /** Its name: `api threads`. */
  readonly resource: string | undefined;
}

/** The load includes work that was rejected or is still in a growing backlog. */
export function busiest(scenario: Scenario, metrics: Metrics, growing: boolean): Busiest {
  const [first] = resourcesOf(scenario, metrics, [], undefined);
  const found = resourcesIn(metrics).find(
    ({ group, name }) => group === first?.group && name === first.resource,
  );
  if (found === undefined) return { load: null, resource: undefined };
  const { group, name, offered, completed, rejected } = found;
  const excess = completed > 0 && (growing || rejected > 0) ? Math.max(1, offered / completed) : 1;
  return { load: utilisationOf(found)! * excess, resource: `${group} ${name}` };
}
