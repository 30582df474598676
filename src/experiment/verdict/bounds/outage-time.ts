/** Restates a share of failed operations under faults as a time, which does not depend on the period that was measured. */

import { type Metrics, timeOf } from '../../../analysis/metrics/metrics.js';
import { SECOND } from '../../../kernel/time.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import { withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isPermanent } from '../../../sim/faults/index.js';
import type { Finding } from './finding.js';

/** Closed-loop clients change their rate during an outage, so their share of failures is no share of time. */
export function withOutageTime(
  expectation: Expectation,
  found: Finding,
  { faults, clients }: Scenario,
  merged: Metrics,
): Finding {
  const bound = withoutWindow(expectation);
  const { value, period } = found;
  if (
    bound.kind !== 'bound' ||
    bound.during === 'outside faults' ||
    value === undefined ||
    faults.every(isPermanent)
  )
    return found;
  const { metric, during, of } = bound;
  const failed = metric.kind === 'availability' ? 1 - value : metric.kind === 'errors' ? value : 0;
  if (failed === 0 || !clients.some(({ name, arrivals }) => name === of && arrivals.kind !== 'closed'))
    return found;
  const measured = period ? (period.to_s - period.from_s) * SECOND : timeOf(merged, during, of) / merged.runs;
  return { ...found, outage: failed * (expectation.kind === 'in every' ? expectation.window : measured) };
}
