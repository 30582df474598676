/**
 * What runs show about an expectation if a guard of the simulator has stopped one of them.
 *
 * Nothing passes. A failure stands only if neither the unfinished work nor the rest of the run could have undone it.
 */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { boundedBy, isLowerBetter, isStatistical } from '../../../scenario/expectations/bounded.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';
import { allowedBy } from '../../../scenario/expectations/worst-key.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { limitsMisses, plannedOperations } from '../../run/simulate/hopeless-runs.js';
import type { RunSummary } from '../../run/summary.js';
import type { Finding, SeedEvaluation } from './finding.js';
import { exceedanceOf } from './pooled.js';

interface Evidence {
  readonly scenario: Scenario;
  readonly runs: readonly Pick<RunSummary, 'seed' | 'endedAt' | 'isAtGuard'>[];
  /** Unfinished operations count as if they had succeeded when the run stopped. */
  readonly merged: Metrics;
  readonly bySeed: readonly SeedEvaluation[];
}

export function findingAtGuard(expectation: Expectation, found: Finding, evidence: Evidence): Finding {
  const stands =
    found.verdict === 'fail' &&
    (isStatistical(expectation)
      ? isAlreadyMissed(expectation, found, evidence)
      : isAlreadyViolated(evidence));
  if (stands) return found;
  const observed = 'undecided when the run stopped';
  return { verdict: 'inconclusive', observed, checked: found.checked, reason: undefined, value: undefined };
}

/** A violation has operations that witness it, or a time before the stop. What only remained undone is no violation. */
function isAlreadyViolated({ runs, bySeed }: Evidence): boolean {
  const stops = new Map(runs.flatMap(({ seed, endedAt, isAtGuard }) => (isAtGuard ? [[seed, endedAt]] : [])));
  return bySeed.some(
    ({ seed, evaluation: { verdict, window, at = Infinity } }) =>
      verdict === 'fail' && (!stops.has(seed) || window.length > 0 || at < stops.get(seed)!),
  );
}

/** A statistic of the whole run must miss its bound even if all the operations that were still to come succeed at once. */
function isAlreadyMissed(expectation: Expectation, found: Finding, evidence: Evidence): boolean {
  const metric = boundedBy(expectation)!;
  const inner = withoutWindow(expectation);
  const clients = inner.kind === 'bound' && evidence.scenario.clients.find(({ name }) => name === inner.of);
  const countsMisses = clients && limitsMisses(inner);
  // More time can raise any value, and only clients tell unfinished work from failed work.
  if (!countsMisses && !(isLowerBetter(metric) && Number.isFinite(found.value))) return false;
  // Windows that the run has not completed are not checked.
  if (metric.isMaximum || inner !== expectation) return found.checked > 0;
  if (!clients) return false;
  const { warmUp, duration } = evidence.scenario;
  const toCome = sumOf(evidence.runs, ({ endedAt }) =>
    plannedOperations(clients, Math.max(warmUp, endedAt), duration),
  );
  const share = found.checked / (found.checked + toCome);
  if (countsMisses) return share * missedShare(inner, found, evidence) > allowedBy(inner);
  return inner.metric.kind === 'mean' && share * found.value! > inner.bound;
}

function missedShare(bound: Bound, { value = 0 }: Finding, { merged, scenario }: Evidence): number {
  if (bound.metric.kind !== 'quantile') return bound.metric.kind === 'errors' ? value : 1 - value;
  const { part, count } = exceedanceOf(bound, merged, scenario);
  return part / count;
}
