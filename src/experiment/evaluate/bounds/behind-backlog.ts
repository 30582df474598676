/** Prevents a bound from passing when its metric depends on a growing backlog. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { SECOND } from '../../../kernel/time.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { boundedBy, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { type Expectation, groupOf, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { keyClassOf } from '../../run/key-classes.js';
import { behindQueues } from '../steadiness/clients.js';
import { durationForRelease, growingBacklogOf, isHeldBack } from '../steadiness/result.js';
import type { Steadiness, SteadinessTracker } from '../steadiness/types.js';
import { isEndToEnd, resourcesBefore } from './earlier-backlog.js';
import type { Finding } from './finding.js';

/**
 * A metric that keeps growing exceeds any bound in a long enough run, so more runs of this length are pointless.
 *
 * An expectation about a node group that feeds or drains the backlog fails. A bound on a model's own measure becomes
 * inconclusive, unless the model declares that the measure includes the time spent in the backlog. The backlog of one
 * class of keys fails the bounds that cover that class, and no others. A backlog that is held back fails no bound.
 */
export function behindBacklog(
  expectation: Expectation,
  found: Finding,
  { steadiness: tracker, merged }: { readonly steadiness: SteadinessTracker; readonly merged: Metrics },
  scenario: Scenario,
): Finding {
  const { steadiness } = tracker;
  if (steadiness.kind !== 'growing' || found.value === undefined) return found;
  const backlog = backlogBehind(expectation, steadiness);
  const grows =
    found.qualifiers?.missing === 'growing' ||
    (isEndToEnd(expectation) &&
      resourcesBefore(groupOf(expectation), scenario, merged).some(({ group, name }) =>
        tracker.grows(group, name),
      )) ||
    (expectation.kind === 'measured' &&
      expectation.growsWith !== undefined &&
      tracker.grows(expectation.group, expectation.growsWith));
  if (!grows && (backlog === undefined || !isDelayedBy(backlog, expectation, scenario))) return found;
  const reason = {
    kind: 'backlog',
    backlog: growingBacklogOf(backlog ?? steadiness),
    observed: found.observed,
  } as const;
  const final = { ...found, test: undefined };
  const bound = innerOf(expectation);
  if (found.verdict === 'fail') return final;
  const inTheEnd = expectation.kind === 'bound' && expectation.metric.kind === 'delayed' ? 1 : Infinity;
  if (holds(boundedBy(expectation)!, inTheEnd)) return final;
  if (isHeldBack(backlog ?? steadiness)) {
    // Runs that have left the bound open already say what would decide it.
    if (found.verdict === 'inconclusive') return final;
    const durationNeeded_s = durationForRelease(scenario) / SECOND;
    const observed = `${found.observed} so far`;
    return { ...final, verdict: 'inconclusive', observed, reason: { ...reason, durationNeeded_s } };
  }
  if (grows) return { ...final, verdict: 'fail', observed: `${found.observed}, and growing`, reason };
  const verdict = bound.kind === 'measured' && backlog!.keyClass === undefined ? 'inconclusive' : 'fail';
  return { ...final, verdict, observed: `${found.observed} so far`, reason };
}

const innerOf = (expectation: Expectation) =>
  expectation.kind === 'worst-key' ? expectation.inner : withoutWindow(expectation);

/** Whether the expectation bounds a duration that the backlog may lengthen. */
function isDelayedBy(backlog: Growing, expectation: Expectation, scenario: Scenario): boolean {
  const { nodes, clients } = scenario;
  const metric = boundedBy(expectation);
  if (expectation.kind === 'bound' || metric?.unit !== 'duration' || !isLowerBetter(metric)) return false;
  const bound = innerOf(expectation);
  const client = bound.kind === 'bound' ? clients.find(({ name }) => name === bound.of) : undefined;
  // Clients do not wait for background work, or for the work behind a message queue.
  if (client !== undefined && (backlog.isAwaited === false || behindQueues(scenario, client).has(backlog.of)))
    return false;
  const group = client?.target ?? groupOf(expectation);
  if (bound.kind === 'measured') return group === backlog.of;
  return reachedFrom(nodes, group).has(backlog.of) || reachedFrom(nodes, backlog.of).has(group);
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
