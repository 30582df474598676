/** Prevents a bound on a duration from passing when that duration depends on a growing backlog. */

import { reachedFrom } from '../../../scenario/called-groups.js';
import { boundedBy, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import { type Expectation, groupOf, isMetric, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keyClassOf } from '../../run/key-classes.js';
import { behindQueues } from '../steadiness/clients.js';
import { growthText } from '../steadiness/text.js';
import type { Steadiness } from '../steadiness/types.js';
import type { Pooled } from './pooled.js';

/**
 * Corrects a passing verdict on a duration when a backlog grows without bound. Bounds on client and station metrics
 * are corrected in `long-run.ts` instead.
 *
 * An expectation about a node group that feeds or drains the backlog fails. A bound on a model's own measure becomes
 * inconclusive, because the model does not declare whether the measure includes the time spent in the backlog.
 * The backlog of one class of keys fails the bounds that cover that class, and no others.
 *
 * A failed checker, such as `lag`, normally names a fault as the likely cause. If a backlog grows, this function names
 * the backlog instead.
 */
export function behindBacklog(
  expectation: Expectation,
  pooled: Pooled,
  steadiness: Steadiness,
  scenario: Scenario,
): Pooled {
  const { nodes, clients, faults } = scenario;
  const found = backlogBehind(expectation, steadiness);
  const { verdict, observed } = pooled.result;
  if (found === undefined || expectation.kind === 'bound' || verdict === 'inconclusive') return pooled;
  const metric = boundedBy(expectation);
  if (metric?.unit !== 'duration' || !isLowerBetter(metric)) return pooled;
  const bound = expectation.kind === 'worst-key' ? expectation.inner : withoutWindow(expectation);
  const client = bound.kind === 'bound' ? clients.find(({ name }) => name === bound.of) : undefined;
  // Clients do not wait for background work, or for the work behind a message queue.
  if (client !== undefined && (found.isAwaited === false || behindQueues(scenario, client).has(found.of)))
    return pooled;
  const group = client?.target ?? groupOf(expectation);
  const isMeasure = bound.kind === 'measured';
  const isConnected = reachedFrom(nodes, group).has(found.of) || reachedFrom(nodes, found.of).has(group);
  if (isMeasure ? group !== found.of : !isConnected) return pooled;
  const growth = `the backlog of ${found.of} ${growthText(found)}`;
  if (verdict === 'fail')
    return isMetric(bound) || faults.length === 0
      ? pooled
      : { ...pooled, reason: `${observed}, and ${growth}` };
  return {
    result: {
      ...pooled.result,
      verdict: isMeasure && found.keyClass === undefined ? 'inconclusive' : 'fail',
      observed: `${observed} so far`,
    },
    reason: `observed ${observed} so far, but ${growth}`,
  };
}

type Growing = Extract<Steadiness, { kind: 'growing' }>;

/** The growing backlog that can delay the keys which an expectation selects, if there is one. */
export function backlogBehind(expectation: Expectation, found: Steadiness): Growing | undefined {
  if (found.kind !== 'growing') return undefined;
  const selected = keyClassOf(expectation);
  if (selected === undefined || found.keyClass === undefined) return found;
  const own = [found, ...(found.others ?? [])].find(({ keyClass = selected }) => keyClass === selected);
  return own && { kind: 'growing', why: found.why, isAtPeak: found.isAtPeak, ...own };
}
