/** Finds client groups that had no successful operation. A run with such a group has not tested the system. */

import { type Metrics, requestsOf, statsOf, succeededOf } from '../../analysis/metrics/metrics.js';
import type { Reason } from '../../analysis/results/reason.js';
import type { ExpectationResult } from '../../analysis/results/result.js';
import { SECOND } from '../../kernel/time.js';
import { groupOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';

/**
 * Fails each client group that has no successful operation. A group is exempt if it has expectations, such as
 * `error-rate(app) > 99%`, and none of them fails.
 */
export function neverSucceeded(
  { clients, expect }: Pick<Scenario, 'clients' | 'expect'>,
  expectations: readonly ExpectationResult[],
  metrics: Metrics,
): readonly Reason[] {
  return clients.flatMap(({ name }): Reason[] => {
    const stats = statsOf(metrics, name, undefined, 'always');
    const own = expectations.filter((_, i) => groupOf(expect[i]!) === name);
    const isExpected = own.length > 0 && own.every(({ verdict }) => verdict !== 'fail');
    if (requestsOf(stats) === 0 || succeededOf(stats) > 0 || isExpected) return [];
    const { timedOut, shortestTimeout, error } = stats;
    const failures = { failed: requestsOf(stats) - timedOut, ...(error !== undefined && { error }) };
    const timeouts = { count: timedOut, shortest_s: shortestTimeout / SECOND };
    return [{ kind: 'no success', client: name, ...failures, ...(timedOut > 0 && { timeouts }) }];
  });
}
