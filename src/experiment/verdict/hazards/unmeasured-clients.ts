/** Warns about client groups without a measured operation, which would otherwise look like groups without a problem. */

import { type Metrics, requestsOf, statsOf } from '../../../analysis/metrics/metrics.js';
import type { Warning } from '../../../analysis/warnings.js';
import type { Scenario } from '../../../scenario/scenario.js';

/** Returns one warning for all such groups, or none. */
export function unmeasuredWarnings({ clients }: Pick<Scenario, 'clients'>, metrics: Metrics): Warning[] {
  const names = clients
    .filter(({ maxOperations }) => maxOperations > 0)
    .map(({ name }) => name)
    .filter((name) => requestsOf(statsOf(metrics, name, undefined, 'always')) === 0);
  return names.length === 0 ? [] : [{ kind: 'unmeasured clients', clients: names }];
}
