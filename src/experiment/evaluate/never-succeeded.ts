/** Finds client groups that had no successful operation. A run with such a group has not tested the system. */

import { formatCount, formatDuration } from '../../analysis/format.js';
import {
  type Metrics,
  type OperationStats,
  requestsOf,
  statsOf,
  succeededOf,
} from '../../analysis/metrics/metrics.js';
import { groupOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Pooled } from './bounds/pooled.js';
import type { Reason } from './reasons.js';

/**
 * Fails each client group that has no successful operation. A group is exempt if it has expectations, such as
 * `errors(app) > 99%`, and none of them fails.
 */
export function neverSucceeded(
  { clients, expect }: Pick<Scenario, 'clients' | 'expect'>,
  pooled: readonly Pooled[],
  metrics: Metrics,
): readonly Reason[] {
  return clients.flatMap(({ name }): Reason[] => {
    const stats = statsOf(metrics, name, undefined, 'always');
    const own = pooled.filter((_, i) => groupOf(expect[i]!) === name);
    const isExpected = own.length > 0 && own.every(({ result }) => result.verdict !== 'fail');
    if (requestsOf(stats) === 0 || succeededOf(stats) > 0 || isExpected) return [];
    return [{ verdict: 'fail', text: `no operation of ${name} succeeded: ${howOf(stats)}` }];
  });
}

function howOf(stats: OperationStats): string {
  const { timedOut, shortestTimeout, error } = stats;
  const sent = requestsOf(stats);
  const timeoutText = `timed out after ${formatDuration(shortestTimeout)}`;
  if (timedOut === sent) return `all ${formatCount(sent, 'operation')} ${timeoutText}`;
  const failed = `${formatCount(sent - timedOut, 'operation')} failed${error === undefined ? '' : ` (${error})`}`;
  return timedOut === 0 ? `all ${failed}` : `${failed}, ${formatCount(timedOut)} ${timeoutText} or more`;
}
