/** Warns about client groups without a measured operation, which would otherwise look like groups without a problem. */

import { type Metrics, requestsOf, statsOf } from '../../analysis/metrics/metrics.js';
import type { Scenario } from '../../scenario/scenario.js';

/** Returns one warning for all such groups, or none. */
export function unmeasuredWarnings({ clients }: Pick<Scenario, 'clients'>, metrics: Metrics): string[] {
  const names = clients
    .filter(({ maxOperations }) => maxOperations > 0)
    .map(({ name }) => name)
    .filter((name) => requestsOf(statsOf(metrics, name, undefined, 'always')) === 0);
  if (names.length === 0) return [];
  return [
    `No operation of ${names.join(', ')} was measured, because none began between the end of the warm-up and the end of the run`,
  ];
}
